/* The zoomed store: keys in the folders that their slashes make (store.h).
 *
 * A place is the rank of a key in the index, so a folder is a range of places and costs two
 * look-ups, however much it holds.  All folders of one depth are closed together (view.fold).  The
 * list is made anew for each picture, around the chosen line.
 */
#include <string.h>

#include "commands/simulator/store_view.h"
#include "tui/layout/marks.h"
#include "tui/panes/store/index.h"
#include "tui/panes/store/rows.h"
#include "tui/panes/store/store.h"

enum { INDENT = 2, INDENT_MAX = 8, DEPTH_MAX = 32 };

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

/* Bytes of the key's folder of that depth, with its slash; 0: the key does not lie so deep. */
static size_t folder_length(struct bytes key, unsigned depth)
{
	if (!depth || depth > DEPTH_MAX)
		return 0;
	for (size_t i = 1; i < key.n; i++) {
		if (key.p[i] == '/')
			depth--;
		if (!depth)
			return i + 1;
	}
	return 0;
}

static struct node folder_of(const struct scene *s, struct bytes key, size_t length)
{
	struct node f = {.path = {key.p, length}, .folder = true};
	scoped(buf) behind = {0};

	buf_add(&behind, key.p, length - 1);
	buf_putc(&behind, '/' + 1);
	f.first = scene_key_rank(s, f.path);
	f.end = scene_key_rank(s, buf_bytes(&behind));
	return f;
}

/* The line that stands for a place: its key, or the closed folder that holds it. */
static struct node node_at(const struct scene *s, uint64_t rank)
{
	struct bytes key = row_key(scene_key_at(s, rank));
	size_t length = folder_length(key, s->v->fold);

	return length ? folder_of(s, key, length)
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
static void add_node(node_list *l, const struct scene *s, struct node n)
{
	size_t length;

	hang(l, &n);
	for (unsigned depth = 1; (length = folder_length(n.path, depth)); depth++) {
		if (length <= n.known)
			continue;
		struct node f = folder_of(s, n.path, length), *last = l->n ? &l->v[l->n - 1] : NULL;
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
			add_node(l, s, node_at(s, at));
			at = l->v[l->n - 1].end;
		}
		l->n = l->n < rows ? l->n : rows;
		const struct node *last = &l->v[l->n - 1];
		if (!before || last->first > chosen || (last->first == chosen && !last->open))
			return;
	}
}

/* --- the picture */

static void draw_node(const struct scene *s, struct canvas *c, struct rect r, const struct node *n)
{
	enum { COUNT_COLUMNS = 13, REVISIONS_COLUMNS = 18 };
	size_t known = n->known < n->path.n ? n->known : 0;
	struct bytes name = {n->path.p + known, n->path.n - known};
	const struct row *row = scene_key_at(s, n->first);
	int x = r.x + INDENT + n->indent, revisions = r.x + r.w / 2,
	    value = revisions + REVISIONS_COLUMNS;

	select_on_click(s, r, (struct selection){.kind = SELECT_KEY, .key = row_key(row)});
	if (n->folder) {
		unsigned long long keys = n->end - n->first;
		bool dead =
		    !n->indent && (uint64_t)store_of(s)->live_keys < mvcc_index_count(store_of(s));

		x = canvas_puts(c, x, r.y, STYLE_NORMAL, n->open ? "▼ " : "► ");
		x = draw_key_name(c, x, r.y, r.x + r.w - x - COUNT_COLUMNS, STYLE_KEY, name);
		canvas_printf(c, x + 2, r.y, STYLE_HINT, "%llu key%s%s", keys, keys == 1 ? "" : "s",
			      dead ? ", deleted ones too" : "");
		return;
	}
	draw_key_name(c, x, r.y, revisions - x - 1,
		      store_is_new(s, row) ? STYLE_CHANGED : STYLE_NORMAL, name);
	draw_generations(s, c, (struct rect){revisions, r.y, REVISIONS_COLUMNS - 1, 1}, row);
	if (row_is_tombstone(row))
		canvas_puts(c, value, r.y, STYLE_HINT, "× deleted");
	else
		draw_value(c, value, r.y, r.x + r.w - value, STYLE_NORMAL, row);
}

/* The place of the line that has the selected key; without one, the first line. */
static uint64_t chosen_place(const struct scene *s)
{
	bool has_key = s->selection.kind == SELECT_KEY;

	return place_after(s, has_key ? scene_key_rank(s, s->selection.key) : 0, 0);
}

