/* The frame of the screen: header, bar and tabs above; notice, line and keys below. */
#include <stdio.h>

#include "modes/open/screen/private.h"
#include "commands/history/change.h"

enum { ROW_PLACE = 1, ROW_BAR, ROW_CHANGE, ROW_TABS, ROW_BODY };
enum { COLUMNS_MIN = 40, ROWS_MIN = 12 };

static void draw_header(const struct browser *b, struct canvas *c)
{
	const struct source *s = inspector_source(b->in);
	scoped(buf) path = {0}, text = {0};
	bool damaged = browser_sees_damage(b);

	text_safe(&path, bytes_of(s->path), false);
	buf_puts(&text, " etcdscope  ");
	canvas_shorten(c, &text, buf_bytes(&path), c->columns > 70 ? c->columns - 58 : 12, true);
	if (b->in->n > 1)
		buf_printf(&text, " (%zu/%zu)", b->in->shown + 1, b->in->n);
	buf_puts(&text, "  ");
	if (c->columns > 70)
		source_put_kind(&text, s);
	canvas_fill(c, (struct rect){0, 0, c->columns, 1}, STYLE_HEADER, ' ');
	canvas_puts(c, 0, 0, STYLE_HEADER, buf_str(&text));
	canvas_puts_right(c, c->columns, 0, damaged ? STYLE_ERROR : STYLE_HEADER,
			  damaged	     ? " DAMAGED "
			  : s->backend.moves ? " in use "
					     : " read only ");
}

/* ---- the bar ---- */

struct scale {
	struct rect bar;
	int64_t first, last;
};

static int column_of(const struct scale *s, int64_t at)
{
	if (at <= s->first || at >= s->last)
		return s->bar.x + (at >= s->last ? s->bar.w - 1 : 0);
	return s->bar.x +
	       (int)((double)(at - s->first) / (double)(s->last - s->first) * (s->bar.w - 1));
}

static struct scale draw_bar(struct browser *b, struct canvas *c, int64_t first, int64_t last)
{
	char end[32];

	snprintf(end, sizeof end, "┤ %" PRId64 " ", last);
	int left = canvas_printf(c, 1, ROW_BAR, STYLE_HINT, "%" PRId64 " ├", first);
	int right = canvas_puts_right(c, c->columns, ROW_BAR, STYLE_HINT, end);
	b->bar = (struct rect){left, ROW_BAR, right > left ? right - left : 1, 1};
	canvas_fill(c, b->bar, STYLE_HINT, 0x2500);
	return (struct scale){b->bar, first, last};
}

static void draw_change(const struct browser *b, struct canvas *c, int64_t rev)
{
	const struct index *x = shown_index(b);
	size_t first = index_rows_from(x, rev), n = index_rows_from(x, rev + 1) - first;
	scoped(buf) command = {0}, text = {0};

	if (!n) {
		canvas_puts(c, 1, ROW_CHANGE, STYLE_HINT,
			    rev > 1 ? "The file has no change at this revision."
				    : "The store is empty.");
		return;
	}
	browser_put_row(&command, b, change_put_command, &x->rows.v[first]);
	canvas_shorten(c, &text, buf_bytes(&command), c->columns - (n > 1 ? 18 : 2), false);
	int end =
	    canvas_puts(c, 1, ROW_CHANGE, x->rows.v[first].deleted ? STYLE_REMOVED : STYLE_CHANGED,
			buf_str(&text));
	if (n > 1)
		canvas_printf(c, end, ROW_CHANGE, STYLE_HINT, "  and %zu more", n - 1);
}

static void draw_revisions(struct browser *b, struct canvas *c)
{
	struct index *x = shown_index(b);
	const struct index_row *chosen = list_row(b, list_chosen(b));
	int64_t rev = inspector_revision(b->in);
	struct scale scale = draw_bar(b, c, index_oldest(x), x->revision);
	scoped(buf) text = {0};

	for (size_t i = 0; chosen && i < index_versions(x, chosen->key); i++) {
		const struct index_row *r = index_version(x, chosen->key, i);
		canvas_puts(c, column_of(&scale, r->main), ROW_BAR,
			    r->deleted ? STYLE_REMOVED : STYLE_NORMAL, r->deleted ? "×" : "┼");
	}
	canvas_puts(c, column_of(&scale, rev), ROW_BAR, STYLE_LEADER, "█");
	buf_printf(&text, "REVISION %" PRId64 "   ", rev);
	if (b->ready) {
		buf_printf(&text, "KEYS %" PRId64 "   ", index_count_at(x, rev));
		date_put(&text, dates_of(&x->dates, rev));
		draw_change(b, c, rev);
	}
	canvas_text(c, 1, ROW_PLACE, STYLE_NORMAL, ATTR_BOLD, buf_bytes(&text));
}

