/* MVCC STORE in the main view: keyIndex beside bbolt, and an arrow to what the step touched.
 *
 *     keyIndex, in memory           bbolt key   value     create mod version lease
 *     web-1 {2 3 4t}                (2,0) web-1 v1             2   2       1     -
 *              └──────────────────► (3,0) web-1 v2             2   3       2     -
 *            newest at or below 3   (4,0) web-1 tombstone
 */
#include <inttypes.h>

#include "base/go/number.h"
#include "tui/model/backup.h"
#include "tui/panes/store/gauges.h"
#include "tui/panes/store/store.h"
#include "tui/panes/store/index.h"
#include "tui/panes/store/rows.h"

/* Lines are counted from the one below the column heads. */
struct overview {
	const struct scene *s;
	struct canvas *c;
	struct store_rows rows;
	int y, lines;
	int pointer;		   /* the column of ►, left of the table */
	int used[STORE_ROWS_MAX];  /* by line: the first free column of the left half */
	int anchor_x, anchor_line; /* of the accented revision in keyIndex; x 0: none */
	struct buf overflow;	   /* a note that found no room and goes into the title */
};

/* The gauge shows what a defragmentation did. */
static const char *remark_of(const struct scene *s)
{
	return s->call && s->call->req->kind == REQ_DEFRAGMENT ? "" : s->touch.remark;
}

/* ---- keyIndex ---- */

static int by_key(const void *a, const void *b)
{
	return bytes_cmp(row_key(*(const struct row *const *)a),
			 row_key(*(const struct row *const *)b));
}

static int add_key(const struct row **keys, int n, const struct row *row)
{
	for (int i = 0; i < n; i++)
		if (bytes_eq(row_key(keys[i]), row_key(row)))
			return n;
	keys[n] = row;
	return n + 1;
}

/* One row for each key in the table, sorted by key; returns their number. */
static int list_keys(const struct overview *o, const struct row **keys)
{
	const struct touch *t = &o->s->touch;
	int n = 0;

	for (int i = 0; t->nrows && i < o->rows.n; i++)
		if (touch_find(t, o->rows.v[i]) == t->rows)
			n = add_key(keys, n, o->rows.v[i]);

	for (int i = o->rows.n - o->rows.lost; i-- > 0;)
		n = add_key(keys, n, o->rows.v[i]);
	qsort(keys, (size_t)n, sizeof *keys, by_key);
	return n;
}

/* Would an arrow seem to lead from one key's index to another key's row? */
static bool misleads(const struct overview *o, const struct row *const *keys, int n)
{
	for (int i = 0; i < n; i++)
		if (touch_find(&o->s->touch, o->rows.v[i]) &&
		    !bytes_eq(row_key(keys[i]), row_key(o->rows.v[i])))
			return true;
	return false;
}

static int first_line_of_key(const struct overview *o, struct bytes key)
{
	int line = 0;

	while (line + 1 < o->rows.n && !bytes_eq(row_key(o->rows.v[line]), key))
		line++;
	return line;
}

/* Keys are sorted, unless that misleads: then each stands beside its first row. */
static void draw_index(struct overview *o)
{
	const struct row *keys[STORE_ROWS_MAX];
	int n = list_keys(o, keys), width = 0;
	bool beside_rows = misleads(o, keys, n);

	for (int i = 0; i < n; i++)
		width =
		    clamp_int((int)store_rows_key(&o->rows, keys[i]).n, width, o->pointer * 2 / 5);
	for (int i = 0; i < n; i++) {
		int line = beside_rows ? first_line_of_key(o, row_key(keys[i])) : i;
		const struct touched_row *mark = touch_find(&o->s->touch, o->rows.v[line]);
		int note = !mark ? 0 : mark->kind == TOUCH_WRITTEN ? 4 : 8;
		struct rect r = {width + 2, o->y + line, o->pointer - width - 3 - note, 1};

		draw_key_name(o->c, 1, r.y, width, STYLE_NORMAL, store_rows_key(&o->rows, keys[i]));
		struct drawn_generations drawn = draw_generations(o->s, o->c, r, keys[i]);
		o->used[line] = drawn.end;
		if (drawn.anchor) {
			o->anchor_x = drawn.anchor;
			o->anchor_line = line;
		}
	}
}

/* ---- arrows and notes ---- */

static bool is_marked(const struct overview *o, int line)
{
	return line < o->rows.n && touch_find(&o->s->touch, o->rows.v[line]);
}

static bool note_fits(const struct overview *o, int line, const struct buf *note)
{
	return o->used[line] + (int)note->n + 2 <= o->pointer;
}

