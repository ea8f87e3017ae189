/* CLIENT: the transcript of the session, as much of it as fits. */
#include <string.h>

#include "commands/simulator/rows.h"
#include "session/player/outputs.h"
#include "session/script/rows.h"
#include "tui/layout/pane.h"
#include "tui/panes/client_title.h"
#include "tui/panes/condense.h"
#include "tui/panes/exercise/exercise.h"
#include "tui/panes/kube/kubernetes.h"
#include "tui/panes/parts.h"
#include "tui/panes/reply.h"
#include "tui/panes/transcript_rows.h"

enum { INDENT = 3 };

/* ---- rows ---- */

static struct transcript_rows rows_for(const struct canvas *c, int columns)
{
	return (struct transcript_rows){.measure = c, .columns = max_int(columns - INDENT, 1)};
}

static struct transcript_rows rows_of_pane(const struct scene *s, const struct canvas *c,
					   int columns)
{
	struct transcript_rows rows = rows_for(c, columns);

	rows.is_zoomed = s->v->zoom && s->v->focus == PANE_CLIENT;
	return rows;
}

/* Replaces the rows with those that the focused pane scrolls through: the whole step. */
static void list_for_scrolling(struct transcript_rows *rows, const struct transcript *t)
{
	rows->list.n = 0;
	rows->scrolls = true;
	rows->shortens_keys = false;
	rows_add_exchanges(rows, t, 0, t->current);
}

/* Colours each error in a text that was drawn in r. */
static void mark_errors(struct canvas *c, struct rect r, struct output text)
{
	size_t from;

	for (struct output error; r.w > 0 && (error = output_find_error(text, &from)).text.n;) {
		int before = canvas_width(c, (struct bytes){text.text.p, from}),
		    width = canvas_width(c, error.text);

		if (before < r.w)
			canvas_restyle(
			    c, (struct rect){r.x + before, r.y, min_int(width, r.w - before), 1},
			    STYLE_ERROR_TEXT, 0);
		r.x += before + width;
		r.w -= before + width;
		text = output_slice(text, from + error.text.n, SIZE_MAX);
	}
}

static void draw_text(struct canvas *c, struct rect r, enum style st, struct output text)
{
	struct buf shown = {0};

	put_fitting(c, &shown, text.text, r.w, false);
	canvas_puts(c, r.x, r.y, st, buf_str(&shown));
	if (st != STYLE_HINT)
		mark_errors(c, r, text);
	buf_free(&shown);
}

/* Returns true if the row cuts a reply of the step. */
static bool draw_row(struct canvas *c, struct rect r, const struct transcript_rows *rows, size_t i)
{
	const struct transcript_row *row = &rows->list.v[i];
	struct output text =
	    output_slice(output_of(&rows->text, &rows->parts), row->at, row->length);
	enum style st = row->earlier					      ? STYLE_HINT
			: row->kind < ROW_OF_REPLY && rows->list.v[0].earlier ? STYLE_CHANGED
									      : STYLE_NORMAL;
	int indent = row->kind == ROW_OF_COMMAND_CONTINUED ? INDENT + 2 : INDENT;

	if (row->kind == ROW_OF_COMMAND)
		canvas_puts(c, r.x + 1, r.y, st, ">");
	else if (row->kind == ROW_OF_WIDE_TABLE)
		indent = 1;
	draw_text(c, (struct rect){r.x + indent, r.y, r.w - indent, 1}, st, text);
	return row->cuts_reply && !row->earlier;
}

/* ---- a reply that does not fit ---- */

/* How much a line tells, if a response must be cut to one row. */
static int rank_of(struct output line)
{
	if (output_first_kind(line) == OUTPUT_NOTICE)
		return 3;
	for (struct output field; output_next_field(&line, &field);) {
		if (output_part_at(field, 0).field == OUTPUT_CANCELLATION)
			return 2;
		if (output_part_at(field, 0).field == OUTPUT_DELETION)
			return 1;
	}
	return 0;
}

