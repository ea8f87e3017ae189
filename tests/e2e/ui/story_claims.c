#include "story_claims.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "claim.h"
#include "etcd/raft/conf_set.h"
#include "sim/cluster/private.h"
#include "sim/cluster/sim.h"
#include "sim/endpoints/proxy/proxy.h"
#include "story_numbers.h"
#include "why_claims.h"

/* ---- the engine's state ---- */

static bool runs(const struct member *m)
{
	return m->condition == MEMBER_UP;
}

static const struct request *committed_request(const struct world *w, int64_t index)
{
	const struct entry *e = applied_entry(w, (uint64_t)index);

	return e && e->payload ? e->payload->req : NULL;
}

static size_t rows_in(const struct mvcc *store, int64_t revision, const struct row **first)
{
	uint64_t i = mvcc_row_at_or_after(store, (struct revision){.main = revision});
	uint64_t end = mvcc_row_at_or_after(store, (struct revision){.main = revision + 1});

	*first = i < end ? mvcc_row(store, i) : NULL;
	return (size_t)(end - i);
}

static size_t rows_of(const struct world *w, int64_t revision, const struct row **first)
{
	return rows_in(&newest(w)->store, revision, first);
}

const struct row *oldest_key_under(const struct world *w, const char *name)
{
	const struct mvcc *store = &world_member(w, world_counters_member(w))->store;
	const struct row *oldest = NULL;
	struct row_list keys = {0};
	char from[32], end[32];

	snprintf(from, sizeof from, "%s/", name);
	snprintf(end, sizeof end, "%s0", name);
	mvcc_range(store, (struct key_range){bytes_of(from), bytes_of(end)}, 0, 0, &keys);
	for (size_t i = 0; i < keys.rows.n; i++)
		if (!oldest || row_create(keys.rows.v[i]) < row_create(oldest))
			oldest = keys.rows.v[i];
	vec_free(&keys.rows);
	return oldest;
}

/* Calls holds for each "S2" or "w2" in a list; returns whether all hold. */
static bool each_named(const struct claim *c, const char *list,
		       bool (*holds)(const struct claim *, unsigned))
{
	for (const char *p = list; *p; p++)
		if (*p >= '1' && *p <= '9' && p > list && (p[-1] == 'S' || p[-1] == 'w') &&
		    !holds(c, (unsigned)strtoul(p, NULL, 10)))
			return false;
	return true;
}

/* ---- the log and the store ---- */

/* Checks the words that follow "revision N".  A compacted revision has none. */
static bool describes_revision(const struct mvcc *store, int64_t revision, const char *words)
{
	const struct row *row;
	size_t n = rows_in(store, revision, &row);
	char expected[CAPTURE_BYTES], lease[48] = "";

	if (!words[0])
		return revision <= store->compact_rev;
	if (!n)
		return false;
	struct bytes key = row_key(row);

	if (row_lease(row))
		snprintf(lease, sizeof lease, ", attached to lease %llx",
			 (long long)row_lease(row));
	if (n > 1)
		snprintf(expected, sizeof expected, ", which %s %zu keys at once",
			 row_is_tombstone(row) ? "deletes" : "changes", n);
	else if (row_is_tombstone(row))
		snprintf(expected, sizeof expected,
			 ", which deletes \"%.*s\" by writing a tombstone", (int)key.n, key.p);
	else if (row->version == 1)
		snprintf(expected, sizeof expected, ", which creates \"%.*s\"%s", (int)key.n, key.p,
			 lease);
	else
		snprintf(expected, sizeof expected, ", which is version %u of \"%.*s\"%s",
			 row->version, (int)key.n, key.p, lease);
	return strcmp(words, expected) == 0;
}

/* Only a missing lease or an alarm rejects a put in the log. */
static bool entry_could_change_nothing(const struct claim *c)
{
	const struct request *req = committed_request(c->w, c->n[1]);

	return req && (req->kind != REQ_PUT || req->put.lease || newest(c->w)->alarms.n);
}

/* Whether the entry had made the revision before this step, while its client still waited. */
static bool awaited_response(const struct claim *c, int64_t revision)
{
	for (size_t i = 0; i < c->f->before->calls.n; i++) {
		const struct call *call = &c->f->before->calls.v[i];

		if (call->state == CALL_OPEN && call->progress.index == (uint64_t)c->n[1])
			return created_revision(&call->progress) == revision;
	}
	return false;
}

static bool entry_wrote_revision(const struct claim *c, int64_t revision)
{
	const struct request *req = committed_request(c->w, c->n[1]);
	const struct row *row;

	rows_of(c->w, revision, &row);
	return req && request_changes_store(req) &&
	       (revision > newest(c->f->before)->store.current_rev ||
		awaited_response(c, revision)) &&
	       (req->kind != REQ_PUT || !row || bytes_eq(req->put.key, row_key(row)));
}

/* An injected bug can make a member skip an entry, and number the later revisions differently. */
static bool is_apply_under_bug(const struct claim *c, const struct trace_record *r)
{
	const struct member *m = world_member(c->w, r->member);

	return c->w->cfg.bugs && r->apply.index == (uint64_t)c->n[1] &&
	       r->apply.revision_before < c->n[2] && r->apply.revision_after == c->n[2] &&
	       describes_revision(&m->store, c->n[2], c->text[3]);
}

/* Captures: entry, revision, description. */
static bool entry_made_revision(const struct claim *c)
{
	if (claim_find_record(c, IN_COMMAND, TRACE_APPLY, is_apply_under_bug))
		return true;
	return entry_wrote_revision(c, c->n[2]) &&
	       describes_revision(&newest(c->w)->store, c->n[2], c->text[3]);
}

static bool holds_entry(const struct claim *c, unsigned number)
{
	return server_last_index(world_member(c->w, number)) >= (uint64_t)c->n[1];
}

static bool a_member_counts_voters(const struct world *w, int64_t voters)
{
	for (unsigned i = 1; i <= w->nmembers; i++)
		if (server_conf(world_member(w, i))->nvoters == voters)
			return true;
	return false;
}

/* Captures: entry, members, their count, voters, revision, description.  An earlier entry of
 * the command may have changed the voters, and a later one may have compacted the revision. */
static bool quorum_made_revision(const struct claim *c)
{
	struct claim rest = *c;
	bool is_compacted = !c->text[6][0] && c->n[5] <= c->f->compact_rev;

	rest.n[2] = c->n[5];
	memcpy(rest.text[3], c->text[6], CAPTURE_BYTES);
	return each_named(c, c->text[2], holds_entry) && c->n[3] > c->n[4] / 2 &&
	       (a_member_counts_voters(c->w, c->n[4]) ||
		a_member_counts_voters(c->f->before, c->n[4])) &&
	       (is_compacted ? entry_wrote_revision(c, c->n[5]) : entry_made_revision(&rest));
}

static bool revision_has_content(const struct claim *c)
{
	return describes_revision(&newest(c->w)->store, c->n[1], c->text[2]);
}

static bool is_apply_that_kept_revision(const struct claim *c, const struct trace_record *r)
{
	return r->apply.index == (uint64_t)c->n[1] && r->apply.revision_before == c->n[2] &&
	       r->apply.revision_after == c->n[2];
}

/* A delayed response is told after later writes. */
static bool entry_changed_nothing(const struct claim *c)
{
	const struct request *req = committed_request(c->w, c->n[1]);

	if (claim_find_record(c, IN_SESSION, TRACE_APPLY, is_apply_that_kept_revision))
		return true;
	return req && req->kind != REQ_PUT && c->n[2] >= newest(c->f->before)->store.current_rev &&
	       c->n[2] <= newest(c->w)->store.current_rev;
}

static bool entry_is_committed(const struct claim *c)
{
	for (unsigned i = 1; i <= c->w->nmembers; i++)
		if (server_committed(world_member(c->w, i)) >= (uint64_t)c->n[1])
			return true;
	return newest(c->w)->applied >= (uint64_t)c->n[1];
}

