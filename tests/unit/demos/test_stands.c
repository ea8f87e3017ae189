/* What stands in the picture of time stays where it is until its page turns; nothing is written
 * over another thing; and members have the same rows in all steps.
 */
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
#include "tui/diagrams/time_picture.h"
#include "tui/panes/parts.h"
#include "tui/screen/screen.h"

static const struct size {
	int columns, rows;
} sizes[] = {{80, 24}, {100, 30}, {120, 40}, {132, 43}, {160, 45}, {200, 55}};

/* The page of one step. */
struct page {
	struct scene s;
	struct time_shape shape;
	struct moments m;
	struct time_page p;
	size_t start;
};

static void take(struct page *g, struct player *player, const struct view *v, struct size z)
{
	memset(g, 0, sizeof *g);
	scene_init(&g->s, player, v, NULL);
	scene_arrange(&g->s, z.columns, z.rows);
	struct members_layout l = g->s.l.members;
	g->shape = (struct time_shape){.members = g->s.w->nmembers,
				       .clients = l.clients,
				       .tight = l.tight,
				       .columns = l.time.w};
	if (!l.time.h)
		return;
	struct time_view view = {0};
	members_read_timeline(&g->s, &l, &view);
	g->m = view.m;
	g->start = view.start;
	time_place(&g->p, &g->shape, &g->m, g->start, g->m.list.n);
}

static void drop(struct page *g)
{
	time_page_free(&g->p);
	moments_free(&g->m);
}

static uint64_t first_record(const struct page *g)
{
	return g->start < g->m.list.n ? g->m.list.v[g->start].record : 0;
}

static const struct time_sign *sign_of(const struct page *g, uint64_t record)
{
	for (size_t i = 0; i < g->p.signs.n; i++) {
		const struct time_sign *s = &g->p.signs.v[i];
		if (s->moment != NO_MOMENT && g->m.list.v[s->moment].record == record)
			return s;
	}
	return NULL;
}

/* --- what stands, stays */

static size_t compared;

static void must_stand(const struct page *before, const struct page *now, int demo, size_t step)
{
	if (first_record(before) != first_record(now))
		return; /* the page has turned */
	for (size_t i = 0; i < before->p.signs.n; i++) {
		const struct time_sign *old = &before->p.signs.v[i], *new;
		if (old->moment == NO_MOMENT)
			continue;
		const struct moment *m = &before->m.list.v[old->moment];
		new = sign_of(now, m->record);
		compared += new != NULL;
		if (new &&new->x != old->x)
			fail_msg("demo %d, step %zu, %d columns: %s went from %d to %d", demo, step,
				 now->shape.columns, m->text, old->x, new->x);
	}
}

/* --- nothing is written over another thing */

struct grid {
	char cell[32][256];
	int demo;
	size_t step;
};

static void claim(struct grid *g, int y, int x, int n, char what, const char *text)
{
	for (int i = x < 0 ? 0 : x; i < x + n && i < 256; i++) {
		if (g->cell[y][i] && (what == 'w' || g->cell[y][i] == 'w'))
			fail_msg("demo %d, step %zu: %s lies over something at %d,%d", g->demo,
				 g->step, text, i, y);
		g->cell[y][i] = what;
	}
}

static void claim_message(struct grid *g, const struct page *p, const struct time_sign *s)
{
	const struct moment *m = &p->m.list.v[s->moment];
	int from = time_lane_row(&p->shape, m->from), to = time_lane_row(&p->shape, m->to);
	int top = from < to ? from : to, bottom = from < to ? to : from;

	if (p->shape.tight && s->fate != FATE_ARRIVED) {
		claim(g, from, s->x, text_columns(bytes_of(m->text)) + 3, 'w', m->text);
		return;
	}
	for (int y = top; y <= bottom; y++)
		claim(g, y, s->x, 1, 'l', m->text);
	if (!s->turn)
		claim(g, p->shape.tight ? bottom : bottom - 1, s->x + 1,
		      text_columns(bytes_of(m->text)), 'w', m->text);
}

static void must_not_overlap(const struct page *p, int demo, size_t step)
{
	struct grid g = {.demo = demo, .step = step};

	for (size_t i = 0; i < p->p.signs.n; i++) {
		const struct time_sign *s = &p->p.signs.v[i];
		const struct moment *m = s->moment == NO_MOMENT ? NULL : &p->m.list.v[s->moment];
		if (m && m->kind == MOMENT_WORD)
			claim(&g, time_lane_row(&p->shape, m->from), s->x,
			      text_columns(bytes_of(m->text)), 'w', m->text);
		else if (m && m->kind == MOMENT_MESSAGE)
			claim_message(&g, p, s);
	}
}

/* --- the screen as a whole */

static void must_have_its_rows(const struct layout *first, const struct layout *now)
{
	static const enum pane_number panes[] = {PANE_CLIENT, PANE_MEMBERS, PANE_STORE, PANE_STORY};

	for (size_t i = 0; i < sizeof panes / sizeof *panes; i++) {
		assert_int_equal(first->title[panes[i]], now->title[panes[i]]);
		assert_int_equal(first->body[panes[i]].y, now->body[panes[i]].y);
	}
	assert_int_equal(first->members.cells, now->members.cells);
}

static void look_through(int demo, struct size z)
{
	struct view v = {.trace = TRACE_PANE_LIST};
	struct demo_rig d;
	struct page before = {0}, now;
	struct layout first = {0};

	demo_open(&d, demo);
	for (size_t step = 1; player_step(d.player); step++) {
		take(&now, d.player, &v, z);
		must_not_overlap(&now, demo, step);
		if (step == 1 || now.shape.members != before.shape.members ||
		    now.s.l.lanes_below != first.lanes_below || now.s.kube != before.s.kube ||
		    now.s.l.body[PANE_CLIENT].h != first.body[PANE_CLIENT].h) {
			first = now.s.l; /* a new member, E1, `kube on` or a table takes rows */
		} else {
			must_stand(&before, &now, demo, step);
			must_have_its_rows(&first, &now.s.l);
		}
		drop(&before);
		before = now;
	}
	drop(&before);
	demo_close(&d);
}

static void all_demos(void **state)
{
	(void)state;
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
