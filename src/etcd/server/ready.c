/* The order of work of one Ready (etcd: etcdserver/raft.go, raftNode.start):
 *
 *   1 soft state, read states         at once, when the Ready is taken
 *   2 committed entries to the applier, a queue beside this cycle
 *   3 the leader sends now            (or after its own fsync: enum leader_send)
 *   4 entries and hard state to the WAL, fsync if raft asks for it
 *   5 a follower sends
 *   6 Advance, and the next Ready
 *
 * Each of append, fsync, send and apply is an event of its own; what has nothing to do is passed
 * over.
 */
#include "etcd/server/private.h"

#include <stdarg.h>

#include "base/die.h"
#include "etcd/api/version.h"

void server_cause_proposal(const struct member *m, struct server_env *env, const struct proposal *p)
{
	vec_push(env->work, (struct work){.kind = WORK_PROPOSE,
					  .member = (uint8_t)m->number,
					  .life = m->life,
					  .proposal = p,
					  .due_ms = env->now_ms});
}

void server_cause(const struct member *m, struct server_env *env, enum work_kind kind, uint64_t arg)
{
	vec_push(env->work, (struct work){.kind = kind,
					  .member = (uint8_t)m->number,
					  .life = m->life,
					  .arg = arg,
					  .due_ms = env->now_ms});
}

void server_cause_at(const struct member *m, struct server_env *env, enum work_kind kind,
		     uint64_t arg, int64_t due_ms)
{
	server_cause(m, env, kind, arg);
	env->work->v[env->work->n - 1].due_ms = due_ms;
}

void server_fail(struct member *m, enum failure_kind kind, const char *fmt, ...)
{
	struct buf text = {0};
	va_list ap;

	va_start(ap, fmt);
	buf_vprintf(&text, fmt, ap);
	va_end(ap);
	m->failure_kind = kind;
	m->failure = heap_dup(m->heap, text.p, text.n);
	buf_free(&text);
}

uint64_t server_commit_seen(const struct member *m)
{
	const struct ready_cycle *c = &m->cycle;

	return (c->busy && c->has_hard_state ? c->hard_state : m->storage.hard_state).commit;
}

/* An fsync takes what the disk takes. */
static void cause_fsync(struct member *m, struct server_env *env)
{
	uint32_t ms = m->disk.delay_ms, more = m->disk.delay_most_ms - ms;

	server_cause(m, env, WORK_FSYNC, 0);
	if (more)
		ms += (uint32_t)prng_below(env->prng, (uint64_t)more + 1);
	env->work->v[env->work->n - 1].due_ms += ms;
	m->cycle.fsync_ms = ms;
}

static bool sends_first(const struct member *m, const struct server_env *env)
{
	bool is_parallel = env->set->leader_send == SEND_AUTO
			       ? m->disk.delay_most_ms > 0
			       : env->set->leader_send == SEND_PARALLEL;

	return is_parallel && raft_role(m->raft) == STATE_LEADER;
}

static inline bool leads_alone(const struct member *m)
{
	const struct conf_state *conf = &m->storage.snapshot.conf;

	return conf->nvoters == 1 && conf->voters[0] == m->id && m->role_seen == STATE_LEADER &&
	       !server_pending_conf(m, server_last_index(m));
}

/* The raft of etcd 3.4 and 3.5 counts the only voter's entries as committed before they are written,
 * so a hard state that says so is synced with them and is the log's last record. */
static void write_hard_state(struct member *m)
{
	const struct ready_cycle *c = &m->cycle;
	struct hard_state hs = c->has_hard_state ? c->hard_state : m->storage.hard_state;
	bool alone = leads_alone(m) && etcd_has(m->etcd_version, ETCD_LONE_VOTER_SYNCS_COMMIT);

	if (alone && c->entries.n)
		wal_add_state(&m->wal, hs.term, hs.vote, c->entries.v[c->entries.n - 1]->index);
	else if (c->has_hard_state && (!alone || c->must_sync))
		wal_add_state(&m->wal, hs.term, hs.vote, hs.commit);
}

