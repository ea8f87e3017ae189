#include "tui/panes/watch_overview.h"

#include <inttypes.h>

#include "tui/diagrams/lease_line.h"
#include "tui/diagrams/lease_gauge.h"
#include "tui/layout/marks.h"
#include "tui/panes/watcher_box.h"
#include "tui/model/watch_status.h"
#include "etcd/grpc/follow.h"
#include "kube/components/view.h"
#include "tui/panes/store/store.h"

enum {
	SHOWN_MAX = 64,
	LEASE_ROWS = 2,
	CHART_ROWS = 3,
	LEVEL_ROWS_MAX = 4,
	PADDED_FROM = 2 /* spare rows */
};

/* ---- what there is ---- */

/* Many demos start an informer that nothing in them concerns: no command writes its keys. */
static bool is_unused(const struct scene *s, const struct watch_client *k)
{
	return s->outline.has_fixed_layout && k->informer && !k->actor && !k->nevents &&
	       s->v->focus != PANE_WATCH && !outline_writes_below(s->p, k->range.key);
}

static int by_id(const void *a, const void *b)
{
	int64_t x = ((const struct selection *)a)->id, y = ((const struct selection *)b)->id;

	return (x > y) - (x < y);
}

static void add_ended_lease(selection_list *list, const struct scene *s, int64_t id)
{
	if (id && !lessor_find(lessor_in_charge(s->w), id))
		vec_push(list, ((struct selection){.kind = SELECT_LEASE, .id = id}));
}

/* A lease that has ended stays for its step, while it is selected, and while its owner acts as a holder. */
static void list_leases(selection_list *list, const struct scene *s, const struct lock_list *locks)
{
	const struct lessor *lessor = lessor_in_charge(s->w);
	const struct lease_change *change = player_shell(s->p)->account.leases.newest;
	size_t first = list->n, kept = first;

	for (; change && scene_is_new(s, change->event); change = change->previous)
		if (change->kind == LEASE_CHANGE_REVOKE && !lease_change_is_noise(change))
			add_ended_lease(list, s, change->lease);
	add_ended_lease(list, s, s->selection.kind ? s->touch.lease : 0);
	for (size_t i = 0; i < locks->locks.n; i++)
		add_ended_lease(list, s, lock_stale_holder(&locks->locks.v[i], player_shell(s->p)));
	bool is_sorted = list->n == first;

	for (size_t i = 0; i < lessor->leases.n; i++) {
		const struct lease *l = lessor->leases.v[i];
		struct key_range keys = {.key = l->keys.n ? l->keys.v[0] : BYTES("")};

		if (follows_keys(s->v->followed, l->owner, keys))
			vec_push(list, ((struct selection){.kind = SELECT_LEASE, .id = l->id}));
	}
	if (!is_sorted)
		qsort(list->v + first, list->n - first, sizeof *list->v, by_id);
	for (size_t i = first; i < list->n; i++)
		if (i == first || list->v[i].id != list->v[kept - 1].id)
			list->v[kept++] = list->v[i];
	list->n = kept;
}

/* With Kubernetes, usually only the title counts them. */
static bool lists_leases(const struct scene *s)
{
	return !s->kube || s->subject == SUBJECT_LEASE || s->v->focus == PANE_WATCH;
}

static void list_all(selection_list *list, const struct scene *s, struct lock_list *locks)
{
	locks_find(world_member(s->w, world_counters_member(s->w)), locks);
	for (size_t i = 0; i < s->w->watches.n; i++) {
		const struct watch_client *k = &s->w->watches.v[i];

		if (!k->gone && follows_keys(s->v->followed, k->client, k->range) &&
		    !is_unused(s, k))
			vec_push(list,
				 ((struct selection){.kind = SELECT_WATCHER, .id = k->number}));
	}
	if (lists_leases(s))
		list_leases(list, s, locks);
}

