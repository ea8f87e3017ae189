/* MVCC STORE in the main view: each key's values over the revisions, above the bbolt rows.
 *
 *     web-1 {2 3 4t}           v1 ─────  v2       × deleted
 *                                            ▲ get --rev=3
 *                             bbolt key   value     create mod version lease
 *      newest at or below 3 ► (3,0) web-1 v2             2   3       2     -
 */
#include <inttypes.h>

#include "base/go/number.h"
#include "tui/diagrams/sheet.h"
#include "tui/model/backup.h"
#include "tui/panes/store/bars.h"
#include "tui/panes/store/clients.h"
#include "tui/panes/store/gauges.h"
#include "tui/panes/store/index.h"
#include "tui/panes/store/key_label.h"
#include "tui/panes/store/rows.h"
#include "tui/panes/store/store.h"

enum { KEYS_KEPT = 2 }; /* in free play, before the timeline gets all its rows */

/* The heights of the pane's parts, from top to bottom. */
struct store_shares {
	int keys, spacing, rest, marker, clients, remark, table;
};

struct overview {
	const struct scene *s;
	struct canvas *c;
	struct store_rows keys; /* one row of each, the most important first */
	struct store_rows rows; /* of the table */
	struct store_clients clients;
	struct store_shares h;
	struct buf overflow; /* a note that found no room and goes into the title */
};

/* The gauge shows what a defragmentation did. */
static const char *remark_of(const struct scene *s)
{
	return s->call && s->call->req->kind == REQ_DEFRAGMENT ? "" : s->touch.remark;
}

/* ---- rows ---- */

static void grow(int *part, int rows, int *left)
{
	int more = clamp_int(rows - *part, 0, *left);

	*part += more;
	*left -= more;
}

/* One competitor alone would tell half of the story. */
static void grow_clients(struct store_shares *h, const struct overview *o, int *left)
{
	if (o->clients.n <= *left)
		grow(&h->clients, o->clients.n, left);
}

static int count_stored_rows(const struct scene *s)
{
	uint64_t stored = mvcc_row_count(store_of(s)) + s->touch.removed;

	return stored < STORE_ROWS_MAX ? (int)stored : STORE_ROWS_MAX;
}

/* The rows that the table could list. */
static int count_rows(const struct scene *s, int lost)
{
	return s->selection.kind && s->touch.nrows && !s->v->zoom ? (int)s->touch.nrows
								  : count_stored_rows(s) + lost;
}

/* The table has a heading, unless it is a single row. */
static int table_height(int rows)
{
	return rows + (rows > 1);
}

/* A selected key or lease shows its newest rows; anything else only has a line for them. */
static int marked_table_height(const struct scene *s)
{
	enum { OWN_ROWS = 3 };
	bool has_history = s->selection.kind == SELECT_KEY || s->selection.kind == SELECT_LEASE;

	return table_height(min_int((int)s->touch.nrows, has_history ? OWN_ROWS : 1));
}

static bool is_in_order_of_free_play(const struct scene *s)
{
	return s->is_free_play || s->selection.kind;
}

/* What the selection touches comes first, then each other key, then the rest. */
static struct store_shares share_in_free_play(const struct overview *o, int left, int lost)
{
	const struct scene *s = o->s;
	int all = count_rows(s, lost), marked = max_int(o->keys.marked, 1);
	bool is_plain_write = s->touch.nrows && s->touch.rows->kind == TOUCH_WRITTEN;
	struct store_shares h = {0};

	grow(&h.keys, 1, &left);
	grow(&h.remark, remark_of(s)[0] != 0, &left);
	grow(&h.table, s->touch.nrows && !is_plain_write, &left);
	grow(&h.keys, marked, &left);
	if (!s->selection.kind)
		grow(&h.keys, min_int(o->keys.n, KEYS_KEPT), &left);
	if (!o->keys.hidden && o->keys.n == h.keys + left && !s->selection.kind)
		grow(&h.keys, o->keys.n, &left); /* the title then names the written row */
	grow(&h.table, marked_table_height(s), &left);
	grow(&h.rest, o->keys.hidden || o->keys.n > h.keys + left, &left);
	grow(&h.keys, o->keys.n, &left);
	grow(&h.marker, store_has_marker(s), &left);
	grow_clients(&h, o, &left);
	grow(&h.table, all ? all + 1 : 0, &left);
	return h;
}

/* With a member selected, the marked keys are still those of the step. */
static bool selects_keys(const struct scene *s, const struct store_rows *keys)
{
	return keys->marked && s->selection.kind != SELECT_MEMBER;
}

