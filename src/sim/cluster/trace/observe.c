/* What has happened becomes trace records.  Where nobody looks (w->trace is NULL) nothing is
 * recorded.
 */
#include "sim/cluster/join.h"
#include "sim/cluster/private.h"
#include "sim/cluster/trace/compaction.h"

/* Makes a record, in its place in the trace, if somebody looks that closely. */
#define record(w, wanted, ...)                                                                     \
	do {                                                                                       \
		if (trace_wants((w)->trace, (wanted) == TRACE_UNTOLD ? TRACE_STORY : (wanted)))    \
			*trace_next((w)->trace) =                                                  \
			    (struct trace_record){.ms = (w)->trace->now_ms,                        \
						  .event = (w)->trace->event,                      \
						  .level = (wanted),                               \
						  __VA_ARGS__};                                    \
	} while (0)

#define record_watcher(w, wanted, watcher, ...)                                                    \
	do {                                                                                       \
		if ((w)->trace && !watch_is_relay(watcher))                                        \
			record(w, wanted, .member = (watcher)->at,                                 \
			       .endpoint = (watcher)->endpoint, __VA_ARGS__);                      \
	} while (0)

static bool reaches_majority(const struct world *w, const struct member *m)
{
	unsigned n = 0;

	for (unsigned i = 1; i <= w->nmembers; i++)
		n += member_up(world_member(w, i)) && net_connected(w, m->number, i);
	return n >= w->nmembers / 2 + 1;
}

/* The id by which records know a member: a restored one has another, but it is still S1. */
static uint64_t known_id(const struct world *w, uint64_t id)
{
	unsigned n = w->nclusters ? world_member_with_id(w, id) : 0;

	return n ? member_ids[n - 1] : id;
}

static void role_changed(struct world *w, struct member *m, const struct observed *before)
{
	enum raft_state role = raft_role(m->raft);
	bool news = role != before->raft.role && reaches_majority(w, m);

	record(w, TRACE_STORY, .kind = TRACE_ROLE, .member = (uint8_t)m->number,
	       .role = {.state = role,
			.state_before = before->raft.role,
			.term = raft_term(m->raft),
			.leader_id = known_id(w, raft_lead(m->raft)),
			.log_end = raft_last_index(m->raft)},
	       .quorum = news ? (uint8_t)world_quorum(w) : 0);
}

static bool leads(const struct member *m)
{
	return raft_role(m->raft) == STATE_LEADER;
}

/* A leader may count itself before its fsync ends.  It is left out then, if the others suffice. */
static uint16_t counted_voters(const struct world *w, const struct member *m)
{
	unsigned voters = 0, self = 1U << m->number;

	for (size_t i = 0; i < raft_nprogress(m->raft); i++) {
		struct progress_view p = raft_progress(m->raft, i);

		if (!p.is_learner && p.match >= raft_commit(m->raft))
			voters |= 1U << world_member_with_id(w, p.id);
	}
	if (server_awaits_fsync(m) &&
	    __builtin_popcount(voters & ~self) > server_conf(m)->nvoters / 2)
		voters &= ~self;
	return (uint16_t)voters;
}

static void committed(struct world *w, const struct member *m, uint64_t before)
{
	if (!w->trace)
		return;
	bool is_leader = leads(m);
	uint16_t voters = is_leader ? counted_voters(w, m) : 0;

	if (is_leader)
		stages_note_commit(w, m, before, voters);
	record(w, TRACE_STORY, .kind = TRACE_COMMIT, .member = (uint8_t)m->number,
	       .commit = {raft_commit(m->raft), voters}, .leads = is_leader);
}

bool observe_after(struct world *w, struct member *m, const struct observed *before)
{
	const struct raft_view *was = &before->raft;
	struct raft_view now = raft_view(m->raft);
	bool role = now.role != was->role || now.term != was->term || now.lead != was->lead;

	if (role)
		role_changed(w, m, before);
	if (now.commit != was->commit)
		committed(w, m, was->commit);
	return role;
}

