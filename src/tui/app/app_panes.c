/* Focus, zoom, and moving inside panes and overlays. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/minmax.h"
#include "sim/invariants/check.h"
#include "shell/interpreter/screen_setting.h"
#include "tui/screen/menu.h"
#include "tui/layout/pane.h"
#include "tui/screen/screen.h"
#include "tui/app/app.h"
#include "tui/panes/pane.h"
#include "tui/panes/store/store.h"
#include "tui/app/rows.h"

static void do_stage(struct app *a, const char *arg)
{
	struct scene s = app_scene(a);
	struct view *v = &a->v;

	(void)arg;
	if (v->overlay != OVERLAY_NONE) {
		v->overlay = OVERLAY_NONE;
	} else if (v->menu_line) {
		v->menu_line = 0;
	} else if (v->zoom) {
		v->zoom = false;
	} else if (v->focus == PANE_STAGE && scene_violation(&s)) {
		v->dismissed = scene_violation(&s)->event + 1;
	} else {
		app_select(a, (struct selection){0});
		v->focus = PANE_STAGE;
		v->find[0] = 0;
	}
}

static void tell_panes(struct app *a)
{
	struct buf b = {0};

	buf_puts(&b, "Unknown pane: expected ");
	pane_put_names(&b);
	buf_puts(&b, " or stage.");
	app_fail(a, buf_str(&b));
	buf_free(&b);
}

static bool has_rows_to_select(const struct app *a, enum pane_number pane)
{
	return pane != PANE_STAGE && app_can_select(a) && pane_row(pane)->moves == MOVES_SELECTION;
}

static void focus_pane(struct app *a, enum pane_number pane)
{
	a->v.focus = pane;
	if (pane == PANE_STAGE) {
		a->v.zoom = false;
		app_select(a, (struct selection){0});
	}
}

/* direction: 1 or -1.  The panes of a real cluster have no selection, so each gets the focus in turn. */
static void select_in_next_pane(struct app *a, int direction)
{
	int pane = (int)a->v.focus;

	if (!app_can_select(a)) {
		focus_pane(a, (enum pane_number)((pane + direction + PANE_COUNT) % PANE_COUNT));
		return;
	}
	if (!has_rows_to_select(a, a->v.focus))
		pane = (int)app_changed_pane(a) - direction;
	for (int i = 0; i < PANE_COUNT; i++) {
		pane = (pane + direction + PANE_COUNT) % PANE_COUNT;
		if (has_rows_to_select(a, (enum pane_number)pane) &&
		    app_select_in_pane(a, (enum pane_number)pane))
			return;
	}
}

static void select_by_number(struct app *a, enum pane_number pane)
{
	enum selection_kind before = a->v.selected.kind;

	if (!app_select_in_pane(a, pane))
		app_notice(a, "That pane has nothing to select yet.");
	else if (a->v.selected.kind != before)
		a->is_selection_implied = true;
}

static void do_focus(struct app *a, const char *arg)
{
	enum pane_number pane = pane_named(arg);

	a->v.overlay = OVERLAY_NONE;
	if (strcmp(arg, "next") == 0 || strcmp(arg, "previous") == 0)
		select_in_next_pane(a, strcmp(arg, "next") == 0 ? 1 : -1);
	else if (pane == PANE_COUNT)
		tell_panes(a);
	else if (!has_rows_to_select(a, pane) || a->v.zoom)
		focus_pane(a, pane);
	else
		select_by_number(a, pane);
}

/* A selection narrows a pane to its own entries, but `4 z` asks for the whole pane.  The tree of
 * keys needs the selection as its cursor. */
static void drop_implied_selection(struct app *a)
{
	if (!a->is_selection_implied || !has_rows_to_select(a, a->v.focus))
		return;
	struct scene s = app_scene(a);

	if (!store_shows_tree(&s))
		app_select(a, (struct selection){0});
}

static void do_zoom(struct app *a, const char *arg)
{
	if (arg[0]) {
		a->v.zoom = true;
		do_focus(a, arg);
		a->v.zoom = a->v.focus != PANE_STAGE;
	} else {
		if (a->v.focus == PANE_STAGE)
			a->v.focus = PANE_MEMBERS;
		a->v.zoom = !a->v.zoom;
	}
	if (a->v.zoom)
		drop_implied_selection(a);
}