static struct row_claim claim_with_selection(const struct scene *s, const struct store_rows *keys)
{
	enum { ROWS_TO_NAME_THE_REST = 1, USUAL_LEAST = 3 };
	int gauges = store_gauge_count(s), table = max_int(marked_table_height(s), 1);
	int all = gauges + max_int(keys->n, 1) + (keys->hidden > 0) + table;
	int marked = keys->marked + (keys->n > keys->marked ? ROWS_TO_NAME_THE_REST : 0) + table;
	int least = min_int(gauges + max_int(marked, USUAL_LEAST), all);

	return (struct row_claim){.least = least, .useful = least, .most = all};
}

struct row_claim store_overview_claim(const struct scene *s)
{
	struct store_rows keys;

	store_rows_select_keys(&keys, s, STORE_ROWS_MAX, 0);
	if (s->selection.kind && (!s->is_free_play || selects_keys(s, &keys)))
		return claim_with_selection(s, &keys);
	bool needs_table =
	    remark_of(s)[0] || (s->touch.nrows && s->touch.rows->kind != TOUCH_WRITTEN);
	int gauges = store_gauge_count(s);
	int notes = gauges + needs_table;

	return (struct row_claim){.least = notes + max_int(keys.marked, 1),
				  .useful = gauges + min_int(keys.n, KEYS_KEPT),
				  .most = notes + max_int(keys.n, 1) + (keys.hidden > 0)};
}

int store_overview_rows(const struct scene *s)
{
	struct store_rows keys;
	int rows = count_stored_rows(s);

	store_rows_select_keys(&keys, s, STORE_ROWS_MAX, 0);
	return store_gauge_count(s) + max_int(keys.n, 1) + (rows ? rows + 1 : 0);
}

/* A demo keeps the rows of keys that are yet to
 * come, so that its table stays in place. */
static struct store_shares share_in_script(const struct overview *o, int left, int lost)
{
	const struct scene *s = o->s;
	int used = (int)s->touch.nrows + lost, all = count_rows(s, lost);
	int keys = max_int(o->keys.n, 1), height = left;
	bool has_note = used && (s->touch.rows->kind != TOUCH_WRITTEN || s->touch.late_call);
	struct store_shares h = {0};

	grow(&h.keys, 1, &left);
	grow(&h.remark, remark_of(s)[0] != 0, &left);
	if (s->kube) /* its writes soon leave the log's columns, so the table says more than the bars */
		grow(&h.table, all ? min_int(all, height * 2 / 3 + 1) + 1 : 0, &left);
	grow(&h.table, has_note, &left);
	grow(&h.keys, min_int(keys, s->subject == SUBJECT_STORE ? height / 3 : 2), &left);
	if (s->subject == SUBJECT_STORE || keys < height || has_note)
		grow(&h.table, min_int(used, 1), &left);
	else /* a bar in its entry's column says all about a plain write */
		grow(&h.keys, keys, &left);
	if (s->subject == SUBJECT_STORE)
		grow_clients(&h, o, &left);
	grow(&h.keys, min_int(keys, (height + 2) / 3), &left);
	grow(&h.table, used > 1 && left > 1 ? min_int(used + 1, max_int(height * 2 / 3, 3)) : 0,
	     &left);
	grow(&h.keys, min_int(keys, (height + 1) / 2), &left);
	grow(&h.marker, store_has_marker(s), &left);
	grow(&h.table, all ? min_int(max_int(used, 2), all) + 1 : 0, &left);
	grow(&h.keys, min_int(keys, height * 2 / 3), &left);
	grow_clients(&h, o, &left);
	grow(&h.table, all ? all + 1 : 0, &left);
	grow(&h.keys, keys, &left);
	if (h.table == 2 && h.keys < keys && !s->kube) { /* one row needs no heading */
		h.table--;
		h.keys++;
	}
	if (s->outline.has_fixed_layout) {
		int later_rows = max_int(s->outline.writes + 1 - h.table, 0);

		left = max_int(left - later_rows, 0);
		grow(&h.keys, s->outline.keys, &left);
		grow(&h.marker, !h.remark, &left);
		h.spacing = left >= h.keys - 1 && (s->subject == SUBJECT_STORE || s->l.two_columns);
	}
	return h;
}

/* ---- keys ---- */

static int by_key(const void *a, const void *b)
{
	return bytes_cmp(row_key(*(const struct row *const *)a),
			 row_key(*(const struct row *const *)b));
}

static bool is_in_table(const struct overview *o, const struct row *row)
{
	for (int i = 0; i < o->rows.n; i++)
		if (revision_cmp(row_revision(o->rows.v[i]), row_revision(row)) == 0)
			return true;
	return false;
}

