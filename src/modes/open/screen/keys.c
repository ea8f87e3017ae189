/* The commands of the screen, which keys (bindings.c) and typed lines run; and clicks. */
#include "tui/screen/keys.h"

#include "modes/open/screen/private.h"
#include "commands/history/change.h"
#include "shell/interpreter/help/lookup.h"
#include "shell/interpreter/syntax/words.h"
#include "shell/interpreter/screen_setting.h"
#include "shell/interpreter/shell.h"
#include "shell/interpreter/spelling.h"

static void say(struct browser *b, const char *text)
{
	buf_puts(&b->notice, text);
}

/* ---- time ---- */

static int64_t history_length(const struct browser *b)
{
	uint64_t first, last;

	if (!b->in->in_log)
		return shown_index(b)->revision - index_oldest(shown_index(b));
	inspector_entries(b->in, &first, &last);
	return first < last ? (int64_t)(last - first) : 0;
}

static void move(struct browser *b, int64_t by)
{
	page_free(&b->overlay);
	if (b->in->in_log && !b->ready) /* the ends of the logs are not known yet */
		return;
	if (!inspector_move(b->in, by))
		say(b, by > 0 ? "The file ends here."
		       : !b->in->in_log && shown_index(b)->compacted > 1
			   ? "Older revisions are compacted."
			   : "The file begins here.");
	list_follow_revision(b);
}

static void leap(struct browser *b, int64_t direction)
{
	move(b, direction * (history_length(b) / 20 + 1));
}

/* The distance to the nearest index at which a term begins in some log. */
static int64_t next_term(struct browser *b, int64_t direction)
{
	uint64_t at = inspector_entry(b->in);
	int64_t nearest = INT64_MAX;

	for (size_t i = 0; i < b->in->n; i++) {
		const log_entries *kept = &b->in->sources[i]->log.kept;
		for (size_t k = 1; k < kept->n; k++) {
			int64_t distance = direction * ((int64_t)kept->v[k].index - (int64_t)at);
			if (kept->v[k].term != kept->v[k - 1].term && distance > 0 &&
			    distance < nearest)
				nearest = distance;
		}
	}
	return direction * nearest;
}

static void next_change(struct browser *b, int64_t direction)
{
	const struct index *x = shown_index(b);
	size_t place = list_chosen(b);
	const struct index_row *chosen = list_row(b, place);
	int64_t at = inspector_revision(b->in);

	if (b->in->in_log) {
		move(b, next_term(b, direction));
		return;
	}
	for (size_t i = 0, n = chosen ? index_versions(x, chosen->key) : 0; i < n; i++) {
		const struct index_row *r =
		    index_version(x, chosen->key, direction > 0 ? i : n - 1 - i);
		if (direction * (r->main - at) <= 0)
			continue;
		b->lists[b->tab].chosen = b->tab == TAB_KEYS ? place : (size_t)(r - x->rows.v);
		move(b, r->main - at);
		return;
	}
	say(b, direction > 0 ? "The key has no later change."
			     : "The file has no earlier change of the key.");
}

static void go_to_parting(struct browser *b, int)
{
	if (!b->parting.index) {
		say(b, "The logs do not differ.");
		return;
	}
	b->in->entry = b->parting.index;
	browser_show_tab(b, TAB_LOG);
}

/* ---- lists and pages ---- */

static void scroll(struct browser *b, int64_t lines)
{
	struct page *p = browser_page(b);

	if (p)
		p->top = lines < 0 && p->top < (size_t)-lines ? 0 : p->top + (size_t)lines;
	else if (b->tab == TAB_LOG)
		move(b, lines);
	else
		list_choose(b, list_walk(b, list_chosen(b), lines));
}

static void turn_page(struct browser *b, int64_t direction)
{
	scroll(b, direction * (b->body.h > 1 ? b->body.h - 1 : 1));
}

static void go_on(struct browser *b, int64_t direction)
{
	(browser_page(b) ? turn_page : move)(b, direction);
}

static void go_to_end(struct browser *b, int64_t direction)
{
	if (browser_page(b))
		scroll(b, direction * INT32_MAX);
	else
		move(b, direction * INT64_MAX);
}

static void next_tab(struct browser *b, int64_t direction)
{
	enum tab tab = b->tab;

	do
		tab = (enum tab)((tab + TABS + direction) % TABS);
	while (!browser_has_tab(b, tab));
	browser_show_tab(b, tab);
}

static void next_member(struct browser *b, int)
{
	b->in->shown = (b->in->shown + 1) % b->in->n;
	browser_show_tab(b, b->tab);
}

static void close_page_or_filter(struct browser *b, int)
{
	if (!b->overlay.title.n)
		buf_clear(&b->filter);
	page_free(&b->overlay);
}

static void close_page_or_quit(struct browser *b, int)
{
	b->quit = !b->overlay.title.n;
	page_free(&b->overlay);
}

static void show_help(struct browser *b, int)
{
	scoped(buf) text = {0};

	browser_put_key_help(&text);
	page_set(&b->overlay, BYTES("Keys"), buf_bytes(&text));
}

