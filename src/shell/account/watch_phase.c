#include "shell/account/watch_phase.h"
#include "sim/cluster/client/endpoint.h"
#include "sim/cluster/client/obstacle.h"
#include "sim/endpoints/proxy/proxy.h"

#include <inttypes.h>

enum { BACKLOG_ROWS_READ = 1000 };

const struct watcher *watch_served(const struct world *w, const struct watch_client *k)
{
	return k->at && k->at <= w->nmembers
		   ? watchable_find(&world_member(w, k->at)->watchable, k->stream)
		   : NULL;
}

const struct watch_client *watch_source(const struct world *w, const struct watch_client *k)
{
	const struct watch_client *upstream = proxy_upstream(w, k);

	return upstream ? upstream : k;
}

/* Whether the stream is open, but no event can come: its member is paused, the link from it is cut, or its proxy has lost it. */
static bool is_silent(const struct world *w, const struct watch_client *k)
{
	const struct watch_client *source = watch_source(w, k);
	unsigned at = source->at;

	return (source->state == WATCH_WAITING && source->told_created) ||
	       (at && (world_member(w, at)->condition == MEMBER_PAUSED || w->cut[at][LINK_CLIENT]));
}

enum watch_phase watch_phase_of(const struct world *w, const struct watch_client *k)
{
	if (k->state == WATCH_IS_CUT)
		return PHASE_CUT;
	if (k->state == WATCH_IS_CANCELED || (k->list_call && k->cancel_compact))
		return PHASE_CANCELED;
	if (k->state == WATCH_WAITING)
		return PHASE_CONNECTING;

	const struct watcher *served = watch_served(w, k);
	if (served && served->group == WATCHER_VICTIM)
		return PHASE_VICTIM;
	if (k->stalled)
		return PHASE_STALLED;
	if (k->state == WATCH_REPLAYING || (served && served->group == WATCHER_UNSYNCED))
		return PHASE_UNSYNCED;
	if (k->at && k->at <= w->nmembers && !served &&
	    watch_next_revision(k) < world_member(w, k->at)->store.compact_rev)
		return PHASE_UNSYNCED; /* its cancellation is in flight */
	return is_silent(w, k) ? PHASE_CONNECTING : PHASE_SYNCED;
}

const char *watch_phase_name(enum watch_phase phase)
{
	static const char *const names[] = {
	    [PHASE_SYNCED] = "synced",	   [PHASE_CONNECTING] = "waiting",
	    [PHASE_UNSYNCED] = "UNSYNCED", [PHASE_VICTIM] = "VICTIM",
	    [PHASE_STALLED] = "STALLED",   [PHASE_CUT] = "CUT",
	    [PHASE_CANCELED] = "CANCELED",
	};

	return names[phase];
}

bool watch_wants(const struct watch_client *k, struct bytes key, bool deleted)
{
	return key_range_has(k->range, key) && !(deleted ? k->no_delete : k->no_put);
}

struct backlog watch_backlog(const struct world *w, const struct watch_client *k)
{
	const struct mvcc *store = &world_member(w, world_counters_member(w))->store;
	uint64_t first =
	    mvcc_row_at_or_after(store, (struct revision){.main = watch_next_revision(k)});
	uint64_t i = first, end = mvcc_row_count(store);
	unsigned events = 0;

	for (; i < end && i - first < BACKLOG_ROWS_READ; i++) {
		const struct row *row = mvcc_row(store, i);
		events += watch_wants(k, row_key(row), row_is_tombstone(row));
	}
	return (struct backlog){events, i < end};
}

/* For a watch on a member.  The store cannot tell which deletes a compaction has removed. */
static bool may_lack_event(const struct world *w, const struct watch_client *k)
{
	int64_t compacted = world_member(w, world_counters_member(w))->store.compact_rev;

	return world_member(w, k->at)->store.current_rev < compacted || watch_backlog(w, k).events;
}

unsigned watch_lagging_member(const struct world *w, const struct watch_client *k)
{
	const struct watch_client *source = watch_source(w, k);
	int64_t newest = world_member(w, world_counters_member(w))->store.current_rev;

	if (!source->at || world_member(w, source->at)->store.current_rev >= newest)
		return 0;
	return may_lack_event(w, source) ? source->at : 0;
}

bool watch_is_held(const struct world *w, const struct watch_client *k)
{
	const struct watch_client *source = watch_source(w, k);
	enum obstacle_kind kind = source->at ? watch_obstacle(w, source).kind : OBSTACLE_NONE;

	/* In any write, a member is behind between the commit and its apply. */
	return kind && kind != OBSTACLE_BEHIND && may_lack_event(w, source);
}

/* Returns false, and appends nothing, if the watcher lacks no event. */
static bool put_backlog(struct buf *out, const struct world *w, const struct watch_client *k)
{
	struct backlog backlog = watch_backlog(w, k);

	if (backlog.events)
		buf_printf(out, ", %u%s behind", backlog.events, backlog.partial ? "+" : "");
	return backlog.events > 0;
}

void watch_put_status(struct buf *out, const struct world *w, const struct watch_client *k)
{
	const struct world *backend = endpoint_backend(w, k->endpoint);
	const struct mvcc *store = &world_member(backend, world_counters_member(backend))->store;
	enum watch_phase phase = watch_phase_of(w, k);
	int64_t next = watch_next_revision(k);
	unsigned lagging = phase == PHASE_SYNCED ? watch_lagging_member(w, k) : 0;

	buf_puts(out, watch_phase_name(phase));
	if (phase == PHASE_CANCELED) {
		const char *reason = error_text(k->cancel_reason), *last = strrchr(reason, ':');
		buf_printf(out, ": %s", k->cancel_compact ? "compacted" : last ? last + 2 : reason);
	} else if (lagging && watch_is_held(w, k)) {
		buf_printf(out, ", S%u lags", lagging);
	} else if (phase != PHASE_SYNCED && next > 0 && next < store->compact_rev) {
		buf_printf(out, ", needs %" PRId64, next);
	} else if ((phase == PHASE_SYNCED || next <= 0 || !put_backlog(out, backend, k)) &&
		   k->seen) {
		buf_printf(out, ", seen %" PRId64, k->seen);
	}
}
