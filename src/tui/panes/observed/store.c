/* The keys as a tree.  Drawing tells the browser which values and which listing are missing. */
#include <inttypes.h>

#include "kube/object/object.h"
#include "tui/panes/observed/observed.h"

enum {
	INDENT = 2,
	INDENT_MAX = 12,
	NUMBER_COLUMNS = 24,
	COUNT_COLUMNS = 14,
	SHARE_COLUMNS = 20,
	SMALL_STORE = 30 /* keys; all its prefixes are open at first */
};

enum tree_line_kind { LINE_KEY, LINE_CLOSED, LINE_OPEN, LINE_UNLISTED };

struct line {
	enum tree_line_kind kind;
	const struct key_node *node; /* of LINE_UNLISTED: the prefix that has more keys */
	size_t known;		     /* bytes of the path that the lines above show */
	int indent;
};

typedef VEC(struct line) line_list;

/* ---- lines ---- */

static struct fold *find_fold(const struct key_browser *b, struct bytes path)
{
	for (size_t i = 0; i < b->folds.n; i++)
		if (bytes_eq(b->folds.v[i].path, path))
			return &b->folds.v[i];
	return NULL;
}

/* A prefix with a single child shares the child's line. */
static struct line line_of(const struct observation *o, const struct key_node *node)
{
	bool open = o->keys.root->count <= SMALL_STORE || node->count == o->keys.root->count;

	for (; !node->row; node = node->children[0]) {
		const struct fold *fold = find_fold(o->browser, node->path);
		open = fold ? fold->open : open;
		if (node->nchildren != 1 || node->unlisted)
			return (struct line){.kind = open ? LINE_OPEN : LINE_CLOSED, .node = node};
	}
	return (struct line){.kind = LINE_KEY, .node = node};
}

static void list_children(const struct observation *o, line_list *lines,
			  const struct key_node *parent, int indent)
{
	for (size_t i = 0; i < parent->nchildren; i++) {
		struct line line = line_of(o, parent->children[i]);
		line.known = indent && parent->path.n < line.node->path.n ? parent->path.n : 0;
		line.indent = indent;
		vec_push(lines, line);
		if (line.kind == LINE_OPEN)
			list_children(o, lines, line.node, indent + INDENT);
	}
	if (parent->unlisted)
		vec_push(lines,
			 (struct line){.kind = LINE_UNLISTED, .node = parent, .indent = indent});
}

static void list_matches(line_list *lines, const struct key_node *node, struct bytes text)
{
	if (node->row && bytes_find(node->path, text))
		vec_push(lines, (struct line){.kind = LINE_KEY, .node = node});
	for (size_t i = 0; i < node->nchildren; i++)
		list_matches(lines, node->children[i], text);
}

/* The caller frees the vector. */
static line_list list_lines(const struct scene *s)
{
	const struct observation *o = observation_of(s->w);
	line_list lines = {0};

	if (o->store_problem)
		return lines;
	if (s->v->find[0] && s->v->focus == PANE_STORE)
		list_matches(&lines, o->keys.root, bytes_of(s->v->find));
	else
		list_children(o, &lines, o->keys.root, 0);
	return lines;
}

/* There must be a line. */
static size_t selected_line(const struct view *v, const line_list *lines)
{
	size_t selected = v->place[PANE_STORE].selected;

	return selected < lines->n ? selected : lines->n - 1;
}

/* ---- values ---- */

static const struct row *newest_row(const struct observation *o, const struct key_node *key)
{
	const struct row *row = mvcc_get(&o->store, key->path, 0);

	return row ? row : key->row;
}

/* Returns NULL if the value is missing, and asks for it. */
static const struct row *with_value(const struct observation *o, const struct row *row, bool first)
{
	if (observation_has_value(o, row))
		return row;
	if (!o->held)
		vec_insert(&o->browser->shown, first ? 0 : o->browser->shown.n, row);
	const struct fetched_value *fetched = key_browser_value(o->browser, row);
	return fetched ? fetched->row : NULL;
}

/* ---- drawing ---- */

/* The column of values and counts. */
static int middle_of(struct rect r)
{
	return r.x + (r.w >= COLUMNS_STANDARD ? (r.w - NUMBER_COLUMNS) * 3 / 5 : r.w * 3 / 5);
}

