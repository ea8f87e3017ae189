/* A list of keys or changes, and below it the value that is chosen. */
#include "modes/open/screen/private.h"
#include "commands/history/change.h"
#include "base/go/number.h"
#include "tui/layout/columns.h"
#include "tui/layout/scene.h"

/* A line of the list: a key, a change, or a prefix. */
struct line {
	struct browser *b;
	const struct key_node *node;   /* NULL outside the tree of keys */
	const struct index_row *row;   /* NULL for a prefix */
	const struct index_row *value; /* the row whose value is shown; NULL: there is none */
	int width;
};

/* A narrow screen leaves out what all keys of Kubernetes begin with. */
static void put_key(struct buf *out, struct bytes key, int width)
{
	const struct bytes registry = BYTES("/registry/");
	size_t skip = width < 100 && bytes_starts(key, registry) ? registry.n - 1 : 0;

	buf_puts(out, skip ? "…" : "");
	buf_add(out, key.p + skip, key.n - skip);
}

static void put_label(struct buf *out, const struct key_node *node)
{
	buf_printf(out, "%*s%s ", 2 * ((int)node->depth - 1), "",
		   !node->is_prefix ? " "
		   : node->is_open  ? "-"
				    : "+");
	buf_add(out, node->path.p + node->label, node->path.n - node->label);
}

static void put_revision_cell(struct table_cell *cell, const void *item)
{
	const struct line *l = item;

	if (l->row)
		buf_put_i64(cell->text, l->row->main);
}

/* The time of day; of a row that was written on another day than the bar shows, the date. */
static void put_clock_cell(struct table_cell *cell, const void *item)
{
	const int64_t day = INT64_C(86400000000);
	const struct line *l = item;
	struct index *x = shown_index(l->b);
	scoped(buf) text = {0};

	if (!l->row || !x->dates.renewals.n)
		return;
	struct date date = dates_of(&x->dates, l->row->main);
	bool same_day = date.us / day == dates_of(&x->dates, inspector_revision(l->b->in)).us / day;

	buf_puts(&text, date.kind == DATE_EXACT ? " " : "");
	date_put(&text, date); /* ~2026-01-01T12:00:03Z */
	buf_printf(cell->text, "%c%.8s", text.p[0], text.p + (same_day ? 12 : 3));
	cell->style = STYLE_HINT;
}

static void put_key_cell(struct table_cell *cell, const void *item)
{
	const struct line *l = item;

	cell->is_key = !l->node;
	if (l->node)
		put_label(cell->text, l->node);
	else
		put_key(cell->text, index_key(shown_index(l->b), l->row), l->width);
}

static void put_value_cell(struct table_cell *cell, const void *item)
{
	const struct line *l = item;
	scoped(buf) text = {0};

	if (!l->row)
		buf_printf(&text, "%5" PRId64 " key%s", l->node->live,
			   l->node->live == 1 ? "" : "s");
	else if (!l->value)
		buf_puts(&text, l->b->tab == TAB_DELETED ? "compacted" : "× deleted");
	else if (l->value->kind)
		buf_put_bytes(&text, names_at(&shown_index(l->b)->kinds, l->value->kind));
	else
		browser_put_row(&text, l->b, change_put_short_value, l->value);
	buf_put_bytes(cell->text, buf_bytes(&text));
}

static void put_size_cell(struct table_cell *cell, const void *item)
{
	const struct line *l = item;

	if (!l->row || l->value)
		print_size(cell->text, l->row ? l->value->value_size : l->node->bytes);
}

enum { COLUMN_REVISION, COLUMN_CLOCK, COLUMN_KEY, COLUMN_VALUE, COLUMN_SIZE, COLUMNS };

/* The columns of the present tab, which `t` refers to.  A kind is shorter than a value. */
static void fit_columns(struct table *t, struct column *columns, const struct browser *b, int width)
{
	const struct index *x = shown_index(b);
	bool has_clock = x->dates.renewals.n && width >= (b->tab == TAB_KEYS ? 100 : 72);
	const struct column all[COLUMNS] = {
	    [COLUMN_REVISION] = {.heading = b->tab == TAB_KEYS ? "mod" : "rev",
				 .width = max_int(decimal_digits((uint64_t)x->revision) + 1, 4),
				 .right = true,
				 .put = put_revision_cell},
	    [COLUMN_CLOCK] = {.heading = has_clock ? " UTC" : "",
			      .width = has_clock ? 9 : 0,
			      .put = put_clock_cell},
	    [COLUMN_KEY] = {.heading = "key", .least = 8, .share = 1, .put = put_key_cell},
	    [COLUMN_VALUE] = {.heading = b->tab == TAB_DELETED ? "last value" : "value",
			      .width = width / (x->kinds.ends.n > 1 ? 6 : 3),
			      .put = put_value_cell},
	    [COLUMN_SIZE] = {.heading = "size", .width = 6, .right = true, .put = put_size_cell},
	};

	memcpy(columns, all, sizeof all);
	table_init(t, columns, COLUMNS);
	table_fit(t, 1, width - 2);
}

static void add_line(struct table *t, struct browser *b, const struct canvas *c, size_t place)
{
	struct line l = {.b = b, .node = list_prefix(b, place), .width = c->columns};
	int64_t rev = inspector_revision(b->in);

	if (l.node) {
		table_add(t, c, l.node->live ? STYLE_NORMAL : STYLE_HINT, &l);
		return;
	}
	l.node = list_node(b, place);
	l.row = list_row(b, place);
	l.value = b->tab == TAB_DELETED ? index_before(shown_index(b), l.row)
		  : l.row->deleted	? NULL
					: l.row;
	table_add(t, c,
		  l.row->main > rev    ? STYLE_HINT
		  : !l.value	       ? STYLE_REMOVED
		  : l.row->main == rev ? STYLE_CHANGED
				       : STYLE_NORMAL,
		  &l);
}