/* ---- what is chosen ---- */

enum detail { DETAIL_VALUE, DETAIL_PATCH, DETAIL_HISTORY, DETAIL_UNDELETE, DETAIL_WRITE };

static void show_row(struct browser *b, const struct index_row *r, enum detail detail)
{
	struct index *x = shown_index(b);
	const struct index_row *before = index_before(x, r), *value = r->deleted ? before : r;
	scoped(buf) title = {0}, text = {0};

	if (!value) {
		say(b, "A compaction has removed the last value.");
		return;
	}
	buf_put_bytes(&title, index_key(x, r));
	if (detail == DETAIL_PATCH) {
		buf_printf(&title, ": changed by revision %" PRId64, r->main);
		browser_put_patch(&text, b, before, r);
	} else {
		buf_printf(&title, " at revision %" PRId64, value->main);
		browser_put_row(&text, b, change_put_value, value);
	}
	page_set(&b->overlay, buf_bytes(&title),
		 text.n ? buf_bytes(&text) : BYTES("The value is the same."));
}

static void run_on_key(struct browser *b, const struct index_row *r, enum detail detail)
{
	const struct index *x = shown_index(b);
	const struct index_row *value = r->deleted ? index_before(x, r) : r;
	int64_t last_seen = r->main - r->deleted;
	struct bytes key = index_key(x, r);
	scoped(buf) line = {0};

	buf_puts(&line, detail == DETAIL_HISTORY ? "history " : "undelete ");
	if (detail != DETAIL_HISTORY && value)
		buf_printf(&line, "--rev=%" PRId64 " ",
			   last_seen > x->compacted ? last_seen : x->compacted);
	if (detail == DETAIL_WRITE)
		buf_printf(&line, "--out=undelete-%" PRId64 ".%" PRIu32 ".sh ", r->main, r->sub);
	buf_puts(&line, key.p[0] == '-' ? "-- " : "");
	spelling_put_word(&line, key);
	browser_query(b, buf_bytes(&line));
	if (detail == DETAIL_UNDELETE && !b->notice.n)
		say(b, "W writes this script to a new file in the current directory.");
}

static void run_on_prefix(struct browser *b, size_t place, enum detail detail)
{
	scoped(buf) line = {0};

	if (detail == DETAIL_VALUE) {
		key_tree_toggle(&b->tree, shown_index(b), place);
		list_choose(b, place);
		return;
	}
	buf_puts(&line, detail <= DETAIL_HISTORY ? "history --prefix " : "undelete --prefix ");
	if (detail == DETAIL_PATCH)
		buf_puts(&line, "--patch ");
	if (detail == DETAIL_WRITE)
		buf_printf(&line, "--out=undelete-prefix-%zu.sh ", place);
	buf_puts(&line, "-- ");
	spelling_put_word(&line, list_prefix(b, place)->path);
	browser_query(b, buf_bytes(&line));
}

static void show_detail(struct browser *b, int detail)
{
	const struct index_row *r = list_row(b, list_chosen(b));

	if (detail == DETAIL_VALUE && b->overlay.title.n)
		page_free(&b->overlay);
	else if (detail == DETAIL_VALUE && b->tab == TAB_LOG)
		browser_query(b, BYTES("entry"));
	else if (list_prefix(b, list_chosen(b)))
		run_on_prefix(b, list_chosen(b), (enum detail)detail);
	else if (!r)
		say(b, "No key is selected: tabs 1 to 3 list them.");
	else
		(detail <= DETAIL_PATCH ? show_row : run_on_key)(b, r, (enum detail)detail);
}

/* ---- the commands ---- */

#define DISTANCES "step|page|leap|change|end"
static void (*const move_by[])(struct browser *b, int64_t direction) = {move, go_on, leap,
									next_change, go_to_end};

static void run_forward(struct browser *b, int distance)
{
	move_by[distance](b, 1);
}

static void run_backward(struct browser *b, int distance)
{
	move_by[distance](b, -1);
}

static void run_scroll(struct browser *b, int choice)
{
	enum { DOWN, UP, PAGE_DOWN, PAGE_UP };

	(choice < PAGE_DOWN ? scroll : turn_page)(b, choice == UP || choice == PAGE_UP ? -1 : 1);
}

enum { CHOICE_NEXT_TAB, CHOICE_PREVIOUS_TAB, CHOICE_FIRST_TAB };

static void run_tab(struct browser *b, int choice)
{
	if (choice < CHOICE_FIRST_TAB)
		next_tab(b, choice == CHOICE_NEXT_TAB ? 1 : -1);
	else if (browser_has_tab(b, (enum tab)(choice - CHOICE_FIRST_TAB)))
		browser_show_tab(b, (enum tab)(choice - CHOICE_FIRST_TAB));
	else
		say(b, "That tab needs a write-ahead log: open a data directory.");
}

