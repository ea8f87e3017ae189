#include "sim/cluster/logs/messages.h"

#include <inttypes.h>
#include <stdarg.h>

#include "base/go/number.h"
#include "base/go/quote.h"
#include "base/split.h"
#include "sim/cluster/private.h"

/* Formats of a field, after its name. */
#define ID ":\"%" PRIx64 "\""
#define NUMBER ":%" PRIu64
#define TEXT ":\"%s\""
#define OWN_IDS "\"cluster-id\"" ID ",\"local-member-id\"" ID

/* A %s in `fields` must need no escapes. */
[[gnu::format(printf, 5, 6)]] static void add(struct world *w, const struct member *m,
					      enum line_level level, const char *message,
					      const char *fields, ...)
{
	scoped(buf) text = {0};
	va_list args;

	va_start(args, fields);
	buf_vprintf(&text, fields, args);
	va_end(args);
	logs_add(w, m->number, level, message, buf_str(&text));
}

static void add_error(struct world *w, const struct member *m, enum line_level level,
		      const char *message, const char *error)
{
	scoped(buf) quoted = {0};

	go_put_json_string(&quoted, bytes_of(error));
	add(w, m, level, message, "\"error\":%s", quoted.p);
}

static struct member_log *log_of(struct world *w, const struct member *m)
{
	return &w->logs.of[m->number - 1];
}

/* ---- the process ---- */

static void forget_heartbeats(struct member_log *log)
{
	for (size_t i = 0; i < MEMBERS_MAX; i++)
		log->heartbeat_ms[i] = INT64_MAX;
}

void log_start(struct world *w, const struct member *m, enum logged_start how)
{
	struct member_log *log = log_of(w, m);
	scoped(buf) role = {0};

	log->leader = 0;
	forget_heartbeats(log);
	for (size_t i = 0; i < MEMBERS_MAX; i++)
		log->connected_ms[i] = NOT_CONNECTED;
	if (how == LOGGED_WITHOUT_WAL)
		add(w, m, LINE_INFO, "starting local member",
		    "\"local-member-id\"" ID ",\"cluster-id\"" ID, m->id, m->cluster_id);
	else
		add(w, m, LINE_INFO,
		    how == LOGGED_FROM_WAL ? "restarting local member" : "forcing restart member",
		    OWN_IDS ",\"commit-index\"" NUMBER, m->cluster_id, m->id, raft_commit(m->raft));
	buf_printf(&role, "%" PRIx64 " became follower at term %" PRIu64, m->id,
		   raft_term(m->raft));
	logs_add(w, m->number, LINE_INFO, role.p, NULL);
}

void log_repaired_wal(struct world *w, const struct member *m, const char *error)
{
	add_error(w, m, LINE_INFO, "repaired WAL", error);
}

void log_refused_start(struct world *w, const struct member *m)
{
	switch (m->refusal) {
	case REFUSAL_CORRUPT_WAL:
		add_error(w, m, LINE_FATAL, "failed to read WAL, cannot be repaired", m->failure);
		break;
	case REFUSAL_BOOTSTRAPPED:
	case REFUSAL_NO_PEER:
	case REFUSAL_UNKNOWN_TO_PEER:
		add_error(w, m, LINE_FATAL, "discovery failed", m->failure);
		break;
	case REFUSAL_LEARNER:
		logs_add(w, m->number, LINE_PANIC, "removed all voters", NULL);
		break;
	case REFUSAL_NOT_IN_OWN_LOG: /* the simulator's limit, not etcd's */
	case REFUSAL_NONE:
	case REFUSAL_COUNT:
		break;
	}
}

void log_removal(struct world *w, const struct member *m)
{
	add_error(w, m, LINE_WARN, "server error",
		  "the member has been permanently removed from the cluster");
	logs_add(w, m->number, LINE_WARN, "data-dir used by this member must be removed", NULL);
}

void log_sigterm(struct world *w, const struct member *m)
{
	logs_add(w, m->number, LINE_INFO, "received signal; shutting down",
		 "\"signal\":\"terminated\"");
}