/* Snapshot, entries and hard state go to the WAL; nothing is durable yet. */
static void write_wal(struct member *m)
{
	struct ready_cycle *c = &m->cycle;

	if (c->snapshot)
		wal_add_snapshot(&m->wal, c->snapshot, true);
	for (size_t i = 0; i < c->entries.n; i++)
		wal_add_entry(&m->wal, c->entries.v[i]);
	write_hard_state(m);
}

/* The in-memory copy of what was written, which raft reads. */
static void store_written(struct member *m)
{
	struct ready_cycle *c = &m->cycle;

	if (c->has_hard_state)
		m->storage.hard_state = c->hard_state;
	m->stats.has_saved_hard_state |= c->has_hard_state;
	if (c->snapshot) {
		storage_apply_snapshot(&m->storage, c->snapshot);
		m->storage.to_send = *c->snapshot;
		wal_release(&m->wal, c->snapshot);
		m->install = c->snapshot;
	}
	storage_append(&m->storage, m->heap, c->entries.v, c->entries.n);
}

static void end_cycle(struct member *m, struct server_env *env)
{
	m->cycle.busy = false;
	raft_advance(m->raft);
	server_poll(m, env);
}

static void cause_applies(struct member *m, struct server_env *env, size_t n)
{
	while (n-- > 0)
		server_cause(m, env, WORK_APPLY, 0);
}

/* A follower sends nothing before it has applied the change of the configuration that a Ready
 * commits, lest it count votes of members that are gone. */
static bool waits_for_apply(const struct member *m)
{
	return m->cycle.wait_apply > m->applied;
}

/* After the write: what remains is sending, then Advance. */
static void after_write(struct member *m, struct server_env *env)
{
	size_t applies = m->cycle.apply_after;
	bool send = m->cycle.messages.n && !m->cycle.sent, wait = waits_for_apply(m);

	store_written(m);
	m->cycle.synced = true;
	m->cycle.apply_after = 0;
	if (m->cycle.snapshot)
		server_cause(m, env, WORK_INSTALL, 0);
	if (send && !wait)
		server_cause(m, env, WORK_SEND, 0);
	cause_applies(m, env, applies);
	if (!send && !wait)
		end_cycle(m, env);
}

void server_go_on(struct member *m, struct server_env *env)
{
	if (!m->cycle.busy || !m->cycle.synced || !m->cycle.wait_apply || waits_for_apply(m))
		return;
	m->cycle.wait_apply = 0;
	if (m->cycle.messages.n && !m->cycle.sent)
		server_cause(m, env, WORK_SEND, 0);
	else
		end_cycle(m, env);
}

/* Queues the write of the Ready: an append event if there are entries, an fsync event if it must be
 * durable. */
static void begin_write(struct member *m, struct server_env *env)
{
	if (m->cycle.entries.n) {
		server_cause(m, env, WORK_APPEND, 0);
		return;
	}
	write_wal(m);
	if (m->cycle.must_sync)
		cause_fsync(m, env);
	else
		after_write(m, env);
}

/* Of several MsgAppResp in one Ready only the last is sent; a MsgSnap waits for the applier;
 * nothing goes to a member that has been removed (etcd: raft.go, processMessages). */
static void take_messages(struct member *m, struct server_env *env, const struct ready *rd)
{
	struct ready_cycle *c = &m->cycle;

	c->messages.n = 0;
	for (size_t i = 0; i < rd->nmessages; i++) {
		const struct message *msg = &rd->messages[i];
		bool later = false;
		if (m->membership.nremoved && membership_is_removed(&m->membership, msg->to))
			continue;
		if (msg->type == MSG_SNAP) {
			server_hold_snapshot(m, env, msg);
			continue;
		}
		for (size_t j = i + 1; msg->type == MSG_APP_RESP && j < rd->nmessages && !later;
		     j++)
			later = rd->messages[j].type == MSG_APP_RESP;
		if (!later)
			vec_push(&c->messages, *msg);
	}
}

/* The index up to which a follower must have applied before it sends; 0: it need not wait. */
static uint64_t index_to_wait_for(const struct member *m, const struct ready *rd)
{
	if (raft_role(m->raft) == STATE_LEADER)
		return 0;
	for (size_t i = 0; i < rd->ncommitted; i++)
		if (rd->committed[i]->type != ENTRY_NORMAL)
			return rd->committed[rd->ncommitted - 1]->index;
	return 0;
}

