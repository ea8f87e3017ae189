/* A member's process: how it starts, and how it ends - killed, asked to stop, removed, or by
 * itself.
 */
#include "sim/cluster/client/obstacle.h"
#include "sim/cluster/join.h"
#include "sim/cluster/private.h"
#include "sim/cluster/logs/messages.h"

/* Returns leader_silence in the heap; NULL if there is none. */
static const struct obstacle *keep_silence(struct world *w, const struct member *m)
{
	if (!w->trace || raft_role(m->raft) != STATE_LEADER)
		return NULL;
	struct obstacle o = leader_silence(w, m->number);

	return o.kind ? (const void *)heap_dup(w->heap, &o, sizeof o) : NULL;
}

/* The process is gone.  Connections close (unless the power failed): clients and peers are told. */
void process_die(struct world *w, struct member *m, enum kill_how how)
{
	static const enum fault_kind kinds[] = {[KILL_PROCESS] = FAULT_KILL,
						[KILL_POWER] = FAULT_POWER_OFF,
						[KILL_TERM] = FAULT_TERMINATE,
						[KILL_REMOVED] = FAULT_REMOVAL,
						[KILL_FATAL] = FAULT_FATAL_ERROR};
	bool stood_still = m->condition == MEMBER_PAUSED;
	struct trace_fault fault = {.kind = kinds[how],
				    .text = how == KILL_FATAL ? m->failure : NULL,
				    .silence = keep_silence(w, m)};

	log_exit(w, m, how);
	m->condition = how == KILL_REMOVED ? MEMBER_REMOVED : MEMBER_DOWN;
	m->silent = how == KILL_POWER;
	if (stood_still)
		pause_end(w, m);
	else
		m->still_ms = w->now_ms;
	m->since_ms = w->now_ms;
	if (how == KILL_TERM || how == KILL_REMOVED) {
		m->apply_head = m->to_apply.n; /* a clean stop interrupts no apply */
		server_commit_batch(m);
	}
	server_crash(m, &w->prng);
	peer_connections_review(w);
	if (how == KILL_FATAL)
		observe_log(w, m, "%s", m->failure);
	observe_fault(w, m->number, 0, fault);
	if (m->silent) {
		net_stop_retransmissions(w, m);
	} else {
		for (unsigned i = 0; i < w->nmembers; i++) {
			struct member *peer = w->members[i];
			if (!member_up(peer) ||
			    world_restored_between(w, peer->cluster, m->cluster))
				continue;
			struct server_env env = sim_env(w);
			raft_report_unreachable(peer->raft, m->id);
			server_poll(peer, &env);
		}
	}
	lease_streams_review(w);
	(how == KILL_REMOVED ? client_member_removed : client_member_died)(w, m->number);
	watch_client_member_died(w, m->number);
}

bool process_ends(struct world *w, struct member *m)
{
	if (!m->failure)
		return false;
	process_die(w, m, KILL_FATAL);
	return true;
}

bool process_strikes(struct world *w, struct member *m, enum kill_point point)
{
	if (m->kill_at != point || point == KILL_NOW)
		return false;
	if (m->kill_how == KILL_TERM)
		log_sigterm(w, m);
	process_die(w, m, (enum kill_how)m->kill_how);
	return true;
}

/* The voter to which it has been connected longest, by id where that does not decide (etcd:
 * longestConnected). */
static struct member *successor(struct world *w, const struct member *m)
{
	const struct conf_state *conf = server_conf(m);
	struct member *best = NULL;
	int64_t oldest = NOT_CONNECTED;

	for (size_t i = 0; i < conf->nvoters; i++) {
		unsigned n = world_member_in_cluster(w, m->cluster, conf->voters[i]);
		int64_t since =
		    n && n != m->number ? peer_connected_since(w, m->number, n) : NOT_CONNECTED;
		if (since < oldest) {
			oldest = since;
			best = world_member(w, n);
		}
	}
	return best;
}

/* SIGTERM: a leader hands its leadership over first, which may take as long as a request. */
void process_terminate(struct world *w, struct member *m)
{
	struct member *next = raft_role(m->raft) == STATE_LEADER ? successor(w, m) : NULL;

	log_sigterm(w, m);
	if (!next) {
		process_die(w, m, KILL_TERM);
		return;
	}
	struct server_env env = sim_env(w);
	raft_transfer_leader(m->raft, next->id);
	server_poll(m, &env);
	m->kill_at = KILL_WHEN_FOLLOWER;
	m->kill_how = KILL_TERM;
	m->stop_ms = w->now_ms + server_request_timeout_ms(w->cfg.election_ms);
}