/* Where the leader's log ends; of a member that is down, what its disk has. */
static uint64_t end_of_log(const struct world *w)
{
	const struct member *m = world_member(w, world_counters_member(w));

	return m->raft ? raft_last_index(m->raft) : storage_last_index(&m->storage);
}

void observe_request(struct world *w, struct call *c, unsigned member)
{
	if (!w->trace)
		return;
	bool at_leader = member == world_leader(w);

	if (!c->log_before) /* else it is another try */
		c->log_before = end_of_log(w);
	if (!c->endpoint)
		stages_note_arrival(w, c->id, at_leader);
	record(w, TRACE_STORY, .kind = TRACE_REQUEST, .member = (uint8_t)member,
	       .endpoint = c->endpoint,
	       .request = {.call = c->id,
			   .number = c->number,
			   .req = c->req,
			   .client = c->client,
			   .via_api_server = c->via_api_server,
			   .command = c->command,
			   .abandoned = c->state == CALL_DONE},
	       .leads = at_leader);
}

void observe_compaction(struct world *w, const struct member *m, struct compaction_sample *sample)
{
	if (m->store.compact_rev != sample->revision)
		return;
	sample->rows_after = mvcc_row_count(&m->store);
	record(w, TRACE_UNTOLD, .kind = TRACE_COMPACTION, .member = (uint8_t)m->number,
	       .compaction = sample);
}

void observe_append(struct world *w, struct member *m)
{
	size_t n = m->cycle.entries.n;

	if (n == 0)
		return;
	const struct entry *first = m->cycle.entries.v[0], *last = m->cycle.entries.v[n - 1];
	record(w, TRACE_STORY, .kind = TRACE_APPEND, .member = (uint8_t)m->number,
	       .entries = {first->index, last->index, last->term, first}, .leads = leads(m));
	if (leads(m) || w->trace)
		stages_note_append(w, m, leads(m));
}

void observe_wal_write(struct world *w, const struct member *m)
{
	record(w, TRACE_UNTOLD, .kind = TRACE_WAL_WRITE, .member = (uint8_t)m->number);
}

void observe_fsync(struct world *w, struct member *m)
{
	struct ready_cycle *c = &m->cycle;
	uint64_t last = c->entries.n  ? c->entries.v[c->entries.n - 1]->index
			: c->snapshot ? c->snapshot->index
				      : 0;

	if (w->trace)
		stages_note_fsync(w, m);
	record(w, TRACE_STORY, .kind = TRACE_FSYNC, .member = (uint8_t)m->number,
	       .fsync = {.index = last,
			 .term = c->hard_state.term,
			 .vote = known_id(w, c->hard_state.vote),
			 .snapshot = c->snapshot != NULL},
	       .leads = leads(m));
}

/* Would the message change more than clocks?  Heartbeats that do not are left out of the story. */
static bool heartbeat_has_no_effect(const struct world *w, const struct message *m, unsigned to)
{
	const struct member *peer = world_member(w, to);

	if (m->has_context)
		return false;
	if (!member_up(peer))
		return true;
	if (raft_term(peer->raft) != m->term)
		return false;
	if (m->type == MSG_HEARTBEAT)
		return raft_lead(peer->raft) == m->from && raft_commit(peer->raft) >= m->commit;
	if (raft_role(peer->raft) != STATE_LEADER)
		return true;
	for (size_t i = 0; i < raft_nprogress(peer->raft); i++) {
		struct progress_view p = raft_progress(peer->raft, i);
		if (p.id == m->from)
			return p.match == raft_last_index(peer->raft) &&
			       p.state == PROGRESS_REPLICATE;
	}
	return true;
}

/* Sets every field but the flags that depend on the members. */
static void copy_message(struct trace_msg *to, const struct message *m)
{
	to->type = (uint8_t)m->type;
	to->reject = m->reject;
	to->has_context = m->has_context;
	to->term = m->term;
	to->index = m->snapshot ? m->snapshot->index : m->index;
	to->log_term = m->log_term;
	to->commit = m->commit;
	to->hint = m->reject_hint;
	to->first = m->nentries ? m->entries[0]->index : 1;
	to->last = m->nentries ? m->entries[m->nentries - 1]->index : 0;
}

