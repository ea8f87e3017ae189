#include "why_claims.h"

#include <stdio.h>
#include <string.h>

/* ---- headings; the first capture is the time ---- */

static bool is_during_command(const struct claim *c)
{
	return milliseconds(c, 1) >= c->f->before->now_ms && milliseconds(c, 1) <= c->w->now_ms;
}

static bool error_was_printed(const struct claim *c)
{
	return is_during_command(c) && strstr(c->f->output, c->text[2]);
}

static bool watcher_was_canceled(const struct claim *c)
{
	char line[3 * CAPTURE_BYTES];

	snprintf(line, sizeof line, "w%s: canceled: %s", c->text[2], c->text[3]);
	return is_during_command(c) && strstr(c->f->output, line);
}

static bool is_empty_result(const struct claim *c, const struct trace_record *r)
{
	const struct response *result = r->reply.response;

	if (result->error || r->ms != milliseconds(c, 1))
		return false;
	if (r->reply.req->kind == REQ_DELETE_RANGE)
		return !result->del.deleted;
	return r->reply.req->kind == REQ_RANGE && !result->range.count;
}

static bool found_nothing(const struct claim *c)
{
	return claim_find_record(c, IN_COMMAND, TRACE_REPLY, is_empty_result);
}

/* ---- the all-clear ---- */

static bool lacks_leader_with_quorum(const struct claim *c)
{
	unsigned leader = world_leader(c->w);

	return !leader || world_member(c->w, leader)->condition != MEMBER_UP ||
	       reachable_voters(c->w, leader) < newest_quorum(c->w);
}

static bool has_leader_with_quorum(const struct claim *c)
{
	return !lacks_leader_with_quorum(c);
}

static bool is_connected(const struct world *w, unsigned a, unsigned b)
{
	return !w->cut[a][b] && !w->cut[b][a];
}

/* Whether the member runs, and is connected to the client and the leader. */
static bool can_serve(const struct world *w, unsigned number)
{
	return world_member(w, number)->condition == MEMBER_UP &&
	       is_connected(w, LINK_CLIENT, number) && is_connected(w, number, world_leader(w));
}

static bool nothing_is_held_up(const struct claim *c)
{
	if (lacks_leader_with_quorum(c) || alarms_have(&newest(c->w)->alarms, ALARM_CORRUPT))
		return false;
	for (size_t i = 0; i < c->w->calls.n; i++) {
		const struct call *call = &c->w->calls.v[i];

		if (call->state == CALL_OPEN && call->at && !call->replied &&
		    !can_serve(c->w, call->at))
			return false;
	}
	for (size_t i = 0; i < c->w->watches.n; i++)
		if (!c->w->watches.v[i].gone && c->w->watches.v[i].state == WATCH_IS_CUT)
			return false;
	return true;
}

/* ---- keys ---- */

/* Captures: the key's mod revision and the compared number, or none if the key does not exist. */
static bool is_failed_compare(const struct claim *c, const struct trace_record *r)
{
	const struct response *result = r->reply.response;

	if (r->reply.req->kind != REQ_TXN || result->error || result->txn.succeeded)
		return false;
	const struct compare *compare = r->reply.req->txn.compares;
	const struct row *row =
	    mvcc_get(&newest(c->w)->store, compare->range.key, result->header.revision);

	return row ? row->main == c->n[1] && compare->number == c->n[2] : !c->n[1];
}

static bool compared_key_is_as_told(const struct claim *c)
{
	return claim_find_record(c, IN_COMMAND, TRACE_REPLY, is_failed_compare);
}

static bool has_no_key_from(const struct claim *c)
{
	struct row_list keys = {0};

	mvcc_range(&newest(c->w)->store, (struct key_range){bytes_of(c->text[1]), BYTES("\0")}, 0,
		   1, &keys);
	vec_free(&keys.rows);
	return !keys.count;
}

/* In these sessions, only a lock's waiter reads a single key with a slash: its own. */
static bool misses_own_key(const struct claim *c, const struct trace_record *r)
{
	const struct request *req = r->reply.req;

	return req->kind == REQ_RANGE && !req->range.range.end.n &&
	       bytes_find(req->range.range.key, BYTES("/")) &&
	       !mvcc_get(&newest(c->w)->store, req->range.range.key, 0);
}

static bool lock_key_was_deleted(const struct claim *c)
{
	return claim_find_record(c, IN_COMMAND, TRACE_REPLY, misses_own_key);
}

/* m/x is the only key that these sessions put under a lock's name. */
static bool lock_has_key_without_lease(const struct claim *c)
{
	for (unsigned i = 1; i <= c->w->nmembers; i++) {
		const struct row *row = mvcc_get(&world_member(c->w, i)->store, BYTES("m/x"), 0);

		if (row && !row_lease(row))
			return true;
	}
	return false;
}

/* ---- requests ---- */

static bool has_alarm(const struct claim *c)
{
	return alarms_have(&newest(c->w)->alarms,
			   strcmp(c->text[1], "CORRUPT") == 0 ? ALARM_CORRUPT : ALARM_NO_SPACE);
}

static bool puts_key(const struct request *req, const char *key)
{
	for (size_t i = 0; req->kind == REQ_TXN && i < req->txn.nsuccess; i++)
		if (puts_key(&req->txn.success[i], key))
			return true;
	return req->kind == REQ_PUT && bytes_is(req->put.key, key);
}

static bool is_undelivered(const struct claim *c, const struct trace_record *r)
{
	const struct call *call = world_call(c->w, r->reply.call);

	return r->reply.response->error && !(call && call->arrived) &&
	       !call_is_committed(c->w, r->reply.call);
}

static bool request_was_undelivered(const struct claim *c)
{
	return claim_find_record(c, IN_COMMAND, TRACE_REPLY, is_undelivered);
}

