/* A record that begins a path (a request arrives, a member campaigns, a lease runs out) is looked
 * for from the end of the trace; from there on each record may mark a stage.
 */
#include "session/player/path.h"

#include "etcd/api/request.h"
#include "etcd/raft/raft.h"
#include "etcd/server/server.h"

enum stage {
	END,
	CLIENT,
	FORWARD,
	APPEND,
	FSYNC,
	MSGAPP,
	ACK,
	COMMIT,
	APPLY,
	REPLY,
	NO_REPLY,
	WATCH,
	READ_INDEX,
	HEARTBEAT,
	MAJORITY,
	APPLIED,
	READ,
	LESSOR,
	EXPIRY,
	TIMEOUT,
	PRE_VOTE,
	VOTE,
	LEADER,
	EMPTY,
	CONFLICT,
	TRUNCATE,
	MSGSNAP,
	RESTORE,
	STAGE_COUNT
};

static const char *const names[STAGE_COUNT] = {
    [CLIENT] = "client",       [FORWARD] = "forward",	[APPEND] = "append",
    [FSYNC] = "WAL fsync",     [MSGAPP] = "MsgApp",	[ACK] = "ack",
    [COMMIT] = "commit",       [APPLY] = "apply",	[REPLY] = "reply",
    [NO_REPLY] = "-",	       [WATCH] = "watch",	[READ_INDEX] = "ReadIndex",
    [HEARTBEAT] = "heartbeat", [MAJORITY] = "majority", [APPLIED] = "applied",
    [READ] = "execute",	       [LESSOR] = "lessor",	[EXPIRY] = "expiry",
    [TIMEOUT] = "timeout",     [PRE_VOTE] = "pre-vote", [VOTE] = "vote",
    [LEADER] = "leader",       [EMPTY] = "empty entry", [CONFLICT] = "conflict",
    [TRUNCATE] = "truncate",   [MSGSNAP] = "MsgSnap",	[RESTORE] = "restore",
};

/* The stages of a kind, in order. */
static const uint8_t stages[PATH_KIND_COUNT][12] = {
    [PATH_WRITE] = {CLIENT, APPEND, FSYNC, MSGAPP, ACK, COMMIT, APPLY, REPLY, WATCH},
    [PATH_WRITE_FORWARDED] = {CLIENT, FORWARD, APPEND, FSYNC, MSGAPP, ACK, COMMIT, APPLY, REPLY,
			      WATCH},
    [PATH_READ_LINEARIZABLE] = {CLIENT, READ_INDEX, HEARTBEAT, MAJORITY, APPLIED, READ, REPLY},
    [PATH_READ_SERIALIZABLE] = {CLIENT, READ, REPLY},
    [PATH_KEEP_ALIVE] = {CLIENT, LESSOR, REPLY},
    [PATH_EXPIRY] = {EXPIRY, APPEND, FSYNC, MSGAPP, ACK, COMMIT, APPLY, NO_REPLY, WATCH},
    [PATH_ELECTION] = {TIMEOUT, PRE_VOTE, VOTE, LEADER, EMPTY, ACK, COMMIT},
    [PATH_REPAIR] = {HEARTBEAT, MSGAPP, CONFLICT, TRUNCATE, APPEND, ACK},
    [PATH_SNAPSHOT] = {HEARTBEAT, MSGSNAP, FSYNC, RESTORE, ACK},
};

const char *path_stage_name(enum path_kind k, int stage)
{
	return names[stages[k][stage]];
}

/* -1: paths of this kind do not have it. */
static int place_of(enum path_kind k, enum stage s)
{
	for (int i = 0; stages[k][i] != END; i++)
		if (stages[k][i] == s)
			return i;
	return -1;
}

bool path_stage_counts(enum path_kind k, int stage)
{
	enum stage s = stages[k][stage];

	if (k == PATH_SNAPSHOT)
		return false; /* it concerns one member */
	return s == ACK || s == MAJORITY || (k == PATH_ELECTION && (s == PRE_VOTE || s == VOTE));
}

