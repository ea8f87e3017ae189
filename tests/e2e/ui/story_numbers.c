#include "story_numbers.h"

#include <string.h>

#include "base/minmax.h"
#include "claim.h"

/* ---- requests ---- */

static bool is_success(const struct trace_record *r, enum request_kind kind)
{
	return r->reply.req->kind == kind && !r->reply.response->error;
}

static bool is_range_with_count(const struct claim *c, const struct trace_record *r)
{
	return is_success(r, REQ_RANGE) && r->reply.response->range.count == c->n[1];
}

static bool read_found_keys(const struct claim *c)
{
	return claim_find_record(c, IN_COMMAND, TRACE_REPLY, is_range_with_count);
}

/* Captures: key, its mod revision, the compared number.  The else branches of these sessions only read. */
static bool is_failed_compare(const struct claim *c, const struct trace_record *r)
{
	if (!is_success(r, REQ_TXN) || r->reply.response->txn.succeeded)
		return false;
	const struct compare *compare = r->reply.req->txn.compares;
	const struct row *row = mvcc_get(&newest(c->w)->store, bytes_of(c->text[1]),
					 r->reply.response->header.revision);

	return bytes_is(compare->range.key, c->text[1]) && c->n[2] == (row ? row->main : 0) &&
	       c->n[3] == compare->number;
}

static bool compare_failed(const struct claim *c)
{
	return claim_find_record(c, IN_COMMAND, TRACE_REPLY, is_failed_compare);
}

static bool is_compacted_request(const struct claim *c, const struct trace_record *r)
{
	const struct request *req = r->reply.req;

	return r->reply.response->error == ERR_COMPACTED &&
	       c->n[1] == (req->kind == REQ_RANGE ? req->range.revision : req->compaction.revision);
}

static bool asked_for_compacted_revision(const struct claim *c)
{
	return claim_find_record(c, IN_COMMAND, TRACE_REPLY, is_compacted_request);
}

/* etcd: ReqTimeout in server/config/config.go. */
static bool is_request_timeout(const struct claim *c)
{
	return c->n[1] == 5 + 2 * c->w->cfg.election_ms / 1000;
}

/* ---- the log and the store ---- */

static bool is_apply_of_revision(const struct claim *c, const struct trace_record *r)
{
	return r->apply.index == (uint64_t)c->n[1] && r->apply.revision_after == c->n[2] &&
	       r->apply.revision_before < c->n[2];
}

static bool entry_made_revision(const struct claim *c)
{
	return claim_find_record(c, IN_SESSION, TRACE_APPLY, is_apply_of_revision);
}

static bool is_failure_of_entry(const struct claim *c, const struct trace_record *r)
{
	const struct entry *e = applied_entry(c->w, (uint64_t)c->n[1]);

	return e && e->payload && r->reply.call == e->payload->call && r->reply.response->error;
}

/* Captures: entry, the time from its request's failure to its apply. */
static bool is_late_apply(const struct claim *c, const struct trace_record *r)
{
	if (r->apply.index != (uint64_t)c->n[1])
		return false;
	const struct trace_record *failure =
	    claim_find_record(c, IN_SESSION, TRACE_REPLY, is_failure_of_entry);

	return failure && r->ms - failure->ms == milliseconds(c, 2);
}

static bool was_applied_after(const struct claim *c)
{
	return claim_find_record(c, IN_SESSION, TRACE_APPLY, is_late_apply);
}

static bool entry_has_term(const struct claim *c)
{
	const struct entry *e = server_entry(newest(c->w), (uint64_t)c->n[1]);

	return e && e->term == (uint64_t)c->n[2];
}

/* Captures: the members that have the entry, their count, the voters, the quorum. */
static bool counts_holders(const struct claim *c)
{
	int64_t named = 0;

	for (const char *p = c->text[1]; *p; p++)
		named += *p == 'S';
	return c->n[2] == named && c->n[3] == server_conf(newest(c->w))->nvoters &&
	       c->n[4] == c->n[3] / 2 + 1;
}