/* ---- leases and watchers ---- */

/* The revoke makes a revision exactly if the lease has keys. */
static bool is_revoke_as_told(const struct claim *c, const struct trace_record *r)
{
	const struct proposal *p = r->apply.entry ? r->apply.entry->payload : NULL;

	return p && p->req->kind == REQ_LEASE_REVOKE &&
	       (r->apply.revision_after == r->apply.revision_before) ==
		   !strcmp(c->text[1], "It had no keys");
}

static bool revoke_was_as_told(const struct claim *c)
{
	return claim_find_record(c, IN_SESSION, TRACE_APPLY, is_revoke_as_told);
}

/* Captures: " and its key", and its plural ending. */
static bool such_a_lease_remains(const struct claim *c)
{
	for (int64_t id = 1; id < c->w->next_lease; id++) {
		const struct lease *lease = lease_in(c->w, id);

		if (lease && (lease->keys.n > 0) == (c->text[1][0] != 0) &&
		    (lease->keys.n > 1) == (c->text[2][0] != 0))
			return true;
	}
	return false;
}

static bool is_failed_keep_alive(const struct claim *c, const struct trace_record *r)
{
	return r->reply.req->kind == REQ_LEASE_KEEP_ALIVE && r->reply.response->error &&
	       r->reply.req->keep_alive.id == hex(c, 1);
}

static bool keep_alive_failed(const struct claim *c)
{
	return claim_find_record(c, IN_SESSION, TRACE_REPLY, is_failed_keep_alive);
}

static bool is_expiry_on_member(const struct claim *c, const struct trace_record *r)
{
	return r->lease.news == LEASE_EXPIRED && r->member == c->n[1] && r->lease.id == hex(c, 2);
}

static bool member_revoked_lease(const struct claim *c)
{
	return !lease_in(c->w, hex(c, 2)) &&
	       claim_find_record(c, IN_SESSION, TRACE_LEASE, is_expiry_on_member);
}

/* ---- a request that raced a write ---- */

static bool is_early_rejection(const struct claim *c, const struct trace_record *r)
{
	return r->reply.response->error == ERR_FUTURE_REV &&
	       r->reply.response->header.revision == c->n[1];
}

static bool store_advanced_after_rejection(const struct claim *c)
{
	return c->n[1] < c->n[2] && c->n[2] <= newest(c->w)->store.current_rev &&
	       claim_find_record(c, IN_COMMAND, TRACE_REPLY, is_early_rejection);
}

static bool lacked_existing_lease(const struct claim *c, const struct trace_record *r)
{
	const struct response *response = r->reply.response;
	bool lacked =
	    response->error == ERR_LEASE_NOT_FOUND ||
	    (response->kind == REQ_LEASE_KEEP_ALIVE && !response->keep_alive.ttl) ||
	    (response->kind == REQ_LEASE_TIME_TO_LIVE && !response->time_to_live.granted_ttl);

	return lacked && lease_in(c->w, request_lease(r->reply.req));
}

static bool a_grant_was_overtaken(const struct claim *c)
{
	return claim_find_record(c, IN_COMMAND, TRACE_REPLY, lacked_existing_lease);
}

static bool grant_was_overtaken(const struct claim *c)
{
	return lease_in(c->w, hex(c, 1)) && a_grant_was_overtaken(c);
}

static bool committed_put_is_unapplied(const struct claim *c)
{
	for (unsigned n = 1; n <= c->w->nmembers; n++) {
		const struct member *m = world_member(c->w, n);

		for (uint64_t i = newest(c->w)->applied + 1; m->raft && i <= raft_commit(m->raft);
		     i++) {
			const struct entry *e = server_entry(m, i);

			if (e && e->payload && puts_key(e->payload->req, c->text[1]))
				return true;
		}
	}
	return false;
}

static const struct claim_row claims[] = {
    {SECONDS ", `[^`]*` failed: (.*)", error_was_printed},
    {SECONDS ", w" N " was canceled: (.*)", watcher_was_canceled},
    {SECONDS ", `[^`]*` found nothing", found_nothing},
    {"There is no error .* explain$", has_leader_with_quorum},
    {"There is no error .*, and nothing is held up$", nothing_is_held_up},
    {"There is no error .*, but no leader has a quorum", lacks_leader_with_quorum},
    {"The key was last changed at revision " N ", not " N, compared_key_is_as_told},
    {"The key does not exist", compared_key_is_as_told},
    {"The store has no key from " KEY " on", has_no_key_from},
    {"Its own key was deleted while it waited for the lock", lock_key_was_deleted},
    {"That key has no lease", lock_has_key_without_lease},
    {"A write to " KEY " is committed, but no member has applied it", committed_put_is_unapplied},
    {"The store was at revision " N " when it rejected the request, and has since reached " N,
     store_advanced_after_rejection},
    {"The leader did not have lease " ID " yet", grant_was_overtaken},
    {"The lease exists, but was missing", a_grant_was_overtaken},
    {"The command will still fail while alarm (NOSPACE|CORRUPT) is set", has_alarm},
    {"The request was never delivered", request_was_undelivered},
    {"(It had no keys|Its keys were deleted with it)", revoke_was_as_told},
    {"The lease( and its key)?(s)? remains? until a leader", such_a_lease_remains},
    {"The client gave up lease " ID, keep_alive_failed},
    {"etcd's own fault: S" N ", blocked on its disk, revoked the live lease " ID,
     member_revoked_lease},
};

const struct claim_row *why_claim_find(struct claim *c)
{
	static struct compiled_pattern compiled[sizeof claims / sizeof *claims];

	return claim_find_row(c, claims, compiled, sizeof claims / sizeof *claims);
}
