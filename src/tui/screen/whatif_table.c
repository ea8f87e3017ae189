#include "tui/screen/whatif_table.h"

#include "base/split.h"
#include "commands/whatif/print.h"
#include "commands/whatif/script.h"
#include "tui/layout/card.h"
#include "tui/screen/keys.h"
#include "tui/screen/screen.h"

enum {
	MARGIN = 2, /* the frame and a space */
	CELL_COLUMNS_MAX = 40,
	TEXT_COLUMNS_MAX = 120,
	FRAMED_ROWS_MIN = 14
};

/* Where the parts of the table are.  Rows and columns that do not fit scroll with the selection. */
struct grid {
	struct rect area;
	bool wraps_labels; /* instead of hiding a column */
	int padding;	   /* before a cell's text: 1, or 0 on a narrow screen */
	int widths[WHATIF_COLUMNS_MAX];
	int label_width, cell_height, pitch, header_lines, top;
	size_t first_row, rows, first_column, columns;
};

const struct whatif *shown_whatif(const struct player *p, const struct view *v)
{
	bool is_closed = v->whatif.is_closed && v->whatif.table == player_whatif_number(p);

	/* The branch of a run repeats the script's `whatif` line, which makes the table again.  In a
	 * reloaded page, that branch is free play. */
	if ((player_replays_whatif_run(p) || player_left_script(p)) && player_whatif_is_step(p))
		return NULL;
	return is_closed || v->asks || v->focus != PANE_STAGE ? NULL : player_whatif(p);
}

struct whatif_place whatif_place_of(const struct player *p, const struct view *v)
{
	const struct whatif *w = player_whatif(p);
	struct whatif_place at = {.table = player_whatif_number(p)};

	if (v->whatif.table == at.table)
		return v->whatif;
	for (size_t column = 0; column < w->columns.n; column++)
		for (size_t row = 0; row < w->rows.n; row++)
			if (whatif_cell(w, row, column)->tone >
			    whatif_cell(w, at.row, at.column)->tone) {
				at.row = row;
				at.column = column;
			}
	return at;
}

/* --- measuring */

static int width_of(const struct canvas *c, const struct buf *text)
{
	return canvas_width(c, buf_bytes(text));
}

static int widest_label(const struct canvas *c, const struct whatif *w, bool with_details)
{
	int width = (int)strlen(whatif_row_heading(w));

	for (size_t row = 0; row < w->rows.n; row++) {
		width = max_int(width, width_of(c, &w->rows.v[row].label));
		if (with_details)
			width = max_int(width, 2 + width_of(c, &w->rows.v[row].detail));
	}
	return width;
}

static int text_width_of_column(const struct canvas *c, const struct whatif *w, size_t column)
{
	int width = 0;

	for (size_t line = 0; line < WHATIF_HEADER_LINES; line++)
		width = max_int(width, width_of(c, &w->columns.v[column].header[line]));
	for (size_t row = 0; row < w->rows.n; row++)
		width = max_int(width, width_of(c, &whatif_cell(w, row, column)->text));
	return width;
}

static size_t first_shown(size_t selected, size_t shown)
{
	return selected < shown ? 0 : selected + 1 - shown;
}

static bool labels_fit_wrapped(const struct canvas *c, const struct whatif *w, int width, int rows)
{
	enum { WIDTH_MIN = 11 };
	bool fit = width >= WIDTH_MIN;

	for (size_t row = 0; fit && row < w->rows.n; row++)
		fit = text_rows(c, buf_str(&w->rows.v[row].label), width) <= rows;
	return fit;
}