/* The response from its first line of the highest rank on. */
static struct output telling_part(struct output text)
{
	size_t best = 0;
	int best_rank = 0;

	for (struct output rest = text, line; output_next_line(&rest, &line);) {
		if (rank_of(line) > best_rank) {
			best_rank = rank_of(line);
			best = line.offset - text.offset;
		}
	}
	return output_slice(text, best, SIZE_MAX);
}

/* Says how many lines are out of sight, if they were all read.  While the clock runs, the
 * output lacks the watch events, so its size does not show whether all were read. */
static void draw_more(const struct scene *s, struct canvas *c, struct rect at, size_t n)
{
	bool is_counted = !s->v->clock_runs && player_output(s->p).n <= reply_bytes_in_sight(s);

	canvas_puts(c, at.x, at.y, STYLE_HINT, omission(s, PANE_CLIENT, is_counted ? n : 0).text);
}

/* Draws a response of several rows condensed to one.  If it does not fit even so, it is cut when r
 * has one row; otherwise nothing is drawn and the result is false. */
static bool draw_condensed(const struct scene *s, struct canvas *c, struct rect r,
			   struct output text)
{
	struct buf line = {0};
	struct output_parts parts = {0};
	bool whole = condense(&line, &parts, text, r.w);

	if (whole) {
		draw_text(c, r, STYLE_NORMAL, output_of(&line, &parts));
	} else if (r.h == 1) {
		struct short_text more = omission(s, PANE_CLIENT, 0);
		int room = r.w - 1 - canvas_width(c, bytes_of(more.text));

		condense(&line, &parts, telling_part(text), room);
		bool is_cut =
		    canvas_width(c, buf_bytes(&line)) > room; /* the two marks then coincide */

		r.x = draw_bytes(c, r.x, r.y, room, STYLE_NORMAL, buf_bytes(&line), false);
		r.x += is_cut ? -canvas_width(c, BYTES(MARK_OMITTED)) : 1;
		canvas_puts(c, r.x, r.y, STYLE_HINT, more.text);
	}
	buf_free(&line);
	vec_free(&parts);
	return whole || r.h == 1;
}

/* What has been drawn of the transcript. */
struct drawn {
	int rows;
	bool is_too_wide; /* a row has cut a reply of the step */
};

/* Draws the rows from `top` on in r, which includes the indent.  The last row counts what does not
 * fit. */
static struct drawn draw_rows(const struct scene *s, struct canvas *c, struct rect r,
			      const struct transcript_rows *rows, size_t top)
{
	struct drawn drawn = {0};

	for (size_t i = top; drawn.rows < r.h && i < rows->list.n; i++, drawn.rows++) {
		struct rect row = {r.x, r.y + drawn.rows, r.w, 1};
		size_t left = rows->list.n - i;

		if (drawn.rows && drawn.rows == r.h - 1 && left > 1)
			draw_more(s, c, (struct rect){r.x + INDENT, row.y, r.w - INDENT, 1}, left);
		else
			drawn.is_too_wide |= draw_row(c, row, rows, i);
	}
	return drawn;
}

/* Draws the beginning of a reply in r, which includes the indent, or each command's
 * lines joined into one row. */
static struct drawn draw_reply(const struct scene *s, struct canvas *c, struct rect r,
			       struct output text)
{
	struct transcript_rows rows = rows_for(c, r.w);
	struct rect inside = {r.x + INDENT, r.y, r.w - INDENT - 1, r.h};
	struct output first = r.h > 1 ? condense_joinable(text) : text;
	struct drawn drawn = {0};

	rows_add_reply(&rows, text, true);
	if (r.h <= 0 || rows.list.n <= (size_t)r.h || !draw_condensed(s, c, inside, first)) {
		drawn = draw_rows(s, c, r, &rows, 0);
	} else {
		drawn = draw_reply(s, c, (struct rect){r.x, r.y + 1, r.w, r.h - 1},
				   output_slice(text, first.text.n + 1, SIZE_MAX));
		drawn.rows++;
	}
	rows_free(&rows);
	return drawn;
}

/* ---- what other parts of the screen ask ---- */

