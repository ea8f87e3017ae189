/* What one successful request did to the log, the store and the leases. */
#include <inttypes.h>

#include "kube/components/api.h"
#include "sim/cluster/trace/compaction.h"
#include "sim/endpoints/proxy/proxy.h"
#include "commands/why/story/sentences.h"

/* ---- writes ---- */

void put_watchers(struct buf *out, const struct deliveries *d)
{
	for (size_t i = 0; i < d->nwatchers; i++)
		buf_printf(out, "%sw%" PRIu32, list_separator(i, d->nwatchers + d->more_watchers),
			   d->watchers[i]);
	if (d->more_watchers)
		buf_puts(out, " and others");
}

static void tell_events_of(struct narrator *n, int64_t revision)
{
	const struct deliveries *d = &n->account->command.deliveries;

	if (!d->events || d->replayed || d->first_revision != revision ||
	    d->last_revision != revision)
		return;
	put_watchers(n->out, d);
	buf_puts(n->out, d->more_watchers || d->events > d->nwatchers ? " got events. "
								      : " got the event. ");
	n->told.events = true;
}

static void put_row(struct buf *out, const struct mvcc *store, const struct row *row)
{
	const struct row *before = mvcc_row_before(store, row);

	if (row_is_tombstone(row))
		buf_puts(out, ", which deletes ");
	else if (row->version == 1)
		buf_puts(out, ", which creates ");
	else
		buf_printf(out, ", which is version %" PRIu32 " of ", row->version);
	why_put_key(out, row_key(row));
	if (row_is_tombstone(row))
		buf_puts(out, " by writing a tombstone");
	if (row_lease(row))
		buf_printf(out, ", attached to lease %" PRIx64, (uint64_t)row_lease(row));
	buf_puts(out, ". ");
	if (!row_is_tombstone(row) && !row_lease(row) && before && row_lease(before))
		buf_printf(out,
			   "A put without --lease detaches the key: it will outlive lease %" PRIx64
			   ". ",
			   (uint64_t)row_lease(before));
}

/* Reads only a few rows, to bound the cost of a frame. */
static bool are_few_tombstones(const struct mvcc *store, uint64_t first, uint64_t end)
{
	enum { ROWS_READ = 100 };
	bool all = end - first <= ROWS_READ;

	for (uint64_t i = first; all && i < end; i++)
		all = row_is_tombstone(mvcc_row(store, i));
	return all;
}

void tell_revision_content(struct narrator *n, const struct mvcc *store, int64_t revision)
{
	uint64_t first = mvcc_row_at_or_after(store, (struct revision){.main = revision});
	uint64_t end = mvcc_row_at_or_after(store, (struct revision){.main = revision + 1});

	if (revision <= store->compact_rev || end == first)
		buf_puts(n->out, ". ");
	else if (end - first == 1)
		put_row(n->out, store, mvcc_row(store, first));
	else
		buf_printf(n->out, ", which %s %" PRIu64 " keys at once. ",
			   are_few_tombstones(store, first, end) ? "deletes" : "changes",
			   end - first);
	if (revision > n->told.revision)
		n->told.revision = revision;
	tell_events_of(n, revision);
}

static void put_quorum_on_disk(struct narrator *n, const struct call *c)
{
	unsigned stored_on = c->progress.stored_on, voters = c->progress.nvoters;

	if (!stored_on || voters < 2 || n->w->cfg.bugs)
		return;
	buf_puts(n->out, " once ");
	put_member_list(n->out, stored_on);
	buf_printf(n->out, " had it on disk (%d of %u),", __builtin_popcount(stored_on), voters);
}

static void tell_write(struct narrator *n, const struct call *c)
{
	int64_t revision = c->response->header.revision;

	put_commit(n->out, c);
	if (!response_changed_store(c->response)) {
		buf_printf(n->out, ", but changed no key: the revision stays %" PRId64 ". ",
			   revision);
		if (c->req->kind == REQ_DELETE_RANGE &&
		    !why_put_range_mistake(n->out, c->req->del.range))
			buf_puts(n->out, "There was no such key to delete. ");
		return;
	}
	if (c->req->kind == REQ_PUT)
		put_quorum_on_disk(n, c);
	buf_printf(n->out, " and became revision %" PRId64, revision);
	tell_revision_content(n, &why_question(n->sh, c).m->store, revision);
}

static void tell_txn(struct narrator *n, const struct call *c)
{
	struct question q = why_question(n->sh, c);

	if (!c->response->txn.succeeded) {
		why_failed_compare(n->out, &q, false);
		buf_puts(n->out, " The else branch ran. ");
	} else if (c->req->txn.ncompares) {
		buf_printf(n->out, "%s held, so the then branch ran. ",
			   c->req->txn.ncompares == 1 ? "The compare" : "All compares");
	}
	if (request_is_write(c->req))
		tell_write(n, c);
	else
		buf_printf(n->out, "It only read, at revision %" PRId64 ", and added no entry. ",
			   c->response->header.revision);
}