static void draw_key(const struct observation *o, struct canvas *c, struct rect r,
		     const struct row *row, bool selected)
{
	const struct row *full = with_value(o, row, selected);
	int x = middle_of(r), end = r.x + r.w;
	scoped(buf) numbers = {0};

	if (r.w >= COLUMNS_STANDARD) {
		buf_printf(&numbers, "mod %" PRId64 " version %" PRIu32, row->main, row->version);
		end -= max_int(NUMBER_COLUMNS, (int)numbers.n);
		canvas_puts(c, end, r.y, STYLE_HINT, numbers.p);
	}
	if (full)
		draw_value(c, x, r.y, end - x - 1, observed_row_style(o, row), full);
	else
		canvas_puts(c, x, r.y, STYLE_HINT, MARK_OMITTED);
}

/* The bar is the prefix's share of all keys. */
static void draw_count(const struct observation *o, struct canvas *c, struct rect r, int64_t count)
{
	int x = middle_of(r), room = min_int(r.x + r.w - x - COUNT_COLUMNS - 1, SHARE_COLUMNS);
	int64_t total = o->keys.root->count;

	canvas_printf(c, x, r.y, STYLE_NORMAL, "%" PRId64 " key%s", count, count == 1 ? "" : "s");
	if (total > SMALL_STORE && count < total)
		for (int i = 0; i < (int)((double)count / (double)total * room + 0.5); i++)
			canvas_puts(c, x + COUNT_COLUMNS + i, r.y, STYLE_HINT, "█");
}

/* Asks for as many more children as there are rows. */
static void draw_unlisted(const struct observation *o, struct canvas *c, struct rect r, int x,
			  const struct key_node *prefix)
{
	canvas_printf(c, x, r.y, STYLE_HINT, "… %" PRId64 " more key%s%s", prefix->unlisted,
		      prefix->unlisted == 1 ? "" : "s", o->held ? ", not listed at that time" : "");
	if (o->held || o->browser->wanted_children)
		return;
	o->browser->wanted_prefix = prefix->path;
	o->browser->wanted_children = prefix->nchildren + (size_t)r.h;
}

/* r begins at the line and extends to the bottom of the pane. */
static void draw_line(const struct observation *o, struct canvas *c, struct rect r,
		      const struct line *line, bool selected)
{
	const struct key_node *node = line->node;
	struct bytes name = {node->path.p + line->known, node->path.n - line->known};
	int x = r.x + 1 + min_int(line->indent, INDENT_MAX);

	if (selected)
		canvas_puts(c, r.x, r.y, STYLE_SELECTED, ">");
	if (line->kind == LINE_UNLISTED) {
		draw_unlisted(o, c, r, x, node);
	} else if (line->kind == LINE_KEY) {
		const struct row *row = newest_row(o, node);
		draw_key_name(c, x, r.y, middle_of(r) - x - 1, observed_row_style(o, row), name);
		draw_key(o, c, r, row, selected);
	} else {
		x = canvas_puts(c, x, r.y, STYLE_NORMAL, line->kind == LINE_OPEN ? "▼ " : "► ");
		draw_key_name(c, x, r.y, middle_of(r) - x - 1, STYLE_KEY, name);
		draw_count(o, c, r, node->count);
	}
}

static void draw_lines(const struct scene *s, struct canvas *c, struct rect r)
{
	const struct observation *o = observation_of(s->w);
	bool focused = s->v->focus == PANE_STORE;
	line_list lines = list_lines(s);
	size_t rows = (size_t)max_int(r.h, 0), top = 0,
	       selected = lines.n ? selected_line(s->v, &lines) : 0;

	if (lines.n > rows && selected > rows / 2)
		top = selected - rows / 2 < lines.n - rows ? selected - rows / 2 : lines.n - rows;
	o->browser->shown.n = o->browser->wanted_children = 0;
	for (size_t i = top; i < lines.n && i < top + rows; i++) {
		int y = (int)(i - top);
		draw_line(o, c, (struct rect){r.x, r.y + y, r.w, r.h - y}, &lines.v[i],
			  focused && i == selected);
		spots_add(s->spots, (struct rect){r.x, r.y + y, r.w, 1}, "select store %zu", i + 1);
	}
	if (!lines.n)
		observed_draw_row(c, r, 0, STYLE_HINT,
				  o->keys.root->count ? "no listed key matches" : "no keys");
	vec_free(&lines);
}