/* A leader that sends what is committed already is bringing a member up to date. */
static bool repairs(const struct member *m, const struct message *msg)
{
	return msg->type == MSG_SNAP || (msg->type == MSG_APP && msg->nentries &&
					 msg->entries[0]->index <= raft_commit(m->raft));
}

/* A heartbeat response confirms all reads up to the one that its context names. */
static bool is_awaited(const struct member *m, const struct message *msg)
{
	return msg->type == MSG_HEARTBEAT_RESP && msg->has_context &&
	       msg->term == raft_term(m->raft) && raft_nreads(m->raft) &&
	       msg->context >= raft_read(m->raft, 0).round;
}

static enum peer_absence absence_of(const struct member *m)
{
	if (!member_alive(m))
		return PEER_DOWN;
	return member_is_joining(m) ? PEER_JOINING : PEER_PRESENT;
}

void observe_message(struct world *w, enum trace_kind kind, unsigned member, unsigned peer,
		     const struct message *m)
{
	if (!w->trace)
		return;
	if (kind == TRACE_SEND)
		stages_note_send(w, world_member(w, member), m);
	else if (kind == TRACE_RECV)
		stages_note_receipt(w, world_member(w, member), peer, m);
	bool beat = m->type == MSG_HEARTBEAT || m->type == MSG_HEARTBEAT_RESP;
	bool lost = kind == TRACE_LOST || (kind == TRACE_SEND && w->cut[member][peer]);
	bool idle = beat && ((lost && !m->has_context) ||
			     heartbeat_has_no_effect(w, m, kind == TRACE_RECV ? member : peer));

	if (!trace_wants(w->trace, idle ? TRACE_ALL : TRACE_STORY))
		return;
	/* Half of all records are these, so each field is written once, in place. */
	struct trace_record *r = trace_next(w->trace);

	r->ms = w->trace->now_ms;
	r->event = w->trace->event;
	r->kind = (uint8_t)kind;
	r->level = idle ? TRACE_ALL : TRACE_STORY;
	r->member = (uint8_t)member;
	r->peer = (uint8_t)peer;
	r->endpoint = r->quorum = 0;
	r->leads = false;
	copy_message(&r->msg, m);
	r->msg.repairs = kind == TRACE_SEND && repairs(world_member(w, member), m);
	r->msg.is_awaited = kind == TRACE_RECV && is_awaited(world_member(w, member), m);
	r->msg.link_is_cut = lost && w->cut[member][peer];
	r->msg.absence = kind == TRACE_LOST ? absence_of(world_member(w, peer)) : PEER_PRESENT;
	r->msg.sender_is_removed =
	    kind == TRACE_LOST &&
	    roster_has_removed(w, world_member(w, peer), world_member(w, member));
	r->msg.denial = VOTE_NOT_DENIED;
	if (kind == TRACE_RECV && (m->type == MSG_VOTE || m->type == MSG_PRE_VOTE))
		r->msg.denial = (uint8_t)raft_vote_denial(world_member(w, member)->raft, m);
}

void observe_campaign_obstacle(struct world *w, const struct member *m)
{
	enum campaign_obstacle obstacle = raft_campaign_obstacle(m->raft);

	if (obstacle != CAMPAIGN_ALLOWED)
		record(w, TRACE_UNTOLD, .kind = TRACE_NO_CAMPAIGN, .member = (uint8_t)m->number,
		       .obstacle = obstacle);
}

void observe_read_quorum(struct world *w, const struct member *m, unsigned peer,
			 size_t reads_before)
{
	if (leads(m) && raft_nreads(m->raft) < reads_before)
		record(w, TRACE_UNTOLD, .kind = TRACE_READ_QUORUM, .member = (uint8_t)m->number,
		       .peer = (uint8_t)peer);
}