void client_reply_line(const struct scene *s, struct buf *out)
{
	struct buf b = {0};
	struct output_parts ignored = {0};

	reply_put(s, &b, &ignored);
	vec_free(&ignored);
	buf_add(out, buf_str(&b), strcspn(buf_str(&b), "\n"));
	if (out->n)
		buf_puts(out, "  ");
	reply_put_numbers(s, out, s->call, true);
	buf_free(&b);
}

/* The rows that a script's command takes with its recorded output.  Those that only step or configure
 * the simulator are not listed. */
static int recorded_rows(const struct player *p, size_t i, int columns)
{
	const struct command_row *row = player_input_facts(p, i)->row;
	const char *text = player_input_at(p, i).text;
	int length = (int)strnlen(text, 3 * (size_t)columns);
	int output = player_recorded_size(p, i).rows;

	if (!row || row->sets || row == &cmd_step || row == &cmd_stepping)
		return 0;
	if (row->is_program) /* a manifest is not listed */
		length = min_int(length, (int)strcspn(text, "\n"));
	return (length + columns - 1) / columns + max_int(output, row->group == GROUP_ETCDCTL);
}

/* CLIENT has room for the longest step of a script, and at least for its largest table. */
static void measure_script(const struct player *p, int columns, struct layout_wants *w)
{
	enum { INPUTS_READ = 256, USEFUL_MAX = 5, MOST_MAX = 12, TABLE_LEAST_MAX = 6 };
	int longest = 0, table_rows = 0, step = 0;
	bool after_wait = false;

	for (size_t i = player_first_step_input(p); i < player_end(p).input && i < INPUTS_READ;
	     i++) {
		struct text_size output = player_recorded_size(p, i);
		const struct command_facts *facts = player_input_facts(p, i);
		bool is_wait = facts && facts->row == &cmd_wait && !output.rows;

		/* Several waits in a row say no more than one. */
		if (!is_wait || !after_wait)
			step =
			    facts ? step * player_is_lesson(p) + recorded_rows(p, i, columns) : 0;
		after_wait = is_wait;
		longest = max_int(longest, step);
		w->client_columns = max_int(w->client_columns, output.columns);
		table_rows = max_int(table_rows, output.columns ? output.rows + 1 : 0);
	}
	w->rows[PART_CLIENT] =
	    (struct row_claim){clamp_int(table_rows, 2, TABLE_LEAST_MAX),
			       max_int(clamp_int(longest, 3, USEFUL_MAX), table_rows),
			       clamp_int(longest, 4, MOST_MAX), 0};
}

/* The rows that the newest reply needs, if it cannot be joined into one; else 0. */
static int measure_reply(const struct scene *s, int columns, struct layout_wants *w)
{
	const struct canvas measure = {.ascii = false};
	struct transcript_rows rows = rows_for(&measure, columns);
	struct transcript t;

	transcript_read(&t, s, 0);
	transcript_drop_events(&t);
	struct output reply = exchange_reply(&t.list.v[0]);

	rows_add_reply(&rows, reply, true);
	w->client_columns = text_table_size(reply.text).columns;
	w->has_several_replies = condense_joinable(reply).text.n < reply.text.n;
	bool is_joined = !w->client_columns && (int)(reply.text.n + rows.list.n) < rows.columns &&
			 !w->has_several_replies;
	int needed = is_joined ? 0 : (int)rows.list.n + 1;

	rows_free(&rows);
	transcript_free(&t);
	return needed;
}

void client_measure(const struct scene *s, int columns, struct layout_wants *w)
{
	enum { LARGE_FROM = 96 };
	int needed = program_listing_rows(s),
	    usual = columns >= LARGE_FROM && !s->is_free_play ? 3 : 2;

	if (s->outline.has_fixed_layout && !needed) {
		measure_script(s->p, max_int(columns - INDENT, 1), w);
		return;
	}
	if (!needed && !s->v->clients && !s->v->moving)
		needed = measure_reply(s, columns, w);
	w->rows[PART_CLIENT] = (struct row_claim){max_int(needed, usual), 4, 6, 0};
}

