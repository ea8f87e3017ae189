/* One event after the other, in this order (README.md, "Event order"):
 *
 *   at the beginning of an instant   ticks by member, the lessors' looks, time limits, compactors
 *   then, until nothing is left      local work, oldest first; only when there is none, one message
 *
 * The clock moves only by sim_advance.
 */
#include "sim/cluster/join.h"
#include "sim/cluster/next.h"
#include "sim/cluster/trace/compaction.h"
#include "sim/cluster/logs/messages.h"

/* What a change of a member's raft brings with it: it may die of a commit, its records are made,
 * and watchers look for another leader. */
static inline void changed(struct world *w, struct member *m, const struct observed *before)
{
	if (m->life != before->life)
		return;
	if (raft_view_holds(m->raft, &before->raft)) /* mostly */
		return;
	if (raft_commit(m->raft) > before->raft.commit && process_strikes(w, m, KILL_COMMIT))
		return;
	if (!observe_after(w, m, before))
		return;
	log_leader(w, m);
	watch_client_move_all(w);
}

/* A leader that sends before its WAL write has already appended the entries to its log in memory. */
static inline void observe_early_append(struct world *w, struct member *m)
{
	if (m->cycle.append_is_unrecorded && member_alive(m))
		observe_append(w, m);
	m->cycle.append_is_unrecorded = false;
}

static void run_tick(struct world *w, struct member *m)
{
	struct server_env env = sim_env(w);
	struct observed before = observe_before(m);

	observe_tick(w, m->number);
	if (member_is_joining(m)) {
		join_tick(w, m);
		return;
	}
	peer_connections_tick(w, m);
	server_tick(m, &env);
	if (w->cfg.corrupt_check_ms)
		corrupt_check_tick(w, m);
	changed(w, m, &before);
	if (m->waiting.n)
		client_answer_leases(w, m);
	if (w->lease_streams.n)
		lease_streams_check_leader(w, m);
	if (watch_client_count(w))
		watch_client_check_leader(w, m);
}

static void run_lessor(struct world *w, struct member *m)
{
	struct server_env env = sim_env(w);
	int64_t expired[EXPIRED_A_ROUND];
	size_t n = server_lease_look(m, &env, expired);

	for (size_t i = 0; i < n; i++)
		observe_lease(w, m->number, expired[i], LEASE_EXPIRED, 0);
}

static void run_timed(struct world *w, const struct timed *t)
{
	w->instant.stage = (uint8_t)t->stage;
	w->instant.member = (uint8_t)t->member;
	if (t->member)
		world_member(w, t->member)->touched++;
	if (t->stage == STAGE_TICKS)
		run_tick(w, world_member(w, t->member));
	else if (t->stage == STAGE_LESSORS)
		run_lessor(w, world_member(w, t->member));
	else if (t->stage == STAGE_LIMITS)
		limits_run(w);
	else if (compactors_next_ms(w) <= w->now_ms)
		compactors_run(w);
	else
		actors_run(w);
}

/* The beginning of the instant is over: what came round is due again later. */
static void end_beginning(struct world *w)
{
	if (w->instant.stage == STAGE_REST)
		return;
	w->instant.stage = STAGE_REST;
	if (w->now_ms == w->next_tick_ms)
		w->next_tick_ms += w->cfg.heartbeat_ms;
	if (w->now_ms == w->next_lessor_ms)
		w->next_lessor_ms += 500;
	clock_end_instant(w);
}

static struct work take_work(struct world *w)
{
	struct work k = w->work.v[w->work_head++];

	if (w->work_head == w->work.n)
		w->work_head = w->work.n = 0;
	return k;
}

/* Proposals and Readies are appended before they are durable; a proposal that raft takes shows what
 * it appended. */
static void run_propose(struct world *w, struct member *m, const struct proposal *p)
{
	struct server_env env = sim_env(w);
	struct observed before = observe_before(m);
	uint64_t written = m->wal.records.end;

	server_propose(m, &env, p);
	if (m->wal.records.end != written)
		observe_append(w, m);
	changed(w, m, &before);
}