static const struct screen_command {
	struct command_row row;
	/* choice: the argument's position in row.arguments; 0 without one. */
	void (*run)(struct browser *b, int choice);
} commands[] = {
    {{.name = "forward", .arguments = DISTANCES}, run_forward},
    {{.name = "backward", .arguments = DISTANCES}, run_backward},
    {{.name = "divergence"}, go_to_parting},
    {{.name = "scroll", .arguments = "down|up|pagedown|pageup"}, run_scroll},
    {{.name = "tab", .arguments = "next|previous|1|2|3|4|5|6|7"}, run_tab},
    {{.name = "next-store"}, next_member},
    {{.name = "details", .arguments = "value|patch|history|undelete|write"}, show_detail},
    {{.name = "keys"}, show_help},
    {{.name = "stage"}, close_page_or_filter},
    {{.name = "close"}, close_page_or_quit},
};
enum { COMMANDS = sizeof commands / sizeof *commands };

static void run_command(struct browser *b, const struct screen_command *c, const struct bytes *args,
			size_t n)
{
	int choice = n ? choice_index(c->row.arguments, args[0]) : 0;

	if (n > 1 || choice < 0)
		buf_printf(&b->notice, "%s takes %s", c->row.name,
			   c->row.arguments ? c->row.arguments : "no argument");
	else
		c->run(b, choice);
}

/* Splits the line into `cut`, which the caller frees.  Returns NULL unless the first word is a command of
 * the screen.  As in the simulator, the commands of keys have no abbreviations. */
static const struct screen_command *find_command(struct words *cut, struct bytes line)
{
	const struct screen_command *found = NULL;
	scoped(buf) ignored = {0};

	if (words_cut(cut, line, &ignored) && cut->words.n)
		for (size_t i = 0; i < COMMANDS; i++)
			if (bytes_is(cut->words.v[0], commands[i].row.name))
				found = &commands[i];
	return found;
}

void browser_run(struct browser *b, struct bytes line)
{
	scoped(words) cut = {0};
	const struct screen_command *found = find_command(&cut, line);

	buf_clear(&b->notice);
	if (found)
		run_command(b, found, cut.words.v + 1, cut.words.n - 1);
	else
		browser_query(b, line);
}

void browser_run_more(struct browser *b, struct bytes line)
{
	struct page page = b->overlay;
	scoped(buf) notice = b->notice;

	b->overlay = (struct page){0};
	b->notice = (struct buf){0};
	browser_run(b, line);
	if (page.title.n) {
		buf_printf(&page.text, "\nopen> %.*s\n%s", (int)line.n, line.p,
			   buf_str(&b->overlay.text));
		page_set(&b->overlay, buf_bytes(&page.title), buf_bytes(&page.text));
	}
	buf_put_bytes(&b->notice, buf_bytes(&notice));
	page_free(&page);
}

void browser_complete(struct browser *b, struct bytes line, size_t cursor, size_t *start,
		      struct buf *out)
{
	const struct command_row *rows[COMMANDS];
	struct words cut = {0};

	if (!find_command(&cut, (struct bytes){line.p, cursor}))
		inspector_complete(b->in, line, cursor, start, out);
	words_free(&cut);
	for (size_t i = 0; i < COMMANDS; i++)
		rows[i] = &commands[i].row;
	if (!out->n)
		command_complete_in((struct command_table){rows, COMMANDS}, b->in->shell->w, line,
				    cursor, start, out);
}

/* ---- keys and clicks ---- */

bool browser_key(struct browser *b, uint32_t key)
{
	enum { LINES_A_NOTCH = 3 };
	const char *command = browser_binding(key);

	buf_clear(&b->notice);
	if (command)
		browser_run(b, bytes_of(command));
	else if (key == ':' || key == '/' || (key >= 'a' && key <= 'z'))
		return false;
	else if (key >= '1' && key < '1' + TABS)
		run_tab(b, CHOICE_FIRST_TAB + (int)(key - '1'));
	else if (key == K_WHEEL_UP || key == K_WHEEL_DOWN)
		scroll(b, key == K_WHEEL_UP ? -LINES_A_NOTCH : LINES_A_NOTCH);
	else
		say(b, key == K_DRAG
			   ? "Hold SHIFT to select text."
			   : "This key does nothing here. ? lists the key bindings, q quits.");
	return true;
}

static bool is_in(struct rect r, int x, int y)
{
	return x >= r.x && x < r.x + r.w && y >= r.y && y < r.y + r.h;
}

void browser_click(struct browser *b, int x, int y)
{
	for (int tab = 0; tab < TABS; tab++)
		if (is_in(b->tabs[tab], x, y))
			browser_show_tab(b, (enum tab)tab);
	if (is_in(b->bar, x, y) && b->bar.w > 1) {
		int64_t length = history_length(b), cells = b->bar.w - 1, at = x - b->bar.x;
		inspector_move(b->in, -INT64_MAX);
		inspector_move(b->in,
			       length / cells * at + (length % cells * at + cells / 2) / cells);
		list_follow_revision(b);
	} else if (is_in(b->body, x, y) && (int)b->tab < LISTS && !browser_page(b)) {
		list_choose(b, list_walk(b, list_find(b, b->lists[b->tab].top, 1), y - b->body.y));
	}
}
