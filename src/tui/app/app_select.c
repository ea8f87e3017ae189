/* The user's selection (tui/model/selection.h): the commands and keys that move it, and its menu. */
#include <stdio.h>
#include <stdlib.h>

#include "base/go/number.h"
#include "kube/object/object.h"
#include "tui/app/app.h"
#include "tui/app/rows.h"
#include "tui/layout/marks.h"
#include "tui/panes/pane.h"
#include "tui/panes/store/store.h"
#include "tui/panes/watch_overview.h"
#include "tui/screen/offers.h"

static enum pane_number pane_of(enum selection_kind kind)
{
	if (kind == SELECT_KEY)
		return PANE_STORE;
	return kind >= SELECT_WATCHER ? PANE_WATCH : PANE_MEMBERS;
}

void app_select(struct app *a, struct selection thing)
{
	selection_keep(&a->v.selected, thing);
	a->v.menu_line = 0;
	if (thing.kind && (thing.kind != SELECT_ENTRY || !a->v.zoom))
		a->v.focus = pane_of(thing.kind);
}

/* ---- rows ---- */

/* The rows of panes 2 to 4 as one list, with those that are not drawn.  Free `middle`. */
struct rows {
	const struct scene *s;
	selection_list middle;
	uint64_t start[PANE_STORE + 2]; /* of each of these panes, and the end */
};

static struct rows rows_of(const struct scene *s)
{
	struct rows r = {.s = s};

	watch_overview_list(&r.middle, s);
	r.start[PANE_WATCH] = s->w->sole_endpoint ? 0 : s->w->nmembers;
	r.start[PANE_STORE] = r.start[PANE_WATCH] + r.middle.n;
	r.start[PANE_STORE + 1] = r.start[PANE_STORE] + mvcc_index_count(store_of(s));
	return r;
}

static struct selection row_at_position(const struct rows *r, uint64_t i)
{
	if (i < r->start[PANE_WATCH])
		return (struct selection){.kind = SELECT_MEMBER, .id = (int64_t)i + 1};
	if (i < r->start[PANE_STORE])
		return r->middle.v[i - r->start[PANE_WATCH]];
	return (struct selection){.kind = SELECT_KEY,
				  .key = row_key(scene_key_at(r->s, i - r->start[PANE_STORE]))};
}

/* The pane's first row that is marked, else its first row. */
static uint64_t first_position(const struct rows *r, enum pane_number pane)
{
	const struct scene *s = r->s;

	if (pane == PANE_STORE && s->touch.nrows)
		return r->start[pane] + scene_key_rank(s, row_key(s->touch.rows->row));
	for (size_t i = 0; pane == PANE_WATCH && i < r->middle.n; i++) {
		struct selection thing = r->middle.v[i];

		if (thing.kind == SELECT_LEASE
			? marks_lease(s, thing.id)
			: marks_watcher(s, world_watch(s->w, (uint32_t)thing.id)))
			return r->start[pane] + i;
	}
	return r->start[pane];
}

/* The selection must be a row. */
static uint64_t position_of(const struct rows *r, struct selection thing)
{
	size_t i = 0;

	if (thing.kind == SELECT_MEMBER)
		return (uint64_t)thing.id - 1;
	if (thing.kind == SELECT_KEY)
		return r->start[PANE_STORE] + scene_key_rank(r->s, thing.key);
	while (i + 1 < r->middle.n && !selection_equals(r->middle.v[i], thing))
		i++;
	return r->start[PANE_WATCH] + i;
}

/* The arrows go on into the next pane, unless the move stays in this one.  The first move in a pane
 * selects the row that the step or the selection marks there. */
static void move_over_rows(struct app *a, const struct scene *s, const char *how, bool stays)
{
	enum pane_number pane = a->v.focus;
	struct rows r = rows_of(s);
	bool is_jump = strcmp(how, "home") == 0 || strcmp(how, "end") == 0;
	bool is_here = s->selection.kind > SELECT_ENTRY && pane_of(s->selection.kind) == pane;
	bool goes_on = !stays && (strcmp(how, "up") == 0 || strcmp(how, "down") == 0);
	uint64_t first = goes_on ? 0 : r.start[pane];
	uint64_t end = r.start[goes_on ? PANE_STORE + 1 : pane + 1];
	uint64_t at = is_here ? position_of(&r, s->selection) : first_position(&r, pane);

	if (is_here || is_jump)
		at = first + app_shifted((size_t)(at - first), how, app_page_rows(a),
					 (size_t)(end - first));
	if (first < end)
		app_select(a, row_at_position(&r, at < end ? at : end - 1));
	vec_free(&r.middle);
}

/* The newest entry that is marked, else the newest of all. */
static uint64_t first_entry(const struct scene *s)
{
	if (s->touch.nentries)
		return s->touch.entries[0];
	if (s->touch.nrows && s->touch.rows->kind == TOUCH_WRITTEN)
		return (uint64_t)s->touch.rows->number;
	return members_newest_index(s->w);
}

/* From the step's own entry, the first key already moves. */
static void move_over_entries(struct app *a, const struct scene *s, bool right)
{
	uint64_t index = first_entry(s);
	struct selection entry = {.kind = SELECT_ENTRY, .id = (int64_t)index};
	bool is_on_entry =
	    s->selection.kind ? s->selection.kind == SELECT_ENTRY : index > s->mark.log;
	struct selection next = {.kind = SELECT_ENTRY, .id = entry.id + (right ? 1 : -1)};

	if (is_on_entry && selection_exists(next, a->p, store_of(s)))
		app_select(a, next);
	else if (selection_exists(entry, a->p, store_of(s)))
		app_select(a, entry);
}