static unsigned count_logs_with(const struct world *w, const struct entry *e)
{
	unsigned logs = 0;

	for (unsigned i = 1; i <= w->nmembers; i++) {
		const struct entry *copy = server_entry(world_member(w, i), e->index);

		logs += copy && copy->term == e->term;
	}
	return logs;
}

static bool is_commit_of_entry(const struct claim *c, const struct trace_record *r)
{
	return r->commit.index >= (uint64_t)c->n[1];
}

/* A leader that dies before its apply loses its commit index, but a quorum has the entry of its term.
 * One that commits during its fsync may go down before any other member knows. */
static bool entry_awaits_apply(const struct claim *c)
{
	for (unsigned i = 1; i <= c->w->nmembers; i++) {
		const struct member *m = world_member(c->w, i);
		const struct entry *e = server_entry(m, (uint64_t)c->n[1]);

		if (!m->was_ready && e && e->term == server_term(m) &&
		    count_logs_with(c->w, e) >= world_quorum(c->w))
			return true;
	}
	return entry_is_committed(c) ||
	       claim_find_record(c, IN_SESSION, TRACE_COMMIT, is_commit_of_entry);
}

/* Terms never decrease along a log. */
static bool can_follow_applied_entries(const struct claim *c)
{
	for (unsigned i = 1; i <= c->w->nmembers; i++) {
		const struct entry *e = server_entry(world_member(c->w, i), (uint64_t)c->n[1]);

		if (e && e->term >= newest(c->w)->applied_term)
			return true;
	}
	return false;
}

static bool entry_is_pending(const struct claim *c)
{
	return each_named(c, c->text[2], holds_entry) &&
	       newest(c->w)->applied < (uint64_t)c->n[1] &&
	       (!c->text[2][0] || can_follow_applied_entries(c));
}

static bool entry_follows_later_term(const struct claim *c)
{
	const struct entry *e = applied_entry(c->w, (uint64_t)c->n[3]);

	return e && c->n[3] < c->n[1] && e->term > (uint64_t)c->n[2];
}

static bool entry_was_replaced(const struct claim *c)
{
	for (unsigned i = 1; i <= c->w->nmembers; i++) {
		const struct member *m = world_member(c->w, i);
		const struct entry *e = server_entry(m, (uint64_t)c->n[1]);

		if (e && (e->index <= server_committed(m) || e->index <= m->applied))
			return e->term == (uint64_t)c->n[3] && c->n[2] != c->n[3];
	}
	return false;
}

static bool compacted(const struct claim *c)
{
	const struct request *req = committed_request(c->w, c->n[1]);
	const struct mvcc *old = &newest(c->f->before)->store;
	uint64_t written = mvcc_row_count(old), left = mvcc_row_count(&newest(c->w)->store);
	/* A delayed response may tell of a compaction that an earlier command has seen. */
	bool is_only_change =
	    old->current_rev == newest(c->w)->store.current_rev && old->compact_rev < c->n[2];

	return req && req->kind == REQ_COMPACTION && newest(c->w)->store.compact_rev == c->n[2] &&
	       (!is_only_change || written - left == (uint64_t)c->n[3]);
}

static bool is_compacted_below(const struct claim *c)
{
	return newest(c->w)->store.compact_rev >= c->n[1];
}

static bool store_is_at(const struct claim *c)
{
	return world_member(c->w, world_counters_member(c->w))->store.current_rev == c->n[1];
}

static bool read_was_possible(const struct claim *c)
{
	const struct mvcc *store = &member(c, 1)->store;

	if (c->n[3] > store->current_rev || c->n[3] < store->compact_rev)
		return false;
	return !c->text[2][0] || !mvcc_get(store, bytes_of(c->text[2]), c->n[3]) ==
				     (strstr(c->text[4], "nothing") != NULL);
}

static bool read_was_of_past(const struct claim *c)
{
	return c->n[3] < member(c, 1)->store.current_rev && read_was_possible(c);
}

static bool deleted_nothing(const struct claim *c)
{
	return bytes_starts(bytes_of(c->f->output), BYTES("0\n")) ||
	       strstr(c->f->output, "\n0\n") || strstr(c->f->output, ": 0\n");
}

static bool found_version(const struct claim *c)
{
	const struct row *row;

	return rows_of(c->w, c->n[2], &row) != 1 || row->version == c->n[1];
}

static bool read_is_stale(const struct claim *c)
{
	const struct row *row;

	return member(c, 1)->store.current_rev >= c->n[2] && c->n[4] > c->n[2] &&
	       rows_of(c->w, c->n[4], &row);
}

static bool key_was_deleted(const struct claim *c)
{
	const struct mvcc *store = &newest(c->w)->store;

	return c->n[3] <= store->compact_rev ||
	       (!mvcc_get(store, bytes_of(c->text[1]), c->n[3]) &&
		mvcc_get(store, bytes_of(c->text[1]), c->n[3] - 1));
}

static bool never_written(const struct claim *c)
{
	if (c->text[2][0])
		return !mvcc_get(&newest(c->w)->store, bytes_of(c->text[1]), 0);
	for (unsigned i = 1; i <= c->w->nmembers; i++)
		if (mvcc_get(&world_member(c->w, i)->store, bytes_of(c->text[1]), 0))
			return false;
	return true;
}

static bool created_later(const struct claim *c)
{
	const struct mvcc *store = &newest(c->w)->store;

	return mvcc_get(store, bytes_of(c->text[1]), c->n[2]) &&
	       !mvcc_get(store, bytes_of(c->text[1]), c->n[3]);
}

static bool is_forwarded_now(const struct world *w, uint64_t call)
{
	for (size_t i = w->net_head; i < w->net.n; i++) {
		const struct message *m = &w->net.v[i].m;

		for (size_t k = 0; m->type == MSG_PROP && k < m->nentries; k++)
			if (m->entries[k]->payload && m->entries[k]->payload->call == call)
				return true;
	}
	return false;
}

/* No member has applied the failed write, and the network carries it exactly if the sentence says so. */
static bool is_uncommitted_write(const struct claim *c, const struct trace_record *r)
{
	if (c->f->call && r->reply.call != c->f->call)
		return false;
	return request_is_write(r->reply.req) && r->reply.response->error &&
	       !call_is_committed(c->w, r->reply.call) &&
	       is_forwarded_now(c->w, r->reply.call) == !strcmp(c->text[1], "is in flight");
}

static bool write_is_uncommitted(const struct claim *c)
{
	return claim_find_record(c, c->f->call ? IN_SESSION : IN_COMMAND, TRACE_REPLY,
				 is_uncommitted_write);
}

static bool is_proposal_of(const struct entry *e, uint64_t call)
{
	return e->payload && e->payload->call == call;
}

static bool has_unsent_proposal(const struct member *m, uint64_t call)
{
	const struct message *msg;

	for (size_t i = 0; (msg = server_unsent_message(m, i)); i++)
		if (msg->type == MSG_PROP && is_proposal_of(msg->entries[0], call))
			return true;
	return false;
}

static bool holds_request(const struct member *m, uint64_t call)
{
	for (size_t i = 0; i < m->waiting.n; i++)
		if (m->waiting.v[i].call == call)
			return m->waiting.v[i].phase == AWAITS_PROPOSE;
	return false;
}

/* The member has the failed write as a request, in a message that it has not sent, or in its log but not on
 * its disk. */
static bool is_queued_write(const struct claim *c, const struct trace_record *r)
{
	const struct member *m = member(c, 1);

	if (!r->reply.response->error || (c->f->call && r->reply.call != c->f->call) ||
	    call_is_committed(c->w, r->reply.call))
		return false;
	if (has_unsent_proposal(m, r->reply.call) || holds_request(m, r->reply.call))
		return true;
	for (uint64_t i = server_committed(m) + 1; i <= server_last_index(m); i++) {
		const struct entry *e = server_entry(m, i);
		uint64_t term = 0;

		if (is_proposal_of(e, r->reply.call))
			return storage_term(&m->storage, i, &term) != STORAGE_OK || term != e->term;
	}
	return false;
}