static bool precedes_tombstone_in(const struct mvcc *store, int64_t revision)
{
	uint64_t i = mvcc_row_at_or_after(store, (struct revision){.main = revision + 1});

	return revision >= store->compact_rev && i < mvcc_row_count(store) &&
	       row_is_tombstone(mvcc_row(store, i));
}

/* The member that served a serializable read may have missed a compaction. */
static bool is_read_before_compaction(const struct claim *c, const struct trace_record *r)
{
	return is_success(r, REQ_RANGE) && r->reply.req->range.serializable && r->member &&
	       precedes_tombstone_in(&world_member(c->w, r->member)->store, c->n[1]);
}

static bool precedes_tombstone(const struct claim *c)
{
	return precedes_tombstone_in(&newest(c->w)->store, c->n[1]) ||
	       claim_find_record(c, IN_COMMAND, TRACE_REPLY, is_read_before_compaction);
}

static bool is_compaction(const struct claim *c, const struct trace_record *r)
{
	return r->ms == milliseconds(c, 1);
}

static bool compacted_at(const struct claim *c)
{
	return claim_find_record(c, IN_SESSION, TRACE_COMPACTION, is_compaction);
}

/* ---- members and faults ---- */

static bool time_passed(const struct claim *c)
{
	return milliseconds(c, 1) == c->w->now_ms - c->f->before->now_ms;
}

static bool counts_voters(const struct claim *c)
{
	return c->n[1] == server_conf(newest(c->w))->nvoters;
}

static bool all_await_fsync(const struct claim *c)
{
	for (const char *p = strchr(c->text[1], 'S'); p; p = strchr(p + 1, 'S'))
		if (!server_awaits_fsync(world_member(c->w, (unsigned)(p[1] - '0'))))
			return false;
	return true;
}

static bool disk_has_delay(const struct claim *c)
{
	return member(c, 1)->disk.delay_ms == c->n[2];
}

static bool clock_has_skew(const struct claim *c)
{
	return member(c, 1)->clock.rate_ppm == (100 + c->n[2]) * (CLOCK_RIGHT / 100);
}

/* Captures: "client " or nothing, member, kind, amount. */
static bool links_have_setting(const struct claim *c)
{
	for (unsigned end = 0; end <= c->w->nmembers; end++) {
		const struct link *l = &c->w->link[c->n[2]][end];
		bool is_named = c->text[1][0] ? end == LINK_CLIENT : end && end != c->n[2];

		if (is_named && c->n[4] != (strcmp(c->text[3], "loss") ? l->delay_ms : l->loss))
			return false;
	}
	return true;
}

/* ---- leases ---- */

/* A sentence that begins with "It" may be about any lease. */
static bool is_subject(const struct claim *c, int64_t lease)
{
	const struct bytes noun = BYTES("Lease ");

	return !bytes_starts(bytes_of(c->sentence), noun) ||
	       lease == strtoll(c->sentence + noun.n, NULL, 16);
}

static bool is_lease_news(const struct claim *c, const struct trace_record *r, enum lease_news news)
{
	return r->lease.news == news && is_subject(c, r->lease.id);
}

static bool applies_at(const struct claim *c, const struct trace_record *r, enum request_kind kind)
{
	const struct proposal *p = r->apply.entry ? r->apply.entry->payload : NULL;

	return p && p->req->kind == kind && is_subject(c, request_lease(p->req)) &&
	       r->ms == milliseconds(c, 1);
}

static bool is_grant_at(const struct claim *c, const struct trace_record *r)
{
	return applies_at(c, r, REQ_LEASE_GRANT);
}

static bool was_granted_at(const struct claim *c)
{
	return claim_find_record(c, IN_SESSION, TRACE_APPLY, is_grant_at);
}

static bool is_renewal_at(const struct claim *c, const struct trace_record *r)
{
	return is_lease_news(c, r, LEASE_RENEWED) && r->ms == milliseconds(c, 1) &&
	       (!c->n[3] || r->member == c->n[3]);
}