/* Columns are equal if they fit with padding; otherwise each is as narrow as its texts. */
static void cut_columns(struct grid *g, const struct canvas *c, const struct whatif *w)
{
	int n = (int)w->columns.n, labels = widest_label(c, w, false), widest = 0,
	    spare = g->area.w;

	for (int i = 0; i < n; i++) {
		g->widths[i] = text_width_of_column(c, w, (size_t)i);
		widest = max_int(widest, g->widths[i]);
		spare -= g->widths[i] + 1;
	}
	g->padding = labels + n * (widest + 2) <= g->area.w;
	if (!g->padding) {
		g->wraps_labels = spare < labels && labels_fit_wrapped(c, w, spare, g->cell_height);
		g->label_width = g->wraps_labels ? spare : min_int(labels, g->area.w / 2);
		return;
	}
	g->label_width =
	    max_int(labels, min_int(widest_label(c, w, true) + 2, g->area.w - n * (widest + 3)));
	int width = max_int(widest + 1,
			    min_int((g->area.w - g->label_width - 1) / n - 1, CELL_COLUMNS_MAX));
	for (int i = 0; i < n; i++)
		g->widths[i] = width;
}

static int column_x(const struct grid *g, size_t column)
{
	int x = g->area.x + g->label_width + 1;

	for (size_t i = g->first_column; i < column; i++)
		x += g->widths[i] + 1;
	return x;
}

static bool column_fits(const struct grid *g, size_t column)
{
	return column_x(g, column) + g->widths[column] <= g->area.x + g->area.w;
}

/* The last row can do without the gap below it. */
static void cut_rows(struct grid *g, const struct whatif *w)
{
	enum { PITCH_MAX = 6 };
	int n = (int)w->rows.n;

	g->header_lines = g->area.h > WHATIF_HEADER_LINES + 1 ? WHATIF_HEADER_LINES : 1;
	int room = g->area.h - g->header_lines;
	g->pitch = max_int(1, min_int(PITCH_MAX, (room + 1) / n));
	g->pitch -= g->pitch == PITCH_MAX - 1; /* a tall cell has its text in the middle */
	g->cell_height = max_int(1, g->pitch - 1);
	g->rows = (size_t)max_int(1, min_int(n, room));
	g->top = g->area.y + (room > n * g->pitch);
}

static struct grid cut_grid(const struct canvas *c, const struct whatif *w, struct rect area,
			    struct whatif_place at)
{
	struct grid g = {.area = area};

	cut_rows(&g, w);
	cut_columns(&g, c, w);
	g.first_row = first_shown(at.row, g.rows);
	while (g.first_column < at.column && !column_fits(&g, at.column))
		g.first_column++;
	for (g.columns = 1; g.first_column + g.columns < w->columns.n &&
			    column_fits(&g, g.first_column + g.columns);)
		g.columns++;
	return g;
}

/* --- the table */

static void draw_text(struct canvas *c, int x, int y, int w, enum style st, const struct buf *text)
{
	draw_bytes(c, x, y, w, st, buf_bytes(text), false);
}

static void draw_column_headers(struct canvas *c, const struct whatif *w, const struct grid *g)
{
	int first = g->header_lines == 1; /* the line that names the fault */

	const char *heading = whatif_row_heading(w) + (g->padding ? 0 : strlen("the "));
	int rows = min_int(text_rows(c, heading, g->label_width), g->header_lines);
	draw_block(c,
		   (struct rect){g->area.x, g->top + g->header_lines - rows, g->label_width, rows},
		   STYLE_HINT, 0, heading, "");
	for (size_t column = g->first_column; column < g->first_column + g->columns; column++)
		for (int line = first; line < first + g->header_lines; line++)
			draw_text(c, column_x(g, column), g->top + line - first, g->widths[column],
				  line == 1 ? STYLE_TITLE : STYLE_HINT,
				  &w->columns.v[column].header[line]);
}

/* What is surprising is also in capitals, for screens without colours. */
static void put_cell_text(struct buf *out, const struct whatif_run *run)
{
	size_t start = out->n;

	buf_put_bytes(out, buf_bytes(&run->text));
	for (size_t i = run->surprise_begin; i < run->surprise_end; i++)
		out->p[start + i] = (char)(run->text.p[i] - 'a' + 'A');
}

