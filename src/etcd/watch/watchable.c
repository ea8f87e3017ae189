/* The life of a watcher:
 *
 *     added from now on         -> SYNCED
 *     added from the past       -> UNSYNCED
 *     SYNCED, a snapshot came   -> UNSYNCED
 *     UNSYNCED, a round         -> SYNCED      or UNSYNCED again after 1000 revisions
 *     either, its channel full  -> VICTIM      with the response that found no room
 *     VICTIM, room again        -> UNSYNCED    or SYNCED, if nothing happened meanwhile
 *     UNSYNCED, compacted away  -> gone, with a cancellation
 *
 * The rule: a watcher has been told of everything that matches below its min_rev (a victim: but for
 * what waits), and of nothing at or above.
 */
#include "etcd/watch/private.h"

#include "etcd/api/bug.h"

void watchable_init(struct watchable *w, struct heap *h)
{
	*w =
	    (struct watchable){.heap = h, .channel = WATCH_CHANNEL, .batch = WATCH_BATCH_REVISIONS};
}

void watchable_free(struct watchable *w)
{
	for (size_t i = 0; i < w->watchers.n; i++)
		vec_free(&w->watchers.v[i].unread);
	vec_free(&w->watchers);
	idmap_free(&w->places);
	agenda_free(&w->unsynced);
	queue_free(&w->queue);
	queue_free(&w->victims);
	vec_free(&w->matched);
}

void watchable_copy(struct watchable *dst, const struct watchable *src)
{
	*dst = *src;
	vec_copy(&dst->watchers, &src->watchers);
	for (size_t i = 0; i < src->watchers.n; i++)
		vec_copy(&dst->watchers.v[i].unread, &src->watchers.v[i].unread);
	idmap_copy(&dst->places, &src->places);
	agenda_copy(&dst->unsynced, &src->unsynced);
	queue_copy(&dst->queue, &src->queue);
	queue_copy(&dst->victims, &src->victims);
	dst->matched = (id_list){0};
}

/* ---- watchers ---- */

struct watcher *watch_find(const struct watchable *w, uint64_t id)
{
	uint64_t place = idmap_get(&w->places, id);

	return place == IDMAP_NONE ? NULL : &w->watchers.v[place];
}

const struct watcher *watchable_find(const struct watchable *w, uint64_t id)
{
	const struct watcher *x = watch_find(w, id);

	return x && !x->over ? x : NULL;
}

struct watcher *watch_keep(struct watchable *w, struct watcher x)
{
	struct watcher *there = watch_find(w, x.id);

	if (there) { /* the answer to a progress request has opened its channel already */
		x.queued = there->queued;
		x.arrived = there->arrived;
		x.unread = there->unread;
		*there = x;
		return there;
	}
	idmap_set(&w->places, x.id, w->watchers.n);
	vec_push(&w->watchers, x);
	return &w->watchers.v[w->watchers.n - 1];
}

void watch_set_group(struct watchable *w, struct watcher *x, enum watcher_group g)
{
	if (g == WATCHER_UNSYNCED)
		agenda_set(&w->unsynced, x->id, (int64_t)x->seq);
	else
		agenda_remove(&w->unsynced, x->id);
	if (!x->unread.n)
		w->reading_victims += (g == WATCHER_VICTIM) - (size_t)(x->group == WATCHER_VICTIM);
	x->group = g;
}

static struct bytes keep(struct watchable *w, struct bytes s)
{
	return (struct bytes){heap_dup(w->heap, s.p, s.n), s.n};
}

void watch_queue_canceled(struct watchable *w, struct watcher *x, const struct mvcc *m)
{
	watch_queue(w, x,
		    (struct watch_response){.revision = m->current_rev,
					    .compact_revision = m->compact_rev,
					    .canceled = true});
}

void watchable_add(struct watchable *w, const struct mvcc *m, struct watcher spec)
{
	spec.range = (struct key_range){keep(w, spec.range.key), keep(w, spec.range.end)};
	struct watcher *x = watch_keep(w, spec);

	watch_queue(w, x, (struct watch_response){.revision = m->current_rev, .created = true});
	/* Where nothing was compacted that revision is -1, which a watcher may be below too. */
	if (x->start_rev && x->start_rev < m->compact_rev) {
		watch_queue_canceled(w, x, m);
		x->over = true;
		return;
	}
	x->min_rev = x->start_rev > 0 ? x->start_rev : m->current_rev + 1;
	x->seq = w->next_seq++;
	x->quiet = true;
	watch_set_group(w, x, x->min_rev <= m->current_rev ? WATCHER_UNSYNCED : WATCHER_SYNCED);
	range_tree_set(&w->index, w->heap, (struct range_item){.range = x->range, .id = x->id});
}

void watch_end(struct watchable *w, struct watcher *x)
{
	for (size_t i = 0; x->group == WATCHER_VICTIM && i < w->victims.n; i++)
		if (w->victims.v[i].response.watcher == x->id) {
			queue_remove(&w->victims, i);
			break;
		}
	watch_set_group(w, x, WATCHER_SYNCED);
	range_tree_remove(&w->index, w->heap, x->range.key, x->id);
	x->over = true;
}