static bool was_renewed_at(const struct claim *c)
{
	return claim_find_record(c, IN_SESSION, TRACE_LEASE, is_renewal_at);
}

static bool is_promotion_at(const struct claim *c, const struct trace_record *r)
{
	return r->lease.news == LEASE_PROMOTED && r->member == c->n[1] &&
	       r->ms == milliseconds(c, 2);
}

static bool was_promoted_at(const struct claim *c)
{
	return claim_find_record(c, IN_SESSION, TRACE_LEASE, is_promotion_at);
}

static bool is_expiry_at(const struct claim *c, const struct trace_record *r)
{
	return is_lease_news(c, r, LEASE_EXPIRED) && (!c->n[2] || r->member == c->n[2]) &&
	       r->ms == milliseconds(c, 3);
}

static bool expired_at(const struct claim *c)
{
	return claim_find_record(c, IN_SESSION, TRACE_LEASE, is_expiry_at);
}

static bool is_revoke_at(const struct claim *c, const struct trace_record *r)
{
	return applies_at(c, r, REQ_LEASE_REVOKE);
}

static bool was_revoked_at(const struct claim *c)
{
	return claim_find_record(c, IN_SESSION, TRACE_APPLY, is_revoke_at);
}

static bool is_renewal_with_ttl(const struct claim *c, const struct trace_record *r)
{
	return is_success(r, REQ_LEASE_KEEP_ALIVE) && r->reply.req->keep_alive.id == hex(c, 1) &&
	       r->reply.response->keep_alive.ttl == c->n[2];
}

static bool was_renewed_for(const struct claim *c)
{
	return claim_find_record(c, IN_COMMAND, TRACE_REPLY, is_renewal_with_ttl);
}

static bool is_report_of_ttl(const struct claim *c, const struct trace_record *r)
{
	return is_success(r, REQ_LEASE_TIME_TO_LIVE) &&
	       r->reply.response->time_to_live.ttl == c->n[1];
}

static bool reported_ttl(const struct claim *c)
{
	return claim_find_record(c, IN_COMMAND, TRACE_REPLY, is_report_of_ttl);
}

static int64_t seconds_up(int64_t ms)
{
	return (ms + 999) / 1000;
}

/* Captures: lease, in 3 the seconds on the counting member's clock, and in 5 those of `wait`. */
static bool lease_has_left(const struct claim *c)
{
	const struct member *m = world_member(c->w, world_counters_member(c->w));
	const struct lease *lease = lessor_find(&m->lessor, hex(c, 1));

	if (!lease || c->n[3] != seconds_up(lease->expiry_ms - server_clock_ms(m, c->w->now_ms)))
		return false;
	return !c->text[4][0] ||
	       c->n[5] == seconds_up(clock_world_ms(&m->clock, lease->expiry_ms) - c->w->now_ms);
}

static bool is_failed_renewal(const struct claim *c, const struct trace_record *r)
{
	return r->reply.req->kind == REQ_LEASE_KEEP_ALIVE &&
	       r->reply.req->keep_alive.id == hex(c, 2) &&
	       (r->reply.response->error || r->reply.response->keep_alive.ttl <= 0);
}

static bool lease_was_lost(const struct claim *c)
{
	return !lease_in(c->w, hex(c, 2)) ||
	       claim_find_record(c, IN_SESSION, TRACE_REPLY, is_failed_renewal);
}

static bool is_present(const struct claim *c, int64_t lease)
{
	return lease_in(c->w, lease) != NULL;
}

static bool all_are_present(const struct claim *c)
{
	return claim_each_lease(c, 1, is_present);
}

static bool is_gone(const struct claim *c, int64_t lease)
{
	return lease < c->w->next_lease && !lease_in(c->w, lease);
}

static bool all_are_gone(const struct claim *c)
{
	return claim_each_lease(c, 1, is_gone);
}