/* Names the keys other than the first `shown`, which are sorted. */
static void draw_rest(const struct overview *o, int shown, int y)
{
	uint64_t hidden = o->keys.hidden + (uint64_t)(o->keys.n - shown);
	struct rest_row rest = rest_begin(o->s, o->c, y, (size_t)hidden, PANE_STORE);

	for (uint64_t rank = 0; rest.left; rank++) {
		const struct row *row = scene_key_at(o->s, rank);

		if (!row)
			break;
		struct selection key = {.kind = SELECT_KEY, .key = row_key(row)};

		if (bsearch(&row, o->keys.v, (size_t)shown, sizeof *o->keys.v, by_key))
			continue;
		if (!rest_name(&rest, key, key.key))
			break;
	}
	rest_end(&rest, "store");
}

/* Returns the row after them. */
static int draw_keys(struct overview *o, int y)
{
	const struct scene *s = o->s;
	int n = min_int(o->keys.n, o->h.keys), pitch = 1 + o->h.spacing, end = s->l.log.x[0] - 1,
	    width = 0;
	struct rect all = {0, y, o->c->columns, (o->h.keys - 1) * pitch + 1};

	qsort(o->keys.v, (size_t)n, sizeof *o->keys.v, by_key);
	for (int i = 0; i < n; i++)
		width =
		    clamp_int((int)store_rows_key(&o->keys, o->keys.v[i]).n, width, end * 3 / 5);
	for (int i = 0; i < n; i++, y += pitch) {
		const struct row *row = o->keys.v[i];
		struct selection key = {.kind = SELECT_KEY, .key = row_key(row)};

		draw_selectable(s, o->c, (struct rect){0, y, o->c->columns, 1}, key);
		bool lacks_lease = draw_value_bars(s, o->c, y, store_newest_of_key(s, row),
						   s->is_free_play || (n > 1 && s->selection.kind));

		draw_key_label(s, o->c, (struct rect){1, y, end - 1, 1},
			       &(struct key_label){row, &o->keys, n, width, lacks_lease});
	}
	if (!n)
		canvas_puts(o->c, 1, all.y, STYLE_HINT, "no keys");
	draw_store_markers(s, o->c, all, o->h.marker ? all.y + all.h : -1);
	if (o->h.rest)
		draw_rest(o, n, all.y + all.h + o->h.marker);
	return all.y + all.h + o->h.marker + o->h.rest;
}

/* ---- the table ---- */

/* Says left of a row what the step did with it.  An explanation that does not fit goes into the title.
 * Returns the first column that it has used. */
static int draw_mark(struct overview *o, int x, int y, const struct touched_row *mark)
{
	const struct touch *t = &o->s->touch;
	enum style st = mark->kind == TOUCH_REMOVED ? STYLE_ERROR_TEXT : STYLE_CHANGED;
	bool explains = (mark->kind == TOUCH_READ && t->nrows == 1) ||
			mark->kind == TOUCH_COMPARED || mark->is_late;
	scoped(buf) note = {0};

	touch_put_note(&note, t, mark, mark->kind == TOUCH_READ && t->nrows > 1);
	if ((int)note.n > x - 3) {
		if (explains && !o->overflow.n)
			buf_put_bytes(&o->overflow, buf_bytes(&note));
		buf_clear(&note);
		touch_put_note(&note, t, mark, true);
	}
	int first =
	    (int)note.n <= x - 3 ? canvas_puts_right(o->c, x - 3, y, st, buf_str(&note)) : x - 2;
	canvas_puts(o->c, x - 2, y, st, mark->kind == TOUCH_REMOVED ? MARK_LOST : "►");
	return first;
}

/* After a single row, as many as fit of the others that the step touched: "… (9,0)". */
static void draw_other_marked_rows(const struct overview *o, int x, int y, const struct row *drawn)
{
	const struct touch *t = &o->s->touch;
	scoped(buf) text = {0};

	for (size_t i = t->nrows; i-- > 0;) {
		const struct row *row = t->rows[i].row;

		if (row != drawn && t->rows[i].kind != TOUCH_KEPT &&
		    (t->rows[i].kind == t->rows->kind || t->rows[i].kind == TOUCH_PREVIOUS))
			buf_printf(&text, "%s (%" PRId64 ",%u)%s", text.n ? "" : MARK_OMITTED,
				   row->main, row_sub(row),
				   t->rows[i].kind == TOUCH_PREVIOUS ? " --prev-kv" : "");
	}
	if (x + (int)text.n <= o->c->columns)
		canvas_puts(o->c, x, y, STYLE_HINT, buf_str(&text));
}

