/* The effects of a step that its response does not show, such as a stale read or an expiry. */
#include <inttypes.h>

#include "sim/cluster/sim.h"
#include "tui/model/lease_life.h"
#include "tui/model/watch_status.h"
#include "tui/panes/story/commentary.h"

static int64_t revision_of(const struct world *w, unsigned member)
{
	return world_member(w, member)->store.current_rev;
}

static bool lags(const struct world *w, unsigned member)
{
	return member && member <= w->nmembers &&
	       revision_of(w, member) < revision_of(w, world_counters_member(w));
}

/* The response to the step's request, if that is of this kind and succeeded; else NULL. */
static const struct response *success_of(const struct scene *s, enum request_kind kind)
{
	const struct call *c = s->call;

	return c && c->req->kind == kind && c->response && !c->response->error ? c->response : NULL;
}

static void put_stale_read(const struct scene *s, struct buf *out)
{
	if (success_of(s, REQ_RANGE) && s->call->req->range.serializable && lags(s->w, s->call->at))
		buf_printf(out,
			   "This read is stale: S%u is at revision %" PRId64
			   ", the cluster at %" PRId64 ". ",
			   s->call->at, revision_of(s->w, s->call->at),
			   revision_of(s->w, world_counters_member(s->w)));
}

static void put_raised_ttl(const struct scene *s, struct buf *out)
{
	const struct response *r = success_of(s, REQ_LEASE_GRANT);

	if (r && r->grant.ttl > s->call->req->grant.ttl)
		buf_printf(out,
			   "etcd raised the TTL to its minimum of %" PRId64
			   " s, which depends on the election timeout. ",
			   r->grant.ttl);
}

static void put_rounded_ttl(const struct scene *s, struct buf *out)
{
	const struct response *r = success_of(s, REQ_LEASE_TIME_TO_LIVE);

	if (r && r->time_to_live.ttl >= 0)
		buf_puts(out, "etcd rounds the remaining TTL down, and pane 3 rounds it up. ");
}

static void put_detached_key(const struct scene *s, struct buf *out)
{
	if (!success_of(s, REQ_PUT) || !s->touch.nrows || s->touch.rows[0].kind != TOUCH_WRITTEN)
		return;
	const struct row *row = s->touch.rows[0].row;
	const struct row *before = mvcc_row_before(&scene_store_member(s)->store, row);

	if (before && row_lease(before) && !row_lease(row))
		buf_printf(out,
			   "A put without --lease detaches the key: it will outlive lease %" PRIx64
			   ". ",
			   (uint64_t)row_lease(before));
}

static void put_expiry(const struct scene *s, struct buf *out, int64_t lease)
{
	struct lease_life life;

	lease_life_read(&life, s->p, lease);
	buf_printf(out, "Lease %" PRIx64 " expired", (uint64_t)lease);
	if (life.nkeys > 1)
		buf_printf(out, ", and its %zu keys were deleted in one revision", life.nkeys);
	else if (life.nkeys)
		buf_puts(out, ", and its key was deleted");
	else if (life.deleted_nothing)
		buf_puts(out, ". It had no keys, so nothing was deleted");
	buf_puts(out, ". ");
}

static void put_expiries(const struct scene *s, struct buf *out)
{
	const struct trace *t = player_trace(s->p);
	int64_t lease = 0;
	size_t n = 0;

	for (uint64_t i = 0; !s->kube && (i = next_ended_lease(s, i)); i++) {
		const struct trace_record *r = trace_get(t, i);

		if (r->lease.expired && r->lease.id != lease) {
			lease = r->lease.id;
			n++;
		}
	}
	if (n == 1)
		put_expiry(s, out, lease);
	else if (n)
		buf_puts(out,
			 "Several leases expired, and any keys attached to them were deleted. ");
}

static void put_resumed(const struct scene *s, struct buf *out, const struct trace_record *r)
{
	const struct watch_client *k = world_watch(s->w, r->watch.watcher);

	if (k && k->state == WATCH_IS_CANCELED && k->cancel_compact > r->watch.revision)
		buf_printf(out,
			   "w%" PRIu32 " is canceled: it needs revision %" PRId64
			   ", which has been compacted. ",
			   r->watch.watcher, r->watch.revision);
	else
		buf_printf(out, "w%" PRIu32 " resumes from revision %" PRId64 ". ",
			   r->watch.watcher, r->watch.revision);
}

/* The last record of each kind. */
static void put_records(const struct scene *s, struct buf *out)
{
	const struct trace *t = player_trace(s->p);
	unsigned kinds_seen = 0;

	for (uint64_t i = t ? t->end : 0; i > (t ? t->first : 0) && i > s->mark.ntrace; i--) {
		const struct trace_record *r = trace_get(t, i - 1);

		if (kinds_seen >> r->kind & 1)
			continue;
		if (r->kind == TRACE_TRUNCATE)
			buf_printf(out, "S%u replaced its entry %" PRIu64 " with the leader's. ",
				   r->member, r->entries.first);
		else if (r->kind == TRACE_WATCH && r->watch.news == WATCH_RESUMED)
			put_resumed(s, out, r);
		else
			continue;
		kinds_seen |= 1U << r->kind;
	}
}

static void put_restarted_leases(const struct scene *s, struct buf *out)
{
	int64_t lease = s->kube ? 0 : lease_next_to_expire(s->w);
	struct lease_life life;

	if (!lease)
		return;
	lease_life_read(&life, s->p, lease);
	const struct lease_change *change = lease_life_find(&life, LEASE_CHANGE_NEW_LEADER);
	if (change && scene_is_new(s, change->event))
		buf_printf(
		    out, "A new leader restarts each lease at its %s, plus one election timeout. ",
		    s->w->cfg.lease_checkpoint ? "checkpoint or full TTL" : "full TTL");
}

static void put_lagging_watcher(const struct scene *s, struct buf *out)
{
	enum { WATCHERS_READ = 32 }; /* bounds the cost of a frame */

	if (s->kube || sim_under_way(s->w) || sim_pending(s->w))
		return;
	for (size_t i = 0; i < s->w->watches.n && i < WATCHERS_READ; i++) {
		const struct watch_client *k = &s->w->watches.v[i];

		if (k->gone || !lags(s->w, k->at) || watch_phase_of(s->w, k) != PHASE_SYNCED ||
		    !watch_backlog(s->w, k).events)
			continue;
		buf_printf(out,
			   "w%u is synced with S%u, which lags at revision %" PRId64
			   ": it has neither the new events nor, so far, an error. ",
			   k->number, k->at, revision_of(s->w, k->at));
		return;
	}
}

bool commentary_put_side_effects(const struct scene *s, struct buf *out)
{
	size_t before = out->n;

	put_stale_read(s, out);
	put_raised_ttl(s, out);
	put_rounded_ttl(s, out);
	put_detached_key(s, out);
	put_restarted_leases(s, out);
	put_expiries(s, out);
	put_records(s, out);
	put_lagging_watcher(s, out);
	return out->n > before;
}