static void run_append(struct world *w, struct member *m)
{
	struct server_env env = sim_env(w);
	struct observed before = observe_before(m);

	if (m->cycle.sent)
		observe_wal_write(w, m);
	else
		observe_append(w, m);
	server_append(m, &env);
	changed(w, m, &before);
}

static void run_fsync(struct world *w, struct member *m)
{
	struct server_env env = sim_env(w);
	struct observed before = observe_before(m);

	observe_fsync(w, m);
	if (m->cycle.fsync_ms > 1000) { /* etcd: wal.go, warnSyncDuration */
		observe_log(w, m, "sync duration of %gs, expected less than 1s",
			    m->cycle.fsync_ms / 1000.0);
		log_slow_fsync(w, m);
	}
	server_fsync(m, &env);
	changed(w, m, &before);
}

static void run_delivery(struct world *w, size_t flight)
{
	struct member *m = world_member(w, w->net.v[flight].to);
	struct observed before = {0};
	bool up = member_up(m);

	if (up)
		before = observe_before(m);
	net_deliver(w, flight);
	if (up && !process_ends(w, m))
		changed(w, m, &before);
}

static void run_send(struct world *w, struct member *m)
{
	struct observed before = observe_before(m);

	observe_early_append(w, m); /* if a fault or another member's event has caused the Ready */
	net_send_ready(w, m);
	changed(w, m, &before);
}

static void observe_snapshot(struct world *w, const struct member *m, uint64_t before)
{
	unsigned long long index = m->snap_index, first = server_first_index(m);

	observe_log(w, m,
		    "triggering snapshot [applied index: %llu, last snapshot index: %llu, snapshot "
		    "count: %llu]",
		    index, (unsigned long long)before, (unsigned long long)w->cfg.snapshot_count);
	observe_log(w, m, "saved snapshot [index: %llu]", index);
	if (first > 1)
		observe_log(w, m, "compacted Raft logs [compact index: %llu]", first - 1);
}

static void run_apply(struct world *w, struct member *m)
{
	struct server_env env = sim_env(w);
	int64_t rev = m->store.current_rev;
	uint64_t snap = m->snap_index, compacted = m->storage.dummy_index;
	struct alarm_list alarms = m->alarms;
	size_t leases = m->lessor.leases.n;
	struct compaction_sample *compaction = w->trace ? observe_before_compaction(w, m) : NULL;
	bool was_ready = m->was_ready;
	enum apply_result result;
	const struct entry *e = server_apply(m, &env, &result);

	if (!e) {
		process_ends(w, m);
		return;
	}
	observe_apply(w, m, e, rev, leases, result);
	if (compaction)
		observe_compaction(w, m, compaction);
	if (w->actors.n && m->store.current_rev != rev)
		actors_applied(w, m, e);
	if (result == APPLY_ACCEPTED && e->payload->req->kind != REQ_PUT)
		log_applied(w, m, e->payload->req, alarms);
	if (m->snap_index != snap) {
		observe_snapshot(w, m, snap);
		log_saved_snapshot(w, m, snap, m->storage.dummy_index != compacted);
	}
	if (e->type != ENTRY_NORMAL)
		roster_learn(w, m, e);
	if (e->type != ENTRY_NORMAL && e->payload && e->payload->req->kind == REQ_MEMBER_PROMOTE)
		watch_client_move_all(w);
	for (unsigned i = 0; i < w->nmembers && m->lessor.primary; i++)
		if (member_up(w->members[i]) && server_wants_lease_answer(w->members[i]))
			client_answer_leases(w, w->members[i]);
	if (!was_ready && m->was_ready)
		watch_client_member_ready(w, m);
	process_ends(w, m);
}

static void run_install(struct world *w, struct member *m)
{
	struct server_env env = sim_env(w);
	struct observed before = observe_before(m);
	int64_t rev = m->store.current_rev;
	const struct snapshot *s = server_install(m, &env);

	if (s) {
		observe_install(w, m, s, rev);
		log_applied_snapshot(w, m, s);
	}
	changed(w, m, &before);
}

