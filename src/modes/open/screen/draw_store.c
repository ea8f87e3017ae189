/* A list of keys or changes, and below it the value that is chosen. */
#include "modes/open/screen/private.h"
#include "commands/history/change.h"
#include "shell/output/print.h"
#include "base/go/number.h"

/* Where the columns of the list begin; `revision` and `size` end there. */
struct columns {
	int revision, time, key, value, size;
};

static struct columns columns_of(const struct browser *b, int width)
{
	enum { CLOCK = 11, SIZE = 8 };
	const struct index *x = shown_index(b);
	struct columns k = {.revision = 5, .size = width - 1};

	for (int64_t rev = x->revision; rev >= 1000; rev /= 10)
		k.revision++;
	k.time =
	    x->dates.renewals.n && width >= (b->tab == TAB_KEYS ? 100 : 72) ? k.revision + 1 : 0;
	k.key = k.time ? k.time + CLOCK : k.revision + 2;
	k.value = k.size - SIZE - (x->kinds.ends.n > 1 ? width / 6 : width / 3);
	return k;
}

/* Draws the text, shortened, and empties it. */
static void draw_cell(struct canvas *c, struct rect r, enum style style, struct buf *text,
		      bool keep_end)
{
	struct buf cut = {0};

	canvas_shorten(c, &cut, buf_bytes(text), r.w, keep_end);
	canvas_puts(c, r.x, r.y, style, buf_str(&cut));
	buf_free(&cut);
	buf_clear(text);
}

/* The time of day; of a row that was written on another day than the bar shows, the date. */
static void draw_clock(struct canvas *c, int x, int y, struct date date, struct date shown)
{
	const int64_t day = INT64_C(86400000000);
	bool same_day = date.us / day == shown.us / day;
	struct buf text = {0};

	buf_puts(&text, date.kind == DATE_EXACT ? " " : "");
	date_put(&text, date); /* ~2026-01-01T12:00:03Z */
	canvas_printf(c, x, y, STYLE_HINT, "%c%.8s", text.p[0], text.p + (same_day ? 12 : 3));
	buf_free(&text);
}

/* A narrow screen leaves out what all keys of Kubernetes begin with. */
static void put_key(struct buf *out, struct bytes key, int width)
{
	const struct bytes registry = BYTES("/registry/");
	size_t skip = width < 100 && bytes_starts(key, registry) ? registry.n - 1 : 0;

	buf_puts(out, skip ? ".." : "");
	text_safe(out, (struct bytes){key.p + skip, key.n - skip}, false);
}

static void put_label(struct buf *out, const struct key_node *node)
{
	buf_printf(out, "%*s%s ", 2 * ((int)node->depth - 1), "",
		   !node->is_prefix ? " "
		   : node->is_open  ? "-"
				    : "+");
	text_safe(out, (struct bytes){node->path.p + node->label, node->path.n - node->label},
		  false);
}

static void draw_prefix(struct browser *b, struct canvas *c, int y, const struct key_node *node)
{
	struct columns k = columns_of(b, c->columns);
	enum style style = node->live ? STYLE_NORMAL : STYLE_HINT;
	struct buf text = {0};

	put_label(&text, node);
	draw_cell(c, (struct rect){k.key, y, k.value - k.key - 2, 1}, style, &text, false);
	canvas_printf(c, k.value, y, style, "%5" PRId64 " key%s", node->live,
		      node->live == 1 ? "" : "s");
	print_size(&text, node->bytes);
	canvas_puts_right(c, k.size, y, style, buf_str(&text));
	buf_free(&text);
}