static bool write_is_queued(const struct claim *c)
{
	return claim_find_record(c, c->f->call ? IN_SESSION : IN_COMMAND, TRACE_REPLY,
				 is_queued_write);
}

/* Whether the failed write is on a link, or waits at its member. */
static bool is_pending_in(const struct world *w, const struct trace_record *r)
{
	const struct call *call = world_call(w, r->reply.call);
	const struct member *m = world_member(w, r->member);

	return is_forwarded_now(w, r->reply.call) || has_unsent_proposal(m, r->reply.call) ||
	       holds_request(m, r->reply.call) ||
	       (call && call->under_way && call->due_ms >= w->now_ms);
}

static bool has_just_lost_its_forward(const struct claim *c, const struct trace_record *r)
{
	return is_uncommitted_write(c, r) && is_pending_in(c->f->before, r) &&
	       !is_pending_in(c->w, r);
}

static bool forward_was_lost(const struct claim *c)
{
	return claim_find_record(c, IN_SESSION, TRACE_REPLY, has_just_lost_its_forward);
}

static bool output_has_error(const struct claim *c)
{
	return strstr(c->f->output, "Error: ") || strstr(c->f->output, "interrupted: ") ||
	       strstr(c->f->output, "expired or revoked") || strstr(c->f->output, "Failed to ");
}

static bool output_has_request(const struct claim *c)
{
	char label[CAPTURE_BYTES + 4];

	snprintf(label, sizeof label, "r%s: ", c->text[1]);
	return strstr(c->f->output, label) || strcmp(c->text[2], "finished") == 0;
}

static bool is_interruption(const struct claim *c, const struct trace_record *r)
{
	const struct call *old = world_call(c->f->before, r->reply.call);

	return r->reply.ending == ENDED_BY_INTERRUPT && old && old->state == CALL_OPEN;
}

static bool was_interrupted(const struct claim *c)
{
	return claim_find_record(c, IN_COMMAND, TRACE_REPLY, is_interruption);
}

static bool request_is_open(const struct claim *c)
{
	for (size_t i = 0; i < c->w->calls.n; i++)
		if (c->w->calls.v[i].state == CALL_OPEN)
			return true;
	return false;
}

static bool keep_alive_is_open(const struct claim *c)
{
	for (size_t i = 0; i < c->w->calls.n; i++) {
		const struct call *call = &c->w->calls.v[i];

		if (call->state == CALL_OPEN && call->req->kind == REQ_LEASE_KEEP_ALIVE &&
		    call->req->keep_alive.id == hex(c, 1))
			return lease_in(c->w, hex(c, 1)) != NULL;
	}
	return false;
}

static bool has_running_leader(const struct claim *c)
{
	return world_leader(c->w) && world_member(c->w, world_leader(c->w))->condition == MEMBER_UP;
}

static bool is_status_without_leader(const struct claim *c, const struct trace_record *r)
{
	return r->reply.req->kind == REQ_STATUS && !r->reply.response->error &&
	       r->member == c->n[1] && !r->reply.response->status->leader;
}

/* A member in a long fsync reports the status of its last Ready. */
static bool has_no_leader(const struct claim *c)
{
	return (member(c, 1)->raft && !raft_lead(member(c, 1)->raft)) ||
	       claim_find_record(c, IN_COMMAND, TRACE_REPLY, is_status_without_leader);
}

/* A member is not ready from its crash until it has caught up. */
static bool is_starting(const struct claim *c)
{
	return c->n[1] <= c->w->nmembers && !member(c, 1)->was_ready;
}

static bool has_unapplied_entries(const struct claim *c)
{
	for (unsigned i = 1; i <= c->w->nmembers; i++)
		if (server_committed(world_member(c->w, i)) > member(c, 1)->applied)
			return true;
	return false;
}

static bool has_open_request(const struct world *w, int64_t at)
{
	for (size_t i = 0; i < w->calls.n; i++)
		if (w->calls.v[i].state == CALL_OPEN && w->calls.v[i].at == at)
			return true;
	return false;
}

static bool holds_request_of_older_term(const struct claim *c)
{
	for (size_t i = 0; i < c->w->calls.n; i++) {
		const struct call *call = &c->w->calls.v[i];

		if (call->state == CALL_OPEN && call->at == c->n[1] &&
		    call->term < server_term(member(c, 1)))
			return true;
	}
	return false;
}

static bool has_no_lease(const struct claim *c)
{
	return !newest(c->w)->lessor.leases.n;
}

static bool took_then(const struct claim *c)
{
	return strstr(c->f->output, "SUCCESS") != NULL;
}

static bool took_else(const struct claim *c)
{
	return strstr(c->f->output, "FAILURE") != NULL;
}

/* ---- members and links ---- */

static bool went_down(const struct claim *c, unsigned number)
{
	const struct member *old = world_member(c->f->before, number);
	const struct member *now = world_member(c->w, number);

	return !now->raft && (old->raft || old->life != now->life);
}

static bool came_up(const struct claim *c, unsigned number)
{
	const struct member *old = world_member(c->f->before, number);
	const struct member *now = world_member(c->w, number);

	return !old->raft && (now->raft || old->life != now->life);
}

static bool all_went_down(const struct claim *c)
{
	return each_named(c, c->text[1], went_down);
}

static bool all_started(const struct claim *c)
{
	return each_named(c, c->text[1], came_up);
}

static bool is_cut_from_all(const struct claim *c, unsigned number)
{
	for (const char *p = strchr(c->text[3], 'S'); p; p = strchr(p + 1, 'S'))
		if (!c->w->cut[number][p[1] - '0'] || !c->w->cut[p[1] - '0'][number])
			return false;
	return true;
}

static bool sides_are_cut(const struct claim *c)
{
	return each_named(c, c->text[1], is_cut_from_all);
}

/* Returns the members that links join with `first`, directly or not, with bit i for S(i). */
static unsigned component_of(const struct world *w, unsigned first)
{
	unsigned joined = 1U << first;

	for (unsigned round = 1; round < w->nmembers; round++)
		for (unsigned a = 1; a <= w->nmembers; a++)
			for (unsigned b = 1; b <= w->nmembers; b++)
				if (joined >> a & 1 && !(w->cut[a][b] && w->cut[b][a]))
					joined |= 1U << b;
	return joined;
}

/* The groups are the connected components of the network. */
static bool groups_are_cut(const struct claim *c)
{
	unsigned group_of[MEMBERS_MAX + 1] = {0}, members_of[MEMBERS_MAX + 1] = {0}, group = 1;

	for (const char *p = c->text[2]; *p; p++) {
		group += *p == '|';
		if (*p == 'S') {
			group_of[p[1] - '0'] = group;
			members_of[group] |= 1U << (p[1] - '0');
		}
	}
	for (unsigned i = 1; i <= c->w->nmembers; i++)
		if (members_of[group_of[i]] != component_of(c->w, i))
			return false;
	return group == c->n[1];
}

/* Captures: from, to, state.  0 stands for the client. */
static bool link_is_as_told(const struct claim *c)
{
	const struct link *l = &c->w->link[c->n[1]][c->n[2]];

	if (strcmp(c->text[3], "cut") == 0)
		return c->w->cut[c->n[1]][c->n[2]];
	return strcmp(c->text[3], "slow") == 0 ? l->delay_max_ms > 0 : l->loss > 0;
}

static bool is_loss_on_link(const struct claim *c, const struct trace_record *r)
{
	return r->fault.kind == (c->n[1] == LINK_CLIENT ? FAULT_LOST_REQUEST : FAULT_LOST_REPLY);
}

