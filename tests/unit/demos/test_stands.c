/* In every step of every demo: the sequence diagram shows each word whole and each effect below its
 * cause, and the panes keep their places. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/text.h"
#include "demo.h"
#include "tui/layout/scene.h"
#include "tui/diagrams/sequence.h"
#include "tui/panes/parts.h"
#include "tui/screen/screen.h"

static const struct size {
	int columns, rows;
} sizes[] = {{80, 24}, {100, 30}, {120, 40}, {200, 55}};

static size_t compared;

static void must_show_words_whole(const struct scene *s, const struct sequence *q, int demo)
{
	struct buf word = {0};
	struct canvas c;

	canvas_init(&c, q->columns, q->shown, false);
	sequence_draw(q, s, &c, (struct rect){0, 0, c.columns, q->shown}, 0, true);
	for (size_t i = 0; i < q->items.n; i++) {
		const struct sequence_item *item = &q->items.v[i];
		int y = q->rows.v[item->row].y;

		if (y < 0 || q->m.list.v[item->moment].kind != MOMENT_WORD)
			continue;
		buf_clear(&word);
		sequence_put_word(&word, q, item);
		for (int k = 0; word.p[k] > 0 && item->x + k + 2 < c.columns; k++, compared++)
			if (canvas_at(&c, item->x + k, y)->code != (uint32_t)word.p[k])
				fail_msg("demo %d, step %zu, %d columns: \"%s\" is covered", demo,
					 player_step_number(s->p), q->columns, word.p);
	}
	buf_free(&word);
	canvas_free(&c);
}

/* A Raft message has its row where it ends, so it does not order what its sender does next. */
static bool precedes(const struct sequence *q, const struct sequence_item *a,
		     const struct sequence_item *b)
{
	const struct moment *cause = sequence_moment(q, a), *effect = sequence_moment(q, b);

	if (cause->kind == MOMENT_MESSAGE && cause->to == effect->from)
		return a->part != ARROW_START && !cause->lost && cause->other < b->moment;
	return !moment_is_raft_message(cause) && cause->from == effect->from &&
	       a->moment < b->moment;
}

/* What a member does is never above a message that it has received, or above what it did before. */
static void must_keep_order(const struct sequence *q)
{
	for (size_t i = 0; i < q->items.n; i++)
		for (size_t k = 0; k < q->items.n; k++)
			if (precedes(q, &q->items.v[k], &q->items.v[i]))
				assert_true(q->items.v[k].row <= q->items.v[i].row);
}

static void check_diagram(const struct scene *s, int demo)
{
	struct sequence q;

	if (!s->l.part[PART_SEQUENCE].h)
		return;
	members_read_sequence(s, &q);
	must_show_words_whole(s, &q, demo);
	must_keep_order(&q);
	sequence_free(&q);
}

/* A new member, an endpoint, `kube on` or `set layout` changes what is drawn. */
static bool is_same_kind(const struct scene *s, const struct scene *before, unsigned members_before)
{
	return s->w->nmembers == members_before && s->kube == before->kube &&
	       s->subject == before->subject &&
	       s->l.part[PART_PROXIES].h == before->l.part[PART_PROXIES].h &&
	       s->l.part[PART_LOGS].h == before->l.part[PART_LOGS].h;
}

static void look_through(int demo, struct size z)
{
	struct view v = {.trace = TRACE_PANE_LIST};
	struct scene before = {0}, now;
	struct demo_rig d;
	unsigned members = 0;

	demo_open(&d, demo);
	while (player_step(d.player)) {
		scene_init(&now, d.player, &v, NULL);
		scene_arrange(&now, z.columns, z.rows);
		check_diagram(&now, demo);
		if (is_same_kind(&now, &before, members) &&
		    memcmp(before.l.title, now.l.title, sizeof now.l.title) != 0)
			fail_msg("demo %d, step %zu, %d columns: a pane has moved", demo,
				 player_step_number(d.player), z.columns);
		before = now;
		members = now.w->nmembers;
	}
	demo_close(&d);
}

static void all_demos(void **)
{
	for (const int *demo = demo_numbers; *demo; demo++)
		for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++)
			look_through(*demo, sizes[i]);
	assert_true(compared > 1000);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(all_demos)};

	return cmocka_run_group_tests_name("stands", tests, NULL, NULL);
}