/* From the revision in keyIndex down and across to its row, unless something is in the way. */
static void draw_arrow(struct overview *o, int line)
{
	int x = o->anchor_x;

	if (!x || line <= o->anchor_line)
		return;
	for (int i = o->anchor_line + 1; i <= line; i++)
		if (o->used[i] >= x || (i < line && is_marked(o, i)))
			return;
	canvas_fill(o->c, (struct rect){x, o->y + line, o->pointer - x, 1}, STYLE_CHANGED,
		    GLYPH_RULE);
	for (int i = o->anchor_line + 1; i <= line; i++)
		o->used[i] = canvas_puts(o->c, x, o->y + i, STYLE_CHANGED, i < line ? "│" : "└");
}

static void draw_note(const struct overview *o, int line, enum style st, const struct buf *note)
{
	canvas_printf(o->c, o->pointer - (int)note->n - 2, o->y + line, st, " %s ", buf_str(note));
}

/* Shortens a note that does not fit beside its row.  One that explains a read or a comparison
 * moves to an empty line below, or into the title. */
static void shorten_note(struct overview *o, int line, const struct touched_row *mark,
			 struct buf *note)
{
	const struct touch *t = &o->s->touch;
	bool reads_one = mark->kind == TOUCH_READ && t->nrows == 1;
	bool explains = reads_one || mark->kind == TOUCH_COMPARED;

	if (reads_one && !row_is_tombstone(mark->row)) {
		buf_clear(note);
		buf_printf(note, "newest <= %" PRId64, mark->number);
		if (note_fits(o, line, note))
			return;
	}
	if (explains && line + 1 == o->rows.n && line + 1 < o->lines && !remark_of(o->s)[0] &&
	    note_fits(o, line + 1, note))
		draw_note(o, line + 1, STYLE_CHANGED, note);
	else if (explains && !o->overflow.n)
		buf_put_bytes(&o->overflow, buf_bytes(note));
	buf_clear(note);
	touch_put_note(note, t, mark, true);
}

static void draw_mark(struct overview *o, int line, const struct touched_row *mark)
{
	const struct touch *t = &o->s->touch;
	enum style st = mark->kind == TOUCH_REMOVED ? STYLE_ERROR : STYLE_CHANGED;
	struct buf note = {0};

	if (mark == t->rows && mark->kind != TOUCH_KEPT)
		draw_arrow(o, line);
	touch_put_note(&note, t, mark, mark->kind == TOUCH_READ && t->nrows > 1);
	if (!note_fits(o, line, &note))
		shorten_note(o, line, mark, &note);
	if (note_fits(o, line, &note))
		draw_note(o, line, st, &note);
	canvas_puts(o->c, o->pointer, o->y + line, st, mark->kind == TOUCH_REMOVED ? "×" : "►");
	buf_free(&note);
}

static void draw_marks(struct overview *o)
{
	const struct touch *t = &o->s->touch;

	for (int i = 0; i < o->rows.n; i++) {
		const struct touched_row *mark = store_row_mark(o->s, o->rows.v[i]);
		if (i >= o->rows.n - o->rows.lost)
			canvas_puts_right(o->c, o->pointer + 1, o->y + i, STYLE_ERROR,
					  o->pointer > 1 ? " lost in the restore ×" : "×");
		else if (mark)
			draw_mark(o, i, mark);
	}
	if (remark_of(o->s)[0] && o->rows.n < o->lines)
		canvas_printf(o->c, 1, o->y + o->rows.n, t->rejected ? STYLE_ERROR : STYLE_CHANGED,
			      "%s%s", t->rejected ? "× " : "", remark_of(o->s));
	else if (!o->overflow.n)
		buf_puts(&o->overflow, remark_of(o->s));
	if (!o->rows.n && !remark_of(o->s)[0])
		canvas_puts(o->c, 1, o->y, STYLE_HINT, "no keys");
}

/* ---- the pane ---- */

/* Appends the rows that a restore lost, until the store has reused their revisions. */
static void add_lost_rows(struct overview *o, int most)
{
	struct backup_gap b;

	if (!backup_gap_read(&b, o->s->w, store_of(o->s)) || !b.restored || o->s->kube)
		return;
	for (int i = b.nrows; i-- > 0 && o->rows.n < most;)
		if (b.rows[i]->main > store_of(o->s)->current_rev &&
		    bytes_starts(row_key(b.rows[i]), o->rows.prefix)) {
			o->rows.v[o->rows.n++] = b.rows[i];
			o->rows.lost++;
		}
}