static void draw_entries(struct browser *b, struct canvas *c)
{
	uint64_t first, last, at = inspector_entry(b->in);
	scoped(buf) text = {0};

	inspector_entries(b->in, &first, &last);
	struct scale scale = draw_bar(b, c, (int64_t)(first < last ? first : last), (int64_t)last);
	for (size_t i = 0; i < b->in->n; i++) {
		const log_entries *lost = &b->in->sources[i]->log.lost;
		for (size_t k = 0; k < lost->n; k++)
			canvas_puts(c, column_of(&scale, (int64_t)lost->v[k].index), ROW_BAR,
				    STYLE_REMOVED, "×");
	}
	if (b->parting.index)
		canvas_puts(c, column_of(&scale, (int64_t)b->parting.index), ROW_BAR, STYLE_ERROR,
			    "!");
	canvas_puts(c, column_of(&scale, (int64_t)at), ROW_BAR, STYLE_LEADER, "█");
	buf_printf(&text, "ENTRY %" PRIu64, at);
	if (b->parting.index)
		buf_printf(&text, "   FIRST DIFFERENCE %" PRIu64, b->parting.index);
	else if (b->parting.kind == PARTING_NONE)
		buf_puts(&text, "   THE LOGS AGREE");
	canvas_text(c, 1, ROW_PLACE, STYLE_NORMAL, ATTR_BOLD, buf_bytes(&text));
	canvas_puts(c, 1, ROW_CHANGE, STYLE_HINT,
		    "[term] committed   (term) maybe uncommitted   ×term replaced   ! logs differ");
}

/* ---- the middle ---- */

static void draw_tabs(struct browser *b, struct canvas *c)
{
	static const char *const names[TABS] = {"KEYS", "CHANGES", "DELETED", "NUMBERS",
						"FILE", "LOG",	   "COMPARE"};

	page_draw_rule(c, ROW_TABS, BYTES(""), "");
	for (int tab = 0, x = 1; tab < TABS; tab++) {
		bool shown = tab == (int)b->tab, named = shown || c->columns >= 72;
		if (!browser_has_tab(b, (enum tab)tab))
			continue;
		int end = canvas_printf(c, x, ROW_TABS, shown ? STYLE_SELECTED : STYLE_TITLE,
					"%s%d%s%s%s", shown ? "►" : " ", tab + 1, named ? " " : "",
					named ? names[tab] : "", shown ? "◄" : " ");
		b->tabs[tab] = (struct rect){x, ROW_TABS, end - x, 1};
		x = end;
	}
}

/* The rows pass by while they are read. */
static void draw_progress(const struct browser *b, struct canvas *c, struct rect r)
{
	const struct backend *backend = &inspector_source(b->in)->backend;
	struct index *x = shown_index(b);
	size_t shown = x->rows.n < (size_t)r.h ? x->rows.n : (size_t)r.h;
	scoped(buf) text = {0};

	if (x->build)
		canvas_printf(c, 1, ROW_CHANGE, STYLE_HINT, "Reading the keys: %d%%, %zu so far",
			      index_progress(x), x->keys.ends.n);
	else if (backend->digest == DIGEST_UNCHECKED)
		canvas_printf(c, 1, ROW_CHANGE, STYLE_HINT, "Checking the SHA-256: %zu of %zu MiB",
			      backend->hashed >> 20, backend->file.bytes.n >> 20);
	else
		canvas_puts(c, 1, ROW_CHANGE, STYLE_HINT, "Reading the files");
	for (size_t i = 0; i < shown; i++) {
		const struct index_row *row = &x->rows.v[x->rows.n - shown + i];
		buf_clear(&text);
		buf_printf(&text, "%9" PRId64 "  ", row->main);
		text_safe(&text, index_key(x, row), false);
		canvas_puts(c, 1, r.y + (int)i, STYLE_HINT, buf_str(&text));
	}
}

static void draw_body(struct browser *b, struct canvas *c, struct rect r)
{
	struct page *page = browser_page(b);

	memset(b->tabs, 0, sizeof b->tabs);
	b->body = r;
	if (page == &b->overlay)
		page_draw_rule(c, ROW_TABS, buf_bytes(&page->title), "ESC closes");
	else
		draw_tabs(b, c);
	if (page)
		page_draw(page, c, r);
	else if (!b->ready)
		draw_progress(b, c, r);
	else if (b->tab == TAB_LOG)
		browser_draw_lanes(b, c, r);
	else if (inspector_source(b->in)->has_store)
		browser_draw_store(b, c, r);
	else
		canvas_puts(c, 1, r.y, STYLE_HINT, "There is no database.");
}

/* ---- the foot ---- */