/* "(3,0) web-1 create 2 mod 3 version 2 lease 1" */
static void draw_row_as_line(const struct overview *o, int x, int y, const struct row *row)
{
	enum style st = touch_find(&o->s->touch, row) ? STYLE_ACCENT_TEXT : STYLE_HINT;
	scoped(buf) fields = {0};

	store_put_fields(&fields, row);
	x = canvas_printf(o->c, x, y, st, "(%" PRId64 ",%u) ", row->main, row_sub(row));
	if (o->keys.n > 1)
		x = draw_key_name(o->c, x, y, o->c->columns - x - (int)fields.n - 1, st,
				  store_rows_key(&o->rows, row)) +
		    1;
	x = draw_bytes(o->c, x, y, o->c->columns - x, st, buf_bytes(&fields), false);
	select_entry_on_click(o->s, (struct rect){0, y, o->c->columns, 1}, row);
	if (o->rows.n == 1)
		draw_other_marked_rows(o, x + 2, y, row);
}

/* Appends those of the rows that are not in the table and that the step has, or has not, removed. */
static void put_omitted_rows(struct buf *out, const struct overview *o,
			     const struct store_rows *rows, bool removed)
{
	for (int i = 0; i < rows->n; i++) {
		const struct row *row = rows->v[i];
		const struct touched_row *mark = touch_find(&o->s->touch, row);

		if (!is_in_table(o, row) && removed == (mark && mark->kind == TOUCH_REMOVED))
			buf_printf(out, " %s(%" PRId64 ",%u)", removed ? MARK_LOST : "", row->main,
				   row_sub(row));
	}
}

/* Names the rows that the table has no room for, left of its heading: "… (6,0) ×(2,0)".  After a ×, a
 * kept row would look removed. */
static void draw_omitted_rows(const struct overview *o, int columns, int y)
{
	uint64_t all = mvcc_row_count(store_of(o->s)) + o->s->touch.removed;
	uint64_t shown = (uint64_t)(o->rows.n - o->rows.lost);
	struct store_rows rows;
	scoped(buf) text = {0};

	if (all <= shown || o->s->selection.kind)
		return;
	store_rows_select(&rows, o->s, o->rows.n + columns, BYTES(""));
	buf_puts(&text, MARK_OMITTED);
	put_omitted_rows(&text, o, &rows, false);
	put_omitted_rows(&text, o, &rows, true);
	if ((uint64_t)rows.n < all || text_columns(buf_bytes(&text)) > columns) {
		buf_clear(&text);
		title_add(&text, columns, MARK_OMITTED " %" PRIu64 " more", all - shown);
	}
	canvas_puts(o->c, 1, y, STYLE_HINT, buf_str(&text));
}

/* In free play on a low screen, the heading gives way to a marked row. */
static bool has_heading(const struct overview *o)
{
	const struct scene *s = o->s;
	bool gives_way =
	    s->is_free_play && s->l.rows < ROWS_TALL && !s->selection.kind && !s->v->zoom;

	return o->h.table > max_int(gives_way ? (int)s->touch.nrows : 0, 1);
}

static void draw_table(struct overview *o, int y)
{
	int x = o->c->columns >= COLUMNS_STANDARD ? o->s->l.log.x[0] : 2,
	    first = y + has_heading(o);

	for (int i = 0; !has_heading(o) && i < o->rows.n; i++)
		draw_row_as_line(o, x, y + i, o->rows.v[i]);
	if (has_heading(o) && o->rows.n)
		store_rows_draw(&o->rows, o->s, o->c,
				(struct rect){x, y, o->c->columns - x - 1, o->h.table});
	if (has_heading(o) && o->rows.n && x > 2)
		draw_omitted_rows(o, x - 2, y);
	int free_columns = x;

	for (int i = 0; i < o->rows.n; i++) {
		const struct touched_row *mark = touch_find(&o->s->touch, o->rows.v[i]);
		int note_x = i < o->rows.n - o->rows.lost ? x : 0;

		if (i >= o->rows.n - o->rows.lost)
			canvas_puts_right(o->c, x - 1, first + i, STYLE_ERROR,
					  x > 2 ? " lost in the restore ×" : MARK_LOST);
		else if (mark)
			note_x = draw_mark(o, x, first + i, mark);
		free_columns = i ? free_columns : note_x;
	}
	if (!has_heading(o) && o->rows.n && free_columns > (int)sizeof " bbolt")
		canvas_puts(o->c, 1, y, STYLE_HINT, "bbolt");
}