static enum kill_point point_of(enum work_kind k)
{
	switch (k) {
	case WORK_PROPOSE:
	case WORK_APPEND:
		return KILL_APPEND;
	case WORK_LATE_FSYNC:
	case WORK_FSYNC:
		return KILL_FSYNC;
	case WORK_SEND:
	case WORK_SNAPSHOT:
		return KILL_SEND;
	case WORK_APPLY:
	case WORK_INSTALL:
		return KILL_APPLY;
	case WORK_REPLY:
		return KILL_REPLY;
	default:
		return KILL_NOW;
	}
}

/* What has left its member, or is on the way between two; and all work of endpoints. */
static void run_arrival(struct world *w, const struct work *k)
{
	if (k->kind == WORK_REPLY)
		client_reply_arrives(w, k->reply);
	else if (k->kind == WORK_EVENT)
		watch_client_receive(w, k->delivery);
	else if (k->kind == WORK_REQUEST)
		endpoint_request_arrives(w, k->arg);
	else if (k->kind == WORK_WATCH)
		endpoint_watch_arrives(w, k->arg);
	else if (k->kind == WORK_SYNC)
		endpoint_run_wake(w, (unsigned)k->arg);
	else
		forward_arrive(w, k->forward);
}

static void run_watch_work(struct world *w, struct member *m, const struct work *k)
{
	struct server_env env = sim_env(w);

	if (k->kind == WORK_EVENT) {
		watch_client_send(w, m);
	} else if (k->kind == WORK_WATCH) {
		watch_client_arrive(w, k->arg);
	} else if (k->kind == WORK_SYNC) {
		watch_client_note_missed_deletes(w, m);
		server_sync_watchers(m, &env);
		watch_client_synced(w, m);
	} else if (k->kind == WORK_VICTIMS) {
		server_retry_victims(m, &env);
	} else if (k->kind == WORK_ASK_PROGRESS) {
		watch_client_ask_progress(w, m, k->arg);
	} else {
		check_that(k->kind == WORK_PROGRESS);
		server_report_progress(m, &env, k->arg);
	}
}

static void run_backend_commit(struct world *w, struct member *m, uint64_t batch)
{
	if (server_batch_timer(m, batch))
		observe_log(w, m, "committed backend batch [consistent index: %llu]",
			    (unsigned long long)m->consistent_index);
}

/* What a write does not need: snapshots, the disk's timers, and watches. */
static void run_other_work(struct world *w, struct member *m, const struct work *k)
{
	if (k->kind == WORK_INSTALL)
		run_install(w, m);
	else if (k->kind == WORK_SNAPSHOT)
		net_send_snapshot(w, m);
	else if (k->kind == WORK_SNAPSHOT_REPORT)
		net_report_snapshot(w, m, k->arg, true);
	else if (k->kind == WORK_BACKEND_COMMIT)
		run_backend_commit(w, m, k->arg);
	else if (k->kind == WORK_LATE_FSYNC)
		wal_sync(&m->wal);
	else
		run_watch_work(w, m, k);
}

static void run_work(struct world *w, struct member *m, const struct work *k)
{
	m->touched++;
	switch (k->kind) {
	case WORK_REQUEST:
		client_arrive(w, k->member, k->arg);
		break;
	case WORK_PROPOSE:
		run_propose(w, m, k->proposal);
		break;
	case WORK_APPEND:
		run_append(w, m);
		break;
	case WORK_FSYNC:
		run_fsync(w, m);
		break;
	case WORK_SEND:
		run_send(w, m);
		break;
	case WORK_APPLY:
		run_apply(w, m);
		break;
	case WORK_REPLY:
		client_reply(w, m, k->arg);
		break;
	default:
		run_other_work(w, m, k);
	}
}

/* Work that takes time waits for its instant. */
static void put_off(struct world *w, const struct work *k)
{
	size_t lo = 0, hi = w->later.n;

	while (lo < hi) {
		size_t mid = (lo + hi) / 2;
		if (w->later.v[mid].due_ms <= k->due_ms)
			lo = mid + 1;
		else
			hi = mid;
	}
	queue_insert(&w->later, lo, *k);
}

