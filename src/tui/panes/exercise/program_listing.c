/* A safe exercise's program, with what each line printed in its first run, or with its counterexample:
 *
 *     1  get /n                      /n 5
 *     2  put /n $((VALUE+1))         OK
 */
#include <limits.h>

#include "tui/panes/condense.h"
#include "tui/panes/exercise/exercise.h"
#include "tui/panes/exercise/schedule_table.h"

enum { NUMBER_COLUMNS = 4, GAP = 3, REPLY_LEAST_COLUMNS = 7, SIDE_BY_SIDE_COLUMNS = 70 };

/* NULL unless a counterexample is shown. */
static const struct search_result *counterexample_of(const struct scene *s)
{
	struct player_submission submitted = player_submission(s->p);

	return submitted.is_counterexample ? submitted.result : NULL;
}

int program_listing_rows(const struct scene *s)
{
	const struct search_result *result = counterexample_of(s);
	const struct attempt *a = player_attempt(s->p);

	if (result)
		return (int)result->nlines + schedule_table_rows(result);
	return attempt_takes_program(a) && s->v->focus != PANE_CLIENT && !s->selection.kind
		   ? (int)a->nlines
		   : 0;
}

int program_listing_least_rows(const struct scene *s)
{
	return counterexample_of(s) ? schedule_table_rows(counterexample_of(s)) : 0;
}

struct listed_line {
	struct buf command, reply;
	int command_rows;
	bool has_reply_row; /* the reply does not fit beside the command */
};

/* Lines wrap only if the pane is tall enough for that. */
static struct listed_line fit_line(const struct canvas *c, struct bytes command,
				   struct bytes output, int columns, bool may_wrap)
{
	struct listed_line l = {.command_rows = 1};
	scoped(buf) safe = {0};

	text_safe(&safe, command, true);
	condense_command(&l.command, buf_bytes(&safe), may_wrap ? INT_MAX : columns);
	int room = columns - canvas_width(c, buf_bytes(&l.command)) - GAP;
	buf_clear(&safe);
	text_safe(&safe, output, true);
	while (safe.n && safe.p[safe.n - 1] == '\n')
		safe.p[--safe.n] = 0;
	struct output reply = {.text = buf_bytes(&safe)};

	l.has_reply_row = !condense(&l.reply, NULL, reply, room) && may_wrap && safe.n;
	if (l.has_reply_row)
		condense(&l.reply, NULL, reply, columns);
	if (may_wrap)
		l.command_rows = text_rows(c, buf_str(&l.command), columns);
	return l;
}

/* Returns the rows used. */
static int draw_line(struct canvas *c, struct rect r, const struct listed_line *l, enum style st)
{
	int rows = l->command_rows, x = r.x;

	if (rows > 1)
		draw_block(c, r, st, 0, buf_str(&l->command), "");
	else
		x = draw_bytes(c, r.x, r.y, r.w, st, buf_bytes(&l->command), false) + GAP;
	if (l->has_reply_row)
		draw_bytes(c, r.x, r.y + rows++, r.w, STYLE_HINT, buf_bytes(&l->reply), false);
	else if (r.x + r.w - x >= min_int(REPLY_LEAST_COLUMNS, (int)l->reply.n))
		draw_bytes(c, x, r.y, r.x + r.w - x, STYLE_HINT, buf_bytes(&l->reply), false);
	return rows;
}

struct listing {
	const struct bytes *lines, *outputs; /* outputs may be NULL */
	int n;
	int marked; /* a line that stays in view, from 1; 0: none */
};

/* Returns the rows used. */
static int draw_listing(struct canvas *c, struct rect r, struct listing p)
{
	enum { ROWS_TO_WRAP = 3 }; /* for each line */
	int x = r.x + NUMBER_COLUMNS, y = r.y, columns = r.w - NUMBER_COLUMNS - 1;

	for (int i = max_int(p.marked - r.h, 0); i < p.n && y < r.y + r.h; i++) {
		struct listed_line l = fit_line(c, p.lines[i], p.outputs ? p.outputs[i] : BYTES(""),
						columns, r.h >= ROWS_TO_WRAP * p.n);

		canvas_printf(c, r.x, y, STYLE_HINT, "%2d", i + 1);
		y += draw_line(c, (struct rect){x, y, columns, r.y + r.h - y}, &l,
			       i + 1 == p.marked ? STYLE_CHANGED : STYLE_NORMAL);
		buf_free(&l.command);
		buf_free(&l.reply);
	}
	return y - r.y;
}

/* The program is above the schedule if both fit, and else to its left. */
static void draw_counterexample(struct canvas *c, struct rect r, const struct search_result *result,
				size_t step)
{
	struct listing p = {.lines = result->program, .n = (int)result->nlines};
	int spare = r.h - schedule_table_rows(result);
	struct rect table = {r.x + 1, r.y, r.w - 2, r.h};

	for (size_t i = 0; i < result->rows.n && !p.marked; i++)
		p.marked = result->rows.v[i].step == step ? (int)result->rows.v[i].line : 0;
	if (spare >= p.n) {
		int rows = draw_listing(c, (struct rect){r.x, r.y, r.w, spare}, p);

		rows += rows < spare;
		table.y += rows;
		table.h -= rows;
	} else if (r.w >= SIDE_BY_SIDE_COLUMNS) {
		int columns = r.w * 3 / 10;

		canvas_puts(c, r.x + NUMBER_COLUMNS, r.y, STYLE_TITLE, "program");
		draw_listing(c, (struct rect){r.x, r.y + 1, columns, r.h - 1}, p);
		table.x += columns - 1;
		table.w -= columns - 1;
	}
	draw_schedule_table(c, table, result, step);
}

void draw_program_listing(const struct scene *s, struct canvas *c, struct rect r)
{
	const struct attempt *a = player_attempt(s->p);

	if (counterexample_of(s))
		draw_counterexample(c, r, counterexample_of(s), player_step_number(s->p));
	else
		draw_listing(
		    c, r,
		    (struct listing){a->lines, a->outputs, (int)a->nlines, (int)a->changed_line});
}