static void lease_applied(struct world *w, struct member *m, const struct entry *e)
{
	const struct request *q = e->payload ? e->payload->req : NULL;

	if (!leads(m) || !q)
		return;
	if (q->kind == REQ_LEASE_GRANT) {
		const struct lease *l = lessor_find(&m->lessor, q->grant.id);
		if (l)
			observe_lease(w, m->number, l->id, LEASE_GRANTED, l->ttl);
	} else if (q->kind == REQ_LEASE_REVOKE) {
		record(w, TRACE_STORY, .kind = TRACE_LEASE, .member = (uint8_t)m->number,
		       .lease = {.id = q->revoke.id,
				 .news = LEASE_REVOKED,
				 .expired = e->payload->call == 0});
	}
}

void observe_apply(struct world *w, struct member *m, const struct entry *e, int64_t rev_before,
		   size_t leases_before, enum apply_result result)
{
	if (!w->trace)
		return;
	struct trace_apply apply = {.index = e->index,
				    .entry = e,
				    .revision_before = rev_before,
				    .revision_after = m->store.current_rev,
				    .changed_leases = m->lessor.leases.n != leases_before};

	stages_note_apply(w, m, &apply, result);
	record(w, TRACE_STORY, .kind = TRACE_APPLY, .member = (uint8_t)m->number, .apply = apply,
	       .leads = leads(m));
	lease_applied(w, m, e);
	if (!e->payload && leads(m) && m->lessor.leases.n)
		observe_lease(w, m->number, 0, LEASE_PROMOTED, 0);
}

void observe_install(struct world *w, struct member *m, const struct snapshot *s,
		     int64_t rev_before)
{
	record(w, TRACE_STORY, .kind = TRACE_APPLY, .member = (uint8_t)m->number,
	       .apply = {.index = s->index,
			 .revision_before = rev_before,
			 .revision_after = m->store.current_rev});
}

void observe_log(struct world *w, const struct member *m, const char *fmt, ...)
{
	struct buf text = {0};
	va_list args;

	if (!w->trace || w->trace->level < TRACE_RAFT)
		return;
	va_start(args, fmt);
	buf_vprintf(&text, fmt, args);
	va_end(args);
	record(w, TRACE_RAFT, .kind = TRACE_LOG, .member = (uint8_t)m->number,
	       .log_line = heap_dup(w->heap, text.p, text.n));
	buf_free(&text);
}

void observe_reply(struct world *w, struct call *c)
{
	if (w->trace)
		c->log_after = end_of_log(w);
	record(w, TRACE_STORY, .kind = TRACE_REPLY, .member = c->at, .endpoint = c->endpoint,
	       .reply = {.call = c->id,
			 .number = c->number,
			 .req = c->req,
			 .response = c->response,
			 .client = c->client,
			 .via_api_server = c->via_api_server,
			 .command = c->command,
			 .ending = (uint8_t)c->ending});
}

void observe_event(struct world *w, const struct watch_client *c, const struct event *e,
		   bool replayed)
{
	if (w->trace && !watch_is_relay(c))
		stages_note_watch_event(w, e->row->main);
	record_watcher(
	    w, TRACE_STORY, c, .kind = TRACE_EVENT,
	    .delivery = {
		.watcher = c->number, .replayed = replayed, .revision = e->row->main, .event = e});
}

void observe_watch_request(struct world *w, const struct watch_client *c)
{
	record_watcher(w, TRACE_UNTOLD, c, .kind = TRACE_WATCH_REQUEST,
		       .watch = {.watcher = c->number, .revision = c->from});
}

void observe_stall(struct world *w, const struct watch_client *c)
{
	record_watcher(
	    w, TRACE_STORY, c, .kind = TRACE_WATCH,
	    .watch = {.watcher = c->number, .news = c->stalled ? WATCH_STALLED : WATCH_READS});
}