void watch_overview_list(selection_list *list, const struct scene *s)
{
	struct lock_list locks;

	list_all(list, s, &locks);
	locks_free(&locks);
}

/* ---- which of them get rows ---- */

enum rank {
	RANK_IDLE,
	RANK_HAS_EVENTS,
	RANK_HOLDS_LOCK,
	RANK_NOT_SYNCED,
	RANK_MARKED,
	RANK_SUBJECT
};

/* The highest ranked of many watchers or leases, highest first. */
struct ranking {
	struct ranked {
		int64_t id, rank;
		int rows;
	} v[SHOWN_MAX + 1];
	int n;
	int marked, shown; /* so many of the first */
};

/* Of equals, the later one is preferred. */
static void rank(struct ranking *r, int64_t id, int64_t value)
{
	int i = r->n;

	if (i == SHOWN_MAX && r->v[i - 1].rank > value)
		return;
	for (; i > 0 && r->v[i - 1].rank <= value; i--)
		r->v[i] = r->v[i - 1];
	r->v[i] = (struct ranked){id, value, 1};
	r->n = min_int(r->n + 1, SHOWN_MAX);
	r->marked = min_int(r->marked + (value >= RANK_MARKED), r->n);
}

/* Below every enum rank: the more recent the last event that matters, the higher. */
static int64_t rank_in_kubernetes(const struct scene *s, const struct watch_client *k,
				  const struct got_event *last)
{
	struct kube_cache_view cache;

	if (last && store_key_is_shown(s, row_key(last->e.row)))
		return (int64_t)last->at - (int64_t)s->w->events - 1;
	if (subject_names_key(s->keys, k->range.key))
		return INT64_MIN / 2;
	return INT64_MIN +
	       (watch_feeds_cache(s->w, k->number, &cache) ? (int64_t)cache.watches : 0);
}

static int64_t rank_of_watcher(const struct scene *s, const struct watch_client *k)
{
	const struct got_event *last = recent_watcher(player_recent(s->p), k->number).last;

	if (k->number == s->touch.watcher)
		return RANK_SUBJECT;
	if (marks_watcher(s, k))
		return RANK_MARKED;
	if (k->stalled || (k->state != WATCH_LIVE && k->state != WATCH_IS_CANCELED))
		return RANK_NOT_SYNCED;
	if (k->actor && s->kube)
		return rank_in_kubernetes(s, k, last);
	return last && !s->is_free_play ? RANK_HAS_EVENTS : RANK_IDLE;
}

static bool holds_lock(const struct lock_list *locks, int64_t lease)
{
	for (size_t i = 0; i < locks->locks.n && i < SHOWN_MAX; i++)
		if (locks->locks.v[i].queue[0].lease == lease)
			return true;
	return false;
}

/* In a demo, those that expire first come first.  In free play that order would change all the time. */
static int64_t rank_of_lease(const struct scene *s, const struct lock_list *locks, int64_t id)
{
	const struct lease *lease =
	    s->is_free_play ? NULL : lessor_find(lessor_in_charge(s->w), id);

	if (id == s->touch.lease)
		return RANK_SUBJECT;
	if (marks_lease(s, id))
		return RANK_MARKED;
	if (s->is_free_play && holds_lock(locks, id))
		return RANK_HOLDS_LOCK;
	return lease ? -lease->expiry_ms : RANK_IDLE;
}

struct overview {
	selection_list all;
	struct lock_list locks;
	struct ranking watchers, leases;
	struct lease_life first_lease; /* the highest ranked; valid if there is one */
	int chart;		       /* rows for the past of that lease */
	int rest;		       /* 1 if a row names those that are left out */
	int left;		       /* rows not yet allocated */
};