static void draw_cell(struct canvas *c, struct rect r, int padding, const struct whatif_run *run,
		      bool is_selected)
{
	static const enum style styles[] = {[TONE_EXPECTED] = STYLE_LEADER,
					    [TONE_FAILED] = STYLE_FOLLOWER,
					    [TONE_SURPRISE] = STYLE_CANDIDATE,
					    [TONE_VIOLATION] = STYLE_ERROR};
	enum style st =
	    is_selected && run->tone != TONE_VIOLATION ? STYLE_SELECTED : styles[run->tone];
	int y = r.y + (r.h - 1) / 2;
	scoped(buf) text = {0};

	put_cell_text(&text, run);
	canvas_fill(c, r, st, ' ');
	draw_text(c, r.x + padding, y, r.w - padding, st, &text);
	if (is_selected)
		canvas_puts(c, r.x + padding - 1, y, padding ? st : STYLE_TITLE, "►");
}

static void draw_row(const struct scene *s, struct canvas *c, const struct whatif *w,
		     const struct grid *g, size_t row)
{
	struct whatif_place at = whatif_place_of(s->p, s->v);
	int y = g->top + g->header_lines + (int)(row - g->first_row) * g->pitch;
	int text_y = y + (g->cell_height - 1) / 2;
	const struct buf *label = &w->rows.v[row].label;
	enum style st = row == at.row ? STYLE_TITLE : STYLE_NORMAL;
	scoped(buf) address = {0};

	if (g->wraps_labels)
		draw_block(c, (struct rect){g->area.x, y, g->label_width, g->cell_height}, st, 0,
			   buf_str(label), "");
	else
		draw_text(c, g->area.x, text_y, g->label_width, st, label);
	if (!g->wraps_labels && g->pitch > 1 && text_y + 1 < g->area.y + g->area.h)
		draw_text(c, g->area.x + 2, text_y + 1, g->label_width - 2, STYLE_HINT,
			  &w->rows.v[row].detail);
	for (size_t column = g->first_column; column < g->first_column + g->columns; column++) {
		struct rect r = {column_x(g, column), y, g->widths[column], g->cell_height};

		draw_cell(c, r, g->padding, whatif_cell(w, row, column),
			  row == at.row && column == at.column);
		buf_clear(&address);
		whatif_put_address(&address, w, row, column);
		spots_add(s->spots, r, "whatif --open=%s", buf_str(&address));
	}
}

/* Returns the row below the table. */
static int draw_table(const struct scene *s, struct canvas *c, const struct whatif *w,
		      struct rect area, struct buf *position)
{
	struct whatif_place at = whatif_place_of(s->p, s->v);
	struct grid g = cut_grid(c, w, area, at);

	draw_column_headers(c, w, &g);
	for (size_t row = g.first_row; row < g.first_row + g.rows; row++)
		draw_row(s, c, w, &g, row);
	if (g.first_column) {
		int x = column_x(&g, g.first_column) - 2;

		canvas_puts(c, x, g.top, STYLE_ACCENT, "←");
		spots_add(s->spots, (struct rect){x - 1, g.top, 3, g.header_lines}, "press %u",
			  K_LEFT);
	}
	if (g.first_column + g.columns < w->columns.n) {
		canvas_puts(c, c->columns - 1, g.top + (g.header_lines > 1), STYLE_ACCENT, "→");
		spots_add(s->spots, (struct rect){c->columns - 3, g.top, 3, g.header_lines},
			  "press %u", K_RIGHT);
	}
	if (g.rows < w->rows.n || g.columns < w->columns.n)
		buf_printf(position, " row %s (last: %s), column %zu (last: %zu) ",
			   buf_str(&w->rows.v[at.row].name),
			   buf_str(&w->rows.v[w->rows.n - 1].name), w->columns.v[at.column].number,
			   w->columns.v[w->columns.n - 1].number);
	return min_int(g.top + g.header_lines + (int)g.rows * g.pitch, area.y + area.h);
}

/* --- around it */