/* ---- the pane ---- */

/* Appends the rows that a restore lost, until the store has reused their revisions. */
static void add_lost_rows(const struct overview *o, struct store_rows *rows, int most)
{
	struct backup_gap b;

	if (!backup_gap_read(&b, o->s->w, scene_store_member(o->s)) || !b.restored || o->s->kube)
		return;
	for (int i = b.nrows - 1; i >= 0 && rows->n < most; i--)
		if (b.rows[i]->main > store_of(o->s)->current_rev &&
		    bytes_starts(row_key(b.rows[i]), rows->prefix)) {
			rows->v[rows->n++] = b.rows[i];
			rows->lost++;
		}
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

/* The right end has, as far as they fit: hidden keys, the note, removed rows, the keys' prefix. */
static void draw_overview_title(const struct overview *o, const struct pane *pane, struct rect r)
{
	scoped(buf) left = {0}, right = {0}, part = {0};

	put_revisions(&left, o->s, r.w);
	int room = title_room(o->c, pane, buf_str(&left));
	uint64_t hidden = o->keys.hidden + (uint64_t)max_int(o->keys.n - o->h.keys, 0);

	if (hidden && !o->h.rest)
		title_add(&right, room, MARK_OMITTED " %" PRIu64 " more", hidden);
	size_t note = right.n + (right.n ? 2 : 0);
	bool has_note = o->overflow.n && title_add(&right, room, "%s", o->overflow.p);

	if (o->s->touch.removed)
		title_add(&right, room, "%" PRIu64 " removed", o->s->touch.removed);
	put_fitting(o->c, &part, o->keys.prefix, r.w, true);
	if (part.n && !title_add(&right, room, "keys in %s", part.p) &&
	    !title_add(&right, room, "in %s", part.p))
		title_add(&right, room, "in …/%s", key_last_part(buf_bytes(&part)).p);
	if (o->keys.n)
		title_add(&right, room, "keyIndex in { }");
	draw_title(o->s, o->c, pane, r.x, r.w, buf_str(&left), buf_str(&right));
	if (has_note && o->s->touch.rejected && !o->h.remark)
		canvas_restyle(o->c,
			       (struct rect){r.w - 2 - canvas_width(o->c, bytes_of(right.p + note)),
					     o->s->l.title[PANE_STORE], (int)o->overflow.n, 1},
			       STYLE_ERROR, 0);
}

static void select_rows(struct overview *o, int height)
{
	struct store_rows lost = {0};

	store_rows_select_keys(&o->keys, o->s, height, o->s->l.log.x[0] / 3);
	store_clients_read(&o->clients, o->s);
	add_lost_rows(o, &lost, STORE_ROWS_MAX);
	o->h = is_in_order_of_free_play(o->s) ? share_in_free_play(o, height, lost.n)
					      : share_in_script(o, height, lost.n);

	int most = min_int(o->h.table - has_heading(o), STORE_ROWS_MAX);

	store_rows_select(&o->rows, o->s, most - min_int(lost.n, (most + 1) / 2), o->keys.prefix);
	add_lost_rows(o, &o->rows, most);
}

void store_draw_overview(const struct scene *s, struct canvas *c, const struct pane *pane,
			 struct rect r)
{
	int gauges = clamp_int(store_gauge_count(s), 0, max_int(r.h - 2, 0));
	struct overview o = {.s = s, .c = c};
	struct rect before = canvas_clip(c, r);

	store_draw_gauges(s, c, (struct rect){r.x, r.y + r.h - gauges, r.w, gauges});
	select_rows(&o, r.h - gauges);
	int y = draw_keys(&o, r.y);

	draw_store_clients(&o.clients, s, c, (struct rect){0, y, r.w, o.h.clients});
	y += o.h.clients;
	if (o.h.remark)
		canvas_printf(c, 1, y++, s->touch.rejected ? STYLE_ERROR : STYLE_CHANGED, "%s%s",
			      s->touch.rejected ? "× " : "", remark_of(s));
	else
		buf_puts(&o.overflow, remark_of(s));
	draw_table(&o, y);
	if (!o.overflow.n && s->touch.nrows && !o.rows.n && s->touch.rows->kind != TOUCH_REPLAYED &&
	    !s->selection.kind) {
		buf_printf(&o.overflow, "(%" PRId64 ",%u) ", s->touch.rows->row->main,
			   row_sub(s->touch.rows->row));
		touch_put_note(&o.overflow, &s->touch, s->touch.rows, false);
	}
	canvas_clip(c, before);
	draw_overview_title(&o, pane, r);
	buf_free(&o.overflow);
}