/* Draws upward from the row above `below`; returns its first row. */
static int draw_notice(const struct browser *b, struct canvas *c, int below)
{
	bool completes = b->typing && b->candidates[0];
	scoped(page) p = {0};

	page_set(&p, BYTES(""), completes ? bytes_of(b->candidates) : buf_bytes(&b->notice));
	for (char *end = p.text.p; completes && (end = strchr(end, '\n'));)
		*end = ' ';
	page_fold(&p, c, c->columns - 2);
	int n = p.lines.n < NOTICE_LINES ? (int)p.lines.n : NOTICE_LINES;
	for (int i = 0; i < n; i++)
		canvas_text(c, 1, below - n + i, completes ? STYLE_HINT : STYLE_CHANGED, 0,
			    p.lines.v[i]);
	if (p.lines.n > NOTICE_LINES && !completes)
		canvas_puts_right(c, c->columns, below - 1, STYLE_HINT,
				  " … tab 5 lists all notes ");
	return below - n;
}

static void draw_line(const struct browser *b, struct canvas *c, int y)
{
	int hidden = b->cursor + 4 > c->columns ? b->cursor + 4 - c->columns : 0;

	canvas_puts(c, 3 - hidden, y, STYLE_NORMAL, buf_str(&b->line));
	canvas_puts(c, 0, y, STYLE_NORMAL, " > ");
	c->cursor_x = 3 + b->cursor - hidden;
	c->cursor_y = y;
}

static int draw_key(struct canvas *c, int x, const char *const item[2])
{
	x = canvas_puts(c, x, c->rows - 1, STYLE_KEY, item[0]);
	return canvas_printf(c, x, c->rows - 1, STYLE_NORMAL, " %s  ", item[1]);
}

static void draw_keys(struct browser *b, struct canvas *c)
{
	enum { LAST_TWO = 16 }; /* columns */
	static const char *const typing[][2] = {
	    {"ENTER", "run"}, {"TAB", "complete"}, {"ESC", "back"}, {0}};
	static const char *const page[][2] = {
	    {"↑↓", "scroll"}, {"SPACE", "page"}, {"TAB", "next tab"}, {":", "type"}, {0}};
	static const char *const lanes[][2] = {{"←→", "entry"},
					       {"[ ]", "term"},
					       {"=", "difference"},
					       {"ENTER", "details"},
					       {":", "type"},
					       {"TAB", "next tab"},
					       {0}};
	static const char *const list[][2] = {
	    {"←→", "revision"}, {"ENTER", "open"},	{"H", "history"},
	    {"U", "undelete"},	{":", "type"},		{"/", "filter"},
	    {"D", "diff"},	{"[ ]", "its changes"}, {0}};
	const char *const(*item)[2] = b->typing		  ? typing
				      : browser_page(b)	  ? page
				      : b->tab == TAB_LOG ? lanes
							  : list;
	int x = 1;

	for (; **item; item++)
		if (x + canvas_width(c, bytes_of(**item)) + (int)strlen((*item)[1]) + 3 <=
		    c->columns - (b->typing ? 0 : LAST_TWO))
			x = draw_key(c, x, *item);
	if (b->typing)
		return;
	x = draw_key(c, x, (const char *const[]){"?", "help"});
	draw_key(c, x, (const char *const[]){"q", b->overlay.title.n ? "close" : "quit"});
}

void browser_draw(struct browser *b, struct canvas *c)
{
	if (c->columns < COLUMNS_MIN || c->rows < ROWS_MIN) {
		canvas_printf(c, 0, 0, STYLE_NORMAL, "Needs %dx%d; q quits", COLUMNS_MIN, ROWS_MIN);
		return;
	}
	draw_header(b, c);
	b->bar = (struct rect){0};
	if (b->in->in_log && b->ready)
		draw_entries(b, c);
	else if (!b->in->in_log && inspector_source(b->in)->has_store)
		draw_revisions(b, c);
	int foot = draw_notice(b, c, c->rows - 1 - b->typing);
	draw_body(b, c, (struct rect){0, ROW_BODY, c->columns, foot - ROW_BODY});
	if (b->typing)
		draw_line(b, c, c->rows - 2);
	draw_keys(b, c);
}

bool browser_picture(struct inspector *in, const char *view, int columns, int rows, struct buf *out)
{
	static const char *const names[TABS] = {[TAB_KEYS] = "keys",
						[TAB_CHANGES] = "changes",
						[TAB_DELETED] = "deleted",
						[TAB_LOG] = "lanes"};
	struct inspector copy = *in;
	bool known = strcmp(view, "screen") == 0;
	struct browser b;
	struct canvas c;

	copy.reader = (struct line_reader){0}; /* the original's is in the middle of a line */
	browser_init(&b, &copy);
	for (int tab = 0; tab < TABS; tab++)
		if (names[tab] && strcmp(view, names[tab]) == 0) {
			b.tab = (enum tab)tab;
			known = true;
		}
	if (!known || columns < COLUMNS_MIN || rows < ROWS_MIN)
		return false;
	while (!b.ready)
		browser_work(&b);
	buf_clear(&b.notice);
	canvas_init(&c, columns, rows, false);
	browser_draw(&b, &c);
	canvas_print(&c, out);
	canvas_free(&c);
	browser_free(&b);
	line_reader_free(&copy.reader);
	memcpy(in->stores, copy.stores, sizeof in->stores); /* it may have replaced their caches */
	return true;
}