const char *kill_point_name(enum kill_point at)
{
	static const char *const names[] = {
	    [KILL_NOW] = "",	   [KILL_APPEND] = "append", [KILL_FSYNC] = "fsync",
	    [KILL_SEND] = "send",  [KILL_COMMIT] = "commit", [KILL_APPLY] = "apply",
	    [KILL_REPLY] = "reply", [KILL_NEVER] = "never"};

	return at <= KILL_NEVER ? names[at] : ""; /* beyond: what only the world asks for */
}

void sim_kill(struct world *w, unsigned member, enum kill_how how, enum kill_point at)
{
	struct member *m = world_member(w, member);

	if (!member_alive(m))
		return;
	if (at != KILL_NOW) {
		m->kill_at = (uint8_t)at;
		m->kill_how = (uint8_t)how;
	} else if (how == KILL_TERM && !member_up(m)) {
		m->kill_at = KILL_WHEN_RESUMED;
	} else if (how == KILL_TERM) {
		process_terminate(w, m);
	} else {
		process_die(w, m, how);
	}
	roster_admit_successors(w);
}

bool sim_disarm_kill(struct world *w, unsigned member)
{
	struct member *m = world_member(w, member);
	bool is_armed = m->kill_at > KILL_NOW && m->kill_at <= KILL_REPLY;

	if (is_armed)
		m->kill_at = KILL_NOW;
	return is_armed;
}

void process_run_stop(struct world *w)
{
	for (unsigned i = 0; i < w->nmembers; i++) {
		struct member *m = w->members[i];
		if (member_up(m) && m->stop_ms <= w->now_ms) {
			/* removed, or asked to (SIGTERM) */
			process_die(w, m, roster_is_removed(w, m) ? KILL_REMOVED : KILL_TERM);
			return;
		}
	}
}

/* A wiped member that bootstraps has its first entries by now. */
static bool lacks_wal(const struct member *m)
{
	return m->must_join ||
	       ((m->condition == MEMBER_UNSTARTED || m->disk.empty) && !server_last_index(m));
}

static enum logged_start how_it_starts(const struct member *m, enum start_kind kind)
{
	if (kind == FORCED_RESTART)
		return LOGGED_AS_NEW_CLUSTER;
	return lacks_wal(m) || m->disk.empty ? LOGGED_WITHOUT_WAL : LOGGED_FROM_WAL;
}

void process_start(struct world *w, unsigned member, enum start_kind kind)
{
	struct member *m = world_member(w, member);
	struct raft_config cfg = sim_raft_config(w, member);
	enum logged_start how = how_it_starts(m, kind);

	/* The applied index lies beyond the end of the log only after damage.  Raft then hands
	 * these entries out again, and the server skips them. */
	cfg.applied = m->applied < server_last_index(m) ? m->applied : server_last_index(m);
	m->must_join = lacks_wal(m);
	server_start(m, &cfg, logs_raft_logger(w, member), 0, w->now_ms, w->cfg.election_ms);
	join_begin(w, m);
	if (!member_is_joining(m))
		log_start(w, m, how);
	compactor_configure(w, m);
	peer_connections_review(w);
	observe_fault_text(w, kind == FIRST_START ? FAULT_START : FAULT_RESTART, member, NULL);
	net_introduce(w, m);
	/* Whoever still waited for the old process hears from the new one that it knows nothing of
	 * the request. */
	client_member_died(w, member);
	if (w->failed_endpoint == member)
		w->failed_endpoint = 0;
	client_ask_again(w);
	connections_review(w);
	watch_client_member_started(w, member);
}

static void restart(struct world *w, unsigned member, bool existing)
{
	struct member *m = world_member(w, member);

	if (m->condition != MEMBER_DOWN)
		return;
	if (m->disk.empty) {
		if (disk_lets_join(w, m, existing))
			process_start(w, member, RESTART);
	} else if (server_is_removed(m)) { /* it exits at once */
		log_removal(w, m);
		m->condition = MEMBER_REMOVED;
	} else if (disk_lets_start(w, m)) {
		process_start(w, member, RESTART);
	}
}

void sim_restart(struct world *w, unsigned member)
{
	restart(w, member, false);
}

void sim_restart_existing(struct world *w, unsigned member)
{
	restart(w, member, true);
}

bool sim_start(struct world *w, unsigned member)
{
	struct member *m = member <= w->nmembers ? world_member(w, member) : NULL;

	if (!m || m->condition != MEMBER_UNSTARTED)
		return false;
	if (m->disk.left_over ==
	    LEFT_BY_REMOVAL) { /* it is who it was, and the others turn it away */
		observe_log(w, m, "the member has been permanently removed from the cluster");
		observe_log(w, m, "the data-dir used by this member must be removed.");
		log_removal(w, m);
	}
	if (m->disk.left_over)
		return false;
	process_start(w, member, FIRST_START);
	return true;
}