/* Lines that can be moved over. */
static size_t lines_of(const struct app *a)
{
	struct scene s = app_scene(a);

	return app_focused(a) && app_focused(a)->lines
		   ? app_focused(a)->lines(&s, s.l.body[a->v.focus])
		   : 0;
}

/* Stays on the selected entry's tab. */
static void move_in_menu(struct app *a, const char *how)
{
	const struct demo *demos;
	size_t n = session_menu(a->session, &demos);
	menu_order order = {0};
	size_t at = menu_list(&order, demos, n, a->v.over.selected);
	size_t first = at, end = at;

	while (first > 0 &&
	       menu_shelf(&demos[order.v[first - 1]]) == menu_shelf(&demos[order.v[at]]))
		first--;
	while (end < order.n && menu_shelf(&demos[order.v[end]]) == menu_shelf(&demos[order.v[at]]))
		end++;
	if (order.n)
		a->v.over.selected =
		    order.v[first + app_shifted(at - first, how, app_page_rows(a), end - first)];
	vec_free(&order);
}

/* Scrolls no further than needed to show the last row.  A search may already have gone further. */
static void scroll_overlay_text(struct app *a, const char *how)
{
	struct scene s = app_scene(a);
	size_t last_top = max_size(overlay_hidden_rows(&s, &a->canvas), a->v.over.top);

	a->v.over.top = app_shifted(a->v.over.top, how, app_page_rows(a), last_top + 1);
}

static void move_overlay(struct app *a, const char *how)
{
	struct place *o = &a->v.over;

	switch (a->v.overlay) {
	case OVERLAY_HELP:
		o->top = app_shifted(o->top,
				     strstr(how, "up")	   ? "up"
				     : strstr(how, "down") ? "down"
							   : how,
				     1, HELP_PAGES);
		break;
	case OVERLAY_MENU:
		move_in_menu(a, how);
		break;
	case OVERLAY_BRANCHES:
		o->selected =
		    app_shifted(o->selected, how, app_page_rows(a), player_branches(a->p));
		break;
	default:
		scroll_overlay_text(a, how);
	}
}

/* False: it is a move that any list makes alike. */
static bool move_in_tree(struct app *a, const char *how)
{
	long page = (long)app_page_rows(a) / 2 + 1;
	const struct {
		const char *how;
		long down;
		int right;
	} moves[] = {{"up", -1, 0},	    {"down", 1, 0},  {"pageup", -page, 0},
		     {"pagedown", page, 0}, {"left", 0, -1}, {"right", 0, 1}};

	struct scene s = app_scene(a);

	a->v.zoom = true;
	for (size_t i = 0; !a->v.find[0] && i < sizeof moves / sizeof *moves; i++)
		if (strcmp(how, moves[i].how) == 0) {
			app_focused(a)->move(&s, &a->v, moves[i].down, moves[i].right);
			return true;
		}
	return false;
}

/* "5 311": goes to the event of step 5 that made record 311 of the trace. */
static void do_moment(struct app *a, const char *arg)
{
	char *rest;
	size_t step = strtoul(arg, &rest, 10);
	uint64_t record = strtoull(rest, NULL, 10);

	if (!step || !player_goto(a->p, step, UINT64_MAX))
		return;
	while (player_at(a->p).input < player_end(a->p).input && player_step_event(a->p) &&
	       player_trace(a->p)->end <= record)
		;
	app_moved(a);
}

void app_move(struct app *a, const char *how)
{
	struct place *at = &a->v.place[a->v.focus];
	size_t n = lines_of(a);

	if (a->v.overlay != OVERLAY_NONE) {
		move_overlay(a, how);
		return;
	}
	if (!app_focused(a) || app_move_selection(a, how, false))
		return;
	if (app_focused(a)->move && move_in_tree(a, how))
		return;
	if (at->follow && app_focused(a)->newest_last) /* begins where the pane is: at the end */
		at->selected = n ? n - 1 : 0;
	at->selected = app_shifted(at->selected, how, app_page_rows(a), n);
	at->follow = false;
	if (app_focus_moves(a, MOVES_TEXT))
		at->top = at->selected;
}

void app_scroll(struct app *a, enum pane_number p, const char *how)
{
	enum pane_number was = a->v.focus;

	a->v.focus = p;
	if (app_focus_moves(a, MOVES_SELECTION) && (p != PANE_MEMBERS || was == p))
		app_move_selection(a, how, true);
	else if (lines_of(a) > 1)
		app_move(a, how);
	else /* there is nothing to scroll */
		a->v.focus = was;
}