/* Around a selected watcher or lease come its neighbours, so that the arrows scroll the list. */
static void rank_all(struct overview *o, const struct scene *s)
{
	size_t cursor = 0;

	list_all(&o->all, s, &o->locks);
	while (cursor < o->all.n && !selection_equals(o->all.v[cursor], s->selection))
		cursor++;
	for (size_t i = 0; i < o->all.n; i++) {
		struct selection thing = o->all.v[i];
		bool is_lease = thing.kind == SELECT_LEASE;
		int64_t value = is_lease
				    ? rank_of_lease(s, &o->locks, thing.id)
				    : rank_of_watcher(s, world_watch(s->w, (uint32_t)thing.id));

		if (cursor < o->all.n && value < RANK_MARKED)
			value = -llabs((long long)i - (long long)cursor);
		rank(is_lease ? &o->leases : &o->watchers, thing.id, value);
	}
}

static void overview_free(struct overview *o)
{
	vec_free(&o->all);
	locks_free(&o->locks);
}

/* Its past is of interest once a leader has changed or a checkpoint was written. */
static bool has_eventful_past(const struct scene *s, const struct lease_life *life)
{
	return !s->kube && (lease_life_find(life, LEASE_CHANGE_NEW_LEADER) ||
			    lease_life_find(life, LEASE_CHANGE_LEADER_LOST) ||
			    lease_life_find(life, LEASE_CHANGE_CHECKPOINT));
}

/* With a box for each watcher and two rows for each lease. */
static int rows_in_full(const struct overview *o, const struct scene *s)
{
	int rows = LEASE_ROWS * o->leases.n;

	for (int i = 0; i < o->watchers.n; i++)
		rows += watcher_rows_wanted(s, world_watch(s->w, (uint32_t)o->watchers.v[i].id));
	return rows;
}

struct row_claim watch_overview_claim(const struct scene *s)
{
	scoped(overview) o = {0};
	rank_all(&o, s);
	int marked = o.watchers.marked + o.leases.marked, all = o.watchers.n + o.leases.n;
	bool names_the_rest = all > marked && s->selection.kind;
	struct row_claim claim = {max_int(marked + names_the_rest, 1), all, 0, 0};

	claim.most = rows_in_full(&o, s);
	if (o.leases.n)
		lease_life_read(&o.first_lease, s->p, o.leases.v[0].id);
	claim.most += o.leases.n && has_eventful_past(s, &o.first_lease) ? CHART_ROWS : 0;
	return claim;
}

/* ---- rows ---- */

/* Raises *rows towards `wanted`, if at least `at_least` can be had. */
static void grow(struct overview *o, int *rows, int at_least, int wanted)
{
	int more = clamp_int(wanted - *rows, 0, o->left);

	if (*rows + more < at_least)
		return;
	*rows += more;
	o->left -= more;
}

/* Gives a row each to more watchers and leases, up to these numbers.  If the rows are too few, both kinds
 * get half, and the kind that the step is about gets the odd one. */
static void show_more(struct overview *o, const struct scene *s, int watchers, int leases)
{
	bool leases_first = s->strip.kind == STRIP_LEASE || s->touch.lease || s->kube ||
			    (!o->watchers.marked && s->subject != SUBJECT_WATCH);
	int half = s->kube && s->v->focus != PANE_WATCH ? o->left : (o->left + leases_first) / 2;

	watchers -= o->watchers.shown;
	leases = min_int(leases - o->leases.shown, max_int(half, o->left - watchers));
	watchers = min_int(watchers, o->left - leases);
	o->watchers.shown += watchers;
	o->leases.shown += leases;
	o->left -= watchers + leases;
}

static void select_shown(struct overview *o, const struct scene *s)
{
	enum { NAMES_FROM_ROWS = 3 }; /* in fewer, the title counts the rest */
	size_t rows = (size_t)o->left;
	bool names_the_rest = s->selection.kind || (s->is_free_play && rows >= NAMES_FROM_ROWS);

	show_more(o, s, o->watchers.marked, o->leases.marked);
	o->rest = names_the_rest && o->left && o->all.n > rows;
	o->left -= o->rest;
	show_more(o, s, o->watchers.n, o->leases.n);
	o->watchers.n = o->watchers.shown;
	o->leases.n = o->leases.shown;
}

