#include "tui/layout/marks.h"

#include <inttypes.h>

#include "etcd/server/locks/locks.h"
#include "tui/model/lease_life.h"
#include "tui/model/partition.h"

static bool has_selected_row(const struct scene *s, const struct watch_client *k)
{
	const struct made *made =
	    recent_entry(player_recent(s->p), (uint64_t)scene_selected(s, SELECT_ENTRY));

	if (made && made->after > made->before)
		return delivery_of_revision(s->p, k, &s->touch, made->after) > DELIVERY_TOO_EARLY;
	for (size_t i = 0; i < s->touch.nrows; i++) {
		enum delivery_state state = delivery_of(s->p, k, s->touch.rows[i].row);

		if (state != DELIVERY_UNWANTED && state != DELIVERY_TOO_EARLY)
			return true;
	}
	return false;
}

/* No member is marked while there is a selection or an animation. */
static bool marks_member(const struct scene *s, unsigned member)
{
	static const enum effect_kind kinds[] = {EFFECT_ELECTION, EFFECT_EXIT, EFFECT_START,
						 EFFECT_OTHER_FAULT};
	const struct account *a = &player_shell(s->p)->account;

	if (s->selection.kind || s->v->moving || a->command.step_event < s->mark.events)
		return false;
	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
		if (a->command.effects[kinds[i]].members >> member & 1)
			return true;
	return account_effect(a, EFFECT_LINKS) && member_is_in_minority(s->w, member);
}

bool marks_watcher(const struct scene *s, const struct watch_client *k)
{
	const struct got_event *last = recent_watcher(player_recent(s->p), k->number).last;

	if (s->selection.kind == SELECT_WATCHER)
		return k->number == s->selection.id;
	if (s->selection.kind == SELECT_MEMBER)
		return k->at == s->selection.id;
	if (s->selection.kind)
		return has_selected_row(s, k);
	if (k->connection.moved.from && scene_is_new(s, k->connection.moved.event) && !k->actor)
		return true;
	/* The API server's watchers get events in every step. */
	return k->number == s->touch.watcher || (last && scene_is_new(s, last->at) && !k->actor);
}

static bool has_just_got_a_lock(const struct scene *s, int64_t lease)
{
	const struct lock_change *const *changes =
	    world_member(s->w, world_counters_member(s->w))->lock_changes;

	for (size_t i = 0; i < LOCK_CHANGES && changes[i] && changes[i]->revision > s->mark.rev;
	     i++)
		if (changes[i]->to.lease == lease)
			return true;
	return false;
}

bool marks_lease(const struct scene *s, int64_t id)
{
	const struct lease_change *change = player_shell(s->p)->account.leases.newest;
	const struct lease_stream *stream = lease_stream_of(s->w, id);

	if (s->selection.kind == SELECT_MEMBER)
		return stream && stream->address == s->selection.id;
	if (!s->selection.kind && stream && stream->connection.moved.from &&
	    scene_is_new(s, stream->connection.moved.event))
		return true;
	for (; !s->selection.kind && change && scene_is_new(s, change->event);
	     change = change->previous)
		if (change->lease == id && change->kind != LEASE_CHANGE_KEEP_ALIVE &&
		    change->kind != LEASE_CHANGE_CHECKPOINT)
			return true;
	return id == s->touch.lease || (!s->selection.kind && has_just_got_a_lock(s, id));
}

static bool marks_key(const struct scene *s, struct bytes key)
{
	for (size_t i = 0; i < s->touch.nrows; i++)
		if (bytes_eq(row_key(s->touch.rows[i].row), key))
			return true;
	return false;
}

bool marks_thing(const struct scene *s, struct selection thing)
{
	if (thing.kind == SELECT_MEMBER)
		return marks_member(s, (unsigned)thing.id);
	if (thing.kind == SELECT_WATCHER)
		return marks_watcher(s, world_watch(s->w, (uint32_t)thing.id));
	if (thing.kind == SELECT_LEASE)
		return marks_lease(s, thing.id);
	return thing.kind == SELECT_KEY && marks_key(s, thing.key);
}