bool watchable_cancel(struct watchable *w, uint64_t id)
{
	struct watcher *x = watch_find(w, id);

	if (!x)
		return false;
	bool lived = !x->over;
	if (lived)
		watch_end(w, x);
	vec_free(&x->unread);
	*x = w->watchers.v[--w->watchers.n];
	idmap_set(&w->places, x->id, (uint64_t)(x - w->watchers.v));
	idmap_take(&w->places, id);
	return lived;
}

void watchable_restore(struct watchable *w)
{
	for (size_t i = 0; i < w->watchers.n; i++)
		if (w->watchers.v[i].group == WATCHER_SYNCED && !w->watchers.v[i].over)
			watch_set_group(w, &w->watchers.v[i], WATCHER_UNSYNCED);
}

bool watchable_has_unsynced(const struct watchable *w)
{
	return w->unsynced.heap.n > 0;
}

/* ---- events ---- */

void watch_queue_at(struct watchable *w, struct watcher *x, size_t at, struct watch_response r)
{
	r.watcher = x->id;
	x->queued++;
	x->arrived += r.arrived;
	queue_insert(&w->queue, at, r);
}

void watch_queue(struct watchable *w, struct watcher *x, struct watch_response r)
{
	watch_queue_at(w, x, w->queue.n, r);
}

void watchable_take(struct watchable *w)
{
	struct watcher *x = watch_find(w, w->queue.v[0].watcher);

	if (x && x->queued) {
		x->queued--;
		x->arrived -= x->arrived && w->queue.v[0].arrived;
	}
	queue_remove(&w->queue, 0);
}

size_t watchable_channel(const struct watchable *w, uint64_t id)
{
	const struct watcher *x = watch_find(w, id);

	return x ? x->queued + x->unread.n : 0;
}

bool watch_channel_full(const struct watchable *w, const struct watcher *x)
{
	return x->queued + x->unread.n >= w->channel;
}

/* The pair before this change, unless a compaction took it (etcd reads it at mod_revision - 1).
 * A put that creates its key has none, even if its txn has just deleted that key. */
static const struct row *row_previous(const struct mvcc *m, const struct row *r)
{
	const struct row *prev = row_create(r) == r->main ? NULL : mvcc_row_before(m, r);

	while (prev && prev->main == r->main)
		prev = mvcc_row_before(m, prev);
	return prev && !row_is_tombstone(prev) ? prev : NULL;
}

void watch_add_event(const struct watcher *x, const struct mvcc *m, const struct row *r,
		     event_list *events)
{
	if (row_is_tombstone(r) ? x->no_delete : x->no_put)
		return;
	struct event e = {r, x->prev_kv ? row_previous(m, r) : NULL};
	vec_push(events, e);
}

bool watch_queue_events(struct watchable *w, struct watcher *x, int64_t rev, int64_t more_rev,
			const event_list *events)
{
	size_t size = events->n * sizeof *events->v;
	struct watch_response r = {.watcher = x->id,
				   .revision = rev,
				   .replayed = x->group == WATCHER_UNSYNCED,
				   .nevents = events->n};

	if (!events->n)
		return true;
	struct event *own = heap_alloc(w->heap, size);
	memcpy(own, events->v, size);
	r.events = own;
	if (!watch_channel_full(w, x)) {
		watch_queue(w, x, r);
		return true;
	}
	queue_push(&w->victims, ((struct watch_victim){r, more_rev}));
	watch_set_group(w, x, WATCHER_VICTIM);
	return false;
}

/* ---- inside a write ---- */

struct hit {
	struct watcher *watcher;
	size_t change;
};

typedef VEC(struct hit) hit_list;

static int by_watcher(const void *a, const void *b)
{
	const struct hit *x = a, *y = b;

	if (x->watcher != y->watcher)
		return x->watcher->seq < y->watcher->seq ? -1 : 1;
	return (x->change > y->change) - (x->change < y->change);
}

/* All that one watcher gets of the write; returns the place behind its hits. */
static size_t notify_one(struct watchable *w, const struct mvcc *m,
			 const struct row *const *changes, const hit_list *hits, size_t i)
{
	struct watcher *x = hits->v[i].watcher;
	int64_t rev = changes[0]->main;
	event_list events = {0};
	bool wants = x->group == WATCHER_SYNCED &&
		     (rev >= x->min_rev || bug_on(w->bugs, BUG_WATCH_TOO_EARLY));

	for (; i < hits->n && hits->v[i].watcher == x; i++)
		if (wants)
			watch_add_event(x, m, changes[hits->v[i].change], &events);
	if (wants) {
		watch_queue_events(w, x, rev, 0, &events);
		x->min_rev = rev + 1;
	}
	vec_free(&events);
	return i;
}

void watchable_notify(struct watchable *w, const struct mvcc *m, const struct row *const *changes,
		      size_t n)
{
	hit_list hits = {0};

	if (!w->watchers.n)
		return;
	for (size_t i = 0; i < n; i++) {
		w->matched.n = 0;
		range_tree_match(&w->index, row_key(changes[i]), &w->matched);
		for (size_t k = 0; k < w->matched.n; k++)
			vec_push(&hits, (struct hit){watch_find(w, w->matched.v[k]), i});
	}
	if (hits.n > 1)
		qsort(hits.v, hits.n, sizeof *hits.v, by_watcher);
	for (size_t i = 0; i < hits.n;)
		i = notify_one(w, m, changes, &hits, i);
	vec_free(&hits);
}
