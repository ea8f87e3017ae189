#include "tui/panes/store/bars.h"

#include <inttypes.h>
#include <string.h>

#include "tui/diagrams/motion.h"
#include "tui/diagrams/sheet.h"
#include "tui/panes/store/index.h"
#include "tui/panes/store/rows.h"
#include "tui/panes/store/store.h"

enum {
	HISTORY_READ = 4096,
	GLYPH_HEAVY_RULE = 0x2501,
	GLYPH_HEAVY_LINE = 0x2503,
	GLYPH_DOTTED_LINE = 0x250a
};

/* The column after the bars of current values. */
static int right_edge(const struct canvas *c)
{
	return c->columns - 2;
}

/* --- the compaction */

/* The column of its line, left of the oldest revision that can be read.  It follows the last entry if
 * all that are shown are compacted, and is -1 if none is. */
static int compaction_x(const struct scene *s)
{
	const struct beat *beat = scene_beat(s, BEAT_COMPACTION);
	int64_t revision = store_of(s)->compact_rev;
	int x = revision > 0 ? sheet_revision_x(s, revision) : -1, left = s->l.log.x[0];

	if (x == REVISION_IS_NEWER)
		x = s->l.log.x[s->l.log.n];
	if (x < 0)
		return -1;
	return (beat ? left + (x - left) * beat->percent / 100 : x) - 1;
}

/* --- bars */

static enum style bar_style(const struct scene *s, const struct row *row, bool is_current, int x)
{
	enum style usual = is_current ? STYLE_VALUE : STYLE_OLD_VALUE;
	const struct touched_row *mark = touch_find(&s->touch, row);

	if (mark && mark->kind == TOUCH_REMOVED &&
	    (!scene_beat(s, BEAT_COMPACTION) || x <= compaction_x(s)))
		return STYLE_ERROR;
	if (mark && mark->kind == TOUCH_SELECTED)
		return row->main == s->touch.rows->row->main ? STYLE_ACCENT : usual;
	if (mark && (s->subject == SUBJECT_STORE || s->is_free_play) &&
	    mark->kind != TOUCH_REMOVED && mark->kind == s->touch.rows->kind &&
	    (mark->kind != TOUCH_KEPT || row_prev(row)))
		return STYLE_ACCENT;
	return usual;
}

static bool is_blank(struct bytes value)
{
	for (size_t i = 0; i < value.n; i++)
		if (value.p[i] != ' ')
			return false;
	return true;
}

/* How a value or a tombstone begins: with `usual`, or with "… " if the entry that wrote it is omitted. */
static const char *start_mark(const struct scene *s, const struct canvas *c, const struct row *row,
			      const char *usual)
{
	if (sheet_column_of(&s->l.log, sheet_revision_entry(s, row->main)) >= 0)
		return usual;
	return c->ascii ? "< " : MARK_OMITTED " ";
}

/* " v1" or "… v1".  A blank value is quoted.  Returns the column after the text. */
static int draw_bar_value(const struct scene *s, struct canvas *c, struct rect r, enum style st,
			  const struct row *row)
{
	int x = canvas_puts(c, r.x, r.y, st, start_mark(s, c, row, " "));
	const char *quote = is_blank(row_value(row)) ? "\"" : "";

	x = canvas_puts(c, x, r.y, st, quote);
	x = draw_value(c, x, r.y, r.x + r.w - x - (int)strlen(quote), st, row);
	return canvas_puts(c, x, r.y, st, quote);
}

/* ", lease 1" from column *x, which it advances.  Returns false if there is a lease, and no room for it. */
static bool draw_bar_lease(struct canvas *c, struct rect bar, int *x, enum style st,
			   const struct row *row)
{
	scoped(buf) text = {0};

	if (!row_lease(row))
		return true;
	buf_puts(&text, ", lease ");
	put_lease_id(&text, row_lease(row));
	bool fits = *x + canvas_width(c, buf_bytes(&text)) <= bar.x + bar.w;

	if (fits)
		*x = canvas_puts(c, *x, bar.y, st, buf_str(&text));
	return fits;
}