static bool lease_is_gone(const struct claim *c)
{
	return is_gone(c, hex(c, 1));
}

static bool revision_has_lease(const struct claim *c)
{
	const struct mvcc *store = &newest(c->w)->store;
	uint64_t i = mvcc_row_at_or_after(store, (struct revision){.main = c->n[1]});

	return i < mvcc_row_count(store) && row_lease(mvcc_row(store, i)) == hex(c, 2);
}

static bool key_was_detached(const struct claim *c)
{
	const struct mvcc *store = &newest(c->w)->store;

	for (uint64_t i = mvcc_row_count(store); i-- > 0;) {
		const struct row *row = mvcc_row(store, i), *old = mvcc_row_before(store, row);

		if (old && row_lease(old) == hex(c, 1) && !row_lease(row) &&
		    !row_is_tombstone(row) && claim_revision_is_new(c, row->main))
			return true;
	}
	return false;
}

/* ---- watchers ---- */

/* Captures: count, first revision, and in 4 the last, if that differs. */
static bool watchers_got_events(const struct claim *c)
{
	const struct trace *trace = c->w->trace;
	int64_t count = 0, first = INT64_MAX, last = 0;

	for (uint64_t i = c->f->before->ntrace; i < trace->end; i++) {
		const struct trace_record *r = trace_get(trace, i);

		if (r->kind != TRACE_EVENT)
			continue;
		count++;
		first = min_i64(first, r->delivery.revision);
		last = max_i64(last, r->delivery.revision);
	}
	return c->n[1] == count && c->n[2] == first && last == (c->n[4] ? c->n[4] : first);
}

static const struct watch_client *watcher(const struct claim *c)
{
	return world_watch(c->w, (uint32_t)c->n[1]);
}

static bool is_resume(const struct claim *c, const struct trace_record *r)
{
	return r->watch.news == WATCH_RESUMED && r->watch.watcher == c->n[1] &&
	       r->member == c->n[2] && r->watch.revision == c->n[3];
}

static bool resumed_from(const struct claim *c)
{
	return claim_find_record(c, IN_COMMAND, TRACE_WATCH, is_resume);
}

/* Without --rev, a watch starts after its member's revision. */
static bool watches_from(const struct claim *c)
{
	const struct watch_client *k = watcher(c);

	return c->n[2] == (k->from > 0 ? k->from : k->seen + 1) &&
	       (k->asked_rev || c->n[2] <= world_member(c->w, k->at)->store.current_rev + 1);
}

static bool is_any_resume(const struct claim *, const struct trace_record *r)
{
	return r->watch.news == WATCH_RESUMED;
}

/* The sentence before has named the watcher that resumed last.  A watcher that was waiting for a leader
 * had no member to leave. */
static bool others_reconnected(const struct claim *c)
{
	const struct trace_record *named =
	    claim_find_record(c, IN_COMMAND, TRACE_WATCH, is_any_resume);
	int64_t others = 0;

	for (size_t i = 0; named && i < c->w->watches.n; i++) {
		const struct watch_client *k = &c->w->watches.v[i];

		others += k->number != named->watch.watcher && k->connection.moved.from &&
			  k->connection.moved.event > c->f->before->events;
	}
	return c->n[1] == others;
}

static bool a_watcher_needed(const struct claim *c)
{
	for (size_t i = 0; i < c->w->watches.n; i++) {
		const struct watch_client *k = &c->w->watches.v[i];

		if (k->cancel_compact == c->n[3] && (c->n[2] == k->from || c->n[2] == k->seen + 1))
			return true;
	}
	return false;
}

static bool a_watcher_retries_in(const struct claim *c)
{
	int64_t due_ms = c->w->now_ms + milliseconds(c, 1);

	for (size_t i = 0; i < c->w->watches.n; i++)
		if (c->w->watches.v[i].dial_ms == due_ms || c->w->watches.v[i].retry_ms == due_ms)
			return true;
	for (size_t i = 0; i < c->w->relays.n; i++)
		if (c->w->relays.v[i].dial_ms == due_ms || c->w->relays.v[i].retry_ms == due_ms)
			return true;
	return false;
}

