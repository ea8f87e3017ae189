/* The overlays: key help, the menu of demos and the list of branches. */
#include <stdlib.h>
#include <string.h>

#include "tui/screen/menu.h"
#include "tui/app/app.h"
#include "tui/app/rows.h"
#include "session/interactive/demos.h"

static void open_overlay(struct app *a, enum overlay o)
{
	a->v.overlay = a->v.overlay == o ? OVERLAY_NONE : o;
	a->v.over = (struct place){0};
}

static void do_keys(struct app *a, const char *arg)
{
	(void)arg;
	open_overlay(a, OVERLAY_HELP);
	if (a->v.focus != PANE_STAGE || a->v.typing)
		a->v.over.top = 1;
	if (a->v.typing)
		app_leave_line(a);
}

static void start_listed(struct app *a, const struct demo *d)
{
	struct buf which = {0};

	demos_put_argument(&which, d);
	app_start_demo(a, buf_str(&which));
	buf_free(&which);
}

static void do_demos(struct app *a, const char *arg)
{
	size_t current = session_current_demo(a->session);
	const struct demo *next = session_next_demo(a->session);

	if (a->v.typing)
		app_leave_line(a);
	if (next && strcmp(arg, "next") == 0) {
		start_listed(a, next);
		return;
	}
	open_overlay(a, OVERLAY_MENU);
	a->v.over.selected = current == SIZE_MAX ? 0 : current;
}

static void do_shelf(struct app *a, const char *arg)
{
	const struct demo *demos;
	size_t n = session_demos(a->session, &demos), second = menu_second_shelf(demos, n);

	(void)arg;
	a->v.over.selected = a->v.over.selected < second && second < n ? second : 0;
}

static void do_branches(struct app *a, const char *arg)
{
	const char *here = player_branch_name(a->p);

	(void)arg;
	open_overlay(a, OVERLAY_BRANCHES);
	for (size_t i = 0; i < player_branches(a->p); i++)
		if (strcmp(player_branch_at(a->p, i), here) == 0)
			a->v.over.selected = i;
}

static void do_choose(struct app *a, const char *arg)
{
	const struct demo *demos;
	size_t n = session_demos(a->session, &demos), i = a->v.over.selected;
	enum overlay was = a->v.overlay;

	if (arg[0])
		i = strtoul(arg, NULL, 10) - 1; /* of none: beyond the list */
	a->v.overlay = OVERLAY_NONE;
	if (was == OVERLAY_MENU && i < n) {
		start_listed(a, &demos[i]);
	} else if (was == OVERLAY_BRANCHES && i < player_branches(a->p)) {
		player_switch(a->p, player_branch_at(a->p, i));
		app_moved(a);
	}
}

const struct command_row cmd_keys = {
    .name = "keys",
    KEY_COMMAND,
    .usage = "keys",
    .summary = "Toggles the list of keyboard shortcuts",
    .example = "keys",
    .on_screen = do_keys,
};

const struct command_row cmd_demos = {
    .name = "demos",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .usage = "demos [menu | next]",
    .summary = "Toggles the menu of demos, or starts the next demo",
    .example = "demos",
    .arguments = "menu|next",
    .on_screen = do_demos,
};

const struct command_row cmd_shelf = {
    .name = "shelf",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .usage = "shelf",
    .summary = "Switches the demo menu between ordinary demos and production incidents",
    .example = "shelf",
    .on_screen = do_shelf,
};

const struct command_row cmd_branches = {
    .name = "branches",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .usage = "branches",
    .summary = "Toggles the list of the session's branches (alternative histories)",
    .example = "branches",
    .on_screen = do_branches,
};

const struct command_row cmd_choose = {
    .name = "choose",
    KEY_COMMAND,
    .usage = "choose [number]",
    .summary = "Opens the item that is selected in the demo menu or the branch list",
    .example = "choose",
    .arguments = "TEXT",
    .on_screen = do_choose,
};