static void tell_compaction(struct narrator *n, const struct call *c)
{
	const struct compaction_sample *sample = n->account->compaction.compaction;
	int64_t revision = c->req->compaction.revision;

	if (c->endpoint == ADDRESS_K1 && why_question(n->sh, c).m->store.compact_rev < revision) {
		buf_printf(n->out,
			   "K1 reported success, but did not compact up to revision %" PRId64
			   ": kine keeps its latest %" PRId64 " revisions. ",
			   revision, (int64_t)n->w->cfg.compact_min_retain);
		return;
	}
	put_commit(n->out, c);
	buf_printf(n->out, " and compacted the store at revision %" PRId64, revision);
	if (c->progress.index && sample && sample->revision == revision) {
		int64_t removed = (int64_t)(sample->rows_before - sample->rows_after);

		buf_printf(n->out, ", removing %" PRId64 " row%s", removed, plural(removed));
	}
	buf_puts(n->out, ". Earlier revisions can no longer be read or watched. ");
}

/* ---- reads ---- */

static void put_read_path(struct buf *out, const struct world *w, const struct call *c)
{
	if (proxy_at(w, c->endpoint) && !c->forwarded)
		buf_puts(out, ", from its cache");
	else if (c->at && c->req->range.serializable)
		buf_puts(out, " in its own store, without asking the leader");
	else if (c->at && !w->cfg.bugs)
		buf_puts(out, ", once a quorum had confirmed the leader");
}

/* Only a user who has granted a lease may expect a key to expire. */
static void put_lease_of(struct narrator *n, const struct row *row)
{
	if (row_lease(row))
		buf_printf(n->out, ", attached to lease %" PRIx64, (uint64_t)row_lease(row));
	else if (n->account->leases.newest && !kube_is_on(n->w))
		buf_puts(n->out, ", with no lease");
}

static void tell_found(struct narrator *n, const struct range_request *asked,
		       const struct range_response *found)
{
	if (asked->range.end.n || !found->n) {
		buf_printf(n->out, "It found %" PRId64 " key%s", found->count,
			   plural(found->count));
		if (found->more && asked->limit > 0)
			buf_printf(n->out, ", and returned %zu because of --limit", found->n);
	} else if (!found->kvs[0]->version) { /* kine has no versions */
		buf_printf(n->out, "It found the value from revision %" PRId64,
			   found->kvs[0]->main);
	} else {
		buf_printf(n->out, "It found version %" PRIu32 ", from revision %" PRId64,
			   found->kvs[0]->version, found->kvs[0]->main);
		put_lease_of(n, found->kvs[0]);
	}
	buf_puts(n->out, ". ");
}

static void tell_read(struct narrator *n, const struct call *c)
{
	const struct range_request *asked = &c->req->range;
	const struct range_response *found = &c->response->range;
	struct question q = why_question(n->sh, c);
	bool is_of_past = asked->revision > 0 && asked->revision < c->response->header.revision;

	if (why_cached(n->out, n->w, c) || (c->at && found->count && why_stale(n->out, &q))) {
		buf_putc(n->out, ' ');
		return;
	}
	buf_printf(n->out, "%s read ", address_name(call_address(c)));
	why_put_range(n->out, asked->range);
	buf_printf(n->out, " at %srevision %" PRId64, is_of_past ? "the past " : "",
		   asked->revision > 0 ? asked->revision : c->response->header.revision);
	if (found->count) {
		put_read_path(n->out, n->w, c);
		buf_puts(n->out, ". ");
		tell_found(n, asked, found);
		if (is_of_past)
			buf_puts(n->out, "Old versions stay readable until a compaction. ");
		why_put_meant_revision(n->out, asked->range);
		return;
	}
	buf_puts(n->out, " and found nothing. ");
	int64_t lease = why_nothing(n->out, &q, "reads");

	if (lease)
		n->told.lease = lease;
	buf_putc(n->out, ' ');
}

/* ---- leases ---- */

static void tell_grant(struct narrator *n, const struct call *c)
{
	const struct response *r = c->response;

	if (c->endpoint == ADDRESS_K1) {
		buf_printf(n->out,
			   "kine stores no leases: the ID %" PRIx64 " stands for a TTL of %" PRId64
			   " s. ",
			   (uint64_t)r->grant.id, r->grant.ttl);
		return;
	}
	put_commit(n->out, c);
	buf_printf(n->out, " and created lease %" PRIx64 " with a TTL of %" PRId64 " s",
		   (uint64_t)r->grant.id, r->grant.ttl);
	buf_puts(n->out, r->grant.ttl > c->req->grant.ttl
			     ? ", etcd's minimum for this election timeout. "
			     : ", but no revision. ");
}