static void draw_header_bar(const struct scene *s, struct canvas *c, const struct whatif *w)
{
	scoped(buf) left = {0}, right = {0};
	unsigned version = s->w->cfg.etcd_version;

	buf_puts(&left, "etcdscope  what if a fault of ");
	time_put_clock(&left, w->fault_ms);
	buf_puts(&left, " hits  ");
	whatif_put_title(&left, w, WHATIF_FIRST, TEXT_COLUMNS_MAX);
	if (player_steps(s->p))
		buf_printf(&right, "step %zu/%zu", player_step_number(s->p), player_steps(s->p));
	else
		buf_printf(&right, "etcd %u.%u", version / 10, version % 10);
	canvas_fill(c, (struct rect){0, 0, c->columns, 1}, STYLE_HEADER, ' ');
	int x = canvas_puts_right(c, c->columns - 1, 0, STYLE_HEADER, buf_str(&right));
	draw_text(c, 1, 0, x - 2, STYLE_HEADER, &left);
}

static void draw_frame_title(struct canvas *c, int y, const char *name, const char *text)
{
	int x = canvas_printf(c, MARGIN, y, STYLE_TITLE, " %s ", name);

	if (text[0]) {
		x = canvas_puts(c, x, y, STYLE_HINT, " ");
		x = draw_bytes(c, x, y, c->columns - x - MARGIN - 1, STYLE_HINT, bytes_of(text),
			       false);
		canvas_puts(c, x, y, STYLE_HINT, " ");
	}
}

static void put_fault(struct buf *out, const struct whatif *w)
{
	buf_puts(out, "a fault hits `");
	whatif_put_title(out, w, WHATIF_FIRST, TEXT_COLUMNS_MAX);
	buf_puts(out, "` and lasts ");
	time_put_clock(out, w->fault_ms);
}

static void put_subject(struct buf *out, const struct whatif *w)
{
	if (whatif_has_second(w)) {
		buf_puts(out, "then `");
		whatif_put_title(out, w, WHATIF_SECOND, TEXT_COLUMNS_MAX);
		buf_puts(out, "`: ");
	}
	buf_put_bytes(out, buf_bytes(&w->subject));
}

/* Returns the first row of the table.  A script keeps its own header, so the fault and the subject
 * each move down by one row. */
static int draw_heading(const struct scene *s, struct canvas *c, const struct whatif *w)
{
	scoped(buf) fault = {0}, subject = {0};
	int y = 1;

	put_subject(&subject, w);
	if (player_steps(s->p)) {
		put_fault(&fault, w);
		draw_header(s, c, 0);
		draw_frame_title(c, y++, "WHAT IF", buf_str(&fault));
		draw_text(c, MARGIN, y, c->columns - 2 * MARGIN, STYLE_HINT, &subject);
	} else {
		draw_header_bar(s, c, w);
		draw_frame_title(c, y, "WHAT IF", buf_str(&subject));
	}
	return y + 1;
}

/* The same for all cells, so that the table does not move with the selection. */
static int story_rows(const struct canvas *c, const struct whatif *w, int width)
{
	int rows = 0;

	for (size_t row = 0; row < w->rows.n; row++)
		for (size_t column = 0; column < w->columns.n; column++)
			rows =
			    max_int(rows, text_rows(c, buf_str(&whatif_cell(w, row, column)->story),
						    width));
	return rows;
}

/* The run's commands, if there is room for all of them. */
static void draw_commands(struct canvas *c, const struct whatif *w, const struct whatif_run *run,
			  struct rect r)
{
	scoped(buf) script = {0}, text = {0};
	struct bytes rest, line;

	whatif_put_script(&script, w, run);
	for (rest = buf_bytes(&script); bytes_split(&rest, '\n', &line);) {
		buf_puts(&text, text.n ? "; " : "This run: ");
		text_safe(&text, line, false);
	}
	if (text_rows(c, buf_str(&text), r.w) <= r.h)
		draw_block(c, r, STYLE_HINT, 0, buf_str(&text), "");
}

/* In a demo, the step's own text replaces the conclusion.  The next question follows it, with its
 * answer on request, or in a quiz the step's own answer. */
