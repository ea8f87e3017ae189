/* The open store: keys in the folders that their slashes make (store.h).
 *
 * A place is the rank of a key in the index, so a folder is a range of places and costs two
 * look-ups, however much it holds.  All folders of one depth are closed together (view.fold).  The
 * list is made anew for each picture, around the chosen line.
 */
#include <string.h>

#include "kube/object/object.h"
#include "tui/model/observation.h"
#include "tui/panes/store/rows.h"
#include "tui/panes/store/store.h"

enum { INDENT = 2, INDENT_MAX = 8, DEPTH_MAX = 32, WIDEST_REVISION = 5 };

/* A key, or a folder with the keys first .. end - 1. */
struct node {
	struct bytes path;
	uint64_t first, end;
	bool folder, open;
	size_t known; /* bytes of the path that the lines above show */
	int indent;
};

typedef VEC(struct node) node_list;

/* --- folders */

static struct bytes key_at(const struct mvcc *m, uint64_t rank)
{
	struct key_index_view k;

	return mvcc_index_at(m, rank, &k) ? k.key : (struct bytes){"", 0};
}

static uint64_t rank_of(const struct mvcc *m, struct bytes key)
{
	uint64_t low = 0, high = mvcc_index_count(m);

	while (low < high) {
		uint64_t middle = low + (high - low) / 2;
		if (bytes_cmp(key_at(m, middle), key) < 0)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

/* Bytes of the key's folder of that depth, with its slash; 0: the key does not lie so deep. */
static size_t folder_length(struct bytes key, unsigned depth)
{
	for (size_t i = 1; depth && depth <= DEPTH_MAX && i < key.n; i++)
		if (key.p[i] == '/' && --depth == 0)
			return i + 1;
	return 0;
}

static struct node folder_of(const struct mvcc *m, struct bytes key, size_t length)
{
	struct node f = {.path = {key.p, length}, .folder = true};
	struct buf behind = {0};

	buf_add(&behind, key.p, length - 1);
	buf_putc(&behind, '/' + 1);
	f.first = rank_of(m, f.path);
	f.end = rank_of(m, buf_bytes(&behind));
	buf_free(&behind);
	return f;
}

/* The line that stands for a place: its key, or the closed folder that holds it. */
static struct node node_at(const struct scene *s, uint64_t rank)
{
	struct bytes key = key_at(store_of(s), rank);
	size_t length = folder_length(key, s->v->fold);

	return length ? folder_of(store_of(s), key, length)
		      : (struct node){.path = key, .first = rank, .end = rank + 1};
}

/* The place so many lines further down, or up. */
static uint64_t place_after(const struct scene *s, uint64_t rank, long lines)
{
	uint64_t n = mvcc_index_count(store_of(s));
	struct node at = node_at(s, rank < n ? rank : n - (n > 0));

	for (; lines > 0 && at.end < n; lines--)
		at = node_at(s, at.end);
	for (; lines < 0 && at.first > 0; lines++)
		at = node_at(s, at.first - 1);
	return at.first;
}

/* Puts the node under the innermost open folder of the list that holds it. */
static void hang(const node_list *l, struct node *n)
{
	for (size_t i = l->n; i > 0; i--) {
		const struct node *above = &l->v[i - 1];
		if (above->open && bytes_starts(n->path, above->path)) {
			n->known = above->path.n;
			n->indent = above->indent + (above->indent < INDENT_MAX ? INDENT : 0);
			return;
		}
	}
}

/* Adds a line and, above it, its folders that the list lacks.  A folder that holds nothing else
 * shares the line of what it holds. */
static void add_node(node_list *l, const struct mvcc *m, struct node n)
{
	size_t length;

	hang(l, &n);
	for (unsigned depth = 1; (length = folder_length(n.path, depth)); depth++) {
		if (length <= n.known)
			continue;
		struct node f = folder_of(m, n.path, length), *last = l->n ? &l->v[l->n - 1] : NULL;
		if (f.first == n.first && f.end == n.end)
			break;
		f.open = true;
		hang(l, &f);
		if (last && last->open && last->first == f.first && last->end == f.end)
			last->path = f.path;
		else
			vec_push(l, f);
	}
	hang(l, &n);
	vec_push(l, n);
}

/* At most so many lines, the chosen one among them, with as much as fits of half a page before. */
static void list_tree(const struct scene *s, node_list *l, uint64_t chosen, size_t rows)
{
	uint64_t n = mvcc_index_count(store_of(s));

	for (long before = (long)rows / 2; n; before /= 2) {
		l->n = 0;
		for (uint64_t at = place_after(s, chosen, -before); at < n && l->n < rows;) {
			add_node(l, store_of(s), node_at(s, at));
			at = l->v[l->n - 1].end;
		}
		l->n = l->n < rows ? l->n : rows;
		const struct node *last = &l->v[l->n - 1];
		if (!before || last->first > chosen || (last->first == chosen && !last->open))
			return;
	}
}

/* With a filter there are no folders, and places count the keys that match.  Lists those from `top`
 * on, and returns the place at which it has stopped. */
static uint64_t list_found(const struct scene *s, node_list *l, uint64_t top, size_t rows)
{
	struct key_index_view k;
	uint64_t at = 0;

	for (bool more = mvcc_index_at(store_of(s), 0, &k); more && l->n < rows;
	     more = mvcc_index_next(store_of(s), k.key, &k)) {
		if (!bytes_find(k.key, bytes_of(s->v->find)))
			continue;
		if (at >= top)
			vec_push(l, (struct node){.path = k.key, .first = at, .end = at + 1});
		at++;
	}
	return at;
}

/* --- cells: time runs to the right, a block is a change */

/* How revisions lie on the columns: several in one, or one on several. */
struct scale {
	int x;
	int64_t from, revisions;
	int columns;
};

static struct scale scale_of(const struct mvcc *m, struct rect r)
{
	int64_t from = m->compact_rev > 1 ? m->compact_rev : 1, n = m->current_rev - from + 1;
	int x = r.x + INDENT + r.w * 2 / 5, w = r.x + r.w - x - 1;
	int each = n > 0 && n <= w ? (int)(w / n) : 1;

	return (struct scale){.x = x,
			      .from = from,
			      .revisions = n > w && w > 0 ? (n + w - 1) / w : 1,
			      .columns = each < WIDEST_REVISION ? each : WIDEST_REVISION};
}

static int column_of(const struct scale *t, int64_t rev)
{
	return t->x + (rev > t->from ? (int)((rev - t->from) / t->revisions) * t->columns : 0);
}

static void draw_scale(struct canvas *c, const struct scale *t, int y, int64_t last)
{
	int free = 0;

	for (int64_t rev = t->from; rev <= last; rev += t->revisions)
		if (column_of(t, rev) >= free && column_of(t, rev) + 8 < c->columns)
			free = canvas_printf(c, column_of(t, rev), y, STYLE_HINT, "%lld",
					     (long long)rev) +
			       3;
}

/* A line joins the changes while the key lives. */
static void draw_life(struct canvas *c, const struct scale *t, int y, const struct mvcc *m,
		      const struct row *row)
{
	for (int until = column_of(t, m->current_rev) + t->columns; row;
	     row = mvcc_row_before(m, row)) {
		int x = column_of(t, row->main);
		if (x == until)
			continue;
		if (!row_is_tombstone(row))
			canvas_fill(c, (struct rect){x, y, until - x, 1}, STYLE_NORMAL, 0x2500);
		canvas_puts(c, x, y, STYLE_NORMAL, "█");
		until = x;
	}
}

/* A folder is the sum of what it holds: one pass over the rows serves all that are shown. */
static void draw_folder_cells(struct canvas *c, const struct scale *t, int y, const struct mvcc *m,
			      const node_list *l)
{
	VEC(size_t) blank = {0}; /* folders that have no block in column x yet */
	int x = -1;

	for (uint64_t i = 0, n = mvcc_row_count(m); i < n; i++) {
		const struct row *row = mvcc_row(m, i);
		if (column_of(t, row->main) != x) {
			x = column_of(t, row->main);
			blank.n = 0;
			for (size_t k = 0; k < l->n; k++)
				if (l->v[k].folder)
					vec_push(&blank, k);
		}
		for (size_t k = blank.n; k-- > 0;) {
			if (!bytes_starts(row_key(row), l->v[blank.v[k]].path))
				continue;
			canvas_puts(c, x, y + (int)blank.v[k], STYLE_NORMAL, "█");
			blank.v[k] = blank.v[--blank.n];
		}
	}
	vec_free(&blank);
}

/* --- the picture */

static struct store_table table_in(struct rect r)
{
	return store_table_of((struct rect){r.x + INDENT, r.y, r.w - INDENT, r.h}, r.w / 2);
}

static void draw_node(const struct scene *s, struct canvas *c, struct rect r, int y,
		      const struct node *n)
{
	size_t known = n->known < n->path.n ? n->known : 0;
	struct bytes name = {n->path.p + known, n->path.n - known};
	struct scale scale = scale_of(store_of(s), r);
	struct store_table t = table_in(r);
	struct key_index_view k;
	int x = t.x += n->indent, end = s->v->cells ? scale.x - 1 : t.end;

	if (n->folder) {
		unsigned long long keys = n->end - n->first;
		bool dead = !s->v->cells && !n->indent &&
			    (uint64_t)store_of(s)->live_keys < mvcc_index_count(store_of(s));
		x = canvas_puts(c, x, y, STYLE_NORMAL, n->open ? "▼ " : "► ");
		x = draw_key_name(c, x, y, end - x - 13, STYLE_KEY, name);
		canvas_printf(c, x + 2, y, STYLE_HINT, "%llu key%s%s", keys, keys == 1 ? "" : "s",
			      dead ? ", deleted ones too" : "");
		return;
	}
	if (!mvcc_index_seek(store_of(s), n->path, &k))
		return;
	if (s->v->cells) {
		x = draw_key_name(c, x, y, end - x, STYLE_NORMAL, name) + 2;
		draw_value(c, x, y, end - x, STYLE_HINT, k.latest);
		draw_life(c, &scale, y, store_of(s), k.latest);
	} else {
		k.key = name;
		store_draw_key(s, c, &t, y, &k);
	}
}

/* Two rows: the store's numbers, and what the columns are. */
static void draw_heads(const struct scene *s, struct canvas *c, struct rect r)
{
	struct scale scale = scale_of(store_of(s), r);
	struct store_table t = table_in(r);
	struct buf b = {0};

	store_put_summary(s, &b, store_of(s), r.w);
	if (s->v->find[0])
		buf_printf(&b, "   filter %s", s->v->find);
	draw_bytes(c, r.x, r.y, r.w, STYLE_NORMAL, buf_bytes(&b), false);
	buf_free(&b);
	if (s->v->cells && scale.revisions > 1)
		canvas_printf(c, t.x, r.y + 1, STYLE_HINT, "a column is %lld revisions",
			      (long long)scale.revisions);
	else if (s->v->cells)
		canvas_puts_right(c, scale.x - 2, r.y + 1, STYLE_HINT, "revision");
	if (s->v->cells)
		draw_scale(c, &scale, r.y + 1, store_of(s)->current_rev);
	else if (t.wide)
		store_draw_key_heads(c, &t, r.y + 1);
}

/* Lists lines around the chosen one, and returns that; NULL: there is none. */
static const struct node *list_around(const struct scene *s, node_list *l, size_t rows)
{
	uint64_t chosen = s->v->place[PANE_STORE].selected;

	if (s->v->find[0]) {
		list_found(s, l, chosen > rows / 2 ? chosen - rows / 2 : 0, rows);
	} else {
		chosen = place_after(s, chosen, 0);
		list_tree(s, l, chosen, rows);
	}
	for (size_t i = 0; i < l->n; i++)
		if (!l->v[i].open && l->v[i].first == chosen)
			return &l->v[i];
	return NULL;
}

/* The newest rows of one key, under a rule. */
static void draw_rows_of(const struct scene *s, struct canvas *c, struct rect r, struct bytes key)
{
	struct store_rows rows;

	canvas_fill(c, (struct rect){0, r.y, c->columns, 1}, STYLE_RULE, GLYPH_RULE);
	int x = canvas_puts(c, r.x, r.y, STYLE_TITLE,
			    observation_of(s->w) ? " observed versions of " : " bbolt rows of ");
	x = draw_bytes(c, x, r.y, r.w - 20, STYLE_TITLE, key, true);
	canvas_puts(c, x, r.y, STYLE_TITLE, " ");
	store_rows_of_key(&rows, s, key, r.h - 2);
	store_rows_draw(&rows, s, c,
			(struct rect){r.x + INDENT, r.y + 1, r.w - INDENT - 1, r.h - 1});
}

void store_draw_tree(const struct scene *s, struct canvas *c, struct rect r)
{
	int below = r.h >= 10 ? r.h / 3 : 0, top = r.y + 2, rows = r.h - 2 - below;
	struct scale scale = scale_of(store_of(s), r);
	node_list l = {0};
	const struct node *chosen = list_around(s, &l, rows > 0 ? (size_t)rows : 1);

	draw_heads(s, c, r);
	for (size_t i = 0; i < l.n; i++) {
		int y = top + (int)i;
		draw_node(s, c, r, y, &l.v[i]);
		spots_add(s->spots, (struct rect){r.x, y, r.w, 1}, "select store %llu",
			  (unsigned long long)l.v[i].first + 1);
		if (&l.v[i] == chosen)
			canvas_puts(c, r.x, y, STYLE_SELECTED, ">");
	}
	if (s->v->cells)
		draw_folder_cells(c, &scale, top, store_of(s), &l);
	if (below && chosen && !chosen->folder)
		draw_rows_of(s, c, (struct rect){r.x, r.y + r.h - below, r.w, below}, chosen->path);
	if (!l.n)
		canvas_puts(c, r.x + INDENT, top, STYLE_HINT,
			    s->v->find[0] ? "(no such key)" : "(no rows)");
	vec_free(&l);
}

/* --- keys */

size_t store_lines(const struct scene *s, struct rect body)
{
	node_list none = {0};

	(void)body;
	return (size_t)(s->v->find[0] ? list_found(s, &none, UINT64_MAX, 1)
				      : mvcc_index_count(store_of(s)));
}

/* Closes the folder around the chosen line, or opens the chosen folder; all of that depth follow. */
static void fold(const struct scene *s, struct view *v, bool opens)
{
	struct node n = node_at(s, place_after(s, v->place[PANE_STORE].selected, 0));
	unsigned depth = 0;

	while (folder_length(n.path, depth + 1))
		depth++;
	if (opens)
		v->fold = n.folder ? depth + 1 : 0;
	else
		v->fold = depth > 1 ? depth - n.folder : 1;
}

void store_move(const struct scene *s, struct view *v, long down, int right)
{
	size_t *at = &v->place[PANE_STORE].selected;

	if (right)
		fold(s, v, right > 0);
	else
		*at = (size_t)place_after(s, *at, down);
}

bool store_open(const struct scene *s, struct view *v, struct buf *title, struct buf *text)
{
	node_list l = {0};
	const struct node *chosen = list_around(s, &l, DEPTH_MAX + 1);
	const struct row *row =
	    chosen && !chosen->folder ? mvcc_get(store_of(s), chosen->path, 0) : NULL;

	if (row) {
		text_safe(title, row_key(row), false);
		if (!object_put_value(text, row_value(row), row->main))
			buf_put_bytes(text, row_value(row));
	} else if (chosen && chosen->folder) {
		fold(s, v, true);
	}
	vec_free(&l);
	return row != NULL;
}
