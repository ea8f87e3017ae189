/* `find`: searches a page of text, selects a key, or filters a list. */
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "tui/screen/screen.h"
#include "tui/app/app.h"
#include "tui/app/rows.h"

/* The next row of a text that holds what is looked for, behind row *at or (back) before it; from
 * the other end where there is none. */
static bool find_row(const struct app *a, const char *text, int w, bool back, size_t *at)
{
	size_t before = SIZE_MAX, behind = SIZE_MAX, first = SIZE_MAX, last = SIZE_MAX, row = 0;

	for (size_t n, next; *text; text += next, row++) {
		n = line_break(&a->canvas, text, w, &next);
		if (!bytes_find((struct bytes){text, n}, bytes_of(a->v.find)))
			continue;
		first = first == SIZE_MAX ? row : first;
		last = row;
		before = row < *at ? row : before;
		behind = row > *at && behind == SIZE_MAX ? row : behind;
	}
	if (first == SIZE_MAX)
		return false;
	*at = back ? (before != SIZE_MAX ? before : last) : behind != SIZE_MAX ? behind : first;
	return true;
}

/* In a page of text, or in the client's reply. */
static void find_in_text(struct app *a, struct place *at, const char *text, int w, const char *how)
{
	size_t row = strcmp(how, "first") == 0 ? SIZE_MAX : at->top;
	scoped(buf) none = {0};

	if (find_row(a, text, w, strcmp(how, "previous") == 0, &row)) {
		at->top = at->selected = row;
		at->follow = false;
	} else {
		buf_printf(&none, "Not found: %s", a->v.find);
		app_notice(a, buf_str(&none));
	}
}

static bool help_page_has(const struct app *a, size_t page)
{
	struct view v = a->v;
	struct scene s = app_scene(a);
	scoped(canvas) c = {0};
	scoped(buf) text = {0};

	v.over.top = page;
	s.v = &v;
	canvas_init(&c, a->canvas.columns, a->canvas.rows, a->canvas.ascii);
	draw_overlay(&s, &c);
	canvas_print(&c, &text);
	return bytes_find(buf_bytes(&text), bytes_of(a->v.find));
}

/* Turns to the page that has it: this one first, or one behind or before it. */
static void find_in_help(struct app *a, const char *how)
{
	size_t n = HELP_PAGES, at = a->v.over.top % n;
	size_t step = strcmp(how, "previous") == 0 ? n - 1 : 1;
	struct buf none = {0};

	if (strcmp(how, "first") != 0)
		at = (at + step) % n;
	for (size_t i = 0; i < n; i++, at = (at + step) % n)
		if (help_page_has(a, at)) {
			a->v.over.top = at;
			return;
		}
	buf_printf(&none, "Not found: %s", a->v.find);
	app_notice(a, buf_str(&none));
	buf_free(&none);
}

/* True: a text has the focus, and how ("first", "next", "previous") has been looked for. */
static bool find_in_focus(struct app *a, const char *how)
{
	scoped(buf) reply = {0};

	if (a->v.overlay == OVERLAY_HELP) {
		find_in_help(a, how);
		return true;
	}
	if (a->v.overlay == OVERLAY_TEXT) {
		find_in_text(a, &a->v.over, buf_str(&a->v.over_text),
			     overlay_text_columns(&a->canvas), how);
		return true;
	}
	if (!app_focused(a) || !app_focused(a)->text)
		return false;
	struct scene s = app_scene(a);
	int columns = app_focused(a)->text_is_wrapped ? INT_MAX : s.l.body[a->v.focus].w - 4;

	app_focused(a)->text(&s, &reply);
	find_in_text(a, &a->v.place[a->v.focus], buf_str(&reply), columns, how);
	return true;
}

/* A list shows only what matches; from elsewhere it is the store that is searched. */
static void filter(struct app *a)
{
	if (!app_focus_moves(a, MOVES_LIST))
		a->v.focus = PANE_STORE;
	a->v.zoom = true;
	a->v.place[a->v.focus].selected = a->v.place[a->v.focus].top = 0;
	a->v.place[a->v.focus].follow = app_focused(a)->newest_last;
}

static void do_find(struct app *a, const char *arg)
{
	bool again = strcmp(arg, "next") == 0 || strcmp(arg, "previous") == 0;

	if (!again)
		snprintf(a->v.find, sizeof a->v.find, "%s", arg);
	if (!a->v.find[0])
		app_notice(a, "No previous search. / starts one.");
	else if (find_in_focus(a, again ? arg : "first"))
		return;
	else if (app_can_select(a) && a->v.focus != PANE_TRACE)
		app_find_key(a, again ? 1 - 2 * (strcmp(arg, "previous") == 0) : 0);
	else if (again)
		app_move(a, strcmp(arg, "next") == 0 ? "down" : "up");
	else
		filter(a);
}

const struct command_row cmd_find = {
    .name = "find",
    .hidden = true,
    .group = GROUP_LOOKING,
    .layer = LAYER_SCREEN,
    .looks = true,
    .usage = "find <text>",
    .summary =
	"Selects the next key that contains the text, or searches CLIENT, the trace or a page",
    .example = "find web-1",
    .arguments = "TEXT",
    .takes_text = true,
    .on_screen = do_find,
};