static void put_closing(struct buf *out, const struct scene *s, const struct whatif *w)
{
	bool is_step = player_whatif_is_step(s->p);
	const char *told = is_step ? player_narration(s->p) : "";

	buf_puts(out, told[0] ? told : buf_str(&w->conclusion));
	if (w->unchanged.n) /* the table has no column for these faults */
		buf_printf(out, " %s", buf_str(&w->unchanged));
	if (is_step && s->v->quiz && player_answer(s->p)[0])
		buf_printf(out, "\n= %s", player_answer(s->p));
	if (!is_step || s->v->quiz || !player_next_question(s->p)[0])
		return;
	buf_printf(out, "\n? %s", player_next_question(s->p));
	if ((s->v->reveal || s->v->notes) && player_next_answer(s->p)[0])
		buf_printf(out, "\n= %s", player_next_answer(s->p));
}

static void draw_story(const struct scene *s, struct canvas *c, const struct whatif *w,
		       const char *closing, struct rect r)
{
	struct whatif_place at = whatif_place_of(s->p, s->v);
	int below = text_rows(c, closing, r.w);
	int rows = min_int(story_rows(c, w, r.w), max_int(r.h - below, r.h / 2));

	draw_block(c, (struct rect){r.x, r.y, r.w, rows}, STYLE_NORMAL, 0,
		   buf_str(&whatif_cell(w, at.row, at.column)->story), MARK_OMITTED);
	rows += r.h > rows + below;
	rows += draw_block(c, (struct rect){r.x, r.y + rows, r.w, r.h - rows}, STYLE_TITLE, 0,
			   closing, MARK_OMITTED) +
		1;
	draw_commands(c, w, whatif_cell(w, at.row, at.column),
		      (struct rect){r.x, r.y + rows, r.w, r.h - rows});
}

static void draw_framed(const struct scene *s, struct canvas *c, const struct whatif *w, int bottom)
{
	int width = c->columns - 2 * MARGIN, text_width = min_int(width, TEXT_COLUMNS_MAX);
	scoped(buf) position = {0}, closing = {0};

	draw_frame(c, (struct rect){0, 1, c->columns, bottom - 1}, STYLE_RULE);
	int top = draw_heading(s, c, w), inside = bottom - top - 2; /* without two rules */

	put_closing(&closing, s, w);
	int text = story_rows(c, w, text_width) + text_rows(c, buf_str(&closing), text_width);
	int beside_gaps = inside - (WHATIF_HEADER_LINES + 2 * (int)w->rows.n - 1);

	if (beside_gaps >= text)
		text = min_int(beside_gaps, max_int(text + 1, inside / 4));
	text = min_int(text, inside / 2);
	int y =
	    draw_table(s, c, w, (struct rect){MARGIN, top, width + 1, inside - text}, &position);
	canvas_fill(c, (struct rect){1, y, c->columns - 2, 1}, STYLE_RULE, GLYPH_RULE);
	canvas_puts(c, 0, y, STYLE_RULE, "├");
	canvas_puts(c, c->columns - 1, y, STYLE_RULE, "┤");
	draw_frame_title(c, y, "STORY", "");
	canvas_puts_right(c, c->columns - MARGIN, y, STYLE_ACCENT_TEXT, buf_str(&position));
	draw_story(s, c, w, buf_str(&closing),
		   (struct rect){MARGIN, y + 1, text_width, bottom - y - 2});
}

void draw_whatif(const struct scene *s, struct canvas *c)
{
	const struct whatif *w = player_whatif(s->p);
	int bottom = s->l.hint >= 0 && s->l.hint < s->l.prompt ? s->l.hint : s->l.prompt;
	scoped(buf) ignored = {0};

	if (bottom >= FRAMED_ROWS_MIN) {
		draw_framed(s, c, w, bottom);
		return;
	}
	draw_header_bar(s, c, w);
	draw_table(s, c, w, (struct rect){0, 1, c->columns, bottom - 1}, &ignored);
}