/* ---- marks ---- */

static void begin(struct path *p, enum path_kind kind, const struct trace_record *r)
{
	*p = (struct path){.kind = kind,
			   .reading = r->event,
			   .current = -1,
			   .failed = -1,
			   .member = r->member,
			   .needed = r->quorum};
}

static bool is_done(const struct path *p, enum stage s)
{
	int i = place_of(p->kind, s);

	return i >= 0 && (p->done & (1u << i));
}

static void mark(struct path *p, enum stage s)
{
	int i = place_of(p->kind, s);

	if (i < 0 || (p->failed >= 0 && (!p->may_go_on || s == REPLY)))
		return;
	if (p->failed >= 0 && i >= p->failed && s != WATCH)
		p->failed = (int8_t)(i + 1);
	if (!(p->done >> i & 1))
		p->event = p->reading;
	p->done |= 1u << i;
	if (i > p->current)
		p->current = (int8_t)i;
}

static void fail(struct path *p, enum stage s)
{
	int i = place_of(p->kind, s);

	p->failed = (int8_t)(i >= 0 ? i : p->current);
	p->event = p->reading;
}

/* One more acknowledgement of what the path is about. */
static void count(struct path *p, unsigned member)
{
	uint16_t bit = (uint16_t)(1u << member);

	if (p->acked & bit)
		return;
	p->acked |= bit;
	p->acks++;
}

static void count_anew(struct path *p)
{
	p->acks = 0;
	p->acked = 0;
}

/* ---- requests ---- */

static enum path_kind kind_of(const struct request *q, bool of_leader)
{
	if (q->kind == REQ_LEASE_KEEP_ALIVE || q->kind == REQ_LEASE_TIME_TO_LIVE)
		return PATH_KEEP_ALIVE;
	if (request_is_write(q))
		return of_leader ? PATH_WRITE : PATH_WRITE_FORWARDED;
	if ((q->kind == REQ_RANGE && !q->range.serializable) || q->kind == REQ_TXN)
		return PATH_READ_LINEARIZABLE;
	return PATH_READ_SERIALIZABLE;
}

static void request(struct path *p, const struct trace_record *r)
{
	begin(p, kind_of(r->request.req, r->leads), r);
	p->call = r->request.call;
	p->req = r->request.req;
	p->open = !r->request.abandoned;
	mark(p, CLIENT);
}

static bool is_silence(enum error e)
{
	return e == ERR_DEADLINE || e == ERR_DEADLINE_UNKNOWN || e == ERR_DEADLINE_EXCEEDED ||
	       e == ERR_TIMEOUT || e == ERR_TIMEOUT_LEADER_FAIL || e == ERR_TIMEOUT_CONN_LOST ||
	       e == ERR_CANCELED || e == ERR_UNAVAILABLE_34 || e == ERR_UNAVAILABLE_35;
}

/* Where it ended: an answer that did not come, a refusal before the log or where the entry is
 * applied. */
static void refused(struct path *p, enum error e)
{
	bool write = request_is_write(p->req);

	if (is_silence(e) && is_done(p, APPLY))
		fail(p, REPLY);
	else if (is_silence(e) && p->current == place_of(p->kind, FSYNC))
		fail(p, MSGAPP); /* the fsync has returned: it is the next stage that never came */
	else if (is_silence(e) || (write && !is_done(p, APPEND)))
		p->failed = p->current;
	else
		fail(p, write ? APPLY : READ);
	p->may_go_on = write && is_silence(e);
}

static void reply(struct path *p, const struct trace_record *r)
{
	enum error e = r->reply.response->error;

	if (!p->call || p->call != r->reply.call)
		return;
	p->open = false;
	if (p->kind == PATH_READ_LINEARIZABLE && e != ERR_DEADLINE) {
		mark(p, MAJORITY);
		mark(p, APPLIED);
	}
	if (e)
		refused(p, e);
	mark(p, READ);
	mark(p, LESSOR);
	mark(p, REPLY);
}