/* Each is tried at the start of every word. */
static const struct claim_row phrases[] = {
    {"It found " N " key", read_found_keys},
    {"mod_revision of " KEY " is " N ", compared with " N, compare_failed},
    {"Revision " N " cannot be read", asked_for_compacted_revision},
    {"Cannot compact at revision " N ": revisions below", asked_for_compacted_revision},
    {"request timeout of " N " s", is_request_timeout},
    {"as entry " N " and revision " N, entry_made_revision},
    {"as entry " N "[^,]*, " SECONDS " after the client gave up", was_applied_after},
    {"entry " N " before it has term " N, entry_has_term},
    {"stored on ([^(]*)[(]" N " of " N " [a-z]+, quorum " N, counts_holders},
    {"--rev=" N " reads its last value", precedes_tombstone},
    {"compacted by etcdctl at " SECONDS, compacted_at},
    {SECONDS " passed", time_passed},
    {"of " N " voters", counts_voters},
    {"awaits an fsync on (.*)", all_await_fsync},
    {"disk of S" N " changed: --delay=" N "ms", disk_has_delay},
    {"clock of S" N " changed: --skew=[+]" N "%", clock_has_skew},
    {"network changed: (client )?S" N " (delay|loss) " N, links_have_setting},
    {"grant at " SECONDS, was_granted_at},
    {"last keep-alive at " SECONDS "( on S" N ")?", was_renewed_at},
    {"S" N " became the leader at " SECONDS, was_promoted_at},
    {"expired( on S" N ")? at " SECONDS, expired_at},
    {"revoked by etcdctl at " SECONDS, was_revoked_at},
    {"renewed lease " ID " for " N " s", was_renewed_for},
    {"reports (-?[0-9]+) s for lease", reported_ttl},
    {"lease " ID "(, which) has " N " s left( on S.'s skewed clock, or " N " s)?", lease_has_left},
    {"Lease " ID "() has " N " s left( on S.'s skewed clock, or " N " s)?", lease_has_left},
    {"used( lease )" ID, lease_was_lost},
    {"renewing( lease )" ID, lease_was_lost},
    {"gave up( lease )" ID, lease_was_lost},
    {"Existing leases: " LIST, all_are_present},
    {"Leases " LIST " expired$", all_are_gone},
    {"revoke of lease " ID " became", lease_is_gone},
    {"lease " ID " of r[0-9]+ (expired|was revoked)", lease_is_gone},
    {"from revision " N ", attached to lease " ID, revision_has_lease},
    {"outlive lease " ID, key_was_detached},
    {"got " N " event[a-z ]*, of revisions? " N "( to " N ")?", watchers_got_events},
    {"w" N " resumed on S" N " from revision " N, resumed_from},
    {"w" N " watches .* from revision " N, watches_from},
    {N " other watchers? also", others_reconnected},
    {"(needed|resumed at) revision " N ", and revisions below " N, a_watcher_needed},
    {"tries again in " SECONDS, a_watcher_retries_in},
    {"connection times out in " SECONDS, a_watcher_retries_in},
};

static bool phrases_hold_at(struct claim *c, const char *word)
{
	static struct compiled_pattern compiled[sizeof phrases / sizeof *phrases];

	for (size_t i = 0; i < sizeof phrases / sizeof *phrases; i++)
		if (claim_match(c, phrases[i].pattern, &compiled[i], word) && !phrases[i].holds(c))
			return false;
	return true;
}

bool story_numbers_hold(const struct step_facts *f, const char *sentence)
{
	struct claim c = {.f = f, .w = f->after, .sentence = sentence};

	for (const char *word = sentence; *word; word += strspn(word, " ")) {
		if (!phrases_hold_at(&c, word))
			return false;
		word += strcspn(word, " ");
	}
	return true;
}