/* One end of the link is the client. */
static bool packet_awaits_resend(const struct claim *c)
{
	for (size_t i = 0; i < c->w->calls.n; i++) {
		const struct call *call = &c->w->calls.v[i];

		if (call->state == CALL_OPEN && call->at == c->n[1] + c->n[2] && call->again_ms)
			return !c->w->cut[c->n[1]][c->n[2]] &&
			       claim_find_record(c, IN_SESSION, TRACE_FAULT, is_loss_on_link);
	}
	return false;
}

static bool is_cut_one_way(const struct claim *c)
{
	return c->w->cut[c->n[1]][c->n[2]] && !c->w->cut[c->n[2]][c->n[1]];
}

static bool client_is_cut_off(const struct claim *c)
{
	return c->w->cut[LINK_CLIENT][c->n[1]] && c->w->cut[c->n[1]][LINK_CLIENT];
}

static bool nothing_is_cut(const struct claim *c)
{
	return memchr(c->w->cut, true, sizeof c->w->cut) == NULL;
}

static bool leads(const struct claim *c)
{
	return world_leader(c->w) == c->n[1];
}

/* Captures: member, in 3 the leader if that is another member, and in 5 the term, if any. */
static bool is_status_with_leader(const struct claim *c, const struct trace_record *r)
{
	if (r->reply.req->kind != REQ_STATUS || r->reply.response->error || r->member != c->n[1])
		return false;
	const struct member_status *status = r->reply.response->status;

	return status->leader == member(c, c->text[3][0] ? 3 : 1)->id &&
	       (!c->n[5] || status->raft_term == (uint64_t)c->n[5]);
}

static bool reported_leader(const struct claim *c)
{
	return claim_find_record(c, IN_COMMAND, TRACE_REPLY, is_status_with_leader);
}

static bool is_paused(const struct claim *c)
{
	return member(c, 1)->condition == MEMBER_PAUSED;
}

/* A paused member that has got SIGTERM, or has been removed, exits as soon as it continues. */
static bool continues(const struct claim *c)
{
	const struct member *old = world_member(c->f->before, (unsigned)c->n[1]);

	return old->condition == MEMBER_PAUSED &&
	       (runs(member(c, 1)) || member(c, 1)->condition == MEMBER_REMOVED ||
		(old->kill_at == KILL_WHEN_RESUMED && !is_paused(c)));
}

static bool is_down(const struct claim *c)
{
	return member(c, 1)->condition == MEMBER_DOWN;
}

/* A client learns of a power failure only when the machine is back. */
static bool exited_during_request(const struct claim *c)
{
	return is_down(c) || (world_member(c->f->before, (unsigned)c->n[1])->silent &&
			      has_open_request(c->f->before, c->n[1]));
}

static bool is_election(const struct claim *c, const struct trace_record *r)
{
	return r->member == c->n[1] && r->role.state == STATE_LEADER &&
	       r->role.term == (uint64_t)c->n[2];
}

static bool was_elected(const struct claim *c)
{
	return claim_find_record(c, IN_COMMAND, TRACE_ROLE, is_election);
}

/* The successful request of a command of this step; NULL if there is none. */
static const struct call *new_success(const struct claim *c)
{
	for (size_t i = c->w->calls.n; i-- > 0;) {
		const struct call *call = &c->w->calls.v[i];

		if (call->command == c->f->command && call->response && !call->response->error)
			return call;
	}
	return NULL;
}

/* A former leader may respond after an election of which it does not know. */
static bool was_elected_earlier(const struct claim *c)
{
	const struct trace_record *r = claim_find_record(c, IN_COMMAND, TRACE_ROLE, is_election);
	const struct call *own = new_success(c);

	return r && own && r->event < own->done_event;
}

/* Whether this step applied a request's entry below the index `end`.  If `revision` is not 0,
 * the entry must have written it. */
static bool applied_request_below(const struct claim *c, uint64_t end, int64_t revision)
{
	struct claim entry = *c;

	for (uint64_t i = newest(c->f->before)->applied + 1; i < end; i++) {
		entry.n[1] = (int64_t)i;
		if (revision ? entry_wrote_revision(&entry, revision)
			     : committed_request(c->w, entry.n[1]) != NULL)
			return true;
	}
	return false;
}

static bool was_committed_earlier(const struct claim *c)
{
	const struct call *own = new_success(c);

	if (!own)
		return false;
	uint64_t end = own->progress.index ? own->progress.index : newest(c->w)->applied + 1;

	return applied_request_below(c, end, c->n[2]);
}

/* A paused leader learns late that it has been replaced. */
static bool stepped_down(const struct claim *c)
{
	const struct member *before = world_member(c->f->before, (unsigned)c->n[1]);

	return before->raft && raft_role(before->raft) == STATE_LEADER &&
	       world_leader(c->w) != c->n[1];
}

static bool has_faulty_link(const struct world *w, unsigned end)
{
	for (unsigned i = 0; i <= w->nmembers; i++)
		if (w->cut[end][i] || w->cut[i][end] || link_is_set(&w->link[end][i]) ||
		    link_is_set(&w->link[i][end]))
			return true;
	return false;
}

/* `state` points behind a voter's name in a list such as "S2 down, link to S3 cut". */
static bool voter_is_missing(const struct claim *c, const struct member *m, struct bytes state)
{
	if (bytes_starts(state, BYTES(" down")))
		return !m->raft;
	if (bytes_starts(state, BYTES(" not started")))
		return m->condition == MEMBER_UNSTARTED;
	if (bytes_starts(state, BYTES(" paused")))
		return m->condition == MEMBER_PAUSED;
	if (bytes_starts(state, BYTES(" cut")))
		return c->w->cut[c->n[1]][m->number] || c->w->cut[m->number][c->n[1]];
	return server_awaits_fsync(m) || has_faulty_link(c->w, m->number);
}

static bool voters_are_missing(const struct claim *c, const char *list)
{
	for (const char *p = strchr(list, 'S'); p; p = strchr(p + 1, 'S'))
		if ((unsigned)(p[1] - '0') > c->w->nmembers ||
		    !voter_is_missing(c, world_member(c->w, (unsigned)(p[1] - '0')),
				      bytes_of(p + 2)))
			return false;
	return true;
}

/* Captures: member, verb, in 4 the other voters that respond, those that do not, quorum, voters. */
static bool reaches_too_few(const struct claim *c)
{
	const struct member *m = member(c, 1);

	if (!runs(m))
		return false;
	unsigned others = reached_in(c->w, m, m->number) - is_voter_for(m, m);

	return (strstr(c->text[2], "response") ? others >= c->n[4] : others == c->n[4]) &&
	       voters_are_missing(c, c->text[5]) && c->n[7] == server_conf(m)->nvoters &&
	       c->n[6] == c->n[7] / 2 + 1;
}

static bool leader_has_quorum(const struct claim *c)
{
	return world_leader(c->w) && reachable_voters(c->w, world_leader(c->w)) == c->n[1] &&
	       c->n[1] >= newest_quorum(c->w);
}

static bool leader_lacks_quorum(const struct claim *c)
{
	return world_leader(c->w) == c->n[1] &&
	       reachable_voters(c->w, (unsigned)c->n[1]) < newest_quorum(c->w);
}

static bool nobody_has_quorum(const struct claim *c)
{
	for (unsigned i = 1; i <= c->w->nmembers; i++)
		if (world_member(c->w, i)->condition == MEMBER_UP &&
		    is_voter_for(newest(c->w), world_member(c->w, i)) &&
		    reachable_voters(c->w, i) >= newest_quorum(c->w))
			return false;
	return true;
}

static bool no_leader_runs(const struct claim *c)
{
	return !world_leader(c->w) ||
	       world_member(c->w, world_leader(c->w))->condition != MEMBER_UP;
}

