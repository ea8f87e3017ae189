/* Advances the records of progress (stages.h). */
#include "etcd/raft/conf_set.h"
#include "sim/cluster/private.h"

static void pass(const struct world *w, struct call_progress *p, enum call_stage stage)
{
	if (!p->events[stage])
		p->events[stage] = w->events;
}

/* ---- calls ---- */

void stages_note_arrival(struct world *w, uint64_t call, bool at_leader)
{
	struct call *c = client_call(w, call);
	struct call_progress *p = &c->progress;

	if (!p->index) /* an earlier try has left nothing behind */
		*p = (struct call_progress){0};
	p->events[STAGE_ARRIVAL] = w->events;
	p->events[STAGE_RESULT] = 0;
	p->at_follower = !at_leader;
	p->awaits_ready = !world_member(w, c->at)->was_ready;
	if (c->req->kind == REQ_RANGE && c->req->range.serializable)
		p->cluster_revision =
		    world_newest_peer(w, world_member(w, c->at))->store.current_rev;
}

void stages_note_lessor(struct world *w, uint64_t call)
{
	struct call *c = client_call(w, call);

	if (c)
		pass(w, &c->progress, STAGE_RESULT);
}

void stages_note_expiry(struct world *w)
{
	w->expiry = (struct call_progress){.events[STAGE_ARRIVAL] = w->events};
}

static struct call *copy_to_heap(struct world *w, const struct call *c)
{
	struct call *copy = heap_alloc(w->heap, sizeof *copy);

	*copy = *c;
	return copy;
}

void stages_note_forgotten(struct world *w, const struct call *c)
{
	bool is_reported = (c->command || c->outside) && !c->response->error;

	if (w->trace && !is_reported && c->arrived && request_is_write(c->req))
		w->past_writes.v[w->past_writes.count++ % PAST_WRITES] = copy_to_heap(w, c);
}

/* A forgotten write that is still to be applied.  It is copied, because checkpoints share it. */
static struct call *edit_past_write(struct world *w, uint64_t id)
{
	for (size_t i = 0; i < PAST_WRITES && w->past_writes.v[i]; i++) {
		const struct call *past = w->past_writes.v[i];

		if (past->id == id && !stage_is_passed(&past->progress, STAGE_APPLY)) {
			struct call *copy = copy_to_heap(w, past);

			w->past_writes.v[i] = copy;
			return copy;
		}
	}
	return NULL;
}

/* ---- entries ---- */

static struct call *proposing_call(struct world *w, const struct proposal *proposal)
{
	struct call *c = client_call(w, proposal->call);

	return c ? c : edit_past_write(w, proposal->call);
}

/* The record of the request that proposed an entry; NULL if there is none. */
static struct call_progress *proposer_of(struct world *w, const struct entry *e)
{
	const struct proposal *proposal = e ? e->payload : NULL;

	if (!proposal)
		return NULL;
	if (!proposal->call)
		return proposal->req->kind == REQ_LEASE_REVOKE ? &w->expiry : NULL;
	struct call *c = proposing_call(w, proposal);

	return c ? &c->progress : NULL;
}

static bool follows(const struct call_progress *p, const struct entry *e)
{
	return p && p->index == e->index && p->term == e->term;
}

static bool is_newer(const struct entry *e, const struct call_progress *p)
{
	return e->term != p->term ? e->term > p->term : e->index > p->index;
}

static void follow(const struct world *w, const struct member *m, struct call_progress *p,
		   const struct entry *e)
{
	if (p->index)
		*p = (struct call_progress){.events[STAGE_ARRIVAL] = p->events[STAGE_ARRIVAL],
					    .events[STAGE_FORWARD] = p->events[STAGE_FORWARD],
					    .at_follower = p->at_follower};
	p->index = e->index;
	p->term = e->term;
	p->cluster = m->cluster;
	pass(w, p, STAGE_APPEND);
}

/* Any stage may be the first to name an entry, because a leader may send or commit it before it writes it
 * to its WAL. */
static struct call_progress *find_progress(struct world *w, const struct member *m,
					   const struct entry *e)
{
	struct call_progress *p = proposer_of(w, e);

	if (p && !stage_is_passed(p, STAGE_COMMIT) && is_newer(e, p))
		follow(w, m, p, e);
	return follows(p, e) ? p : NULL;
}

/* The record that follows an entry; NULL if none does.  It is usually that of the newest call. */
static inline struct call_progress *progress_of(struct world *w, const struct member *m,
						const struct entry *e)
{
	const struct proposal *proposal = e ? e->payload : NULL;

	if (!proposal || !w->calls.n)
		return find_progress(w, m, e);
	struct call *newest = &w->calls.v[w->calls.n - 1];

	return newest->id == proposal->call && follows(&newest->progress, e)
		   ? &newest->progress
		   : find_progress(w, m, e);
}

static void pass_entries(struct world *w, const struct member *m,
			 const struct entry *const *entries, size_t n, enum call_stage stage)
{
	for (size_t i = 0; i < n; i++) {
		struct call_progress *p = progress_of(w, m, entries[i]);

		if (p)
			pass(w, p, stage);
	}
}