/* The head of the list is not for this instant, or for nobody, or its member stands still. */
static __attribute__((noinline)) void pass_over(struct world *w)
{
	struct work k = take_work(w);

	if (k.due_ms > w->now_ms)
		put_off(w, &k);
	else if (!work_is_void(w, &k))
		pause_put_aside(w, &k);
}

/* The head of the list is work for this instant, or there is none. */
static inline void settle_work(struct world *w)
{
	while (w->work_head < w->work.n && !work_is_now(w, &w->work.v[w->work_head]))
		pass_over(w);
}

/* What was put off until now is this instant's first work. */
static void begin_put_off(struct world *w)
{
	while (w->later.n && w->later.v[0].due_ms <= w->now_ms) {
		vec_push(&w->work, w->later.v[0]);
		queue_remove(&w->later, 0);
	}
}

static void begin_event(struct world *w)
{
	w->events++;
	if (w->trace) {
		w->trace->now_ms = w->now_ms;
		w->trace->event = w->events;
	}
}

/* A leader that hands over stays until it knows to whom.  etcd looks once a tick (server.go,
 * MoveLeader), so by then the successor has committed and the others know it too. */
static __attribute__((noinline)) void die_as_follower(struct world *w, struct member *m)
{
	if (member_up(m) && raft_role(m->raft) != STATE_LEADER && raft_lead(m->raft) &&
	    raft_entry_term(m->raft, raft_commit(m->raft)) == raft_term(m->raft))
		process_die(w, m, (enum kill_how)m->kill_how);
}

/* member: the one whose event it was; 0: no member's. */
static inline void end_event(struct world *w, unsigned member)
{
	struct member *m = member ? world_member(w, member) : NULL;

	if (m)
		observe_early_append(w, m);
	if (m && m->reads_moved)
		stages_note_reads(w, m);
	if (m && m->kill_at == KILL_WHEN_FOLLOWER)
		die_as_follower(w, m);
	if (w->dirs.n)
		roster_admit_successors(w);
	if (w->npaused)
		pause_hold_arrivals(w);
	if (w->news.n)
		actors_hear(w);
	settle_work(w);
	if (w->trace)
		w->ntrace = w->trace->end;
}

/* False: the beginning of this instant is over. */
static bool find_timed(struct world *w, struct timed *t)
{
	if (w->instant.stage == STAGE_REST)
		return false;
	if (next_timed(w, t))
		return true;
	end_beginning(w);
	return false;
}

static bool find_work(struct world *w)
{
	settle_work(w);
	return w->work_head < w->work.n;
}

bool sim_step(struct world *w)
{
	struct timed t;
	unsigned member;

	if (find_timed(w, &t)) {
		member = t.member;
		begin_event(w);
		run_timed(w, &t);
	} else if (find_work(w)) {
		struct work k = take_work(w);

		member = k.member;
		begin_event(w);
		if (!member)
			run_arrival(w, &k);
		else if (!process_strikes(w, world_member(w, member), point_of(k.kind)))
			run_work(w, world_member(w, member), &k);
	} else {
		size_t flight = net_next(w);

		if (flight == SIZE_MAX)
			return false;
		member = w->net.v[flight].to;
		begin_event(w);
		run_delivery(w, flight);
	}
	end_event(w, member);
	return true;
}

void sim_advance(struct world *w, int64_t ms)
{
	check_that(ms >= w->now_ms);
	end_beginning(w);
	w->now_ms = ms;
	if (w->trace)
		w->trace->now_ms = ms;
	/* Looks that nobody needed are passed over. */
	while (w->next_lessor_ms < ms)
		w->next_lessor_ms += 500;
	begin_put_off(w);
	w->instant.stage = STAGE_TICKS;
	w->instant.member = 0;
}

void sim_timeout(struct world *w, unsigned member)
{
	struct member *m = world_member(w, member);

	if (!member_up(m) || member_is_joining(m))
		return;
	struct server_env env = sim_env(w);
	struct observed before = observe_before(m);
	observe_campaign_obstacle(w, m);
	server_campaign(m, &env);
	changed(w, m, &before);
}