static void draw_row(struct browser *b, struct canvas *c, int y, size_t place)
{
	const struct key_node *node = list_node(b, place);
	const struct index_row *r = list_row(b, place);
	struct index *x = shown_index(b);
	struct columns k = columns_of(b, c->columns);
	const struct index_row *value = b->tab == TAB_DELETED ? index_before(x, r)
					: r->deleted	      ? NULL
							      : r;
	int64_t rev = inspector_revision(b->in);
	enum style style = r->main > rev    ? STYLE_HINT
			   : !value	    ? STYLE_REMOVED
			   : r->main == rev ? STYLE_CHANGED
					    : STYLE_NORMAL;
	struct buf text = {0};

	canvas_printf(c, 0, y, style, "%*" PRId64, k.revision, r->main);
	if (k.time)
		draw_clock(c, k.time, y, dates_of(&x->dates, r->main), dates_of(&x->dates, rev));
	if (node)
		put_label(&text, node);
	else
		put_key(&text, index_key(x, r), c->columns);
	draw_cell(c, (struct rect){k.key, y, k.value - k.key - 2, 1}, style, &text, !node);
	if (!value)
		buf_puts(&text, b->tab == TAB_DELETED ? "compacted" : "× deleted");
	else if (value->kind)
		buf_put_bytes(&text, names_at(&x->kinds, value->kind));
	else
		browser_put_row(&text, b, change_put_short_value, value);
	draw_cell(c, (struct rect){k.value, y, k.size - k.value - 7, 1}, style, &text, false);
	if (value)
		print_size(&text, value->value_size);
	canvas_puts_right(c, k.size, y, style, buf_str(&text));
	buf_free(&text);
}

static void draw_titles(const struct browser *b, struct canvas *c, int y)
{
	struct columns k = columns_of(b, c->columns);
	struct buf text = {0};

	canvas_puts_right(c, k.revision, y, STYLE_HINT, b->tab == TAB_KEYS ? "mod" : "rev");
	if (k.time)
		canvas_puts(c, k.time + 1, y, STYLE_HINT, "UTC");
	buf_puts(&text, b->filter.n ? "key with " : "key");
	if (b->tab == TAB_DELETED && !b->filter.n && shown_index(b)->kinds.ends.n > 1)
		buf_puts(&text, " (/events shows Events)");
	text_safe(&text, buf_bytes(&b->filter), false);
	draw_cell(c, (struct rect){k.key, y, k.value - k.key - 2, 1},
		  b->filter.n ? STYLE_CHANGED : STYLE_HINT, &text, false);
	canvas_puts(c, k.value, y, STYLE_HINT, b->tab == TAB_DELETED ? "last value" : "value");
	canvas_puts_right(c, k.size, y, STYLE_HINT, "size");
	buf_free(&text);
}

/* The list scrolls no further than it must to show the choice and to fill its lines. */
static void draw_list(struct browser *b, struct canvas *c, struct rect r, size_t chosen)
{
	size_t *top = &b->lists[b->tab].top, highest = list_walk(b, chosen, 1 - r.h);

	*top = *top > chosen ? chosen : *top < highest ? highest : list_find(b, *top, 1);
	size_t last = list_walk(b, *top, r.h - 1);
	size_t place = *top = list_walk(b, last, 1 - r.h);
	for (int y = r.y;; y++, place = list_find(b, place + 1, 1)) {
		if (list_prefix(b, place))
			draw_prefix(b, c, y, list_prefix(b, place));
		else
			draw_row(b, c, y, place);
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

static void draw_value(struct browser *b, struct canvas *c, struct rect r,
		       const struct index_row *row)
{
	struct index *x = shown_index(b);
	const struct index_row *before = index_before(x, row);
	bool is_patch = b->tab == TAB_CHANGES && before && !row->deleted;
	struct buf title = {0}, remark = {0}, text = {0};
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
	buf_free(&title);
	buf_free(&remark);
	buf_free(&text);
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
	draw_titles(b, c, r.y);
	if (chosen == NO_PLACE) {
		canvas_puts(c, 1, r.y + 1, STYLE_NORMAL,
			    b->filter.n ? "No key contains this text. ESC clears the filter."
					: empty[b->tab]);
		return;
	}
	draw_list(b, c, b->body, chosen);
	if (lines + 3 <= r.h)
		draw_value(b, c, (struct rect){r.x, r.y + 1 + lines, r.w, r.h - 1 - lines},
			   list_row(b, chosen));
}
