/* The top row. */
#include <stdio.h>
#include <string.h>

#include "etcd/api/version.h"
#include "tui/layout/scene.h"
#include "tui/screen/screen.h"
#include "sim/endpoints/events/events.h"

static void put_speed(struct buf *out, const struct scene *s)
{
	if (s->v->speed < 0)
		buf_printf(out, "1/%dx", 1 << -s->v->speed);
	else
		buf_printf(out, "%dx", 1 << s->v->speed);
}

/* "step 6 of 10", "6/10" where it is narrow; free play has none. */
static void put_step(struct buf *out, const struct scene *s, bool narrow)
{
	if (player_steps(s->p) > 0)
		buf_printf(out, narrow ? "  %zu/%zu" : "   step %zu of %zu",
			   player_step_number(s->p) + s->v->asks, player_steps(s->p));
	if (s->v->more_steps)
		buf_putc(out, '+');
}

/* "BUG: commit-half", and how many more are on: what is shown is not what etcd does. */
static void put_bugs(struct buf *out, uint32_t bugs)
{
	if (!bugs)
		return;
	int more = __builtin_popcount(bugs) - 1;
	buf_printf(out, "BUG: %s", bug_row((enum bug)__builtin_ctz(bugs))->name);
	if (more)
		buf_printf(out, " +%d", more);
	buf_puts(out, "   ");
}

/* With a second etcd there are two revision counters. */
static void put_revisions(struct buf *out, const struct scene *s)
{
	const struct member *events = events_etcd_member(s->w);

	if (events && !s->v->asks)
		buf_printf(
		    out, "REVISION %lld  EVENTS %lld  ",
		    (long long)world_member(s->w, world_counters_member(s->w))->store.current_rev,
		    (long long)events->store.current_rev);
}

/* A user who types must know which version responds.  Until then, a lesson's title needs the room. */
static bool names_version(const struct scene *s, int columns)
{
	if (s->w->sole_endpoint) /* kine has no etcd version */
		return false;
	if (columns >= (player_steps(s->p) || player_exercise(s->p) ? 120 : 80))
		return true;
	return s->v->live && !s->v->clients && s->l.columns >= COLUMNS_STANDARD &&
	       player_has_typed(s->p);
}

/* Settings appear only while they differ from their defaults. */
static void put_right(struct buf *out, const struct scene *s, int columns)
{
	if (s->lacks_journal)
		buf_puts(out, "NO JOURNAL  ");
	put_bugs(out, s->w->cfg.bugs);
	if (s->w->cfg.stepping)
		buf_puts(out, "stepping  ");
	if (names_version(s, columns))
		buf_printf(out, "etcd %s  ", etcd_release(s->w->cfg.etcd_version)->name);
	if (s->w->cfg.leader_send == SEND_PARALLEL && columns >= 80)
		buf_puts(out, columns >= 120 ? "leader-send parallel  " : "parallel send  ");
	if (s->w->cfg.leader_send == SEND_AFTER_FSYNC && columns >= 80)
		buf_puts(out, columns >= 120 ? "leader-send after-fsync  " : "after-fsync  ");
	if (s->w->cfg.seed != 1 && columns >= 120)
		buf_printf(out, "seed %llu  ", (unsigned long long)s->w->cfg.seed);
	if (s->v->playing && !(s->v->clock_runs && s->v->menu_line))
		buf_puts(out, "playing  ");
	else if (s->v->playing || s->v->quiz || s->v->clients)
		buf_puts(out, s->v->quiz ? "QUIZ  " : "paused  ");
	if (s->v->speed) {
		put_speed(out, s);
		buf_puts(out, "  ");
	}
	buf_puts(out, columns >= 80 ? "clock " : "");
	time_put_clock(out, s->w->now_ms);
}

/* "Lesson 6 of 25  Transactions: ", or what fits in `room` columns, but at least "6/25  ". */
static void put_course_position(struct buf *out, const struct scene *s, int room)
{
	buf_printf(out, "Lesson %zu of %zu  ", s->lesson, s->lessons);
	if ((int)(out->n + strlen(s->unit) + strlen(": ")) <= room) {
		buf_printf(out, "%s: ", s->unit);
	} else if ((int)out->n > room) {
		buf_clear(out);
		buf_printf(out, "%zu/%zu  ", s->lesson, s->lessons);
	}
}