static bool quorum_is(const struct claim *c)
{
	return c->n[2] == server_conf(newest(c->w))->nvoters && c->n[1] == c->n[2] / 2 + 1;
}

static bool changed_membership(const struct claim *c)
{
	return entry_is_committed(c) &&
	       is_voter_for(newest(c->w), member(c, 3)) == (strcmp(c->text[2], "added") == 0);
}

static bool is_removed(const struct claim *c)
{
	return !is_voter_for(newest(c->w), member(c, 1));
}

static bool is_unstarted(const struct claim *c)
{
	return member(c, 1)->condition == MEMBER_UNSTARTED;
}

/* A member that is cut off counts the voters of its own, older membership. */
static bool too_few_present(const struct claim *c)
{
	const struct conf_state *conf = c->n[2] ? server_conf(member(c, 2)) : world_conf(c->w);

	return c->n[3] < c->n[5] && c->n[5] <= conf->nvoters + 1;
}

static bool has_deferred_kill(const struct claim *c)
{
	return strcmp(kill_point_name((enum kill_point)member(c, 2)->kill_at), c->text[3]) == 0;
}

static bool member_has_faulty_link(const struct claim *c)
{
	return has_faulty_link(c->w, (unsigned)c->n[2]);
}

static bool is_disconnected(const struct claim *c)
{
	return member(c, 2)->condition != MEMBER_UP || member_has_faulty_link(c);
}

/* An fsync that has begun outlasts `disk --reset`. */
static bool awaits_slow_fsync(const struct claim *c)
{
	return server_awaits_fsync(member(c, 1)) && member(c, 1)->cycle.fsync_ms;
}

static bool is_rejected_for_recent_voter(const struct claim *c, const struct trace_record *r)
{
	return r->reply.response->error == ERR_UNHEALTHY &&
	       r->reply.response->voters.recent >> c->n[1] & 1;
}

static bool connected_recently(const struct claim *c)
{
	return claim_find_record(c, IN_COMMAND, TRACE_REPLY, is_rejected_for_recent_voter);
}

/* `kill S2 S3` is in force until both have restarted.  A backquote ends the command. */
static bool kill_holds(const struct world *w, const char *command)
{
	for (const char *p = command; *p != '`'; p++) {
		const struct member *m = *p == 'S' ? world_member(w, (unsigned)(p[1] - '0')) : NULL;

		if (m && (m->condition == MEMBER_DOWN || m->kill_at))
			return true;
	}
	return false;
}

/* The first member that the command names has such a fault. */
static bool fault_holds(const struct world *w, const char *command)
{
	unsigned number = (unsigned)(strchr(command, 'S')[1] - '0');
	const struct member *m = world_member(w, number);

	if (!strncmp(command, "kill", 4))
		return kill_holds(w, command);
	if (!strncmp(command, "pause", 5))
		return m->condition == MEMBER_PAUSED;
	if (!strncmp(command, "disk", 4))
		return m->disk.delay_most_ms || m->disk.full;
	if (!strncmp(command, "clock", 5))
		return m->clock.rate_ppm;
	return has_faulty_link(w, number);
}

static bool faults_hold(const struct claim *c)
{
	for (const char *p = strchr(c->text[1], '`'); p; p = strchr(strchr(p + 1, '`') + 1, '`'))
		if (!fault_holds(c->w, p + 1))
			return false;
	return true;
}

static bool campaigns(const struct member *m)
{
	return m->condition == MEMBER_UP &&
	       (raft_role(m->raft) == STATE_CANDIDATE || raft_role(m->raft) == STATE_PRE_CANDIDATE);
}

static bool is_candidate(const struct claim *c)
{
	return campaigns(member(c, 1)) && server_term(member(c, 1)) == (uint64_t)c->n[3];
}

static bool follows_leader_with_check_quorum(const struct claim *c)
{
	return c->w->cfg.check_quorum && member(c, 1)->raft && raft_lead(member(c, 1)->raft);
}

/* A member that has died during the command has no role. */
static bool keeps_its_term_and_role(const struct claim *c)
{
	const struct member *before = world_member(c->f->before, (unsigned)c->n[1]);

	if (server_term(before) != server_term(member(c, 1)))
		return false;
	return !member(c, 1)->raft ||
	       (before->raft && raft_role(before->raft) == raft_role(member(c, 1)->raft));
}

static bool is_in_flight(const struct claim *c)
{
	return sim_under_way(c->w);
}

static bool is_idle(const struct claim *c)
{
	return !is_in_flight(c);
}

static bool is_behind(const struct claim *c)
{
	const struct member *leader = world_member(c->w, world_leader(c->w));

	return member(c, 1)->applied < leader->applied ||
	       server_term(member(c, 1)) < server_term(leader);
}

static bool caught_up(const struct claim *c, unsigned number)
{
	const struct member *m = world_member(c->w, number);

	return m->applied == (uint64_t)c->n[2] && m->store.current_rev == c->n[3] &&
	       world_member(c->f->before, number)->applied < m->applied;
}

static bool all_caught_up(const struct claim *c)
{
	return each_named(c, c->text[1], caught_up);
}

static bool replaced_entry(const struct claim *c)
{
	const struct entry *now = server_entry(member(c, 1), (uint64_t)c->n[2]);
	const struct entry *old =
	    server_entry(world_member(c->f->before, (unsigned)c->n[1]), (uint64_t)c->n[2]);

	return !old || !now || now->term != old->term;
}

/* Since the step began, or since a background request began that ended in it. */
static bool time_passed(const struct claim *c)
{
	const struct call *earlier = oldest_ended_request(c->f);

	return milliseconds(c, 1) <=
	       c->w->now_ms - (earlier ? earlier->start_ms : c->f->before->now_ms);
}

static bool was_interrupted_after(const struct claim *c)
{
	return output_has_error(c) && time_passed(c);
}

/* ---- watchers, leases and locks ---- */

static bool got_events(const struct claim *c, unsigned number)
{
	const struct watch_client *old = world_watch(c->f->before, number);

	return world_watch(c->w, number)->nevents > (old ? old->nevents : 0);
}

static bool all_got_events(const struct claim *c)
{
	return each_named(c, c->text[1], got_events);
}

static const struct watch_client *watcher(const struct claim *c)
{
	return world_watch(c->w, (uint32_t)c->n[1]);
}

static bool watcher_is_live(const struct claim *c)
{
	return watcher(c)->state == WATCH_LIVE && watcher(c)->at == c->n[2];
}

static bool watcher_is_cut(const struct claim *c)
{
	return watcher(c)->state == WATCH_IS_CUT;
}

static bool was_just_canceled(const struct claim *c, unsigned number)
{
	char line[32];

	snprintf(line, sizeof line, "w%u: canceled", number);
	return strstr(c->f->output, line) != NULL;
}

static bool all_were_canceled(const struct claim *c)
{
	return each_named(c, c->text[1], was_just_canceled);
}

static bool a_watcher_lacked_a_leader(const struct claim *c)
{
	for (size_t i = 0; i < c->w->watches.n; i++)
		if (c->w->watches.v[i].cancel_reason == ERR_NO_LEADER &&
		    c->w->watches.v[i].at == c->n[2])
			return true;
	return false;
}

static bool revision_is_compacted(const struct claim *c)
{
	return c->n[1] < newest(c->w)->store.compact_rev;
}

static bool watcher_is_waiting(const struct claim *c)
{
	const struct watch_client *k = watcher(c);

	return k->state == WATCH_WAITING ||
	       (k->at && (!runs(world_member(c->w, k->at)) || c->w->cut[k->at][LINK_CLIENT]));
}

static bool watcher_resumed(const struct claim *c)
{
	return watcher(c)->stream != world_watch(c->f->before, (uint32_t)c->n[1])->stream ||
	       world_watch(c->f->before, (uint32_t)c->n[1])->state == WATCH_WAITING;
}