/* "× deleted" or "… deleted"; in a narrow column "×" or "… ×". */
static void draw_tombstone(const struct scene *s, struct canvas *c, struct rect r,
			   const struct row *row)
{
	const struct touched_row *mark = touch_find(&s->touch, row);
	enum style st = !mark			      ? STYLE_HINT
			: mark->kind == TOUCH_REMOVED ? STYLE_ERROR_TEXT
						      : STYLE_ACCENT_TEXT;
	bool has_word = r.w >= (int)strlen("x deleted");
	int x = canvas_puts(c, r.x, r.y, st, start_mark(s, c, row, has_word ? MARK_LOST " " : ""));

	canvas_puts(c, x, r.y, st, has_word ? "deleted" : MARK_LOST);
}

/* While the write is applied, its bar grows from its column to the right. */
static int grown_width(const struct scene *s, const struct row *row, int width)
{
	const struct beat *beat = scene_beat(s, BEAT_APPLY);

	return beat && beat->revision == row->main ? max_int(width * beat->percent / 100, 1)
						   : width;
}

/* Whether some entries on the screen are so old that their revisions are no longer known. */
static bool shows_forgotten_entries(const struct scene *s)
{
	const struct log_columns *log = &s->l.log;

	return log->n && log->index[0] + RECENT_ENTRIES <= members_newest_index(s->w);
}

bool draw_value_bars(const struct scene *s, struct canvas *c, int y, const struct row *newest,
		     bool is_thin)
{
	const struct row *row = newest;
	int end = right_edge(c), left = s->l.log.x[0];
	bool lacks_lease = false;

	if (s->selection.kind && shows_forgotten_entries(s)) {
		canvas_puts(c, left, y, STYLE_HINT, "the values here are too old to draw");
		return false;
	}
	for (int n = 0; store_index_lists(s, row) && end > left && n < HISTORY_READ;
	     row = row_prev(row), n++) {
		int x = sheet_revision_x(s, row->main);
		struct rect bar = {max_int(x, left), y, end - max_int(x, left), 1};

		if (x == REVISION_IS_NEWER || bar.w <= 0)
			continue;
		end = bar.x - 1;
		select_entry_on_click(s, bar, row);
		if (row_is_tombstone(row)) {
			draw_tombstone(s, c, bar, row);
			continue;
		}
		enum style st = bar_style(s, row, row == newest, bar.x);
		struct rect before =
		    canvas_clip(c, (struct rect){bar.x, y, grown_width(s, row, bar.w + 1), 1});

		canvas_fill(c, bar, st, ' ');
		int line = draw_bar_value(s, c, bar, st, row);

		if (!draw_bar_lease(c, bar, &line, st, row) && row == newest)
			lacks_lease = true;
		line++;

		if (is_thin && (st == STYLE_VALUE || st == STYLE_OLD_VALUE))
			canvas_fill(c, (struct rect){line, y, bar.x + bar.w - line, 1}, STYLE_RULE,
				    st == STYLE_VALUE ? GLYPH_HEAVY_RULE : GLYPH_RULE);
		if (bar.x + bar.w == right_edge(c))
			canvas_puts(c, right_edge(c), y, STYLE_RULE,
				    row == newest || c->ascii ? "►" : MARK_OMITTED);
		canvas_clip(c, before);
	}
	if (end == right_edge(c) && sheet_revision_x(s, newest->main) == REVISION_IS_NEWER &&
	    !s->v->moving)
		canvas_puts_right(c, end + 1, y, STYLE_HINT, "written later ►");
	return lacks_lease;
}

/* --- markers */

/* Puts the glyph into a cell that has no text and is no space between words.  The cell keeps a fill. */
static void mark_cell(struct canvas *c, int x, int y, uint32_t glyph, enum style on_blank)
{
	if (x < 1 || x + 1 >= c->columns)
		return;
	const struct cell *cell = canvas_at(c, x, y);
	bool is_line = cell->code == GLYPH_RULE || cell->code == GLYPH_HEAVY_RULE;
	bool is_bare = cell->style == STYLE_NORMAL;
	bool after_text = cell[-1].code != ' ' && cell[-1].code != GLYPH_SHADE;

	if (is_line && cell->style == STYLE_RULE && glyph != GLYPH_SHADE)
		canvas_fill(c, (struct rect){x, y, 1, 1}, on_blank, glyph);
	else if ((cell->code == ' ' || cell->code == GLYPH_SHADE) &&
		 (is_bare || !after_text || cell[1].code == ' ' || cell[1].code == GLYPH_SHADE))
		canvas_fill(c, (struct rect){x, y, 1, 1},
			    is_bare ? on_blank : (enum style)cell->style, glyph);
}