/* The newest rows of one key, under a rule. */
static void draw_rows_of(const struct scene *s, struct canvas *c, struct rect r, struct bytes key)
{
	struct store_rows rows;

	canvas_fill(c, (struct rect){0, r.y, c->columns, 1}, STYLE_RULE, GLYPH_RULE);
	int x = canvas_puts(c, r.x, r.y, STYLE_TITLE, " bbolt rows of ");
	x = draw_bytes(c, x, r.y, r.w - 20, STYLE_TITLE, key, true);
	canvas_puts(c, x, r.y, STYLE_TITLE, " ");
	store_rows_of_key(&rows, s, key, r.h - 2);
	store_rows_draw(&rows, s, c,
			(struct rect){r.x + INDENT, r.y + 1, r.w - INDENT - 1, r.h - 1});
}

/* The keys that have no line. */
static void draw_counts(const struct scene *s, struct canvas *c, int x, int y, const node_list *l)
{
	size_t first = 0;

	while (first + 1 < l->n && l->v[first].open)
		first++;
	if (!l->n)
		return;
	const struct node *last = &l->v[l->n - 1];
	unsigned long long above = l->v[first].first;
	unsigned long long below =
	    mvcc_index_count(store_of(s)) - (last->open ? last->first : last->end);

	if (above || below)
		canvas_printf(c, x, y, STYLE_HINT, "more keys: %llu above, %llu below", above,
			      below);
}

bool store_shows_tree(const struct scene *s)
{
	enum { TABLE_ROWS = 4 };
	int rows = max_int(s->l.body[PANE_STORE].h - TABLE_ROWS, 0);

	return s->v->zoom && s->v->focus == PANE_STORE && !s->v->cells &&
	       mvcc_index_count(store_of(s)) > (uint64_t)rows;
}

void store_draw_tree(const struct scene *s, struct canvas *c, struct rect r)
{
	int below = r.h >= 10 && s->selection.kind == SELECT_KEY ? r.h / 4 : 0;
	int top = r.y + 1, rows = max_int(r.h - 2 - below, 1);
	uint64_t chosen = chosen_place(s);
	scoped(buf) numbers = {0};
	node_list l = {0};

	store_put_numbers(&numbers, store_of(s), r.w);
	hide_numbers(s, numbers.p);
	canvas_puts(c, r.x, r.y, STYLE_NORMAL, numbers.p);
	list_tree(s, &l, chosen, (size_t)rows);
	for (size_t i = 0; i < l.n; i++) {
		const struct node *n = &l.v[i];

		draw_node(s, c, (struct rect){r.x, top + (int)i, r.w, 1}, n);
		if (n->open || n->first != chosen || s->selection.kind != SELECT_KEY)
			continue;
		canvas_puts(c, r.x, top + (int)i, STYLE_SELECTED, ">");
		if (below && !n->folder)
			draw_rows_of(s, c, (struct rect){r.x, r.y + r.h - below, r.w, below},
				     n->path);
	}
	draw_counts(s, c, r.x + INDENT, top + rows, &l);
	vec_free(&l);
}

/* --- keys */

bool store_tree_is_on_folder(const struct scene *s)
{
	return store_shows_tree(s) && node_at(s, chosen_place(s)).folder;
}

/* Closes the folder around the chosen line, or opens the chosen folder; all of that depth follow. */
static void fold(const struct scene *s, struct view *v, bool opens)
{
	struct node n = node_at(s, chosen_place(s));
	unsigned depth = 0;

	while (folder_length(n.path, depth + 1))
		depth++;
	if (opens)
		v->fold = n.folder ? depth + 1 : 0;
	else
		v->fold = depth > 1 ? depth - n.folder : 1;
}

const struct row *store_tree_move(const struct scene *s, struct view *v, const char *how)
{
	long page = s->l.body[PANE_STORE].h / 2 + 1,
	     lines = strncmp(how, "page", 4) == 0 ? page : 1;
	uint64_t place = chosen_place(s);

	if (strcmp(how, "left") == 0 || strcmp(how, "right") == 0)
		fold(s, v, strcmp(how, "right") == 0);
	else if (strcmp(how, "home") == 0 || strcmp(how, "end") == 0)
		place = place_after(s, strcmp(how, "home") == 0 ? 0 : UINT64_MAX, 0);
	else if (s->selection.kind == SELECT_KEY || lines > 1)
		place = place_after(s, place, strstr(how, "up") ? -lines : lines);
	return scene_key_at(s, place);
}