/* A member that is not ready has learned of a leader, which may be itself. */
static void join_leader(struct member *m, struct server_env *env)
{
	if (m->lead_seen == m->id)
		server_note_leader_log(m, raft_term(m->raft), raft_last_index(m->raft));
	if (m->publish_ms == INT64_MIN)
		server_publish(m, env);
	server_check_ready(m, env);
}

/* The leader known to this member has changed. */
static void leader_changed(struct member *m, struct server_env *env)
{
	m->leaderless_since_ms = m->lead_seen ? INT64_MAX : env->now_ms;
	if (!m->lead_seen)
		return;
	m->stats.leader_changes++;
	if (m->lead_seen == m->id)
		m->elected_ms = env->now_ms;
	server_transferred(m, env);
	if (!m->was_ready)
		join_leader(m, env);
	/* Proposals that waited for a leader go on; reads fail, and the client may try again. */
	for (size_t i = 0; i < m->held.n; i++)
		server_cause_proposal(m, env, m->held.v[i]);
	m->held.n = 0;
	server_end_reads(m, env, ERR_LEADER_CHANGED);
}

static void take_ready(struct member *m, struct server_env *env, const struct ready *rd)
{
	struct ready_cycle *c = &m->cycle;

	c->busy = true;
	c->began_ms = env->now_ms;
	c->sent = c->synced = c->has_ticked = false;
	c->must_sync = rd->must_sync || rd->snapshot;
	if (bug_on(m->bugs, BUG_VOTE_UNSYNCED))
		c->must_sync = rd->nentries || rd->snapshot;
	c->fsync_ms = c->must_sync ? m->disk.delay_most_ms : 0;
	c->has_hard_state = rd->has_hard_state;
	c->hard_state = rd->hard_state;
	c->entries.n = 0;
	vec_reserve(&c->entries, rd->nentries);
	for (size_t i = 0; i < rd->nentries; i++)
		vec_push(&c->entries, rd->entries[i]);
	c->snapshot = rd->snapshot;
	c->wait_apply = index_to_wait_for(m, rd);
	for (size_t i = 0; i < rd->ncommitted; i++)
		vec_push(&m->to_apply, rd->committed[i]);
	take_messages(m, env, rd);
	if (rd->has_soft_state) {
		bool changed = rd->soft_state.lead != m->lead_seen;
		m->lead_seen = rd->soft_state.lead;
		m->role_seen = rd->soft_state.state;
		if (m->role_seen != STATE_LEADER && m->lessor.primary &&
		    !bug_on(m->bugs, BUG_LEASE_BY_OLD_LEADER))
			lessor_demote(&m->lessor);
		if (changed)
			leader_changed(m, env);
	}
}

void server_poll(struct member *m, struct server_env *env)
{
	struct ready rd;

	m->touched++;
	if (m->cycle.busy || !raft_has_ready(m->raft))
		return;
	raft_ready(m->raft, &rd);
	take_ready(m, env, &rd);
	server_read_states(m, env, &rd);
	/* What the same Ready hands out for writing and for applying is applied after the write: a
	 * row must not be durable before its entry is.  (etcd applies beside the write, but its
	 * database is synced later still.) */
	bool own = rd.nentries && rd.ncommitted &&
		   rd.committed[rd.ncommitted - 1]->index >= rd.entries[0]->index;
	size_t now = own ? 0 : rd.ncommitted;
	m->cycle.apply_after = own ? rd.ncommitted : 0;
	m->cycle.append_is_unrecorded = sends_first(m, env) && m->cycle.messages.n;
	if (m->cycle.append_is_unrecorded)
		server_cause(m, env, WORK_SEND, 0);
	else
		begin_write(m, env);
	cause_applies(m, env, now);
}

static bool skips_fsync(const struct member *m)
{
	if (!bug_on(m->bugs, BUG_REPLY_BEFORE_FSYNC) || !leads_alone(m) || m->membership.n > 1)
		return false;
	for (size_t i = 0; i < m->cycle.entries.n; i++)
		if (!server_is_key_write(m->cycle.entries.v[i]))
			return false;
	return true;
}