static void tell_revoke(struct narrator *n, const struct call *c)
{
	int64_t lease = c->req->revoke.id;
	const struct lease_change *revoke = lease_history_end(&n->account->leases, lease, 0).revoke;

	put_commit(n->out, c);
	buf_printf(n->out, " and revoked lease %" PRIx64, (uint64_t)lease);
	if (!revoke || revoke->entry != c->progress.index) {
		buf_puts(n->out, ". ");
	} else if (!revoke->revision) {
		buf_puts(n->out, ", which had no keys. ");
	} else {
		buf_printf(n->out, ". That made revision %" PRId64, revoke->revision);
		tell_revision_content(n, &why_question(n->sh, c).m->store, revoke->revision);
	}
}

static void tell_missing_lease(struct narrator *n, const struct call *c)
{
	struct question q = why_question(n->sh, c);
	const struct member *leader = world_member(q.w, world_counters_member(q.w));
	int64_t lease = request_lease(c->req);

	if (why_put_former_leader(n->out, &q))
		return;
	if (why_put_lease_end(n->out, n->account, lease, 0))
		n->told.lease = lease;
	else if (leader->cluster == q.m->cluster && lessor_find(&leader->lessor, lease))
		buf_printf(n->out,
			   "The leader did not have lease %" PRIx64 " yet when it responded. ",
			   (uint64_t)lease);
	else
		buf_printf(n->out, "The leader has no lease %" PRIx64 ". ", (uint64_t)lease);
}

/* A renewal clears the lease's checkpoint with a log entry. */
static bool may_have_cleared_checkpoint(const struct narrator *n)
{
	const struct member *m = world_member(n->w, world_counters_member(n->w));

	return n->w->cfg.lease_checkpoint && server_last_index(m) > n->account->command.start_index;
}

static void tell_keep_alive(struct narrator *n, const struct call *c)
{
	if (c->response->keep_alive.ttl <= 0)
		tell_missing_lease(n, c);
	else
		buf_printf(n->out, "The keep-alive renewed lease %" PRIx64 " for %" PRId64 " s%s. ",
			   (uint64_t)c->req->keep_alive.id, c->response->keep_alive.ttl,
			   may_have_cleared_checkpoint(n) ? "" : ", without a log entry");
}

static void tell_time_to_live(struct narrator *n, const struct call *c)
{
	if (!c->response->time_to_live.granted_ttl)
		tell_missing_lease(n, c);
	else
		buf_printf(n->out,
			   "The leader reports %" PRId64 " s for lease %" PRIx64
			   ", rounded down. Only the leader counts a lease down. ",
			   c->response->time_to_live.ttl, (uint64_t)c->req->time_to_live.id);
}

/* ---- the cluster ---- */

static void tell_defrag(struct narrator *n, const struct call *c)
{
	if (proxy_at(n->w, c->endpoint))
		buf_printf(n->out, "The member behind %s", address_name(c->endpoint));
	else
		buf_puts(n->out, address_name(call_address(c)));
	buf_puts(n->out, " rewrote its database file");
	if (c->at && c->response->size_before_defrag)
		buf_printf(n->out, ", from %" PRId64 " to %" PRId64 " bytes",
			   c->response->size_before_defrag, world_member(n->w, c->at)->file_size);
	buf_puts(n->out, ". That adds no entry and no revision. ");
}

static void tell_snapshot(struct narrator *n, const struct call *c)
{
	buf_printf(n->out,
		   "%s sent a copy of its store at revision %" PRId64
		   ". Without --to-host, the file exists only in the simulation. ",
		   address_name(call_address(c)), why_question(n->sh, c).m->store.current_rev);
}

static void tell_other(struct narrator *n, const struct call *c)
{
	const struct member *m = why_question(n->sh, c).m;

	if (c->req->kind == REQ_MOVE_LEADER || tell_administration(n, c))
		return; /* a transfer's effect is an election */
	if (c->progress.index)
		buf_printf(n->out,
			   "Entry %" PRIu64
			   " was committed, but changed no key: the revision stays %" PRId64 ". ",
			   c->progress.index, c->progress.revision_after);
	else
		buf_printf(n->out,
			   "%s responded without a log entry; its store is at revision %" PRId64
			   ". ",
			   address_name(call_address(c)), m->store.current_rev);
}

void tell_result(struct narrator *n, const struct call *c)
{
	static void (*const tellers[REQ_KIND_COUNT])(struct narrator *, const struct call *) = {
	    [REQ_RANGE] = tell_read,
	    [REQ_PUT] = tell_write,
	    [REQ_DELETE_RANGE] = tell_write,
	    [REQ_TXN] = tell_txn,
	    [REQ_COMPACTION] = tell_compaction,
	    [REQ_LEASE_GRANT] = tell_grant,
	    [REQ_LEASE_REVOKE] = tell_revoke,
	    [REQ_LEASE_KEEP_ALIVE] = tell_keep_alive,
	    [REQ_LEASE_TIME_TO_LIVE] = tell_time_to_live,
	    [REQ_DEFRAGMENT] = tell_defrag,
	    [REQ_SNAPSHOT] = tell_snapshot,
	};

	(tellers[c->req->kind] ? tellers[c->req->kind] : tell_other)(n, c);
}