static void move_in_tree(struct app *a, const struct scene *s, const char *how)
{
	const struct row *row = store_tree_move(s, &a->v, how);

	if (row)
		app_select(a, (struct selection){.kind = SELECT_KEY, .key = row_key(row)});
}

static void move_in_menu(struct app *a, const struct scene *s, const char *how)
{
	struct offers o;

	offers_read(&o, s);
	a->v.menu_line = 1 + app_shifted(a->v.menu_line - 1, how, o.n, o.n);
	offers_free(&o);
}

bool app_move_selection(struct app *a, const char *how, bool stays)
{
	struct scene s = app_scene(a);
	bool is_sideways = strcmp(how, "left") == 0 || strcmp(how, "right") == 0;

	if (!app_can_select(a) || a->v.focus == PANE_TRACE)
		return false;
	if (a->v.menu_line)
		move_in_menu(a, &s, how);
	else if (store_shows_tree(&s))
		move_in_tree(a, &s, how);
	else if (is_sideways)
		move_over_entries(a, &s, strcmp(how, "right") == 0);
	else if (app_focus_moves(a, MOVES_SELECTION))
		move_over_rows(a, &s, how, stays || a->v.zoom);
	else
		return false;
	return true;
}

void app_find_key(struct app *a, int direction)
{
	struct scene s = app_scene(a);
	uint64_t n = mvcc_index_count(store_of(&s));
	bool goes_on = direction && s.selection.kind == SELECT_KEY;
	uint64_t at = goes_on ? scene_key_rank(&s, s.selection.key) : n - 1;

	for (uint64_t i = 0; i < n; i++) {
		at = (at + (direction < 0 ? n - 1 : 1)) % n;
		struct bytes key = row_key(scene_key_at(&s, at));

		if (bytes_find(key, bytes_of(a->v.find))) {
			app_select(a, (struct selection){.kind = SELECT_KEY, .key = key});
			return;
		}
	}
	app_notice(a, "No key contains that text.");
}

/* ---- the menu ---- */

/* A line that lacks a word stays at the prompt. */
static void run_offer(struct app *a, const struct buf *line)
{
	a->v.menu_line = 0;
	if (line->p[line->n - 1] == ' ') {
		app_type(a, line->p);
	} else if (command_row_of(buf_bytes(line)) == &cmd_details) {
		app_show_details(a);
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
	size_t chosen = arg[0] ? strtoul(arg, NULL, 10) : a->v.menu_line;
	struct offers o;

	offers_read(&o, &s);
	if (!o.n || a->v.focus == PANE_TRACE)
		app_show_details(a);
	else if (!a->v.menu_line && !arg[0] && store_tree_is_on_folder(&s))
		move_in_tree(a, &s, "right");
	else if (chosen && chosen <= o.n)
		run_offer(a, &o.v[chosen - 1].line);
	else if (arg[0])
		app_notice(a, "The menu has no such line: `menu` lists them, from line 1.");
	else
		a->v.menu_line = 1;
	offers_free(&o);
}

static void show_value(struct app *a, const struct row *row)
{
	struct buf title = {0}, text = {0};

	text_safe(&title, row_key(row), false);
	if (!object_put_value(&text, row_value(row), row->main))
		buf_put_bytes(&text, row_value(row));
	app_show_text(a, buf_str(&title), buf_bytes(&text));
	buf_free(&title);
	buf_free(&text);
}

void app_show_selection(struct app *a)
{
	struct scene s = app_scene(a);
	bool has_value = s.touch.nrows && !row_is_tombstone(s.touch.rows->row);

	if (s.selection.kind == SELECT_MEMBER) {
		struct buf command = {0};

		buf_printf(&command, "show S%u", (unsigned)s.selection.id);
		app_run_binding(a, command.p);
		buf_free(&command);
	} else if (has_value &&
		   (s.selection.kind == SELECT_KEY || s.selection.kind == SELECT_ENTRY)) {
		show_value(a, s.touch.rows->row);
	} else {
		a->v.zoom = true;
	}
}

/* ---- commands ---- */

/* "members 2" is the second row of that pane.  SELECT_NONE if it has no such row. */
static struct selection row_of_pane(const struct scene *s, enum pane_number pane, uint64_t line)
{
	struct rows r = rows_of(s);
	struct selection thing = {0};

	if (line <= r.start[pane + 1] - r.start[pane])
		thing = row_at_position(&r, r.start[pane] + line - 1);
	vec_free(&r.middle);
	return thing;
}

/* Selecting the same thing again opens its menu. */
static void select_existing(struct app *a, struct selection thing)
{
	struct scene s = app_scene(a);

	if (a->v.asks)
		app_notice(a, "The quiz hides the numbers until SPACE runs the step.");
	else if (!selection_exists(thing, a->p, store_of(&s)))
		app_notice(a, selection_missing_text(thing.kind));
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
		app_notice(a, selection_missing_text(SELECT_NONE));
	} else if (pane_row(pane)->moves == MOVES_SELECTION) {
		a->v.focus = pane;
		struct scene s = app_scene(a);

		select_existing(a, row_of_pane(&s, pane, line));
	} else {
		app_select_line(a, pane, line - 1);
	}
}

static void do_entry(struct app *a, const char *arg)
{
	const struct world *w = player_world(a->p);
	uint64_t index = 0;

	if (arg[0] && !go_parse_uint(bytes_of(arg), 10, &index, NULL)) {
		app_notice(a, "Expected the index of an entry, such as `entry 5`.");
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
    KEY_COMMAND,
    .looks = true,
    .usage = "menu [number]",
    .summary = "Lists the commands for the selection, or runs the chosen one",
    .example = "menu",
    .arguments = "TEXT",
    .on_screen = do_menu,
};