static void log_failure(struct world *w, const struct member *m)
{
#define FULL_DISK(file) "\"error\":\"write S%u.etcd/member/" file ": no space left on device\""
	switch (m->failure_kind) {
	case FAILURE_OF_RAFT:
		logs_add(w, m->number, LINE_PANIC, m->failure, NULL);
		break;
	case FAILURE_TO_COMMIT:
		add(w, m, LINE_FATAL, "failed to commit tx", FULL_DISK("snap/db"), m->number);
		break;
	case FAILURE_TO_SAVE_SNAPSHOT:
		add(w, m, LINE_PANIC, "failed to save snapshot", FULL_DISK("snap"), m->number);
	}
#undef FULL_DISK
}

void log_exit(struct world *w, const struct member *m, enum kill_how how)
{
	if (how == KILL_TERM)
		logs_add(w, m->number, LINE_INFO, "closed etcd server", NULL);
	else if (how == KILL_REMOVED)
		log_removal(w, m);
	else if (how == KILL_FATAL)
		log_failure(w, m);
}

/* ---- the leader and the peers ---- */

/* etcd-io/raft: node.go, run */
void log_leader(struct world *w, const struct member *m)
{
	struct member_log *log = log_of(w, m);
	uint64_t before = log->leader, now = member_up(m) ? raft_lead(m->raft) : before;

	if (now == before)
		return;
	scoped(buf) text = {0};

	buf_printf(&text, "raft.node: %" PRIx64, m->id);
	if (!before)
		buf_printf(&text, " elected leader %" PRIx64, now);
	else if (!now)
		buf_printf(&text, " lost leader %" PRIx64, before);
	else
		buf_printf(&text, " changed leader from %" PRIx64 " to %" PRIx64, before, now);
	buf_printf(&text, " at term %" PRIu64, raft_term(m->raft));
	logs_add(w, m->number, LINE_INFO, text.p, NULL);
	log->leader = now;
	forget_heartbeats(log);
}

void log_connection(struct world *w, const struct member *m, const struct member *peer,
		    int64_t opened_ms)
{
	int64_t *logged_ms = &log_of(w, m)->connected_ms[peer->number - 1];

	if (opened_ms == *logged_ms)
		return;
	if (*logged_ms != NOT_CONNECTED)
		add(w, m, LINE_WARN, "peer became inactive (message send to peer failed)",
		    "\"peer-id\"" ID, peer->id);
	if (opened_ms != NOT_CONNECTED)
		add(w, m, LINE_INFO, "peer became active", "\"peer-id\"" ID, peer->id);
	*logged_ms = opened_ms;
}

/* ---- timing ---- */

static const char *duration(struct buf *storage, int64_t ms)
{
	go_put_duration(storage, ms);
	return buf_str(storage);
}

static void log_late_heartbeat(struct world *w, const struct member *m, unsigned to,
			       int64_t exceeded_ms)
{
	scoped(buf) interval = {0};
	scoped(buf) expected = {0};
	scoped(buf) exceeded = {0};

	add(w, m, LINE_WARN,
	    "leader failed to send out heartbeat on time; took too long, leader is overloaded "
	    "likely from slow disk",
	    "\"to\"" ID ",\"heartbeat-interval\"" TEXT ",\"expected-duration\"" TEXT
	    ",\"exceeded-duration\"" TEXT,
	    world_member(w, to)->id, duration(&interval, w->settings.heartbeat_ms),
	    duration(&expected, 2 * w->settings.heartbeat_ms), duration(&exceeded, exceeded_ms));
}

/* By the member's own clock, so that a slow clock is not taken for a slow disk (etcd: raft.go,
 * processMessages). */
void log_heartbeat(struct world *w, const struct member *m, unsigned to)
{
	int64_t *last_ms = &log_of(w, m)->heartbeat_ms[to - 1];
	int64_t now_ms = server_clock_ms(m, w->now_ms);
	int64_t due_from_ms = now_ms - 2 * w->settings.heartbeat_ms;

	if (*last_ms < due_from_ms)
		log_late_heartbeat(w, m, to, due_from_ms - *last_ms);
	*last_ms = now_ms;
}

void log_slow_fsync(struct world *w, const struct member *m)
{
	scoped(buf) took = {0};

	add(w, m, LINE_WARN, "slow fdatasync", "\"took\"" TEXT ",\"expected-duration\":\"1s\"",
	    duration(&took, m->cycle.fsync_ms));
}