static void grow_watchers(struct overview *o, const struct scene *s, bool whole)
{
	enum { BOX = 3, BOXES_MAX = 2 };
	int n = whole ? o->watchers.n : min_int(o->watchers.n, BOXES_MAX);

	for (int i = 0; i < n; i++) {
		struct ranked *r = &o->watchers.v[i];
		const struct watch_client *k = world_watch(s->w, (uint32_t)r->id);
		bool has_box = !s->kube || r->rank >= RANK_NOT_SYNCED || s->v->focus == PANE_WATCH;

		if (has_box)
			grow(o, &r->rows, i ? BOX : 2, whole ? watcher_rows_wanted(s, k) : BOX);
	}
}

static void grow_leases(struct overview *o, const struct scene *s)
{
	bool has_room = !s->is_free_play || s->v->subject ||
			o->left + o->leases.n + o->watchers.n >= rows_in_full(o, s) + CHART_ROWS;

	if (o->leases.n && has_room && has_eventful_past(s, &o->first_lease))
		grow(o, &o->chart, CHART_ROWS, CHART_ROWS);
	for (int i = 0; i < o->leases.n; i++)
		grow(o, &o->leases.v[i].rows, LEASE_ROWS, LEASE_ROWS);
}

static int ranked_by_id(const void *a, const void *b)
{
	int64_t x = ((const struct ranked *)a)->id, y = ((const struct ranked *)b)->id;

	return (x > y) - (x < y);
}

static void grow_all(struct overview *o, const struct scene *s)
{
	if (s->subject == SUBJECT_LEASE)
		grow_leases(o, s);
	grow_watchers(o, s, false);
	if (s->subject == SUBJECT_WATCH)
		grow_watchers(o, s, true);
	grow_leases(o, s);
	if (o->chart)
		grow(o, &o->chart, CHART_ROWS + 2, CHART_ROWS + LEVEL_ROWS_MAX);
	grow_watchers(o, s, true);
}

/* In free play everything has its full form, or everything has one row. */
static void allocate(struct overview *o, const struct scene *s)
{
	bool is_tall = s->l.rows >= ROWS_TALL && rows_in_full(o, s) <= o->left;
	bool grows = !s->is_free_play || s->v->zoom || s->v->subject || is_tall;

	select_shown(o, s);
	if (grows)
		grow_all(o, s);
	if (s->is_free_play && !s->v->zoom)
		o->left = 0; /* gaps would come and go */
	qsort(o->watchers.v, (size_t)o->watchers.n, sizeof *o->watchers.v, ranked_by_id);
	qsort(o->leases.v, (size_t)o->leases.n, sizeof *o->leases.v, ranked_by_id);
}

/* ---- drawing ---- */

/* The seconds that a lease had left, along the clock. */
static void draw_chart(const struct scene *s, struct canvas *c, struct rect r,
		       const struct lease_life *life)
{
	int x = layout_right_column(r.w), line = r.y + r.h - 2;
	struct lease_axis axis = lease_axis_for((struct rect){x, r.y, r.w - x - 1, 1}, life, 1);
	bool has_news = life->nchanges && scene_is_new(s, life->changes[0]->event);
	scoped(buf) id = {0};

	draw_lease_axis(c, r.y, &axis);
	if (r.h > CHART_ROWS && axis.now_ms > axis.start_ms)
		draw_lease_level(c, r.y + 1, r.h - CHART_ROWS, &axis, life, STYLE_FRAME3);
	if (draw_lease_line(c, line, &axis, life, STYLE_CHANGED))
		canvas_puts(c, 1, line + 1, STYLE_HINT, "░ no leader");
	draw_lease_changes(c, line + 1, &axis, life, has_news ? STYLE_CHANGED : STYLE_HINT);
	put_lease_id(&id, life->id);
	canvas_printf(c, 1, line, STYLE_HINT,
		      r.w < COLUMNS_STANDARD ? "lease %s" : "lease %s, seconds left", buf_str(&id));
}