/* ---- the log ---- */

static bool is_own_entry(const struct path *p, const struct entry *e)
{
	const struct proposal *what = e->payload;

	if (p->kind == PATH_EXPIRY)
		return what && what->call == 0 && what->req->kind == REQ_LEASE_REVOKE;
	return what && what->call && what->call == p->call;
}

/* Does the path's own entry get its index? */
static void entry(struct path *p, const struct entry *e)
{
	if (p->index || !is_own_entry(p, e))
		return;
	p->index = e->index;
	mark(p, FORWARD);
	mark(p, APPEND);
}

static void append(struct path *p, const struct trace_record *r)
{
	if (r->leads)
		entry(p, r->entries.entry);
	if (p->kind == PATH_REPAIR && r->member == p->member) {
		mark(p, APPEND);
		p->index = r->entries.last;
	}
}

static void fsync_done(struct path *p, const struct trace_record *r)
{
	if (r->leads && p->index && r->fsync.index >= p->index) {
		mark(p, FSYNC);
		count(p, r->member);
	}
	if (r->fsync.snapshot && p->kind == PATH_SNAPSHOT && r->member == p->member)
		mark(p, FSYNC);
}

static void applied(struct path *p, const struct trace_record *r)
{
	bool own = p->kind == PATH_EXPIRY ? r->leads : r->member == p->member;

	if (r->apply.entry && r->leads &&
	    !p->index) { /* a lone member may apply before its append is traced */
		entry(p, r->apply.entry);
		if (p->index)
			mark(p, COMMIT);
	}
	if (!r->apply.entry && p->kind == PATH_SNAPSHOT && own)
		mark(p, RESTORE);
	if (!r->apply.entry || p->index != r->apply.index || !is_own_entry(p, r->apply.entry))
		return;
	if (own)
		mark(p, APPLY);
	/* A watcher at the leader gets its event before a follower applies the entry. */
	if (r->apply.revision_after > r->apply.revision_before)
		p->revision = r->apply.revision_after;
}

/* ---- messages ---- */

/* A leader that sends what is committed already is bringing a member up to date. */
static void repair(struct path *p, const struct trace_record *r)
{
	bool snapshot = r->msg.type == MSG_SNAP;
	enum path_kind kind = snapshot ? PATH_SNAPSHOT : PATH_REPAIR;

	if (p->open || (p->kind == kind && p->member == r->peer))
		return;
	begin(p, kind, r);
	p->member = r->peer;
	mark(p, HEARTBEAT);
	mark(p, snapshot ? MSGSNAP : MSGAPP);
	if (snapshot)
		p->index = r->msg.index;
}

/* Does the message acknowledge the entry that the path is about? */
static bool acknowledges(const struct path *p, const struct trace_msg *m)
{
	return p->index && !m->reject && m->index >= p->index;
}

static void sent(struct path *p, const struct trace_record *r)
{
	const struct trace_msg *m = &r->msg;

	if (m->repairs)
		repair(p, r);
	switch (m->type) {
	case MSG_PROP:
		mark(p, FORWARD);
		break;
	case MSG_APP:
		if (p->index && m->first <= m->last && m->last >= p->index &&
		    p->kind != PATH_REPAIR && p->kind != PATH_SNAPSHOT)
			mark(p, MSGAPP);
		break;
	case MSG_READ_INDEX:
		mark(p, READ_INDEX);
		break;
	case MSG_HEARTBEAT:
		if (m->has_context && p->kind == PATH_READ_LINEARIZABLE) {
			mark(p, READ_INDEX);
			mark(p, HEARTBEAT);
			if (!is_done(p, MAJORITY) && m->commit > p->read_index)
				p->read_index = m->commit;
			count(p, r->member);
		}
		break;
	case MSG_PRE_VOTE:
		mark(p, PRE_VOTE);
		break;
	case MSG_VOTE:
		mark(p, VOTE);
		break;
	case MSG_APP_RESP:
		/* The promise is given and on its way: the count is what the strip is about now. */
		if (acknowledges(p, m)) {
			mark(p, MSGAPP); /* a leader may send before its own append is traced */
			mark(p, ACK);
		}
		break;
	default:
		break;
	}
}