static bool watcher_lags(const struct claim *c)
{
	const struct watch_client *upstream = proxy_upstream(c->w, watcher(c));

	return (upstream ? upstream : watcher(c))->at == c->n[2] &&
	       member(c, 2)->store.current_rev == c->n[3] &&
	       c->n[3] < newest(c->w)->store.current_rev;
}

static bool event_is_delayed(const struct claim *c)
{
	const struct watch_client *upstream = proxy_upstream(c->w, watcher(c));
	const struct watch_client *k = upstream ? upstream : watcher(c);

	return k->at == c->n[2] && c->w->link[k->at][LINK_CLIENT].delay_max_ms &&
	       k->seen < member(c, 2)->store.current_rev;
}

static bool watcher_is_early(const struct claim *c)
{
	const struct watch_client *k = watcher(c);

	return (k->from > k->seen ? k->from : k->seen + 1) == c->n[2] &&
	       world_member(c->w, k->at)->store.current_rev < c->n[2];
}

static bool has_new_revision_below(const struct claim *c, int64_t limit)
{
	for (int64_t revision = limit - 1; revision > 0; revision--)
		if (claim_revision_is_new(c, revision))
			return true;
	return false;
}

/* Later writes to other keys may have taken the store past the watcher's start revision. */
static bool starts_after_new_write(const struct claim *c)
{
	const struct watch_client *k = watcher(c);

	return watcher_is_early(c) ||
	       (!k->nevents && k->from == c->n[2] && has_new_revision_below(c, k->from));
}

static bool lease_was_created(const struct claim *c)
{
	const struct request *req = committed_request(c->w, c->n[1]);

	return req && req->kind == REQ_LEASE_GRANT && req->grant.id == hex(c, 2) &&
	       req->grant.ttl <= c->n[3];
}

static bool lease_was_revoked(const struct claim *c)
{
	const struct request *req = committed_request(c->w, c->n[1]);

	return req && req->kind == REQ_LEASE_REVOKE && req->revoke.id == hex(c, 2) &&
	       !lease_in(c->w, hex(c, 2));
}

/* Its revoke is in the log, and was proposed by a client exactly if the sentence says so.  An alarm may have
 * rejected an earlier grant of the same ID. */
static bool lease_ended(const struct claim *c)
{
	bool granted = false, is_as_told = false;

	for (uint64_t i = 2; i <= newest(c->w)->applied; i++) {
		const struct request *req = committed_request(c->w, (int64_t)i);

		granted |= req && req->kind == REQ_LEASE_GRANT && req->grant.id == hex(c, 1);
		if (granted && req && req->kind == REQ_LEASE_REVOKE &&
		    req->revoke.id == hex(c, 1)) {
			is_as_told = !applied_entry(c->w, i)->payload->call ==
				     (strcmp(c->text[2], "expired") == 0);
			granted = false;
		}
	}
	return is_as_told;
}

static bool lease_exists(const struct claim *c)
{
	return lease_in(c->w, hex(c, 1)) || lease_in(c->f->before, hex(c, 1));
}

static bool is_grant_of_lease(const struct claim *c, const struct trace_record *r)
{
	return r->lease.news == LEASE_GRANTED && r->lease.id == hex(c, 1);
}

/* On a slow link, the lease may end long before the client gets the response. */
static bool lease_existed(const struct claim *c)
{
	return lease_exists(c) || claim_find_record(c, IN_SESSION, TRACE_LEASE, is_grant_of_lease);
}

static bool lease_remains(const struct claim *c)
{
	return lease_in(c->w, hex(c, 1)) != NULL;
}

static bool lease_is_missing(const struct claim *c)
{
	return !lease_in(c->w, hex(c, 1)) || !lease_in(c->f->before, hex(c, 1));
}

static bool holds_lock(const struct claim *c)
{
	const struct row *oldest = oldest_key_under(c->w, c->text[1]);

	return oldest && bytes_is(row_key(oldest), c->text[2]) && row_create(oldest) == c->n[3];
}

static bool waits_for_key(const struct claim *c)
{
	for (unsigned i = 1; i <= c->w->nmembers; i++)
		if (mvcc_get(&world_member(c->w, i)->store, bytes_of(c->text[1]), 0))
			return true;
	return false;
}

static bool key_is_gone(const struct claim *c)
{
	return !mvcc_get(&newest(c->w)->store, bytes_of(c->text[1]), 0);
}

static bool key_has_lease(const struct claim *c)
{
	const struct row *row = mvcc_get(&newest(c->w)->store, bytes_of(c->text[1]), 0);

	return row && row_lease(row) == hex(c, 2);
}

/* Returns the member to which the watcher had a working stream before the step, or 0. */
static unsigned first_member_of_watcher(const struct claim *c)
{
	const struct watch_client *old = world_watch(c->f->before, (uint32_t)c->n[1]);

	return old && old->state == WATCH_LIVE ? old->at : 0;
}

static bool is_resumption_elsewhere(const struct claim *c, const struct trace_record *r)
{
	return r->watch.watcher == c->n[1] && r->watch.news == WATCH_RESUMED &&
	       r->member != watcher(c)->at;
}

/* Returns the member that the watcher left last, or 0.  It can move several times in one step. */
static unsigned previous_member_of_watcher(const struct claim *c)
{
	const struct trace_record *r =
	    claim_find_record(c, IN_COMMAND, TRACE_WATCH, is_resumption_elsewhere);

	return r ? r->member : first_member_of_watcher(c);
}

static bool is_role_of_member(const struct claim *c, const struct trace_record *r)
{
	return r->member == c->n[0];
}

static bool may_have_lacked_leader(const struct claim *c, unsigned number)
{
	const struct member *old = world_member(c->f->before, number);
	struct claim one = *c;

	one.n[0] = number;
	return !old->raft || !raft_lead(old->raft) ||
	       claim_find_record(&one, IN_COMMAND, TRACE_ROLE, is_role_of_member);
}

/* That member ran throughout the step, and the watcher is now at another. */
static bool left_working_member(const struct claim *c, unsigned number)
{
	if (!number || number == watcher(c)->at)
		return false;
	if (watcher(c)->informer && may_have_lacked_leader(c, number))
		return false; /* a member without a leader ends its watch */
	if (world_member(c->w, number)->kill_at == KILL_WHEN_FOLLOWER)
		return false; /* a leader that hands over closes its streams */
	return runs(world_member(c->w, number)) && runs(world_member(c->f->before, number)) &&
	       !has_faulty_link(c->w, LINK_CLIENT);
}

static bool resumed_by_itself(const struct claim *c)
{
	return watcher_resumed(c) && !left_working_member(c, previous_member_of_watcher(c));
}

static bool is_renewal_by_leader(const struct claim *c, const struct trace_record *r)
{
	return r->lease.news == LEASE_RENEWED && r->lease.id == c->n[0] &&
	       r->member == world_leader(c->w);
}

/* The leader has renewed the lease, and its deadline has not passed. */
static bool was_kept_alive(const struct claim *c, int64_t id)
{
	struct claim renewal = *c;

	renewal.n[0] = id;
	if (!claim_find_record(&renewal, IN_COMMAND, TRACE_LEASE, is_renewal_by_leader))
		return false;
	const struct member *leader = world_member(c->w, world_leader(c->w));
	const struct lease *lease = lessor_find(&leader->lessor, id);

	return lease && lease->expiry_ms > server_clock_ms(leader, c->w->now_ms);
}

static bool all_were_kept_alive(const struct claim *c)
{
	return claim_each_lease(c, 1, was_kept_alive);
}

static bool is_failed_keep_alive_at(const struct claim *c, const struct trace_record *r)
{
	return r->reply.req->kind == REQ_LEASE_KEEP_ALIVE && r->reply.response->error &&
	       r->member == c->n[1];
}