void app_select_line(struct app *a, enum pane_number p, size_t line)
{
	struct place *at = &a->v.place[p];

	a->v.focus = p;
	at->selected = line < lines_of(a) ? line : at->selected;
	at->follow = false;
}

/* Zooms the store, and changes between its tree and its bars. */
static void do_cells(struct app *a, const char *arg)
{
	(void)arg;
	a->v.cells = !(a->v.cells && a->v.focus == PANE_STORE && a->v.zoom);
	a->v.focus = PANE_STORE;
	a->v.zoom = true;
}

static void do_follow(struct app *a, const char *arg)
{
	struct place *at = &a->v.place[a->v.focus];

	if (arg && *arg) {
		app_fail(a, "follow CLIENT or PREFIX works only in etcdscope serve.");
		return;
	}
	at->follow = a->v.selected.kind || !at->follow;
	app_select(a, (struct selection){0});
	app_notice(a, at->follow ? "Following changes." : "Not following changes.");
}

/* Looking at another store is no command: the answer of the last one stays. */
static void do_next_store(struct app *a, const char *arg)
{
	struct scene s = app_scene(a);

	(void)arg;
	if (s.selection.kind == SELECT_MEMBER)
		app_select(a, (struct selection){0});
	a->v.member = scene_member(&s) % s.w->nmembers + 1;
	a->v.member_over = world_view(s.w);
}

const struct command_row cmd_focus = {
    .name = "focus",
    .hidden = true,
    .group = GROUP_LOOKING,
    .layer = LAYER_SCREEN,
    .looks = true,
    .usage = "focus <pane>",
    .summary = "Selects the marked or first row of a pane, or lets the arrows scroll its text",
    .example = "focus store",
    .arguments = "@pane",
    .on_screen = do_focus,
};

const struct command_row cmd_zoom = {
    .name = "zoom",
    .hidden = true,
    .group = GROUP_LOOKING,
    .layer = LAYER_SCREEN,
    .looks = true,
    .usage = "zoom [pane]",
    .summary = "Toggles a full-screen view of a pane",
    .example = "zoom store",
    .arguments = "@pane",
    .on_screen = do_zoom,
};

const struct command_row cmd_stage = {
    .name = "stage",
    .keeps_menu = true,
    KEY_COMMAND,
    .looks = true,
    .usage = "stage",
    .summary = "Returns to the main view by closing an overlay, unzooming a pane or clearing the "
	       "selection",
    .example = "stage",
    .on_screen = do_stage,
};

const struct command_row cmd_scroll = {
    .name = "scroll",
    .keeps_menu = true,
    KEY_COMMAND,
    .looks = true,
    .usage = "scroll <up | down | pageup | pagedown | home | end | left | right>",
    .summary = "Moves the selection, or scrolls the focused pane or the overlay",
    .example = "scroll up",
    .arguments = "up|down|pageup|pagedown|home|end|left|right",
    .on_screen = app_move,
};

const struct command_row cmd_follow = {
    .name = "follow",
    KEY_COMMAND,
    .looks = true,
    .usage = "follow [CLIENT | PREFIX | off]",
    .summary = "Clears the selection, or turns automatic scrolling on or off",
    .description = "In `etcdscope serve`, `follow CLIENT` or `follow PREFIX` limits the display to "
		   "one client or one key prefix.",
    .example = "follow",
    .arguments = "off|@client|@key",
    .on_screen = do_follow,
};

const struct command_row cmd_cells = {
    .name = "cells",
    KEY_COMMAND,
    .looks = true,
    .usage = "cells",
    .summary = "Zooms the store with its bars, even if it has more keys than rows",
    .example = "cells",
    .on_screen = do_cells,
};

const struct command_row cmd_next_store = {
    .name = "next-store",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .looks = true,
    .usage = "next-store",
    .summary = "Switches the store pane to the next member",
    .example = "next-store",
    .on_screen = do_next_store,
};

const struct command_row cmd_moment = {
    .name = "moment",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .usage = "moment <step> <record>",
    .summary = "Jumps to the event that produced the given record in the trace",
    .description = "Clicking the timeline in the trace pane runs this command.",
    .example = "moment 1 20",
    .arguments = "TEXT",
    .on_screen = do_moment,
};