/* ---- the pane ---- */

/* A hint in place of a missing command or reply; NULL if none is due. */
static const char *hint_for(const struct scene *s, const struct exchange *newest)
{
	const struct call *k = s->call;

	if (!newest->command.n && s->selection.kind)
		return "no command is known to have made it";
	if (!newest->command.n && !player_inputs_begun(s->p) &&
	    player_shell(s->p)->account.command.start.row)
		return "the last command has no request to show"; /* a view has no inputs */
	if (!newest->command.n)
		return s->v->asks      ? "no command in this step"
		       : s->v->clients ? "no recent request (keep-alives are not shown)"
		       : s->v->live && !s->v->typing ? "no command yet: press : and type one"
						     : "no command yet";
	if (!newest->reply.n && k && k->req->kind == REQ_RANGE && k->response &&
	    !k->response->error && !k->response->range.count && call_is_of_last_command(s, k))
		return "  (no key was found, so nothing is printed)";
	return NULL;
}

/* Lists the step's exchanges in full, below as many earlier ones as fit.  Returns false if the step
 * alone needs more than h rows. */
static bool list_in_full(struct transcript_rows *rows, const struct transcript *t, int h)
{
	for (rows->shortens_keys = false;; rows->shortens_keys = true) {
		rows->list.n = 0;
		rows_add_exchanges(rows, t, 0, t->current);
		if ((int)rows->list.n <= h)
			break;
		if (rows->shortens_keys)
			return false;
	}
	if ((int)rows->list.n < h && t->list.n > t->current) {
		rows->list.n = 0;
		rows_add_exchanges(rows, t, 0, t->list.n);
	}
	return true;
}

/* The first row to draw, so that the last ones fit and the pane begins with a command. */
static size_t first_row(const struct transcript_rows *rows, int h)
{
	size_t first = (int)rows->list.n > h ? rows->list.n - (size_t)h : 0;

	while (first < rows->list.n && rows->list.v[first].earlier &&
	       rows->list.v[first].kind != ROW_OF_COMMAND)
		first++;
	return first;
}

/* Draws a step that has more rows than the focused pane, from its scroll position on. */
static struct drawn draw_scrolled(const struct scene *s, struct canvas *c, struct rect r,
				  struct transcript_rows *rows, const struct transcript *t)
{
	list_for_scrolling(rows, t);
	size_t last_top = lines_to_scroll((int)rows->list.n, r.h) - 1;

	return draw_rows(s, c, r, rows, min_size(s->v->place[PANE_CLIENT].top, last_top));
}

/* Draws such a step in the pane without the focus. */
static struct drawn draw_shortened(const struct scene *s, struct canvas *c, struct rect r,
				   struct transcript_rows *rows, struct transcript *t)
{
	bool fits = transcript_drop_events(t) && list_in_full(rows, t, r.h);
	bool reply_apart =
	    !fits && (rows_wrap_command(rows, t, r.h) || rows_pack_step(rows, t, r.h));
	struct drawn first = draw_rows(s, c, r, rows, first_row(rows, r.h));

	if (!reply_apart)
		return first;
	struct rect below = {r.x, r.y + first.rows, r.w, r.h - first.rows};
	struct drawn reply = draw_reply(s, c, below, exchange_reply(&t->list.v[0]));

	return (struct drawn){first.rows + reply.rows, first.is_too_wide || reply.is_too_wide};
}

static struct drawn draw_transcript(const struct scene *s, struct canvas *c, struct rect r,
				    struct transcript *t)
{
	struct transcript_rows rows = rows_of_pane(s, c, r.w);
	const char *hint = hint_for(s, &t->list.v[0]);
	int indent = hint ? 1 + (int)strspn(hint, " ") : 0;
	const char *words = hint ? hint + indent - 1 : "";
	struct rect hinted = {r.x + indent, r.y, r.w - indent, text_rows(c, words, r.w - indent)};
	struct drawn drawn;