static bool keep_alive_failed_at(const struct claim *c)
{
	return claim_find_record(c, IN_SESSION, TRACE_REPLY, is_failed_keep_alive_at);
}

static bool nobody_counts_lease(const struct claim *c)
{
	for (unsigned i = 1; i <= c->w->nmembers; i++)
		if (runs(world_member(c->w, i)) && world_member(c->w, i)->lessor.primary)
			return false;
	return true;
}

static bool is_new_background_command(const struct claim *c)
{
	return (uint64_t)c->n[1] == c->f->before->next_number && c->n[2] == c->n[1];
}

static bool lock_passed(const struct claim *c)
{
	const struct row *oldest = oldest_key_under(c->w, c->text[1]);

	return oldest && row_lease(oldest) == hex(c, 3);
}

static bool lock_is_blocked(const struct claim *c)
{
	const struct row *oldest = oldest_key_under(c->w, c->text[1]);

	return oldest && bytes_is(row_key(oldest), c->text[2]);
}

static bool lock_is_free(const struct claim *c)
{
	const struct row *oldest = oldest_key_under(c->w, c->text[1]);

	return !oldest || !row_lease(oldest) || row_key(oldest).n > strlen(c->text[1]) + 3;
}

/* ---- the table ---- */

#define END "[Sa-z ]+([0-9]?)" /* of a link: "S2", or "the client", which has the number 0 */

/* The first row that matches the sentence, without its period, applies.  A row without a function is
 * advice, a rule of etcd, or has its checks elsewhere. */
static const struct claim_row claims[] = {
    {"Entry " N " was committed and became revision " N "(.*)", entry_made_revision},
    {"Entry " N " was committed once (.*) had it on disk ." N " of " N "., and became revision " N
     "(.*)",
     quorum_made_revision},
    {"S. forwarded the write to S" N ", which (is|was) paused", is_paused},
    {"S. forwarded the write to S" N ", which ((is|was) down|ha. no power)", is_down},
    {"S. forwarded the write to S" N ", which had been removed", is_removed},
    {"S" N " leads now", leads},
    {"S" N " reports that (it|S" N ") leads( in term " N ")?$", reported_leader},
    {"The network is split into " N " groups:(.*)", groups_are_cut},
    {"w" N " waits for revision " N, watcher_is_early},
    {"w" N " got no event: it waits for revision " N, starts_after_new_write},
    {"Its key " KEY " blocks later contenders until the expiry or `lease revoke " ID,
     key_has_lease},
    {"Since `[a-z]+ r[0-9]+`, nobody renews lease " ID, lease_exists},
    {"S" N " is a (pre-)?candidate in term " N, is_candidate},
    {"S" N "[S0-9, and]* ignored the vote request", follows_leader_with_check_quorum},
    {"()S" N "[S0-9, and]* (did not get the vote request: the link is cut|sent a response that)",
     member_has_faulty_link},
    {"()S" N "[S0-9, and]* did not get the vote request$", is_disconnected},
    {"S" N " started no election", keeps_its_term_and_role},
    {"Entry " N " is neither in a log nor in flight()", entry_is_pending},
    {"S" N " was the leader and will stop", is_removed},
    {"The client closed its silent connection after " SECONDS, time_passed},
    {"In force: (.*)", faults_hold},
    {"The quorum is " N " of " N, quorum_is},
    {"Entry " N " was committed and (added|removed) S" N, changed_membership},
    {"S" N " (has been removed|had been removed|stopped, because it was removed)", is_removed},
    {"S" N " (is a member, but has no process|was added and never started|ha. not been started)",
     is_unstarted},
    {"(S" N " counts the voters|After the change)[^:]*: " N " (connected|started), " N " needed",
     too_few_present},
    {"(Pending kill:|Also) S" N " just before its next ([a-z]+)", has_deferred_kill},
    {"The link from " END " to " END " is cut, in that direction only", is_cut_one_way},
    {"The link from " END " to " END " [a-z]+s (cut|slow|losing)", link_is_as_told},
    {"TCP ha. yet to resend a lost packet from " END " to " END, packet_awaits_resend},
    {"The link between the client and S" N " is cut", client_is_cut_off},
    {"()S" N " was not connected", is_disconnected},
    {"S" N " (is|was) waiting for an fsync", awaits_slow_fsync},
    {"Messages or disk writes are in flight", is_in_flight},
    {"Nothing is in flight", is_idle},
    {"The failed `[^`]*` was committed after all, as entry " N " and revision " N "(.*)",
     entry_made_revision},
    {"The failed `[^`]*` was committed after all, as entry " N "$", entry_is_committed},
    {"The failed `[^`]*` is lost: another entry was committed at index " N, entry_is_committed},
    {"The failed `[^`]*` is lost: it is neither in a log nor in flight", forward_was_lost},
    {"The write was applied anyway, as entry " N, entry_is_committed},
    {"Entry " N " was applied, but it changed nothing", entry_could_change_nothing},
    {"That made revision " N "(.*)", revision_has_content},
    {"The revoke of lease [0-9a-f]+ became revision " N "(.*)", revision_has_content},
    {"Entry " N " was committed, but changed no key: the revision stays " N, entry_changed_nothing},
    {"Entry " N " was committed and compacted the store at revision " N ", removing " N, compacted},
    {"Entry " N " was committed and created lease " ID " with a TTL of " N, lease_was_created},
    {"Entry " N " was committed and revoked lease " ID, lease_was_revoked},
    {"Entry " N " is committed", entry_awaits_apply},
    {"Entry " N " is stored on ([^(]*)", entry_is_pending},
    {"Entry " N " is not on any disk yet()", entry_is_pending},
    {"Entry " N " of term " N " will never be committed: one of term " N, entry_was_replaced},
    {"Entry " N " of term " N " will never be committed: the committed entry " N " before it",
     entry_follows_later_term},
    {".*revisions below " N " were compacted by etcdctl at [0-9.]+ s$", is_compacted_below},
    {"The oldest readable revision is " N, is_compacted_below},
    {"[0-9.]+ s passed, and the store stays at revision " N, store_is_at},
    {"The latest write became revision " N "(.*)", revision_has_content},
    {"A lease's expiry became revision " N "(.*)", revision_has_content},
    {"r[0-9]+ [a-z ]+, but its key " KEY " is gone", key_is_gone},
    {"Keep-alives restarted the TTL of leases? " LIST, all_were_kept_alive},
    {"The client reports an expiry, but lease " ID " still exists", lease_remains},
    {"Without a running leader, no lease can expire", nobody_counts_lease},
    {"The command keeps renewing it in the background, as r" N ", until `interrupt r" N,
     is_new_background_command},
    {"Earlier, S" N " became the leader in term " N, was_elected_earlier},
    {"The failed `[^`]*` was committed after all, before this request(, as revision " N ")?$",
     was_committed_earlier},
    {"There was no such key to delete", deleted_nothing},
    {"S" N " read " KEY " at the past revision " N "(.*)", read_was_of_past},
    {"S" N " read " KEY " at revision " N "(.*)", read_was_possible},
    {"S" N " read ()[^\"]+\"[^\"]*\" at revision " N "(.*)", read_was_possible},
    {"S" N " served a stale read from its own store, at revision " N ": " KEY
     " was [a-z ]+ revision " N,
     read_is_stale},
    {"It found version " N ", from revision " N, found_version},
    {KEY " was deleted( with its lease)? at revision " N, key_was_deleted},
    {"(The compare|All compares) held", took_then},
    {"(Compare failed|A compare failed|The else branch ran)", took_else},
    {"(.*) went down", all_went_down},
    {"(S[0-9S, and]*) started", all_started},
    {"(.*) (is|are) cut off from (S.*)", sides_are_cut},
    {"No link is cut any more", nothing_is_cut},
    {"S" N " (is|was) paused", is_paused},
    {"S" N " continues", continues},
    {"S" N " ((is|was) down|ha. no power|exited by itself)", is_down},
    {"S" N " became the leader in term " N, was_elected},
    {"S" N " is no longer the leader", stepped_down},
    {"S" N " (can reach|could reach|ha. a response from|[a-z]+ cut off from) (no|every|only " N
     ") other voter(.*) and a quorum is " N " of " N,
     reaches_too_few},
    {"The leader reaches " N, leader_has_quorum},
    {"The leader, S" N ", is cut off from a quorum", leader_lacks_quorum},
    {"(With . of . voters running, there is no quorum|No member can reach a quorum|No voter is "
     "running)",
     nobody_has_quorum},
    {"(An election starts after a timeout|No running member leads)", no_leader_runs},
    {"S" N " is connected to the leader but still behind", is_behind},
    {"(S[0-9S, and]*) caught up to entry " N ", revision " N, all_caught_up},
    {"S" N " replaced its entry " N, replaced_entry},
    {"No response in " SECONDS, time_passed},
    {"(w[0-9, wand]*)(others)? got ", all_got_events},
    {"w" N " watches .* on S" N, watcher_is_live},
    {"w" N " is disconnected", watcher_is_cut},
    {"(It|w[0-9]+|w[0-9]+ was canceled: it) was on S" N ", which had no leader",
     a_watcher_lacked_a_leader},
    {"(w[0-9, wand]*) (was|were) canceled$", all_were_canceled},
    {"Revision " N " has been compacted, so `resume", revision_is_compacted},
    {"Lease " ID " expired on S. at [0-9.]+ s, but", lease_remains},
    {"Lease " ID " (had no keys|was never renewed|was not renewed|got its last)", lease_is_missing},
    {"Leases " ID ".* expired$", lease_is_missing},
    {"(It|r[0-9]+) lost its session", output_has_error},
    {"w" N " (has no|hears nothing on its) connection", watcher_is_waiting},
    {"w" N " resumed on S", resumed_by_itself},
    {"w" N " is synced with S" N ", which lags at revision " N, watcher_lags},
    {"w" N " waits for an event that the link from S" N " delays", event_is_delayed},
    {"Lease " ID " (expired|was revoked)", lease_ended},
    {"Lease " ID " has " N " s left", lease_remains},
    {"The keep-alive renewed lease " ID, lease_existed},
    {"The leader reports -?[0-9]+ s for lease " ID, lease_existed},
    {"The leader has no lease " ID, lease_is_missing},
    {"No lease has the ID " ID, lease_is_missing},
    {"r[0-9]+ holds the lock " KEY ": its key " KEY ", from revision " N, holds_lock},
    {"r[0-9]+ is waiting for the lock \"[^\"]*\": the key " KEY, waits_for_key},
    {"r[0-9]+ is waiting for the lock \"[^\"]*\": the older key " KEY " is gone", key_is_gone},
    {"The lock ([a-z]+) (passes to|is taken by) r[0-9]+ .lease " ID, lock_passed},
    {"The lock ([a-z]+) is blocked by the key ([a-z/0-9]+)", lock_is_blocked},
    {"The lock ([a-z]+) is free", lock_is_free},
    {"Nothing was ever written to [a-z ]*" KEY "(, or it was deleted)?", never_written},
    {KEY " was created at revision " N ", after " N, created_later},
    {"The write (has not been committed|is lost)", write_is_uncommitted},
    {"The forwarded write (is in flight)", write_is_uncommitted},
    {"The write is queued on S" N, write_is_queued},
    {"The command was interrupted after " SECONDS, was_interrupted_after},
    {"(The command was|The server's request timeout|Its session "
     "has ended)",
     output_has_error},
    {"S" N " exited during the request", exited_during_request},
    {"r" N "[r0-9, and]* (failed|finished|stopped renewing|got the|became holders)",
     output_has_request},
    {"r[0-9]+ is waiting for a response", request_is_open},
    {"r[0-9]+ cannot renew lease " ID, keep_alive_is_open},
    {"r[0-9]+ is waiting to renew lease " ID, keep_alive_is_open},
    {"Keeping the lease needs a new", has_running_leader},
    {"S" N " (has|had) no leader", has_no_leader},
    {"After a start, S" N " serves no client until it has caught up", is_starting},
    {"S" N " ha. yet to apply its publish entry", is_starting},
    {"S" N " ha. yet to apply committed entries", has_unapplied_entries},
    {"S" N " (has )?entered a new term", holds_request_of_older_term},
    {"S" N " had been connected for five seconds or less", connected_recently},
    {"A later keep-alive, sent to S" N ", failed", keep_alive_failed_at},
    {"r[0-9]+ was interrupted before its response", was_interrupted},
    {"It keeps lease " ID, lease_exists},
    {"There are no leases", has_no_lease},
    /* story_advice.c tries these. */
    {"(After `|Undo the faults|For now, no write|To replace S)", NULL},
    /* story_numbers.c checks these. */
    {"The (disk of S. |clock of S. |network )changed", NULL},
    {"(It (was never renewed|was not renewed|got its last|awaits an fsync)|It found [0-9]+ key|"
     "(It|w[0-9]+) (needed|resumed at) revision [0-9]+, and revisions below|"
     "Its client waits|The connection times out|"
     "[0-9]+ other watchers? also|Existing leases|--rev=|A put without --lease|"
     "The leader, S., was paused for)",
     NULL},
};

