/* The user's selection (tui/model/selection.h): how keys move it. */
#include "tui/app/app.h"
#include "tui/layout/marks.h"
#include "tui/panes/pane.h"
#include "tui/panes/store/rows.h"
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
	a->is_selection_implied = false;
	a->v.menu_line = 0;
	if (thing.kind && (thing.kind != SELECT_ENTRY || !a->v.zoom))
		a->v.focus = pane_of(thing.kind);
}

size_t app_page_rows(const struct app *a)
{
	struct layout l = app_scene(a).l;
	int h = a->v.overlay != OVERLAY_NONE ? l.rows - 3 : l.body[a->v.focus].h;

	return h > 2 ? (size_t)h - 1 : 1;
}

size_t app_shifted(size_t at, const char *how, size_t page, size_t n)
{
	size_t last = n ? n - 1 : 0;

	if (strcmp(how, "up") == 0)
		return at ? at - 1 : 0;
	if (strcmp(how, "down") == 0)
		return at < last ? at + 1 : last;
	if (strcmp(how, "pageup") == 0)
		return at > page ? at - page : 0;
	if (strcmp(how, "pagedown") == 0)
		return at + page < last ? at + page : last;
	return strcmp(how, "home") == 0 ? 0 : strcmp(how, "end") == 0 ? last : at;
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

enum { NO_POSITION = -1 };

/* The pane's first row that is marked.  If the store hides all marked keys, its newest shown key. */
static int64_t marked_position(const struct rows *r, enum pane_number pane)
{
	const struct scene *s = r->s;

	if (pane == PANE_STORE && s->touch.nrows) {
		struct store_rows keys;

		store_rows_select_keys(&keys, s, 1, 0);
		if (!keys.n)
			return NO_POSITION;
		uint64_t rank = scene_key_rank(s, row_key(keys.v[0]));

		return scene_key_at(s, rank) ? (int64_t)(r->start[pane] + rank) : NO_POSITION;
	}
	for (uint64_t i = r->start[pane]; pane != PANE_STORE && i < r->start[pane + 1]; i++)
		if (marks_thing(s, row_at_position(r, i)))
			return (int64_t)i;
	return NO_POSITION;
}

static uint64_t first_position(const struct rows *r, enum pane_number pane)
{
	int64_t marked = marked_position(r, pane);

	return marked == NO_POSITION ? r->start[pane] : (uint64_t)marked;
}

bool app_select_in_pane(struct app *a, enum pane_number pane)
{
	struct scene s = app_scene(a);
	struct rows r = rows_of(&s);
	bool has_rows = r.start[pane] < r.start[pane + 1];

	if (s.selection.kind && pane_of(s.selection.kind) == pane)
		a->v.focus = pane;
	else if (has_rows)
		app_select(a, row_at_position(&r, first_position(&r, pane)));
	vec_free(&r.middle);
	return has_rows;
}

/* A fault of a member may also move its watchers, and a write may reach them. */
enum pane_number app_changed_pane(const struct app *a)
{
	struct scene s = app_scene(a);
	struct rows r = rows_of(&s);
	enum pane_number pane = PANE_MEMBERS;

	if (marked_position(&r, PANE_STORE) != NO_POSITION)
		pane = PANE_STORE;
	else if (marked_position(&r, PANE_MEMBERS) == NO_POSITION &&
		 marked_position(&r, PANE_WATCH) != NO_POSITION)
		pane = PANE_WATCH;
	vec_free(&r.middle);
	return pane;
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
	scoped(offers) o = {0};

	offers_read(&o, s);
	a->v.menu_line = 1 + app_shifted(a->v.menu_line - 1, how, o.n, o.n);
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

struct selection app_row_of_pane(const struct scene *s, enum pane_number pane, uint64_t line)
{
	struct rows r = rows_of(s);
	struct selection thing = {0};

	if (line <= r.start[pane + 1] - r.start[pane])
		thing = row_at_position(&r, r.start[pane] + line - 1);
	vec_free(&r.middle);
	return thing;
}
