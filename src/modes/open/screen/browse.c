/* The state of the screen: its tabs, and the commands that fill its pages. */
#include "modes/open/screen/private.h"
#include "base/split.h"
#include "commands/history/change.h"

enum { PAGE_MAX_MIB = 8 };

void browser_init(struct browser *b, struct inspector *in)
{
	*b = (struct browser){.in = in, .tab = in->in_log ? TAB_LOG : TAB_KEYS, .candidates = ""};
}

void browser_free(struct browser *b)
{
	page_free(&b->report);
	page_free(&b->overlay);
	vec_free(&b->tree);
	buf_free(&b->filter);
	buf_free(&b->notice);
	buf_free(&b->line);
}

struct page *browser_page(struct browser *b)
{
	return b->overlay.title.n ? &b->overlay : b->report.title.n ? &b->report : NULL;
}

bool browser_has_tab(const struct browser *b, enum tab tab)
{
	bool has_log = false;

	for (size_t i = 0; i < b->in->n; i++)
		has_log = has_log || source_has_log(b->in->sources[i]);
	return tab == TAB_LOG ? has_log : tab != TAB_COMPARE || has_log || b->in->n > 1;
}

bool browser_sees_damage(const struct browser *b)
{
	for (size_t i = 0; i < b->in->n; i++)
		if (b->in->sources[i]->notes.damage)
			return true;
	return false;
}

void browser_put_row(struct buf *out, const struct browser *b, change_printer *put,
		     const struct index_row *row)
{
	struct store store = inspector_store(b->in, b->in->shown);

	put(out, &store, change_of_row(row));
}

void browser_put_patch(struct buf *out, const struct browser *b, const struct index_row *old,
		       const struct index_row *new)
{
	struct store store = inspector_store(b->in, b->in->shown);

	change_put_patch(out, &store, change_of_row(old), &store, change_of_row(new));
}

/* ---- commands ---- */

struct collector {
	const struct browser *b;
	struct buf text;
	bool cut;
};

static bool collect(void *arg, struct bytes text)
{
	struct collector *c = arg;
	size_t room = ((size_t)PAGE_MAX_MIB << 20) - c->text.n;

	buf_add(&c->text, text.p, text.n < room ? text.n : room);
	c->cut = c->cut || text.n > room;
	return !c->cut && !(c->b->interrupt && *c->b->interrupt);
}

static void add_news(struct browser *b)
{
	if (b->notice.n && b->notice.p[b->notice.n - 1] != '\n')
		buf_putc(&b->notice, '\n');
	inspector_news(b->in, &b->notice);
}

/* Can the foot of a screen of 80 columns show all of the notice? */
static bool notice_fits(struct bytes notice)
{
	enum { BYTES_PER_LINE = 70 }; /* lines are folded between words */
	struct bytes line;
	size_t lines = 0;

	while (bytes_split(&notice, '\n', &line))
		lines += (line.n + BYTES_PER_LINE - 1) / BYTES_PER_LINE;
	return lines <= NOTICE_LINES;
}

/* No tab lists a command's warnings, so long ones go above its output, where they can be scrolled.  The
 * reason for a rejection is the notice's last line, and also stays at the foot. */
static void move_long_notice(struct browser *b, struct bytes title, bool is_rejected)
{
	bool ends_with_error = b->overlay.ends_with_error;
	struct bytes last = {0};
	struct buf text = {0};

	if (notice_fits(buf_bytes(&b->notice)))
		return;
	for (struct bytes rest = buf_bytes(&b->notice), line; bytes_split(&rest, '\n', &line);)
		last = line.n ? line : last;
	buf_printf(&text, "%s\n%s", b->notice.p, buf_str(&b->overlay.text));
	page_set(&b->overlay, title, buf_bytes(&text));
	b->overlay.ends_with_error = ends_with_error;
	buf_clear(&text);
	if (is_rejected)
		buf_put_bytes(&text, last);
	buf_free(&b->notice);
	b->notice = text;
}

/* Without output or a long notice there is no page. */
static void run_into(struct browser *b, struct page *p, struct bytes line)
{
	struct collector c = {.b = b};
	enum inspect_result result =
	    inspector_run(b->in, line, (struct inspector_output){collect, &c}, &b->notice);

	b->quit = result == INSPECT_QUIT;
	page_set(p, c.text.n ? line : BYTES(""), buf_bytes(&c.text));
	p->ends_with_error = !c.cut && output_is_error(b->in->last_kind);
	if (p == &b->overlay)
		move_long_notice(b, line, result == INSPECT_REFUSED);
	if (c.cut)
		buf_printf(
		    &b->notice,
		    "The output is cut off at %d MiB; `etcdscope --plain open` prints all of it.",
		    PAGE_MAX_MIB);
	add_news(b);
	buf_free(&c.text);
}

void browser_show_tab(struct browser *b, enum tab tab)
{
	static const char *const reports[TABS] = {
	    [TAB_NUMBERS] = "show numbers", [TAB_FILE] = "status", [TAB_COMPARE] = "compare"};

	b->tab = tab;
	b->in->in_log = tab >= TAB_LOG && browser_has_tab(b, TAB_LOG);
	page_free(&b->overlay);
	if (b->ready && (int)tab < LISTS && !inspector_source(b->in)->has_store)
		run_into(b, &b->report, BYTES("goto end")); /* makes a store from the log */
	page_free(&b->report);
	if (b->ready && reports[tab])
		run_into(b, &b->report, bytes_of(reports[tab]));
	list_follow_index(b);
	list_follow_revision(b);
}

void browser_work(struct browser *b)
{
	if (b->ready || inspector_step(b->in))
		return;
	struct page overlay = b->overlay;
	b->overlay = (struct page){0};
	b->ready = true;
	b->parting = logs_part(b->in->sources, b->in->n);
	browser_show_tab(b, b->tab);
	b->overlay = overlay;
	size_t said = b->notice.n;
	add_news(b);
	if (b->tab == TAB_LOG && !said && !browser_sees_damage(b))
		buf_clear(&b->notice); /* the lanes show where each database ends */
}

void browser_query(struct browser *b, struct bytes line)
{
	struct inspector *in = b->in;
	const struct inspector before = *in;

	buf_clear(&b->notice);
	if (bytes_starts(line, BYTES("/"))) {
		if (b->tree.n) /* places of the tree are not those of the filtered list */
			b->lists[TAB_KEYS] = (struct list_place){0};
		buf_clear(&b->filter);
		buf_add(&b->filter, line.p + 1, line.n - 1);
		browser_show_tab(b, (int)b->tab < LISTS ? b->tab : TAB_KEYS);
		return;
	}
	run_into(b, &b->overlay, line);
	for (size_t i = 0; i < in->n; i++)
		b->ready = b->ready && in->sources[i]->ready;
	list_follow_index(b);
	/* The screen itself shows where a command has moved to. */
	if (in->in_log != before.in_log)
		browser_show_tab(b, in->in_log ? TAB_LOG : TAB_KEYS);
	else if (in->revision != before.revision || in->entry != before.entry ||
		 in->shown != before.shown)
		browser_show_tab(b, b->tab);
}