bool marks_event(const struct scene *s, const struct watch_client *k, const struct got_event *e)
{
	if (s->selection.kind == SELECT_WATCHER)
		return k->number == s->selection.id;
	return s->selection.kind ? touch_find(&s->touch, e->e.row) != NULL : scene_is_new(s, e->at);
}

/* ---- keys ---- */

const struct row *scene_key_at(const struct scene *s, uint64_t rank)
{
	const struct store_index *index = &scene_store_member(s)->store.index;
	struct btree_cursor cursor;

	if (rank >= index->nkeys)
		return NULL;
	store_index_seek_nth(index, rank, &cursor);
	return store_index_next(index, &cursor);
}

uint64_t scene_key_rank(const struct scene *s, struct bytes key)
{
	uint64_t low = 0, high = mvcc_index_count(&scene_store_member(s)->store);

	while (low < high) {
		uint64_t middle = low + (high - low) / 2;

		if (bytes_cmp(row_key(scene_key_at(s, middle)), key) < 0)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

/* ---- clicks ---- */

void select_on_click(const struct scene *s, struct rect r, struct selection thing)
{
	scoped(buf) name = {0};

	if (!s->spots || !selection_exists(thing, s->p, &scene_store_member(s)->store))
		return;
	if (thing.kind == SELECT_KEY) /* a key can be long, and need not be text */
		buf_printf(&name, "store %" PRIu64, scene_key_rank(s, thing.key) + 1);
	else
		selection_put_name(&name, thing);
	spots_add(s->spots, r, "select %s", name.p);
}

void draw_selectable(const struct scene *s, struct canvas *c, struct rect r, struct selection thing)
{
	select_on_click(s, r, thing);
	if (selection_equals(s->selection, thing))
		canvas_puts(c, r.x, r.y, STYLE_SELECTED, MARK_CURSOR);
}

enum style name_style(const struct scene *s, struct selection thing, enum style usual)
{
	if (selection_equals(s->selection, thing))
		return STYLE_SELECTED;
	return (s->selection.kind || s->is_free_play) && marks_thing(s, thing) ? STYLE_ACCENT_TEXT
									       : usual;
}

/* ---- things without a row ---- */

struct rest_row rest_begin(const struct scene *s, struct canvas *c, int y, size_t things,
			   enum pane_number pane)
{
	struct rest_row row = {.s = s, .c = c, .y = y, .left = things};

	row.x = canvas_puts(c, 1, y, STYLE_HINT, MARK_OMITTED);
	if (!s->v->zoom)
		row.hint = zoom_hint(s, pane);
	return row;
}

bool rest_name(struct rest_row *row, struct selection thing, struct bytes name)
{
	enum { NAME_COLUMNS = 32 };
	int rest = row->left > 1 ? (int)sizeof ", more" + decimal_digits(row->left) : 0;
	scoped(buf) text = {0};

	put_fitting(row->c, &text, name, NAME_COLUMNS, true);
	int width = canvas_width(row->c, buf_bytes(&text));
	int end = row->c->columns - (int)strlen(row->hint.text);
	bool fits = row->x + (int)sizeof ", " + width + rest <= end;

	if (fits) {
		row->x =
		    canvas_puts(row->c, row->x, row->y, STYLE_HINT, row->has_name ? ", " : " ");
		select_on_click(row->s, (struct rect){row->x, row->y, width, 1}, thing);
		row->x = canvas_puts(row->c, row->x, row->y, STYLE_NORMAL, buf_str(&text));
		row->has_name = true;
		row->left--;
	}
	return fits;
}

void rest_end(const struct rest_row *row, const char *pane_name)
{
	int end = row->x;

	if (row->left)
		end = canvas_printf(row->c, end, row->y, STYLE_HINT, "%s %zu more",
				    row->has_name ? "," : "", row->left);
	end = canvas_puts(row->c, end, row->y, STYLE_HINT, row->hint.text);
	spots_add(row->s->spots, (struct rect){row->x, row->y, end - row->x, 1}, "zoom %s",
		  pane_name);
}