/* A narrow screen shows the index of one key, above the table. */
static void draw_index_above(const struct overview *o, struct rect r)
{
	const struct touch *t = &o->s->touch;
	int x = canvas_puts(o->c, 1, r.y, STYLE_HINT, "keyIndex ");

	int stored = o->rows.n - o->rows.lost;

	if (!stored)
		return;
	const struct row *row = t->nrows ? t->rows[0].row : o->rows.v[stored - 1];
	x = draw_key_name(o->c, x, r.y, r.w / 3, STYLE_NORMAL, store_rows_key(&o->rows, row)) + 1;
	draw_generations(o->s, o->c, (struct rect){x, r.y, r.w - x, 1}, row);
}

/* A narrow screen has no room beside the rows, so the first mark is explained below them. */
static void draw_note_below(struct overview *o)
{
	const struct touch *t = &o->s->touch;

	if (!t->nrows || remark_of(o->s)[0] || o->rows.n >= o->lines)
		return;
	buf_clear(&o->overflow);
	touch_put_note(&o->overflow, t, t->rows, false);
	canvas_printf(o->c, 2, o->y + o->rows.n, STYLE_CHANGED, "%s %s",
		      t->rows->kind == TOUCH_REMOVED ? "×" : "►", o->overflow.p);
	buf_clear(&o->overflow);
}

static void put_revisions(struct buf *out, const struct scene *s, int columns)
{
	const struct mvcc *store = store_of(s);

	buf_printf(out, "of %s ", scene_store_name(s));
	size_t numbers = out->n;
	buf_printf(out, " %s %" PRId64, columns < COLUMNS_STANDARD ? "rev" : "revision",
		   store->current_rev);
	if (store->compact_rev > 0)
		buf_printf(out, "  compacted %" PRId64, store->compact_rev);
	if (columns >= COLUMNS_WIDE) {
		buf_puts(out, "  file ");
		print_size(out, scene_store_member(s)->file_size);
	}
	hide_numbers(s, out->p + numbers);
}

/* The right end has, as far as they fit: hidden rows, the note, removed rows, the keys' prefix. */
static void draw_overview_title(const struct overview *o, const struct pane *pane, struct rect r)
{
	struct buf left = {0}, right = {0}, part = {0};

	put_revisions(&left, o->s, r.w);
	int room = title_room(o->s, o->c, pane, buf_str(&left));
	if (o->rows.hidden)
		title_add(&right, room, "%" PRIu64 " more%s", o->rows.hidden,
			  o->overflow.n || room < 16 ? ""
			  : o->rows.hidden == 1	     ? " row"
						     : " rows");
	if (o->overflow.n)
		title_add(&right, room, "%s", o->overflow.p);
	if (o->s->touch.removed)
		title_add(&right, room, "%" PRIu64 " removed", o->s->touch.removed);
	put_fitting(o->c, &part, o->rows.prefix, r.w, true);
	if (part.n && !title_add(&right, room, "keys in %s", part.p) &&
	    !title_add(&right, room, "in %s", part.p))
		title_add(&right, room, "in ../%s", key_last_part(buf_bytes(&part)).p);
	draw_title(o->s, o->c, pane, r.x, r.w, buf_str(&left), buf_str(&right));
	buf_free(&left);
	buf_free(&right);
	buf_free(&part);
}

void store_draw_overview(const struct scene *s, struct canvas *c, const struct pane *pane,
			 struct rect r)
{
	int gauges = clamp_int(store_gauge_count(s), 0, max_int(r.h - 2, 0));

	store_draw_gauges(s, c, (struct rect){r.x, r.y + r.h - gauges, r.w, gauges});
	r.h -= gauges;
	bool beside = r.w >= COLUMNS_STANDARD, above = !beside && r.h > 2;
	int heads = (r.h > 1) + above, table = beside ? max_int(layout_right_column(r.w), 31) : 2;
	struct overview o = {.s = s,
			     .c = c,
			     .y = r.y + heads,
			     .lines = min_int(r.h - heads, STORE_ROWS_MAX),
			     .pointer = table - 2};
	struct rect before = canvas_clip(c, r);

	int most = o.lines - ((remark_of(s)[0] || (!beside && s->touch.nrows)) && o.lines > 2);

	store_rows_select(&o.rows, s, most, r.w >= COLUMNS_WIDE ? 18 : 8);
	add_lost_rows(&o, most);
	store_rows_draw(&o.rows, s, c, (struct rect){table, o.y - 1, r.w - table - 1, o.lines + 1});
	if (beside) {
		canvas_puts(c, 1, o.y - 1, STYLE_HINT,
			    r.w >= COLUMNS_WIDE ? "keyIndex, in memory: key {revisions}"
						: "keyIndex, in memory");
		draw_index(&o);
	} else if (above) {
		draw_index_above(&o, r);
	}
	draw_marks(&o);
	if (!beside)
		draw_note_below(&o);
	canvas_clip(c, before);
	draw_overview_title(&o, pane, r);
	buf_free(&o.overflow);
}