static void draw(const struct scene *s, struct canvas *c, struct rect r, int titled)
{
	const struct observation *o = observation_of(s->w);
	bool focused = s->v->focus == PANE_STORE;
	scoped(buf) text = {0};

	observation_put_keys(&text, o, key_node_listed(o->keys.root));
	if (focused && s->v->find[0])
		buf_printf(&text, "   filter %s", s->v->find);
	if (titled) {
		draw_title(s, c, &observed_store_pane, r.x, r.w, text.p,
			   focused ? "← → close, open   ENTER value" : "press 4 to browse");
	} else {
		observed_draw_row(c, r, 0, STYLE_HINT, text.p);
		r.y++;
		r.h--;
	}
	struct rect clip = canvas_clip(c, r);
	if (o->store_problem)
		draw_block(c, (struct rect){r.x + 1, r.y, r.w - 2, r.h}, STYLE_NORMAL, 0,
			   o->store_problem, "");
	else
		draw_lines(s, c, r);
	canvas_clip(c, clip);
}

/* ---- keys ---- */

static size_t count_lines(const struct scene *s, struct rect)
{
	line_list lines = list_lines(s);
	size_t n = lines.n;

	vec_free(&lines);
	return n;
}

static void set_open(struct key_browser *b, struct bytes path, bool open)
{
	struct fold *fold = find_fold(b, path);

	if (fold)
		fold->open = open;
	else
		vec_push(&b->folds, (struct fold){path, open});
}

/* Closes the line's prefix, or the one around it.  Returns the line that is selected then. */
static size_t close_prefix(struct key_browser *b, const line_list *lines, size_t at)
{
	size_t i = at;

	if (lines->v[at].kind != LINE_OPEN && !lines->v[at].indent)
		return at;
	while (lines->v[at].kind != LINE_OPEN && lines->v[i].indent >= lines->v[at].indent)
		i--;
	set_open(b, lines->v[i].node->path, false);
	return i;
}

static void move(const struct scene *s, struct view *v, long down, int right)
{
	struct key_browser *b = observation_of(s->w)->browser;
	line_list lines = list_lines(s);

	if (!lines.n)
		return;
	size_t at = selected_line(v, &lines);
	if (right < 0)
		at = close_prefix(b, &lines, at);
	else if (right > 0 && lines.v[at].kind == LINE_CLOSED)
		set_open(b, lines.v[at].node->path, true);
	else if (down < 0)
		at = down > -(long)at ? at - (size_t)-down : 0;
	else
		at = (size_t)down < lines.n - at ? at + (size_t)down : lines.n - 1;
	v->place[PANE_STORE].selected = at;
	vec_free(&lines);
}

static void put_value(struct buf *text, const struct observation *o, const struct row *row)
{
	if (!with_value(o, row, true) && !o->held)
		o->browser->wait(o->browser->arg);
	const struct row *full = with_value(o, row, true);
	if (!full)
		buf_puts(text, o->held ? "(The value was not fetched. END returns to the present.)"
				       : "(The value could not be fetched.)");
	else if (!object_put_value(text, row_value(full), row->main))
		buf_put_bytes(text, row_value(full));
}

static bool open_line(const struct scene *s, struct view *v, struct buf *title, struct buf *text)
{
	const struct observation *o = observation_of(s->w);
	line_list lines = list_lines(s);
	struct line line =
	    lines.n ? lines.v[selected_line(v, &lines)] : (struct line){.kind = LINE_UNLISTED};

	vec_free(&lines);
	if (line.kind == LINE_KEY) {
		text_safe(title, line.node->path, false);
		put_value(text, o, newest_row(o, line.node));
	} else if (line.kind != LINE_UNLISTED) {
		set_open(o->browser, line.node->path, line.kind == LINE_CLOSED);
	}
	return line.kind == LINE_KEY;
}

const struct pane observed_store_pane = {
    .number = PANE_STORE,
    .name = "store",
    .title = "STORE",
    .draw = draw,
    .moves = MOVES_LIST,
    .lines = count_lines,
    .move = move,
    .open = open_line,
};
