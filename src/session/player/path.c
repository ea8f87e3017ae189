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

static bool is_campaigning(const struct path *p)
{
	return p->kind == PATH_ELECTION && !path_has_passed(p, PATH_LEADER);
}

/* Only a member that can reach a majority takes over the strip.  Its later campaigns stay there. */
static bool is_shown_role(const struct path *p, const struct trace_record *r)
{
	return r->quorum || (p->kind == PATH_ELECTION && r->member == p->member);
}

static void begin_campaign(struct path *p, const struct trace_record *r)
{
	begin(p, PATH_ELECTION, r);
	pass(p, PATH_TIMEOUT, r);
	count(p, r->member);
	p->term = r->role.term;
	if (r->role.state != STATE_CANDIDATE)
		return;
	if (r->role.state_before == STATE_PRE_CANDIDATE)
		pass(p, PATH_PRE_VOTE, r);
	pass(p, PATH_VOTE, r);
}

static void read_victory(struct path *p, const struct trace_record *r)
{
	if (!is_campaigning(p))
		begin_campaign(p, r); /* it could not win at first, or a request has hidden it */
	pass(p, PATH_VOTE, r);
	pass(p, PATH_LEADER, r);
	p->member = r->member;
	p->counted = 0;
	p->index = r->role.log_end;
}

static void read_role(struct path *p, const struct trace_record *r)
{
	if (r->role.state == STATE_PRE_CANDIDATE || r->role.state == STATE_CANDIDATE)
		begin_campaign(p, r);
	else if (r->role.state == STATE_LEADER && !p->open)
		read_victory(p, r);
}

/* A response to an earlier round may arrive late.  A pre-vote is granted for the next term. */
static bool grants_present_round(const struct path *p, const struct trace_msg *m)
{
	if (m->reject)
		return false;
	if (path_has_passed(p, PATH_VOTE))
		return m->type == MSG_VOTE_RESP && m->term == p->term;
	return m->type == MSG_PRE_VOTE_RESP && m->term == p->term + 1;
}

/* r is a record of the candidate.  A pre-candidate that asks again counts from the start. */
static void read_campaign(struct path *p, const struct trace_record *r)
{
	if (r->kind == TRACE_SEND && r->msg.type == MSG_PRE_VOTE) {
		pass(p, PATH_PRE_VOTE, r);
		p->counted = 0;
		count(p, r->member);
	} else if (r->kind == TRACE_RECV && grants_present_round(p, &r->msg)) {
		count(p, r->peer);
	}
}

/* r is a record of the winner. */
static void read_empty_entry(struct path *p, const struct trace_record *r)
{
	if (r->kind == TRACE_APPEND)
		pass(p, PATH_APPEND, r);
	else if (r->kind == TRACE_RECV && acknowledges(p, &r->msg))
		count(p, r->peer);
	else if (r->kind == TRACE_FSYNC && r->fsync.index >= p->index)
		count(p, r->member);
	else if (r->kind == TRACE_COMMIT && r->leads && r->commit.index >= p->index)
		pass(p, PATH_COMMIT, r);
}

static void read_election(struct path *p, const struct trace_record *r)
{
	if (r->member == p->member && is_campaigning(p))
		read_campaign(p, r);
	else if (r->member == p->member)
		read_empty_entry(p, r);
	else if (r->kind == TRACE_SEND && r->peer == p->member && acknowledges(p, &r->msg))
		pass(p, PATH_ACK, r);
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
	} else if (r->kind == TRACE_ROLE && is_shown_role(p, r)) {
		read_role(p, r);
	} else if (r->kind == TRACE_SEND && r->msg.repairs) {
		begin_repair(p, r);
	} else if (p->kind == PATH_ELECTION) {
		read_election(p, r);
	} else if (p->kind >= PATH_REPAIR && r->member == p->member) {
		read_repair(p, r);
	}
}