static const struct claim_row *find_row(struct claim *c)
{
	static struct compiled_pattern compiled[sizeof claims / sizeof *claims];
	const struct claim_row *row = why_claim_find(c);

	return row ? row : claim_find_row(c, claims, compiled, sizeof claims / sizeof *claims);
}

bool story_claim_has_check(const char *sentence)
{
	return find_row(&(struct claim){.sentence = sentence});
}

const char *story_claim_error(const struct step_facts *f, const char *sentence)
{
	struct claim c = {.f = f, .w = f->after, .sentence = sentence};
	const struct claim_row *row = find_row(&c);

	if (!row)
		return NULL;
	if (row->holds && !row->holds(&c))
		return "is false";
	return story_numbers_hold(f, sentence) ? NULL : "has a wrong number";
}

enum claim_time story_claim_time(const struct step_facts *f, const char *sentence,
				 const char *previous)
{
	static const char obstacle[] =
	    "(S. (was|had|could|entered|exited|continues)|"
	    "S. forwarded .* (was|had|led|went|dropped) |The link .* was |TCP had |After a start)";
	static const char keep_alive[] = "(A later keep-alive|The client gave up lease)";
	static const char moment[] =
	    "((There are no|Existing) leases|S[S0-9, and]* (started no election|refused|ignored))";
	static struct compiled_pattern compiled[5];
	enum claim_time of_request =
	    oldest_ended_request(f) ? CLAIM_DURING_REQUEST : CLAIM_DURING_COMMAND;
	struct claim c;

	if (claim_match(&c, "S. counted the TTL", &compiled[0], sentence))
		return CLAIM_DURING_SESSION;
	if (claim_match(&c, moment, &compiled[3], sentence))
		return CLAIM_DURING_COMMAND; /* these describe the moment of a failure or a refusal */
	if (claim_match(&c, "(Entry [0-9]+ was committed once|S. read )", &compiled[4], sentence))
		return of_request;
	if (strstr(sentence, " continues") && strstr(previous, " went down"))
		return CLAIM_PRESENT; /* the order of the sentences says so */
	if (!claim_match(&c, obstacle, &compiled[1], sentence))
		return CLAIM_PRESENT;
	if (claim_match(&c, keep_alive, &compiled[2], previous))
		return CLAIM_DURING_SESSION;
	bool is_earlier_forward =
	    strstr(sentence, " forwarded ") && has_open_request(f->before, sentence[1] - '0');

	return is_earlier_forward ? CLAIM_DURING_SESSION : of_request;
}