void log_read_timeout(struct world *w, const struct member *m)
{
	scoped(buf) timeout = {0};

	add(w, m, LINE_WARN,
	    "timed out waiting for read index response (local node might have slow network)",
	    "\"timeout\"" TEXT, duration(&timeout, server_request_timeout_ms(w->cfg.election_ms)));
}

/* ---- snapshots ---- */

/* A version that trims its Raft log every 100 entries logs that only at level debug. */
void log_saved_snapshot(struct world *w, const struct member *m, uint64_t index_before,
			bool has_compacted)
{
	bool trims_in_memory = etcd_has(m->etcd_version, ETCD_TRIMS_LOG_IN_MEMORY);

	add(w, m, LINE_INFO, "triggering snapshot",
	    "\"local-member-id\"" ID ",\"local-member-applied-index\"" NUMBER
	    ",\"local-member-snapshot-index\"" NUMBER ",\"local-member-snapshot-count\"" NUMBER,
	    m->id, m->snap_index, index_before, w->settings.snapshot_count);
	add(w, m, LINE_INFO, trims_in_memory ? "saved snapshot to disk" : "saved snapshot",
	    "\"snapshot-index\"" NUMBER, m->snap_index);
	if (has_compacted && !trims_in_memory)
		add(w, m, LINE_INFO, "compacted Raft logs", "\"compact-index\"" NUMBER,
		    m->storage.dummy_index);
}

void log_sent_snapshot(struct world *w, const struct member *m, const struct message *msg)
{
	add(w, m, LINE_INFO, "sending database snapshot",
	    "\"snapshot-index\"" NUMBER ",\"remote-peer-id\"" ID, msg->snapshot->index, msg->to);
}

void log_applied_snapshot(struct world *w, const struct member *m, const struct snapshot *s)
{
	add(w, m, LINE_INFO, "applied snapshot",
	    "\"current-snapshot-index\"" NUMBER ",\"current-applied-index\"" NUMBER
	    ",\"incoming-leader-snapshot-index\"" NUMBER
	    ",\"incoming-leader-snapshot-term\"" NUMBER,
	    m->snap_index, m->applied, s->index, s->term);
}

/* ---- applies ---- */

/* Only the first alarm of its kind is logged, and the last one that is disarmed. */
static void log_alarm(struct world *w, const struct member *m, struct alarm alarm,
		      struct alarm_list before)
{
	bool is_set = alarms_have(&m->alarms, alarm.kind);

	if (is_set != alarms_have(&before, alarm.kind) &&
	    etcd_has(m->etcd_version, ETCD_LOGS_ALARMS))
		add(w, m, LINE_WARN, is_set ? "alarm raised" : "alarm disarmed",
		    "\"alarm\"" TEXT ",\"from\"" ID, alarm_names[alarm.kind], alarm.member_id);
}

static void log_added_member(struct world *w, const struct member *m,
			     const struct request *add_request)
{
	scoped(buf) urls = {0};
	struct bytes rest = bytes_of(add_request->member.peer_url), url;

	while (bytes_split(&rest, ',', &url)) {
		buf_puts(&urls, urls.n ? "," : "");
		go_put_json_string(&urls, url);
	}
	add(w, m, LINE_INFO, "added member",
	    OWN_IDS ",\"added-peer-id\"" ID ",\"added-peer-peer-urls\":[%s]", m->cluster_id, m->id,
	    add_request->member.id, buf_str(&urls));
}

void log_applied(struct world *w, const struct member *m, const struct request *req,
		 struct alarm_list alarms_before)
{
	switch (req->kind) {
	case REQ_COMPACTION:
		add(w, m, LINE_INFO, "finished scheduled compaction",
		    "\"compact-revision\":%" PRId64, req->compaction.revision);
		break;
	case REQ_ALARM_ACTIVATE:
	case REQ_ALARM_DEACTIVATE:
		log_alarm(w, m, req->alarm, alarms_before);
		break;
	case REQ_MEMBER_ADD:
		log_added_member(w, m, req);
		break;
	case REQ_MEMBER_REMOVE:
		add(w, m, LINE_INFO, "removed member", OWN_IDS ",\"removed-remote-peer-id\"" ID,
		    m->cluster_id, m->id, req->member.id);
		break;
	case REQ_MEMBER_PROMOTE:
		add(w, m, LINE_INFO, "promote member", OWN_IDS, m->cluster_id, m->id);
		break;
	default:
		break;
	}
}