static void draw_compaction(const struct scene *s, struct canvas *c, struct rect keys, int label_y)
{
	int line = compaction_x(s);
	enum style st =
	    s->strip.kind == STRIP_COMPACT || s->touch.rejected ? STYLE_ERROR_TEXT : STYLE_HINT;

	for (int y = keys.y; line >= 0 && y < keys.y + keys.h; y++) {
		for (int x = s->l.log.x[0]; x < line; x++)
			mark_cell(c, x, y, GLYPH_SHADE, STYLE_RULE);
		mark_cell(c, line, y, GLYPH_HEAVY_LINE, st);
	}
	if (line < 0 || label_y < 0)
		return;
	int64_t revision = store_of(s)->compact_rev;
	int x = canvas_puts(c, line, label_y, st, "┃");

	canvas_puts_right(c, line, label_y, st, "◄ reads fail ");
	if (x + (int)strlen(" compacted ") + decimal_digits((uint64_t)revision) <= c->columns)
		canvas_printf(c, x, label_y, st, " compacted %" PRId64, revision);
}

/* The revision that the step reads; 0 if it reads none, or has not come to the store yet. */
static int64_t revision_read(const struct scene *s)
{
	const struct call *call = s->call;
	const struct response *response = call ? call_response(s->w, call) : NULL;

	if (!call || call->req->kind != REQ_RANGE || s->v->asks || s->store_endpoint ||
	    call->endpoint)
		return 0;
	if (!scene_beat(s, BEAT_LOOKUP) && (!response || (response->error && !s->touch.rejected)))
		return 0;
	if (call->req->range.revision > 0)
		return call->req->range.revision;
	return response ? response->header.revision : store_of(s)->current_rev;
}

/* The marker is in the right half of its revision's column, where a short value has ended. */
static int marker_x(const struct scene *s, const struct canvas *c, int64_t revision)
{
	const struct beat *beat = scene_beat(s, BEAT_LOOKUP);
	int cell = sheet_revision_x(s, revision), edge = right_edge(c) - 1;
	int x = cell >= 0		    ? cell + (s->l.log.wide ? 6 : 3)
		: cell == REVISION_IS_OLDER ? s->l.log.x[0] - 1
					    : edge;

	if (revision == store_of(s)->current_rev && cell < 0)
		x = edge;
	return beat ? edge - (edge - x) * beat->percent / 100 : x;
}

static void draw_read(const struct scene *s, struct canvas *c, struct rect keys, int label_y)
{
	int64_t revision = revision_read(s);
	enum style st = s->touch.rejected ? STYLE_ERROR_TEXT : STYLE_ACCENT_TEXT;
	int x = marker_x(s, c, revision);
	scoped(buf) label = {0};

	for (int y = keys.y; y < keys.y + keys.h; y++)
		mark_cell(c, x, y, GLYPH_DOTTED_LINE, st);
	if (label_y < 0)
		return;
	buf_printf(&label,
		   s->call->req->range.revision > 0 ? "get --rev=%" PRId64
						    : "get, at revision %" PRId64,
		   revision);
	canvas_puts(c, x, label_y, st, arrow_up(c));
	canvas_puts(c, x + 2 + (int)label.n <= c->columns ? x + 2 : x - 1 - (int)label.n, label_y,
		    st, label.p);
}

bool store_has_marker(const struct scene *s)
{
	return compaction_x(s) >= 0 || (s->call && s->call->req->kind == REQ_RANGE);
}

void draw_store_markers(const struct scene *s, struct canvas *c, struct rect keys, int label_y)
{
	draw_compaction(s, c, keys, revision_read(s) ? -1 : label_y);
	if (revision_read(s))
		draw_read(s, c, keys, label_y);
}
