/* What reaches a watcher's client, and what it makes of it: events, the news that it is there, that
 * it is over, or how far it is.  A client that is stalled leaves all of it in the member's channel.
 */
#include "sim/cluster/private.h"

static void told_created(struct world *w, struct watch_client *c, const struct member *m,
			 int64_t header)
{
	const struct watcher *at = m ? watchable_find(&m->watchable, c->stream) : NULL;

	if (m && (!member_alive(m) || (!at && c->waits_for_leader)))
		c->state = WATCH_WAITING; /* it has died since, and may have started again */
	else
		c->state = at && at->group != WATCHER_SYNCED ? WATCH_REPLAYING : WATCH_LIVE;
	if (c->state == WATCH_REPLAYING)
		vec_push(&w->index.replaying, c->number);
	observe_watch(w, c, c->told_created ? WATCH_RESUMED : WATCH_CREATED, c->from);
	if (c->told_created)
		return;
	c->told_created = true;
	watch_client_tell(w, (struct watch_note){.watcher = c->number,
						 .kind = NOTE_CREATED,
						 .revision = c->from,
						 .header = header});
	if (c->informer)
		watch_client_tell(w, (struct watch_note){.watcher = c->number,
							 .kind = NOTE_LISTED,
							 .revision = c->listed_rev,
							 .count = c->listed_count});
}

static void got(struct world *w, struct watch_client *c, const struct event *e,
		const struct watch_response *r, bool continues)
{
	if (!c->nevents++)
		c->first_seen = e->row->main;
	if (c->informer)
		informer_update_cache(c, e->row);
	observe_event(w, c, e, r->replayed);
	watch_client_tell(w, (struct watch_note){.watcher = c->number,
						 .kind = NOTE_EVENT,
						 .event = *e,
						 .header = r->revision,
						 .continues = continues});
}

/* Everything it missed has been sent and received: from here on it is live. */
static void live_if_synced(struct world *w, struct watch_client *c, struct member *m)
{
	if (c->state != WATCH_REPLAYING)
		return;
	const struct watcher *at = watchable_find(&m->watchable, c->stream);
	if (!at || at->group != WATCHER_SYNCED || at->queued || (c->stalled && at->unread.n))
		return;
	if (w->faulty && watch_client_is_under_way(w, c->stream))
		return;
	c->state = WATCH_LIVE;
	observe_watch(w, c, WATCH_SYNCED, 0);
}

void watch_client_synced(struct world *w, struct member *m)
{
	id_list *replaying = &w->index.replaying;
	size_t left = 0;

	ids_sort(replaying);
	for (size_t i = 0; i < replaying->n; i++) {
		struct watch_client *c = watch_client_named(w, (uint32_t)replaying->v[i]);
		if (!c->gone && c->at == m->number)
			live_if_synced(w, c, m);
		if (!c->gone && c->state == WATCH_REPLAYING)
			replaying->v[left++] = c->number;
	}
	replaying->n = left;
}

static bool misses_delete(const struct watcher *x, const struct mvcc *store)
{
	if (x->no_delete || x->min_rev != store->compact_rev)
		return false;
	for (size_t i = 0; i < store->nlost_deletes; i++)
		if (key_range_has(x->range, store->lost_deletes[i]))
			return true;
	return false;
}

static void note_lost_delete(const struct world *w, struct watch_client *c, int64_t revision)
{
	if (c->seen >= revision || c->lost_delete.revision == revision)
		return;
	c->lost_delete.revision = revision;
	c->lost_delete.event = w->events;
}

void watch_client_note_missed_deletes(struct world *w, const struct member *m)
{
	const struct agenda *unsynced = &m->watchable.unsynced;

	for (size_t i = 0; m->store.nlost_deletes && i < unsynced->heap.n; i++) {
		uint64_t stream = unsynced->heap.v[i].id;
		struct watch_client *c = watch_client_of_stream(w, stream);
		if (!c || !misses_delete(watchable_find(&m->watchable, stream), &m->store))
			continue;
		c->missed_delete = true;
		note_lost_delete(w, c, m->store.compact_rev);
	}
}

/* Should the client not have got what begins at this revision? */
static void note_fault(const struct world *w, struct watch_client *c, int64_t rev)
{
	bool is_reported = c->repeats && rev <= c->seen;

	if (rev < c->asked_rev)
		c->got_early |= !bug_on(w->cfg.bugs, BUG_WATCH_TOO_EARLY);
	else if (is_reported && rev > c->last_event)
		c->got_late = true;
	else if (is_reported && c->nevents)
		c->got_twice = true;
	else if (is_reported)
		c->got_old = true;
}

/* The events of a fragmented response count only when its last fragment has arrived (clientv3:
 * watch.go). */
static void got_events(struct world *w, struct watch_client *c, const struct watch_response *r)
{
	for (size_t i = 0; i < r->nevents; i++)
		vec_push(&c->parts, &r->events[i]);
	if (r->fragment) {
		watch_client_tell(w, (struct watch_note){.watcher = c->number,
							 .kind = NOTE_FRAGMENT,
							 .count = r->nevents});
		return;
	}
	if (c->parts.n)
		note_fault(w, c, c->parts.v[0]->row->main);
	for (size_t i = 0; i < c->parts.n; i++)
		got(w, c, c->parts.v[i], r, i > 0);
	if (c->parts.n) {
		c->seen = c->last_event = c->parts.v[c->parts.n - 1]->row->main;
		c->repeats = false;
	}
	c->parts.n = 0;
}

static void got_progress(struct world *w, struct watch_client *c, const struct watch_response *r)
{
	int64_t rev = r->revision;

	if (rev >= c->seen) {
		c->seen = rev;
		c->repeats = r->unsure;
	}
	c->nprogress++;
	observe_progress(w, c, rev);
	watch_client_tell(w, (struct watch_note){.watcher = c->number,
						 .kind = NOTE_PROGRESS,
						 .revision = rev,
						 .unsure = r->unsure});
}

void watch_client_take(struct world *w, struct watch_client *c, struct member *m,
		       const struct watch_response *r)
{
	watch_client_changed(w, c);
	if (r->created)
		told_created(w, c, m, r->revision);
	if (r->progress)
		got_progress(w, c, r);
	got_events(w, c, r);
	live_if_synced(w, c, m);
	if (r->canceled)
		watch_client_cancel(w, c, r->compact_revision ? ERR_COMPACTED : ERR_CANCELED,
				    r->compact_revision);
}