void observe_progress(struct world *w, const struct watch_client *c, int64_t rev)
{
	record_watcher(
	    w, TRACE_RAFT, c, .kind = TRACE_WATCH,
	    .watch = {.watcher = c->number, .news = WATCH_TOLD_PROGRESS, .revision = rev});
}

void observe_watch(struct world *w, const struct watch_client *c, enum watch_news news, int64_t rev)
{
	record_watcher(w, TRACE_STORY, c, .kind = TRACE_WATCH,
		       .watch = {.watcher = c->number,
				 .news = news,
				 .revision = rev,
				 .is_early = c->repeats && !c->nevents && rev == c->seen,
				 .reason = c->cancel_reason});
}

void observe_moved(struct world *w, const struct watch_client *c, unsigned from)
{
	record_watcher(w, TRACE_STORY, c, .kind = TRACE_WATCH,
		       .watch = {.watcher = c->number,
				 .news = WATCH_MOVED,
				 .revision = c->from,
				 .moved_from = (uint8_t)from});
}

void observe_lease(struct world *w, unsigned member, int64_t id, enum lease_news news,
		   int64_t ttl_s)
{
	const struct clock *clock = &world_member(w, member)->clock;

	if (news == LEASE_EXPIRED)
		stages_note_expiry(w);
	record(w, TRACE_STORY, .kind = TRACE_LEASE, .member = (uint8_t)member,
	       .lease = {.id = id,
			 .news = news,
			 .ttl_s = ttl_s,
			 .skewed_ms = clock->rate_ppm ? w->now_ms : clock->from_ms});
}

/* A MsgApp that does not agree with what the member has: its own entries from there on will go. */
void observe_truncate(struct world *w, struct member *m, const struct message *msg)
{
	if (!w->trace || msg->term < raft_term(m->raft)) /* an old leader is ignored */
		return;
	uint64_t last = raft_last_index(m->raft);

	for (size_t i = 0; i < msg->nentries; i++) {
		uint64_t index = msg->entries[i]->index;
		if (index > last)
			return;
		uint64_t term = raft_entry_term(m->raft, index);
		if (term == 0 || term == msg->entries[i]->term)
			continue;
		if (raft_entry_term(m->raft, msg->index) != msg->log_term)
			return; /* it will be refused, not taken */
		record(w, TRACE_STORY, .kind = TRACE_TRUNCATE, .member = (uint8_t)m->number,
		       .entries = {.first = index, .last = last, .term = term});
		return;
	}
}

/* The only voter writes its commit index with the entry, so a kill at the commit does not undo that. */
static void note_recovered_commit(struct world *w, const struct member *m)
{
	if (m->raft && server_conf(m)->nvoters == 1)
		stages_note_commit(w, m, m->applied, 0);
}

void observe_fault(struct world *w, unsigned member, unsigned peer, struct trace_fault fault)
{
	if (w->trace && fault.kind == FAULT_RESTART)
		note_recovered_commit(w, world_member(w, member));
	record(w, TRACE_STORY, .kind = TRACE_FAULT, .member = (uint8_t)member,
	       .peer = (uint8_t)peer, .fault = fault,
	       .leads = fault.kind == FAULT_RESUME && leads(world_member(w, member)));
}

void observe_fault_text(struct world *w, enum fault_kind kind, unsigned member, const char *text)
{
	observe_fault(w, member, 0, (struct trace_fault){.kind = kind, .text = text});
}

void observe_fault_format(struct world *w, enum fault_kind kind, unsigned member, const char *fmt,
			  ...)
{
	struct buf text = {0};
	va_list args;

	if (!w->trace)
		return;
	va_start(args, fmt);
	buf_vprintf(&text, fmt, args);
	va_end(args);
	observe_fault_text(w, kind, member, heap_dup_bytes(w->heap, text.p, text.n));
	buf_free(&text);
}

void observe_tick(struct world *w, unsigned member)
{
	record(w, TRACE_ALL, .kind = TRACE_TICK, .member = (uint8_t)member);
}
