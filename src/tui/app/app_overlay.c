/* The overlays: key help, the menu of demos and the list of branches. */
#include <stdlib.h>
#include <string.h>

#include "tui/screen/menu.h"
#include "tui/app/app.h"
#include "tui/app/rows.h"
#include "session/interactive/course.h"
#include "shell/interpreter/screen_setting.h"

static void open_overlay(struct app *a, enum overlay o)
{
	a->v.overlay = a->v.overlay == o ? OVERLAY_NONE : o;
	a->v.over = (struct place){0};
}

static void do_keys(struct app *a, const char *)
{
	open_overlay(a, OVERLAY_HELP);
	if (a->v.typing)
		app_leave_line(a);
}

static void start_listed(struct app *a, const struct demo *d)
{
	scoped(buf) which = {0};

	demos_put_argument(&which, d);
	if (d->unit)
		app_start_in_course(a, buf_str(&which));
	else if (d->exercise)
		app_start_exercise(a, d->exercise);
	else
		app_start_demo(a, buf_str(&which));
}

/* Selects the shelf's first entry; among the exercises and in the course, the open one or the first
 * that is not done.  False: the shelf is empty. */
static bool select_shelf(struct app *a, enum shelf shelf)
{
	const struct demo *demos;
	size_t n = session_menu(a->session, &demos), best = n;
	const struct demo *lesson = session_course_lesson(a->session);
	menu_order order = {0};

	menu_list(&order, demos, n, 0);
	for (size_t k = 0; k < n; k++) {
		size_t i = order.v[k];
		bool is_open = &demos[i] == lesson ||
			       (demos[i].exercise && demos[i].exercise == player_exercise(a->p));

		if (menu_shelf(&demos[i]) != shelf)
			continue;
		if (is_open || best == n || (demos[best].is_solved && !demos[i].is_solved))
			best = i;
		if (is_open)
			break;
	}
	vec_free(&order);
	a->v.over.selected = best < n ? best : a->v.over.selected;
	return best < n;
}

static void open_menu(struct app *a, bool on_exercises)
{
	size_t current = session_current_demo(a->session);
	bool in_course = session_course_lesson(a->session) != NULL;

	open_overlay(a, OVERLAY_MENU);
	if (on_exercises || (player_exercise(a->p) && !in_course))
		select_shelf(a, SHELF_EXERCISES);
	else if (in_course || current == SIZE_MAX)
		select_shelf(a, SHELF_COURSE);
	else
		a->v.over.selected = current;
}

static void do_demos(struct app *a, const char *arg)
{
	const struct demo *next = session_next_demo(a->session);
	const struct exercise *next_exercise =
	    session_course_lesson(a->session)
		? NULL
		: menu_next_exercise(a->session, player_exercise(a->p));

	if (a->v.typing)
		app_leave_line(a);
	if (next_exercise && strcmp(arg, "next") == 0)
		app_start_exercise(a, next_exercise);
	else if (next && strcmp(arg, "next") == 0)
		start_listed(a, next);
	else
		open_menu(a, strcmp(arg, "exercises") == 0);
}

static void do_shelf(struct app *a, const char *arg)
{
	const struct demo *demos;
	size_t n = session_menu(a->session, &demos);
	int named = choice_index(cmd_shelf.arguments, bytes_of(arg));
	int shelf = a->v.over.selected < n ? (int)menu_shelf(&demos[a->v.over.selected]) : 0;
	int step = strcmp(arg, "previous") == 0 ? SHELVES - 1 : 1;

	if (strcmp(arg, "toggle") == 0)
		named = shelf == SHELF_INCIDENTS ? SHELF_DEMOS : SHELF_INCIDENTS;
	if (named >= 0 && named < SHELVES) {
		select_shelf(a, (enum shelf)named);
		return;
	}
	for (int i = 1;
	     i < SHELVES && !select_shelf(a, (enum shelf)((shelf + i * step) % SHELVES));)
		i++;
}

static void do_branches(struct app *a, const char *)
{
	const char *here = player_branch_name(a->p);

	open_overlay(a, OVERLAY_BRANCHES);
	for (size_t i = 0; i < player_branches(a->p); i++)
		if (strcmp(player_branch_at(a->p, i), here) == 0)
			a->v.over.selected = i;
}

static void do_choose(struct app *a, const char *arg)
{
	const struct demo *demos;
	size_t n = session_menu(a->session, &demos), i = a->v.over.selected;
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
    .looks = true,
    .usage = "keys",
    .summary = "Toggles the legend and the list of keys",
    .example = "keys",
    .on_screen = do_keys,
};

const struct command_row cmd_demos = {
    .name = "demos",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .usage = "demos [menu | next | exercises]",
    .summary = "Toggles the menu of demos and exercises, or starts the next one",
    .example = "demos",
    .arguments = "menu|next|exercises",
    .on_screen = do_demos,
};

const struct command_row cmd_shelf = {
    .name = "shelf",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .usage = "shelf [course | demos | incidents | exercises | previous | toggle]",
    .summary = "Switches the menu between the course, demos, production incidents and exercises",
    .example = "shelf",
    .arguments =
	"course|demos|incidents|exercises|previous|toggle", /* in the order of enum shelf */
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
