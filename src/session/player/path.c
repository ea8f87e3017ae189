/* Some records begin a path: a request arrives, a member campaigns, a lease expires, a leader sends what is
 * committed already.  Each later one may pass a stage of an election or a repair. */
#include "session/player/path.h"

static void begin(struct path *p, enum path_kind kind, const struct trace_record *r)
{
	*p = (struct path){.kind = kind, .event = r->event, .member = r->member};
}

static void pass(struct path *p, enum path_stage stage, const struct trace_record *r)
{
	if (!path_has_passed(p, stage))
		p->event = r->event;
	p->passed |= (uint16_t)(1U << stage);
}

static void count(struct path *p, unsigned member)
{
	p->counted |= (uint16_t)(1U << member);
}

static bool acknowledges(const struct path *p, const struct trace_msg *m)
{
	return m->type == MSG_APP_RESP && p->index && !m->reject && m->index >= p->index;
}

/* ---- elections ---- */

/* The strip shows an election that can be won, not that of a member which nobody hears. */
static void read_role(struct path *p, const struct trace_record *r)
{
	enum raft_state state = r->role.state;
	/* A candidate that could not win at first has had no path. */
	bool wins_unseen = state == STATE_LEADER && !p->open &&
			   (p->kind != PATH_ELECTION || path_has_passed(p, PATH_LEADER));

	if (state == STATE_PRE_CANDIDATE || wins_unseen ||
	    (state == STATE_CANDIDATE && p->kind != PATH_ELECTION)) {
		begin(p, PATH_ELECTION, r);
		pass(p, PATH_TIMEOUT, r);
	}
	if (p->kind != PATH_ELECTION || state == STATE_FOLLOWER)
		return;
	p->member = r->member;
	p->counted = 0;
	if (state != STATE_LEADER) {
		count(p, r->member);
		if (state == STATE_CANDIDATE && r->role.state_before == STATE_PRE_CANDIDATE)
			pass(p, PATH_PRE_VOTE, r);
		if (state == STATE_CANDIDATE)
			pass(p, PATH_VOTE, r);
		return;
	}
	pass(p, PATH_VOTE, r);
	pass(p, PATH_LEADER, r);
	p->index = r->role.log_end;
}

static bool is_granted_vote(const struct trace_msg *m)
{
	return (m->type == MSG_PRE_VOTE_RESP || m->type == MSG_VOTE_RESP) && !m->reject;
}

static void read_election(struct path *p, const struct trace_record *r)
{
	bool is_own = r->member == p->member;

	if (r->kind == TRACE_SEND && r->msg.type == MSG_PRE_VOTE)
		pass(p, PATH_PRE_VOTE, r);
	else if (r->kind == TRACE_APPEND && is_own && p->index)
		pass(p, PATH_APPEND, r);
	else if (r->kind == TRACE_SEND && r->peer == p->member && acknowledges(p, &r->msg))
		pass(p, PATH_ACK, r);
	else if (r->kind == TRACE_RECV && is_own &&
		 (p->index ? acknowledges(p, &r->msg) : is_granted_vote(&r->msg)))
		count(p, r->peer);
	else if (r->kind == TRACE_FSYNC && is_own && p->index && r->fsync.index >= p->index)
		count(p, r->member);
	else if (r->kind == TRACE_COMMIT && r->leads && p->index && r->commit.index >= p->index)
		pass(p, PATH_COMMIT, r);
}

/* ---- repairs ---- */

static void begin_repair(struct path *p, const struct trace_record *r)
{
	enum path_kind kind = r->msg.type == MSG_SNAP ? PATH_SNAPSHOT : PATH_REPAIR;

	if (p->open || (p->kind == kind && p->member == r->peer))
		return;
	begin(p, kind, r);
	p->member = r->peer;
	p->index = kind == PATH_SNAPSHOT ? r->msg.index : r->msg.last;
}

/* r is a record of the member under repair. */
static void read_repair(struct path *p, const struct trace_record *r)
{
	if (r->kind == TRACE_TRUNCATE) {
		pass(p, PATH_TRUNCATE, r);
	} else if (r->kind == TRACE_APPEND && p->kind == PATH_REPAIR) {
		pass(p, PATH_APPEND, r);
		p->index = r->entries.last;
	} else if (r->kind == TRACE_FSYNC && r->fsync.snapshot) {
		pass(p, PATH_FSYNC, r);
	} else if (r->kind == TRACE_APPLY && !r->apply.entry) {
		pass(p, PATH_RESTORE, r);
	} else if (r->kind == TRACE_SEND && acknowledges(p, &r->msg)) {
		pass(p, PATH_APPEND, r); /* perhaps after an earlier copy of the message */
		pass(p, PATH_ACK, r);
	}
}

/* ---- reading ---- */

void path_read(struct path *p, const struct trace_record *r)
{
	if (r->endpoint)
		return;
	if (r->kind == TRACE_REQUEST) {
		begin(p, PATH_REQUEST, r);
		p->call = r->request.call;
		p->req = r->request.req;
		p->open = !r->request.abandoned;
	} else if (r->kind == TRACE_REPLY && r->reply.call == p->call) {
		p->open = false;
		p->event = r->event;
	} else if (r->kind == TRACE_LEASE && r->lease.news == LEASE_EXPIRED) {
		begin(p, PATH_EXPIRY, r);
	} else if (r->kind == TRACE_ROLE && r->quorum) {
		read_role(p, r);
	} else if (r->kind == TRACE_SEND && r->msg.repairs) {
		begin_repair(p, r);
	} else if (p->kind == PATH_ELECTION) {
		read_election(p, r);
	} else if (p->kind >= PATH_REPAIR && r->member == p->member) {
		read_repair(p, r);
	}
}