void server_append(struct member *m, struct server_env *env)
{
	write_wal(m);
	if (skips_fsync(m)) {
		m->cycle.must_sync = false;
		server_cause_at(m, env, WORK_LATE_FSYNC, 0, env->now_ms + 1 + m->disk.delay_ms);
	}
	if (m->cycle.must_sync)
		cause_fsync(m, env);
	else
		after_write(m, env);
}

void server_fsync(struct member *m, struct server_env *env)
{
	wal_sync(&m->wal);
	latency_add(&m->stats.wal_fsync, m->cycle.fsync_ms);
	after_write(m, env);
}

size_t server_send(struct member *m)
{
	m->cycle.sent = true;
	return m->cycle.messages.n;
}

void server_sent(struct member *m, struct server_env *env)
{
	if (m->cycle.synced)
		end_cycle(m, env);
	else
		begin_write(m, env);
}

/* In etcd, one goroutine takes the ticks and handles each Ready, and Go's ticker keeps one tick for it.
 * So however long an fsync takes, Raft's timers advance by only one tick. */
static void tick_raft(struct member *m)
{
	if (m->cycle.busy && m->cycle.has_ticked)
		return;
	m->cycle.has_ticked = true;
	raft_tick(m->raft);
}

void server_tick(struct member *m, struct server_env *env)
{
	tick_raft(m);
	if (m->read_context && env->now_ms - m->read_asked_ms >= 500)
		server_ask_read_index(m, env);
	if (m->membership.version != server_wanted_version(m))
		server_monitor_version(m, env);
	server_time_out_own_proposals(m, env->now_ms);
	if (m->reports.n)
		server_check_reports(m, env);
	if (server_awaits_publish(m) &&
	    env->now_ms - m->publish_ms >= server_request_timeout_ms(env->set->election_ms))
		server_publish(m, env);
	server_poll(m, env);
}

/* A leader tells a follower to commit only what the follower has acknowledged.  One that has not
 * got it has lost it, and raft's log panics (etcd-io/raft: log.go, commitTo). */
static bool has_lost_its_log(const struct member *m, const struct message *msg)
{
	return msg->type == MSG_HEARTBEAT && msg->commit > raft_last_index(m->raft) &&
	       msg->term >= raft_term(m->raft);
}

/* The leader has another entry where this member has committed one.  Only a mistake or a lost log
 * leads here, and no append can ever succeed.  etcd would refuse for ever, which here would hold the clock still; so the member ends with raft's panic for a conflict (log.go, maybeAppend). */
static bool conflicts_with_commit(const struct member *m, const struct message *msg)
{
	return msg->type == MSG_APP && msg->index == raft_commit(m->raft) &&
	       msg->log_term != raft_entry_term(m->raft, msg->index) &&
	       msg->term >= raft_term(m->raft);
}

/* A follower has committed more than its leader has.  Raft finds no entry to go on from, takes that
 * for a compacted log, and panics for want of a snapshot (raft.go, maybeSendSnapshot). */
static bool is_outrun(const struct member *m, const struct message *msg)
{
	return msg->type == MSG_APP_RESP && !msg->reject && msg->index > raft_last_index(m->raft) &&
	       msg->term == raft_term(m->raft) && raft_role(m->raft) == STATE_LEADER;
}

enum raft_error server_step(struct member *m, struct server_env *env, const struct message *msg)
{
	if (has_lost_its_log(m, msg)) {
		server_fail(m, FAILURE_OF_RAFT,
			    "tocommit(%llu) is out of range [lastIndex(%llu)]. Was the raft log "
			    "corrupted, truncated, or lost?",
			    (unsigned long long)msg->commit,
			    (unsigned long long)raft_last_index(m->raft));
		return RAFT_OK;
	}
	if (conflicts_with_commit(m, msg)) {
		server_fail(m, FAILURE_OF_RAFT,
			    "entry %llu conflict with committed entry [committed(%llu)]",
			    (unsigned long long)msg->index, (unsigned long long)msg->index);
		return RAFT_OK;
	}
	if (is_outrun(m, msg)) {
		server_fail(m, FAILURE_OF_RAFT, "need non-empty snapshot");
		return RAFT_OK;
	}
	enum raft_error e = raft_step(m->raft, msg);

	server_poll(m, env);
	return e;
}

void server_campaign(struct member *m, struct server_env *env)
{
	raft_campaign(m->raft);
	server_poll(m, env);
}
