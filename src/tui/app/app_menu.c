/* The commands that select something, open its menu, and show it in full. */
#include <stdio.h>

#include "base/go/number.h"
#include "kube/object/object.h"
#include "tui/app/app.h"
#include "tui/app/rows.h"
#include "tui/panes/pane.h"
#include "tui/panes/store/store.h"
#include "tui/screen/offers.h"

/* ---- details ---- */

static void show_value(struct app *a, const struct row *row)
{
	scoped(buf) title = {0}, text = {0};

	text_safe(&title, row_key(row), false);
	if (!object_put_value(&text, row_value(row), row->main))
		buf_put_bytes(&text, row_value(row));
	app_show_text(a, buf_str(&title), buf_bytes(&text));
}

static void show_selection(struct app *a)
{
	struct scene s = app_scene(a);
	bool has_value = s.touch.nrows && !row_is_tombstone(s.touch.rows->row);

	if (s.selection.kind == SELECT_MEMBER) {
		scoped(buf) command = {0};

		buf_printf(&command, "show S%u", (unsigned)s.selection.id);
		app_run_binding(a, command.p);
	} else if (has_value &&
		   (s.selection.kind == SELECT_KEY || s.selection.kind == SELECT_ENTRY)) {
		show_value(a, s.touch.rows->row);
	} else {
		a->v.zoom = true;
	}
}

static void open_line(struct app *a)
{
	struct scene s = app_scene(a);
	scoped(buf) title = {0}, text = {0};

	if (app_focused(a)->open(&s, &a->v, &title, &text))
		app_show_text(a, buf_str(&title), buf_bytes(&text));
}

static void show_details(struct app *a)
{
	if (app_scene(a).selection.kind && a->v.focus != PANE_TRACE)
		show_selection(a);
	else if (a->v.zoom && app_focused(a) && app_focused(a)->open)
		open_line(a);
	else
		a->v.zoom = app_focused(a) && (!a->v.zoom || app_focus_moves(a, MOVES_LIST));
}

static void do_details(struct app *a, const char *)
{
	if (!app_scene(a).selection.kind && app_focus_moves(a, MOVES_SELECTION))
		app_move_selection(a, "down", true);
	show_details(a);
}

/* ---- the menu ---- */

/* A line that lacks a word stays at the prompt. */
static void run_offer(struct app *a, const struct buf *line)
{
	a->v.menu_line = 0;
	if (line->p[line->n - 1] == ' ') {
		app_type(a, line->p);
	} else if (command_row_of(buf_bytes(line)) == &cmd_details) {
		show_details(a);
	} else {
		a->v.focus = PANE_STAGE;
		a->v.zoom = false;
		if (a->loop.line)
			line_history_add(a->loop.line, line->p);
		app_execute(a, line->p);
	}
}

static void do_menu(struct app *a, const char *arg)
{
	if (!app_scene(a).selection.kind && app_focus_moves(a, MOVES_SELECTION))
		app_move_selection(a, "down", true);
	struct scene s = app_scene(a);
	uint64_t chosen = a->v.menu_line;
	scoped(offers) o = {0};

	offers_read(&o, &s);
	if (arg[0] && (!go_parse_uint(bytes_of(arg), 10, &chosen, NULL) || !chosen || chosen > o.n))
		app_fail(a, "The menu has no such line: `menu` lists them, from line 1.");
	else if (!o.n || a->v.focus == PANE_TRACE)
		show_details(a);
	else if (!a->v.menu_line && !arg[0] && store_tree_is_on_folder(&s))
		app_move_selection(a, "right", true);
	else if (chosen && chosen <= o.n)
		run_offer(a, &o.v[chosen - 1].line);
	else
		a->v.menu_line = 1;
}

/* ---- commands ---- */

/* Selecting the same thing again opens its menu. */
static void select_existing(struct app *a, struct selection thing)
{
	struct scene s = app_scene(a);

	if (a->v.asks)
		app_fail(a, "The quiz hides the numbers until SPACE runs the step.");
	else if (!selection_exists(thing, a->p, store_of(&s)))
		app_fail(a, selection_missing_text(thing.kind));
	else if (selection_equals(thing, s.selection) && !a->v.menu_line)
		do_menu(a, "");
	else
		app_select(a, thing);
}

static void do_select(struct app *a, const char *arg)
{
	struct selection thing = selection_parse(bytes_of(arg));
	char name[16];
	size_t line = 0;
	enum pane_number pane =
	    sscanf(arg, "%15s %zu", name, &line) == 2 ? pane_named(name) : PANE_STAGE;

	if (thing.kind && app_can_select(a)) {
		select_existing(a, thing);
	} else if (pane == PANE_STAGE || pane == PANE_COUNT || !line) {
		app_fail(a, selection_missing_text(SELECT_NONE));
	} else if (pane_row(pane)->moves == MOVES_SELECTION) {
		a->v.focus = pane;
		struct scene s = app_scene(a);

		select_existing(a, app_row_of_pane(&s, pane, line));
	} else {
		app_select_line(a, pane, line - 1);
	}
}

static void do_entry(struct app *a, const char *arg)
{
	const struct world *w = player_world(a->p);
	uint64_t index = 0;

	if (arg[0] && !go_parse_uint(bytes_of(arg), 10, &index, NULL)) {
		app_fail(a, "Expected the index of an entry, such as `entry 5`.");
		return;
	}
	index = index < members_oldest_index(w) ? members_oldest_index(w) : index;
	index = index > members_newest_index(w) ? members_newest_index(w) : index;
	app_select(a, (struct selection){0}); /* so that a repetition opens no menu */
	select_existing(a, (struct selection){.kind = SELECT_ENTRY, .id = (int64_t)index});
}

const struct command_row cmd_select = {
    .name = "select",
    KEY_COMMAND,
    .looks = true,
    .usage = "select <entry N | member SN | watcher wN | lease ID | key KEY | PANE LINE>",
    .summary = "Selects something, so that every pane shows it; with --plain, prints its story",
    .example = "select member S2",
    .arguments = "TEXT",
    .on_screen = do_select,
};

const struct command_row cmd_entry = {
    .name = "entry",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .looks = true,
    .usage = "entry <index>",
    .summary = "Selects an entry of the Raft log",
    .example = "entry 5",
    .arguments = "TEXT",
    .on_screen = do_entry,
};

const struct command_row cmd_menu = {
    .name = "menu",
    .keeps_menu = true,
    KEY_COMMAND,
    .looks = true,
    .usage = "menu [number]",
    .summary = "Lists the commands for the selection, or runs the chosen one",
    .example = "menu",
    .arguments = "TEXT",
    .on_screen = do_menu,
};

const struct command_row cmd_details = {
    .name = "details",
    KEY_COMMAND,
    .looks = true,
    .usage = "details",
    .summary = "Shows the selected value or member in full, or zooms the pane",
    .example = "details",
    .on_screen = do_details,
};