/* The heading of the keys also names the filter. */
static void draw_titles(const struct browser *b, struct canvas *c, const struct table *t, int y)
{
	scoped(buf) text = {0};

	table_draw_headings(t, c, y);
	buf_puts(&text, b->filter.n ? "key with " : "key");
	if (b->tab == TAB_DELETED && !b->filter.n && shown_index(b)->kinds.ends.n > 1)
		buf_puts(&text, " (/events shows Events)");
	buf_put_bytes(&text, buf_bytes(&b->filter));
	draw_bytes(c, t->x[COLUMN_KEY], y, t->width[COLUMN_KEY],
		   b->filter.n ? STYLE_CHANGED : STYLE_HINT, buf_bytes(&text), false);
}

/* The list scrolls no further than it must to show the choice and to fill its lines. */
static void draw_list(struct browser *b, struct canvas *c, struct table *t, struct rect r,
		      size_t chosen)
{
	size_t *top = &b->lists[b->tab].top, highest = list_walk(b, chosen, 1 - r.h);

	*top = *top > chosen ? chosen : *top < highest ? highest : list_find(b, *top, 1);
	size_t last = list_walk(b, *top, r.h - 1);
	size_t place = *top = list_walk(b, last, 1 - r.h);
	for (int y = r.y;; y++, place = list_find(b, place + 1, 1)) {
		add_line(t, b, c, place);
		table_draw_row(t, c, y, y - r.y);
		if (place == chosen) {
			canvas_puts(c, 0, y, STYLE_SELECTED, "►");
			canvas_restyle(c, (struct rect){0, y, r.w, 1}, STYLE_SELECTED, 0);
		}
		if (place == last)
			break;
	}
}

#define LAST_APPLIED "    kubectl.kubernetes.io/last-applied-configuration:"

/* A few rows must show what matters: of a patch the changed lines, of an object all but its
 * managedFields and last applied configuration. */
static void abridge(struct buf *text, bool is_patch)
{
	struct buf kept = {0};
	const char *folding = NULL; /* the indentation of the lines that are left out */

	for (const char *at = buf_str(text), *end; (end = strchr(at, '\n')); at = end + 1) {
		struct bytes line = {at, (size_t)(end - at) + 1};
		if (folding && !bytes_starts(line, BYTES("  -")) &&
		    !bytes_starts(line, bytes_of(folding)))
			folding = NULL;
		if (bytes_is(line, "  managedFields:\n")) {
			buf_puts(&kept, "  managedFields: … ENTER shows them\n");
			folding = "   ";
		} else if (bytes_is(line, LAST_APPLIED " |\n")) {
			buf_puts(&kept, LAST_APPLIED " …\n");
			folding = "      ";
		} else if (is_patch ? *at == '+' || *at == '-' : !folding) {
			buf_put_bytes(&kept, line);
		}
	}
	buf_free(text);
	*text = kept;
}

static void draw_chosen_value(struct browser *b, struct canvas *c, struct rect r,
			      const struct index_row *row)
{
	struct index *x = shown_index(b);
	const struct index_row *before = index_before(x, row);
	bool is_patch = b->tab == TAB_CHANGES && before && !row->deleted;
	scoped(buf) title = {0}, remark = {0}, text = {0};
	struct key_value kv;

	text_safe(&title, index_key(x, row), false);
	if (row->deleted && before) {
		buf_printf(&remark, "last value, of revision %" PRId64, before->main);
		browser_put_row(&text, b, change_put_value, before);
	} else if (row->deleted) {
		buf_puts(&text, "A compaction has removed the last value.\n");
	} else if (is_patch) {
		buf_printf(&remark, "changes since revision %" PRId64, before->main);
		browser_put_patch(&text, b, before, row);
	} else {
		if (index_fetch(x, row, &kv))
			buf_printf(&remark, "create %" PRId64 "  version %" PRId64, kv.create,
				   kv.version);
		if (kv.lease)
			buf_printf(&remark, "  lease %" PRIx64, (uint64_t)kv.lease);
		browser_put_row(&text, b, change_put_value, row);
	}
	abridge(&text, is_patch);
	page_draw_rule(c, r.y, buf_bytes(&title), buf_str(&remark));
	page_draw_text(c, (struct rect){r.x, r.y + 1, r.w, r.h - 1},
		       text.n ? buf_bytes(&text) : BYTES("The value is the same."));
}

void browser_draw_store(struct browser *b, struct canvas *c, struct rect r)
{
	static const char *const empty[LISTS] = {
	    "No key exists at this revision.", "The file holds no changes.",
	    "The database holds no deletions. `deleted` also searches the WAL."};
	size_t chosen = list_chosen(b);
	/* A prefix has no value to show; a notice takes its rows from the value. */
	int lines = list_prefix(b, chosen) ? r.h : (c->rows - r.y) / 2;

	b->body = (struct rect){r.x, r.y + 1, r.w, lines + 3 <= r.h ? lines : r.h - 1};
	struct column columns[COLUMNS];
	struct table t;

	fit_columns(&t, columns, b, c->columns);
	draw_titles(b, c, &t, r.y);
	if (chosen == NO_PLACE) {
		canvas_puts(c, 1, r.y + 1, STYLE_NORMAL,
			    b->filter.n ? "No key contains this text. ESC clears the filter."
					: empty[b->tab]);
		return;
	}
	draw_list(b, c, &t, b->body, chosen);
	table_free(&t);
	if (lines + 3 <= r.h)
		draw_chosen_value(b, c, (struct rect){r.x, r.y + 1 + lines, r.w, r.h - 1 - lines},
				  list_row(b, chosen));
}