static void received(struct path *p, const struct trace_record *r)
{
	const struct trace_msg *m = &r->msg;

	switch (m->type) {
	case MSG_APP_RESP:
		if (acknowledges(p, m)) {
			count(p, r->peer);
			mark(p, ACK);
		}
		break;
	case MSG_HEARTBEAT_RESP:
		if (m->has_context && p->kind == PATH_READ_LINEARIZABLE) {
			count(p, r->peer);
			mark(p, MAJORITY);
		}
		break;
	case MSG_PRE_VOTE_RESP:
	case MSG_VOTE_RESP:
		if (p->kind == PATH_ELECTION && p->member == r->member && !m->reject)
			count(p, r->peer);
		break;
	case MSG_READ_INDEX_RESP:
		mark(p, MAJORITY);
		break;
	default:
		break;
	}
}

/* ---- elections, leases, watches ---- */

/* The strip shows an election that can be won, not the knocking of a member that nobody hears. */
static void role(struct path *p, const struct trace_record *r)
{
	if (!r->quorum)
		return;
	/* A candidate that could not win at first has had no path. */
	bool wins_unseen = r->role.state == STATE_LEADER && !p->open &&
			   (p->kind != PATH_ELECTION || is_done(p, LEADER));

	if (r->role.state == STATE_PRE_CANDIDATE || wins_unseen ||
	    (r->role.state == STATE_CANDIDATE && p->kind != PATH_ELECTION)) {
		begin(p, PATH_ELECTION, r);
		mark(p, TIMEOUT);
		count(p, r->member);
	}
	if (r->role.state == STATE_CANDIDATE) {
		if (r->role.state_before == STATE_PRE_CANDIDATE)
			mark(p, PRE_VOTE);
		count_anew(p);
		count(p, r->member);
	} else if (r->role.state == STATE_LEADER) {
		mark(p, VOTE);
		mark(p, LEADER);
		mark(p, EMPTY);
		p->index = r->role.log_end;
		count_anew(p);
	}
}

static void event(struct path *p, const struct trace_record *r)
{
	if (r->delivery.revision == p->revision)
		mark(p, WATCH);
}

/* ---- reading ---- */

void path_read(struct path *p, const struct trace_record *r)
{
	if (r->endpoint && r->kind != TRACE_EVENT)
		return;
	p->reading = r->event;
	switch ((enum trace_kind)r->kind) {
	case TRACE_REQUEST:
		request(p, r);
		break;
	case TRACE_APPEND:
		append(p, r);
		break;
	case TRACE_FSYNC:
		fsync_done(p, r);
		break;
	case TRACE_SEND:
		sent(p, r);
		break;
	case TRACE_RECV:
		received(p, r);
		break;
	case TRACE_COMMIT:
		if (r->leads && p->index && r->commit.index >= p->index)
			mark(p, COMMIT);
		break;
	case TRACE_APPLY:
		applied(p, r);
		break;
	case TRACE_REPLY:
		reply(p, r);
		break;
	case TRACE_EVENT:
		event(p, r);
		break;
	case TRACE_ROLE:
		role(p, r);
		break;
	case TRACE_LEASE:
		if (r->lease.news == LEASE_EXPIRED) {
			begin(p, PATH_EXPIRY, r);
			mark(p, EXPIRY);
		}
		break;
	case TRACE_TRUNCATE:
		mark(p, CONFLICT);
		mark(p, TRUNCATE);
		break;
	case TRACE_ENTRY:
		entry(p, r->entries.entry);
		break;
	case TRACE_LESSOR:
		mark(p, LESSOR);
		break;
	default:
		break;
	}
}
