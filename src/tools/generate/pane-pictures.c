/* Each picture is cut from the screen after a few commands.  A label goes below the row that it explains. */
#include "tools/generate/pane-pictures.h"

#include "base/split.h"
#include "base/text.h"
#include "tui/layout/layout.h"
#include "tui/screen/picture.h"

enum { SCREEN_ROWS = 30, COMMANDS_MAX = 6, LABELS_MAX = 6 };

struct callout {
	const char *target; /* the text on the screen that it points to */
	const char *text;
};

static const struct pane_picture {
	const char *title;
	const char *commands[COMMANDS_MAX];
	struct callout labels[LABELS_MAX]; /* from top to bottom, and from left to right */
} pictures[] = {
    {.title = "CLIENT",
     .commands = {"put a 1", "get a"},
     .labels = {{"S1", "the member that was asked"},
		{"header", "of its store"},
		{"a  1", "the output: key and value"}}},
    {.title = "MEMBERS",
     .commands = {"kill S3", "put a 1"},
     .labels = {{"clients", "a line hangs from each name, and time runs down"},
		{"MsgApp 2", "a message"},
		{"×·", "its lost copy"},
		{"revision 1", "of the store"},
		{"[1 empty]", "the Raft log: index and content"}}},
    {.title = "WATCH",
     .commands = {"watch a", "lease grant 10", "put a 1 --lease=1", "wait 4"},
     .labels = {{"w1", "watcher, key and state"},
		{"[PUT", "a received event"},
		{"█", "the remaining TTL"},
		{"► a", "its key"}}},
    {.title = "MVCC",
     .commands = {"put a 1", "put a 2", "del a", "put a 3"},
     .labels = {{"{2", "the key index"},
		{"1 ──", "an old value"},
		{"3    ", "current value"},
		{"(5,0)", "a row of bbolt: revision 5, sub-revision 0"}}},
    {.title = "STORY",
     .commands = {"watch a", "put a 1"},
     .labels = {{"Entry 2", "how the command's entry was committed"},
		{"revision 2", "its result"},
		{"w1 got", "its effect on other clients"}}},
};

static void put_screen(struct buf *out, const struct pane_picture *picture)
{
	scoped(buf) output = {0};
	struct config cfg;

	config_init(&cfg);
	struct player *p = player_new(&cfg);
	for (const char *const *command = picture->commands; *command; command++)
		check_that(player_type(p, bytes_of(*command), &output) == SHELL_OK);
	screen_picture(p, "screen", COLUMNS_STANDARD, SCREEN_ROWS, out);
	player_free(p);
}

/* Appends a line with those labels, from the first on, that point into the row.  Returns the next label. */
static const struct callout *put_labels(struct buf *out, struct bytes row,
					const struct callout *label)
{
	scoped(buf) line = {0};

	for (const char *at; label->target && (at = bytes_find(row, bytes_of(label->target)));
	     label++) {
		int gap = text_columns(bytes_between(row.p, at)) - text_columns(buf_bytes(&line));
		check_that(gap > 0);
		buf_printf(&line, "%*s^ %s", gap, "", label->text);
	}
	if (line.n)
		buf_printf(out, "%s\n", line.p);
	return label;
}

static void put_pane(struct buf *out, const struct pane_picture *picture)
{
	const struct callout *label = picture->labels;
	scoped(buf) screen = {0};
	bool is_in_pane = false;

	put_screen(&screen, picture);
	for (struct bytes rest = buf_bytes(&screen), row; bytes_split(&rest, '\n', &row);) {
		if (bytes_starts(row, BYTES("─ ")))
			is_in_pane =
			    bytes_starts(bytes_from(row, strlen("─ ")), bytes_of(picture->title));
		else if (!bytes_starts(row, BYTES(" "))) /* an empty row, or the prompt */
			continue;
		if (!is_in_pane)
			continue;
		buf_printf(out, "%.*s\n", (int)row.n, row.p);
		label = put_labels(out, row, label);
	}
	check_that(!label->target);
}

void pane_picture_put(struct buf *out, struct bytes title)
{
	for (size_t i = 0; i < sizeof pictures / sizeof *pictures; i++)
		if (bytes_is(title, pictures[i].title))
			put_pane(out, &pictures[i]);
}