/* A leader that waits for its disk may step down before it writes an entry.  Nobody else can have one that was
 * never sent.  The record of expiries cannot tell, because the next expiry clears it. */
static bool was_never_sent(const struct world *w, const struct call_progress *p)
{
	return p != &w->expiry && !stage_is_passed(p, STAGE_SEND);
}

void stages_note_append(struct world *w, const struct member *m, bool leads)
{
	for (size_t i = 0; i < m->cycle.entries.n; i++) {
		struct call_progress *p = progress_of(w, m, m->cycle.entries.v[i]);

		if (p && (leads ? p->term == raft_term(m->raft) : was_never_sent(w, p)))
			p->author = (uint8_t)m->number;
	}
}

/* A leader may have stepped down while it waited for its disk. */
void stages_note_fsync(struct world *w, const struct member *m)
{
	for (size_t i = 0; i < m->cycle.entries.n; i++) {
		struct call_progress *p = progress_of(w, m, m->cycle.entries.v[i]);

		if (p && p->author == m->number) {
			pass(w, p, STAGE_FSYNC);
			p->acks |= (uint16_t)(1U << m->number);
		}
	}
}

void stages_note_commit(struct world *w, const struct member *leader, uint64_t before,
			uint16_t voters)
{
	for (uint64_t i = before + 1; i <= raft_commit(leader->raft); i++) {
		struct call_progress *p = progress_of(w, leader, server_entry(leader, i));

		if (p && !stage_is_passed(p, STAGE_COMMIT)) {
			pass(w, p, STAGE_COMMIT);
			p->stored_on = voters;
			p->nvoters = (uint8_t)server_conf(leader)->nvoters;
			p->committer = (uint8_t)leader->number;
		}
	}
}

static bool has_changed(const struct trace_apply *apply)
{
	return apply->revision_after > apply->revision_before || apply->changed_leases;
}

/* A delete may succeed and change nothing, and a put over the quota fails although it is stored. */
static bool has_effect(const struct trace_apply *apply, enum apply_result result)
{
	const struct request *req = apply->entry->payload->req;

	return request_changes_store(req) && req->kind != REQ_COMPACTION ? has_changed(apply)
									 : result == APPLY_ACCEPTED;
}

static bool replaces_result(const struct call_progress *p, const struct trace_apply *apply)
{
	return !stage_is_passed(p, STAGE_APPLY) || (apply->index > p->index && has_changed(apply));
}

/* The applied entry of a repeated write has been replicated too, so those stages stay passed. */
static void follow_applied(const struct world *w, const struct member *m, struct call_progress *p,
			   const struct entry *e)
{
	struct call_progress other = *p;

	follow(w, m, p, e);
	for (int stage = STAGE_FSYNC; stage <= STAGE_ACK; stage++)
		p->events[stage] = other.events[stage];
}

void stages_note_apply(struct world *w, const struct member *m, struct trace_apply *apply,
		       enum apply_result result)
{
	const struct entry *e = apply->entry;
	struct call *c = e->payload && e->payload->call ? proposing_call(w, e->payload) : NULL;
	struct call_progress *p = c ? &c->progress : proposer_of(w, e);

	if (!p)
		return;
	if (!c && !follows(p, e) && !is_newer(e, p))
		return; /* the record of expiries has moved on to a later revoke */
	apply->command = c ? c->command : 0;
	if (replaces_result(p, apply)) {
		if (!follows(p, e))
			follow_applied(w, m, p, e);
		pass(w, p, STAGE_COMMIT);
		pass(w, p, STAGE_APPLY);
		p->applied_ms = w->now_ms;
		p->revision_before = apply->revision_before;
		p->revision_after = apply->revision_after;
		p->has_effect = has_effect(apply, result);
		p->result_is_uncertain = server_has_bad_store(m);
	} else if (result != APPLY_SKIPPED && apply->index == p->index &&
		   has_effect(apply, result) != p->has_effect) {
		p->result_is_uncertain = true;
	}
	if (e->payload->member == m->id)
		pass(w, p, STAGE_RESULT);
}

void stages_note_watch_event(struct world *w, int64_t revision)
{
	enum { CALLS_SEARCHED = 64 }; /* bounds the cost of an event */
	struct call_progress *p = &w->expiry;

	for (size_t back = 1; created_revision(p) != revision; back++) {
		if (back > w->calls.n || back > CALLS_SEARCHED)
			return;
		p = &w->calls.v[w->calls.n - back].progress;
	}
	pass(w, p, STAGE_WATCH_EVENT);
}

/* ---- reads ---- */

/* The record of a waiting request whose client still waits; NULL for another one. */
static struct call_progress *progress_of_waiting(struct world *w, const struct waiting *waiting)
{
	struct call *c = client_call(w, waiting->call);

	return c && c->state == CALL_OPEN ? &c->progress : NULL;
}

/* The same, if it waits for the answer to its member's ReadIndex. */
static struct call_progress *waiting_read(struct world *w, const struct waiting *waiting)
{
	return waiting->phase == AWAITS_READ ? progress_of_waiting(w, waiting) : NULL;
}

