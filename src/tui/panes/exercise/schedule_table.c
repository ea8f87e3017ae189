/* A counterexample as a whole, with a column for each client:
 *
 *          you                               B
 *       1  get /n → /n 5
 *                                            put /n 6 → OK
 *     ► 2  put /n 6 → Error: context dead…
 *       !  S1 is killed during this request
 *       ×  `get /n` prints /n 7, expected /n 8
 */
#include "tui/panes/exercise/schedule_table.h"

#include "tui/panes/condense.h"

enum { MARGIN = 5, GAP = 2, ARROW = 3 };

/* The heading, and a last row for the result. */
enum { FRAME_ROWS = 2 };

int schedule_table_rows(const struct search_result *result)
{
	return (int)result->rows.n + FRAME_ROWS;
}

static int width_of(const struct canvas *c, const struct buf *text)
{
	return canvas_width(c, buf_bytes(text));
}

static int widest_row(const struct canvas *c, const struct search_result *result,
		      enum row_actor actor)
{
	int widest = (int)strlen("you");

	for (size_t i = 0; i < result->rows.n; i++) {
		const struct schedule_row *row = &result->rows.v[i];

		if (row->actor == actor)
			widest =
			    max_int(widest, width_of(c, &row->text) + (row->reply.n ? ARROW : 0) +
						width_of(c, &row->reply));
	}
	return widest;
}

static bool has_rival_row(const struct search_result *result)
{
	for (size_t i = 0; i < result->rows.n; i++)
		if (result->rows.v[i].actor == ROW_RIVAL)
			return true;
	return false;
}

/* The reply gets at least a third of the columns. */
static void draw_request(struct canvas *c, struct rect r, const struct schedule_row *row,
			 enum style st)
{
	int reply_width = row->reply.n ? ARROW + width_of(c, &row->reply) : 0;
	int room = r.w - min_int(reply_width, max_int(r.w / 3, ARROW + (int)strlen("SUCCESS OK")));
	scoped(buf) command = {0}, reply = {0};

	condense_command(&command, buf_bytes(&row->text), room);
	int x = draw_bytes(c, r.x, r.y, room, st, buf_bytes(&command), false);
	if (row->reply.n) {
		x = canvas_puts(c, x, r.y, STYLE_HINT, " → ");
		struct output_part all = {.end = row->reply.n,
					  .kind = row->failed ? OUTPUT_ERROR : OUTPUT_RESPONSE};

		condense(&reply, NULL,
			 (struct output){buf_bytes(&row->reply), .parts = &all, .nparts = 1},
			 r.x + r.w - x);
		draw_bytes(c, x, r.y, r.x + r.w - x, row->failed ? STYLE_ERROR_TEXT : STYLE_HINT,
			   buf_bytes(&reply), false);
	}
}

/* r is the table's row, and B's column begins at rival_x, which may lie beyond it. */
static void draw_row(struct canvas *c, struct rect r, int rival_x, const struct schedule_row *row,
		     bool is_current)
{
	enum style st = is_current ? STYLE_CHANGED : STYLE_NORMAL;
	int x = r.x + MARGIN, end = r.x + r.w;

	canvas_puts(c, r.x, r.y, STYLE_ACCENT_TEXT, is_current ? "►" : "");
	if (row->actor == ROW_FAULT) {
		canvas_puts(c, r.x + 2, r.y, STYLE_ACCENT, "!");
		draw_bytes(c, x, r.y, end - x, STYLE_ACCENT_TEXT, buf_bytes(&row->text), false);
		return;
	}
	if (rival_x < end)
		canvas_puts(c, rival_x - GAP, r.y, STYLE_HINT, "│");
	if (row->line)
		canvas_printf(c, r.x + 1, r.y, STYLE_HINT, "%2zu", row->line);
	if (row->actor == ROW_RIVAL)
		draw_request(c, (struct rect){rival_x, r.y, end - rival_x, 1}, row, st);
	else
		draw_request(c, (struct rect){x, r.y, rival_x - GAP - 1 - x, 1}, row, st);
}

static struct bytes result_text(const struct search_result *result)
{
	if (result->wrong_result.n)
		return buf_bytes(&result->wrong_result);
	if (result->tip)
		return buf_bytes(&result->message);
	return bytes_of(result->violated ? result->violated->text : "The program does not finish.");
}

static void draw_result(struct canvas *c, struct rect r, const struct search_result *result,
			bool is_current)
{
	canvas_puts(c, r.x, r.y, STYLE_ACCENT_TEXT, is_current ? "►" : "");
	canvas_puts(c, r.x + 2, r.y, STYLE_ERROR, MARK_LOST);
	draw_bytes(c, r.x + MARGIN, r.y, r.w - MARGIN, STYLE_ERROR_TEXT, result_text(result),
		   false);
}

/* The first of `room` rows that include those of the step. */
static int first_shown(const struct search_result *result, size_t step, int room)
{
	int end = 0;

	while (end < (int)result->rows.n && result->rows.v[end].step <= step)
		end++;
	return max_int(end - room, 0);
}

void draw_schedule_table(struct canvas *c, struct rect r, const struct search_result *result,
			 size_t step)
{
	int n = (int)result->rows.n, room = clamp_int(r.h - FRAME_ROWS, 0, n);
	int first = first_shown(result, step, room), columns = r.w - MARGIN - GAP - 1;
	int own = widest_row(c, result, ROW_PROGRAM);
	int rival =
	    min_int(widest_row(c, result, ROW_RIVAL), max_int(columns * 2 / 5, columns - own));
	int rival_x = r.x + MARGIN + min_int(own, columns - rival) + 1 + GAP;

	int x = canvas_puts(c, r.x + MARGIN, r.y, STYLE_TITLE, "you");
	if (room < n)
		canvas_printf(c, x, r.y, STYLE_HINT, "  %d-%d of %d", first + 1, first + room, n);
	if (has_rival_row(result)) {
		canvas_puts(c, rival_x - GAP, r.y, STYLE_HINT, "│");
		canvas_puts(c, rival_x, r.y, STYLE_TITLE, "B");
	} else {
		rival_x = r.x + r.w + GAP + 1;
	}
	for (int i = 0; i < room; i++)
		draw_row(c, (struct rect){r.x, r.y + 1 + i, r.w, 1}, rival_x,
			 &result->rows.v[first + i], result->rows.v[first + i].step == step);
	draw_result(c, (struct rect){r.x, r.y + 1 + room, r.w, 1}, result,
		    step > (n ? result->rows.v[n - 1].step : 0));
}