	hinted.h = min_int(hinted.h, max_int(r.h - 1, 1));
	if (r.h > 1)
		r.h -= hinted.h;
	if (list_in_full(&rows, t, r.h))
		drawn = draw_rows(s, c, r, &rows, first_row(&rows, r.h));
	else if (s->v->focus == PANE_CLIENT)
		drawn = draw_scrolled(s, c, r, &rows, t);
	else
		drawn = draw_shortened(s, c, r, &rows, t);
	hinted.y += drawn.rows;
	draw_block(c, hinted, STYLE_HINT, 0, words, MARK_OMITTED);
	rows_free(&rows);
	return drawn;
}

/* The rows that the step leaves for the lanes of Kubernetes' writers, once its commands are packed. */
static int rows_for_writers(const struct scene *s, const struct canvas *c, struct rect r)
{
	struct transcript_rows rows = rows_for(c, r.w);
	struct transcript t;
	int used = 1;

	transcript_read(&t, s, 0);
	for (size_t i = 0; i < t.current; i++) {
		rows.list.n = 0;
		rows_add_reply(&rows, exchange_reply(&t.list.v[i]), false);
		used += !i || rows.list.n > 1 ? (int)rows.list.n : 0;
	}
	used = max_int(used, t.current > 1 ? 2 : 1);
	rows_free(&rows);
	transcript_free(&t);
	return r.h - used >= WRITER_LANES_LEAST_ROWS ? r.h - used : 0;
}

static void draw(const struct scene *s, struct canvas *c, struct rect r, int titled)
{
	enum { EARLIER_FROM_ROWS = 3 };
	bool has_lanes = s->kube && !s->w->sole_endpoint && !s->v->clients &&
			 s->l.kind < LAYOUT_LARGE && s->v->focus != PANE_CLIENT;
	int lanes = has_lanes ? rows_for_writers(s, c, r) : 0;
	bool is_too_wide = false;
	struct transcript t;

	r.h -= lanes;
	draw_writer_lanes(s, c, (struct rect){r.x, r.y + r.h, r.w, lanes});
	struct rect before = canvas_clip(c, r);

	transcript_read(&t, s, titled && r.h >= EARLIER_FROM_ROWS ? (size_t)r.h - 1 : 0);
	bool failed = transcript_failed(&t, s);
	if (program_listing_rows(s))
		draw_program_listing(s, c, r);
	else
		is_too_wide = draw_transcript(s, c, r, &t).is_too_wide;
	canvas_clip(c, before);
	if (titled)
		draw_client_title(
		    s, c, &client_pane, r,
		    (struct client_reply){.has_failed = failed, .is_cut = is_too_wide});
	transcript_free(&t);
}

/* Appends the rows that the focused pane scrolls through, a line for each, with no reply cut short. */
static void put_rows(const struct scene *s, struct buf *out)
{
	struct transcript_rows rows = rows_of_pane(s, s->measure, s->l.body[PANE_CLIENT].w);
	struct view at_end = *s->v;
	struct scene whole = *s;
	struct transcript t;

	at_end.place[PANE_CLIENT].top = SIZE_MAX;
	whole.v = &at_end;
	transcript_read(&t, &whole, 0);
	list_for_scrolling(&rows, &t);
	for (size_t i = 0; i < rows.list.n; i++) {
		buf_add(out, buf_str(&rows.text) + rows.list.v[i].at, rows.list.v[i].length);
		buf_putc(out, '\n');
	}
	transcript_free(&t);
	rows_free(&rows);
}

static size_t lines(const struct scene *s, struct rect body)
{
	struct buf text = {0};
	int rows = 0;

	put_rows(s, &text);
	for (size_t i = 0; i < text.n; i++)
		rows += text.p[i] == '\n';
	buf_free(&text);
	return lines_to_scroll(rows, body.h);
}

const struct pane client_pane = {
    .number = PANE_CLIENT,
    .name = "client",
    .title = "CLIENT",
    .draw = draw,
    .moves = MOVES_TEXT,
    .lines = lines,
    .text = put_rows,
    .text_is_wrapped = true,
};