void stages_note_read(struct world *w, const struct waiting *waiting)
{
	struct call_progress *p = progress_of_waiting(w, waiting);

	if (!p)
		return;
	if (waiting->read_index) {
		pass(w, p, STAGE_READ_INDEX);
		p->read_index = waiting->read_index;
	}
	if (waiting->phase != AWAITS_REPLY)
		return;
	p->result = waiting->response;
	if (!p->result->error)
		pass(w, p, STAGE_RESULT);
}

void stages_note_reads(struct world *w, struct member *m)
{
	m->reads_moved = false;
	for (size_t i = 0; w->trace && i < m->waiting.n; i++)
		if (m->waiting.v[i].read_index || m->waiting.v[i].req->kind == REQ_MOVE_LEADER)
			stages_note_read(w, &m->waiting.v[i]);
}

static void forward_reads(struct world *w, const struct member *m)
{
	for (size_t i = 0; i < m->waiting.n; i++) {
		struct call_progress *p = waiting_read(w, &m->waiting.v[i]);

		if (p)
			pass(w, p, STAGE_FORWARD);
	}
}

/* `voter` confirms the leader for the requests that share one ReadIndex. */
static void confirm_read(struct world *w, const struct read_view *read, const struct member *voter,
			 enum call_stage stage)
{
	unsigned asker = world_member_in_cluster(w, voter->cluster, read->from);
	const struct member *m = asker ? world_member(w, asker) : NULL;

	if (!m || !server_awaits_read_index(m, read->context))
		return;
	for (size_t i = 0; i < m->waiting.n; i++) {
		struct call_progress *p = waiting_read(w, &m->waiting.v[i]);

		if (!p)
			continue;
		if (!p->read_index)
			p->read_index = read->index;
		pass(w, p, stage);
		p->acks |= (uint16_t)(1U << voter->number);
	}
}

/* The leader's configuration decides, because a new learner does not yet know that it is one. */
static bool is_voter_for(const struct member *leader, const struct member *m)
{
	return conf_is_voter(server_conf(leader), m->id);
}

/* msg is the leader's heartbeat, or the voter's response to one. */
static void confirm_reads(struct world *w, const struct member *leader, const struct member *voter,
			  const struct message *msg)
{
	if (msg->term != raft_term(leader->raft) || !is_voter_for(leader, voter))
		return;
	for (size_t i = 0; i < raft_nreads(leader->raft); i++) {
		struct read_view read = raft_read(leader->raft, i);

		if (read.round <= msg->context)
			confirm_read(w, &read, voter, voter == leader ? STAGE_SEND : STAGE_ACK);
	}
}

/* ---- messages ---- */

static void pass_proposals(struct world *w, const struct message *msg)
{
	for (size_t i = 0; i < msg->nentries; i++) {
		struct call_progress *p = proposer_of(w, msg->entries[i]);

		if (p)
			pass(w, p, STAGE_FORWARD);
	}
}

/* A follower acknowledges entries with the Ready that has written them. */
static void pass_acknowledged(struct world *w, const struct member *m, const struct message *msg)
{
	size_t n = m->cycle.entries.n;

	while (n && m->cycle.entries.v[n - 1]->index > msg->index)
		n--;
	pass_entries(w, m, m->cycle.entries.v, n, STAGE_ACK);
}

/* An ack covers all earlier entries too. */
static void count_ack(struct world *w, const struct member *leader, const struct member *follower,
		      const struct message *ack)
{
	uint64_t committed = raft_commit(leader->raft);

	if (ack->index <= committed || ack->term != raft_term(leader->raft) ||
	    !is_voter_for(leader, follower))
		return;
	for (uint64_t index = ack->index; index > committed; index--) {
		struct call_progress *p = progress_of(w, leader, server_entry(leader, index));

		if (p && p->acks >> follower->number & 1)
			return;
		if (p)
			p->acks |= (uint16_t)(1U << follower->number);
	}
}

void stages_note_send(struct world *w, const struct member *sender, const struct message *msg)
{
	if (msg->type == MSG_APP && msg->nentries)
		pass_entries(w, sender, msg->entries, msg->nentries, STAGE_SEND);
	else if (msg->type == MSG_APP_RESP && !msg->reject)
		pass_acknowledged(w, sender, msg);
	else if (msg->type == MSG_PROP)
		pass_proposals(w, msg);
	else if (msg->type == MSG_READ_INDEX)
		forward_reads(w, sender);
	else if (msg->type == MSG_HEARTBEAT && msg->has_context)
		confirm_reads(w, sender, sender, msg);
}

void stages_note_receipt(struct world *w, const struct member *receiver, unsigned from,
			 const struct message *msg)
{
	if (msg->type == MSG_APP && msg->nentries)
		pass_entries(w, receiver, msg->entries, msg->nentries, STAGE_DELIVERY);
	else if (msg->type == MSG_APP_RESP && !msg->reject)
		count_ack(w, receiver, world_member(w, from), msg);
	else if (msg->type == MSG_HEARTBEAT_RESP && msg->has_context)
		confirm_reads(w, receiver, world_member(w, from), msg);
}