/* Where there is little room, what precedes the title goes first, then the title's end; never the
 * step.  `out` must be empty. */
static void put_left(struct buf *out, const struct scene *s, const struct canvas *c, int room,
		     int columns)
{
	static const char program[] = "etcdscope  ";
	const char *branch = player_branch_name(s->p);
	struct bytes title = bytes_of(player_title(s->p));
	struct buf place = {0};

	put_step(&place, s, columns < 80);
	if (strcmp(branch, "main") != 0 && !player_exercise(s->p))
		buf_printf(&place, c->columns >= 120 ? "   (branch %s)" : "  (%s)", branch);
	int spare = room - canvas_width(c, title) - (int)place.n;

	if (s->unit)
		put_course_position(out, s, spare);
	else if (c->columns >= 80 && spare >= (int)strlen(program))
		buf_puts(out, program);
	put_fitting(c, out, title, room - (int)(out->n + place.n), false);
	buf_put_bytes(out, buf_bytes(&place));
	buf_free(&place);
}

/* "selected: lease 1", in place of the title if both do not fit. */
static void put_selection(struct buf *out, const struct scene *s, const struct canvas *c, int room)
{
	struct buf name = {0};

	if (!s->selection.kind)
		return;
	buf_puts(&name, "selected: ");
	selection_put_name(&name, s->selection);
	if (!title_add(out, room, " %s", name.p)) {
		buf_clear(out);
		put_step(out, s, false);
		buf_puts(out, out->n ? "   " : "");
		canvas_shorten(c, out, buf_bytes(&name), room - (int)out->n, false);
	}
	buf_free(&name);
}

/* One dot for each step of a demo, filled up to the present one. */
static void draw_progress(const struct scene *s, struct canvas *c, struct rect r)
{
	size_t steps = player_steps(s->p), done = player_step_number(s->p) + s->v->asks;

	if (!s->l.framed || c->ascii || s->v->more_steps || 2 * steps > (size_t)max_int(r.w, 0))
		return;
	for (size_t i = 0; i < steps; i++)
		canvas_puts(c, r.x + 2 * (int)i, r.y, STYLE_HEADER, i < done ? "●" : "·");
}

void draw_header(const struct scene *s, struct canvas *c, int y)
{
	enum { BESIDE_TITLE = 34 };
	struct buf left = {0}, right = {0};

	if (y < 0)
		return;
	canvas_fill(c, (struct rect){0, y, c->columns, 1}, STYLE_HEADER, ' ');
	/* A long title is worth more than the words around the numbers. */
	bool crowded = c->columns < 100 && !s->v->speed && s->w->cfg.leader_send == SEND_AUTO &&
		       c->columns - canvas_width(c, bytes_of(player_title(s->p))) < BESIDE_TITLE;
	int columns = crowded ? 0 : c->columns;

	if (c->columns >= COLUMNS_STANDARD)
		put_revisions(&right, s);
	put_right(&right, s, columns);
	put_left(&left, s, c, c->columns - 4 - canvas_width(c, buf_bytes(&right)), columns);
	put_selection(&left, s, c, c->columns - 4 - canvas_width(c, buf_bytes(&right)));
	int x = canvas_puts(c, 1, y, STYLE_HEADER, buf_str(&left)) + 3;
	int end = canvas_puts_right(c, c->columns - 1, y, STYLE_HEADER, buf_str(&right)) - 2;
	draw_progress(s, c, (struct rect){x, y, end - x, 1});
	buf_free(&left);
	buf_free(&right);
}

void draw_counters(const struct scene *s, struct canvas *c, int y)
{
	const struct member *m = world_member(s->w, world_counters_member(s->w));
	char text[96];

	if (s->w->sole_endpoint) {
		canvas_printf(c, 0, y, STYLE_NORMAL, "rev %lld", (long long)m->store.current_rev);
		return;
	}
	snprintf(text, sizeof text, "rev %lld log %llu term %llu", (long long)m->store.current_rev,
		 (unsigned long long)server_last_index(m), (unsigned long long)server_term(m));
	hide_numbers(s, text);
	int x = canvas_puts(c, 0, y, STYLE_NORMAL, text);
	if (world_leader(s->w))
		canvas_printf(c, x, y, STYLE_NORMAL, " leader S%u", m->number);
	else
		canvas_puts(c, x, y, STYLE_NORMAL, " no leader");
}