/* Spare rows go between the leases. */
static void draw_leases(const struct overview *o, const struct scene *s, struct canvas *c, int y)
{
	int gap = o->leases.n > 1 && o->left >= o->leases.n - 1;
	struct gauge_scale scale = {.locks = &o->locks};
	struct lease_life life;

	for (int i = 0; i < o->leases.n; i++) {
		lease_life_read(&life, s->p, o->leases.v[i].id);
		scale.ttl = life.ttl > scale.ttl ? life.ttl : scale.ttl;
		scale.key =
		    gauge_keys_length(&life) > scale.key ? gauge_keys_length(&life) : scale.key;
		scale.touching =
		    scale.touching || (i + 1 < o->leases.n && o->leases.v[i].rows + gap == 1);
	}
	for (int i = 0; i < o->leases.n; y += o->leases.v[i++].rows) {
		y += i ? gap : 0;
		lease_life_read(&life, s->p, o->leases.v[i].id);
		draw_lease_gauge(s, c, y, o->leases.v[i].rows, &life, &scale);
	}
	if (o->chart)
		draw_chart(s, c, (struct rect){0, y, c->columns, o->chart}, &o->first_lease);
}

static bool has_watcher(const struct scene *s)
{
	for (size_t i = 0; i < s->w->watches.n; i++)
		if (!s->w->watches.v[i].gone)
			return true;
	return false;
}

static bool has_row(const struct ranking *r, int64_t id)
{
	for (int i = 0; i < r->n; i++)
		if (r->v[i].id == id)
			return true;
	return false;
}

static void draw_rest(const struct overview *o, const struct scene *s, struct canvas *c, int y,
		      size_t hidden)
{
	struct rest_row row = rest_begin(s, c, y, hidden, PANE_WATCH);
	scoped(buf) name = {0};

	for (const struct selection *thing = o->all.v; thing < o->all.v + o->all.n; thing++) {
		if (has_row(thing->kind == SELECT_LEASE ? &o->leases : &o->watchers, thing->id))
			continue;
		buf_clear(&name);
		buf_printf(&name, thing->kind == SELECT_LEASE ? "lease %" PRIx64 : "w%" PRIu64,
			   (uint64_t)thing->id);
		if (!rest_name(&row, *thing, buf_bytes(&name)))
			break;
	}
	rest_end(&row, "watch");
}

size_t draw_watch_overview(const struct scene *s, struct canvas *c, struct rect r)
{
	struct overview o = {.left = r.h};
	int y = r.y;

	rank_all(&o, s);
	if (!o.all.n && lists_leases(s))
		canvas_puts(c, 1, y, STYLE_HINT,
			    has_watcher(s) ? "no watch events, no leases"
					   : "no watchers, no leases");
	if (o.leases.n)
		lease_life_read(&o.first_lease, s->p, o.leases.v[0].id);
	allocate(&o, s);
	if (o.left > PADDED_FROM && s->outline.has_fixed_layout && s->l.two_columns) {
		y++;
		o.left--;
	}
	for (int i = 0; i < o.watchers.n; y += o.watchers.v[i++].rows)
		draw_watcher(s, c, y, o.watchers.v[i].rows,
			     world_watch(s->w, (uint32_t)o.watchers.v[i].id));
	int gap = o.watchers.n && o.left > 0;
	size_t hidden = o.all.n - (size_t)(o.watchers.n + o.leases.n);

	o.left -= gap;
	draw_leases(&o, s, c, y + gap);
	if (o.rest)
		draw_rest(&o, s, c, r.y + r.h - 1, hidden);
	overview_free(&o);
	return o.rest ? 0 : hidden;
}
