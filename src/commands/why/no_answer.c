/* A request that got no result: what ended it, and what held it. */
#include <inttypes.h>

#include "base/text.h"
#include "commands/why/why.h"

/* The client cannot tell this case from the others. */
static bool was_never_delivered(const struct call *c)
{
	return !c->arrived && !c->under_way;
}

static bool is_server_timeout(enum error e)
{
	return e == ERR_DEADLINE || e == ERR_DEADLINE_UNKNOWN || e == ERR_DEADLINE_EXCEEDED ||
	       e == ERR_TIMEOUT || e == ERR_TIMEOUT_LEADER_FAIL || e == ERR_TIMEOUT_CONN_LOST;
}

bool why_is_unanswered(const struct question *q)
{
	return q->ending != ENDED_BY_RESPONSE || is_server_timeout(q->error) ||
	       q->error == ERR_STOPPED;
}

bool why_is_outage(const struct question *q)
{
	static const enum error errors[] = {ERR_NO_LEADER,	   ERR_LEADER_CHANGED,
					    ERR_NOT_PRIMARY,	   ERR_PROPOSAL_DROPPED,
					    ERR_TOO_MANY_REQUESTS, ERR_UNHEALTHY,
					    ERR_LEARNER_NOT_READY, ERR_NOT_ENOUGH_STARTED,
					    ERR_UNAVAILABLE_34,	   ERR_UNAVAILABLE_35};

	for (size_t i = 0; i < sizeof errors / sizeof *errors; i++)
		if (q->error == errors[i])
			return true;
	return why_is_unanswered(q);
}

bool why_changes_state(const struct request *r)
{
	return request_is_write(r) && r->kind != REQ_ALARM_LIST && r->kind != REQ_AUTHENTICATE &&
	       r->kind != REQ_AUTH_STATUS && r->kind != REQ_USER_GET && r->kind != REQ_USER_LIST &&
	       r->kind != REQ_ROLE_GET && r->kind != REQ_ROLE_LIST;
}

bool why_is_in_doubt(const struct question *q)
{
	return why_is_unanswered(q) && !q->c->endpoint && why_changes_state(q->c->req) &&
	       !was_never_delivered(q->c);
}

bool why_lacked_quorum(const struct call *c)
{
	return !c->obstacle.starting &&
	       (c->obstacle.kind == OBSTACLE_NO_QUORUM || c->obstacle.kind == OBSTACLE_NO_LEADER);
}

static void put_obstacle(struct buf *out, const struct question *q)
{
	const struct call *c = q->c;
	bool waited_for_raft = why_lacked_quorum(c);

	why_put_obstacle(out, q->w, c->obstacle, PAST);
	if (was_never_delivered(c))
		buf_puts(out, "The request was never delivered. ");
	else if (c->req->kind == REQ_RANGE && !c->req->range.serializable && waited_for_raft)
		buf_puts(out, "A linearizable read needs a leader with a quorum. ");
	else if (c->req->kind == REQ_AUTHENTICATE && waited_for_raft)
		buf_puts(out, "With --user, the client logs in first, which needs a quorum. ");
	else if (c->req->kind == REQ_MOVE_LEADER && c->obstacle.kind &&
		 c->obstacle.address != c->at &&
		 c->obstacle.address == world_member_with_id(q->w, c->req->move_leader.target))
		buf_puts(out, "The new leader must catch up and win an election. ");
}

static void put_waited(struct buf *out, const char *before, const struct call *c, const char *after)
{
	buf_puts(out, before);
	time_put_clock(out, c->end_ms - c->start_ms);
	buf_puts(out, after);
}

/* The obstacle of an exit is that exit. */
static void put_exit(struct buf *out, const struct question *q)
{
	buf_printf(out, "S%u exited during the request. ", q->c->at);
}

/* Returns false if a member ended the call with a response. */
static bool put_client_side_ending(struct buf *out, const struct question *q)
{
	switch (q->ending) {
	case ENDED_BY_RESPONSE:
		return false;
	case ENDED_BY_EXIT:
		put_exit(out, q);
		return true;
	case ENDED_BY_DEADLINE:
		put_waited(out, "No response in ", q->c, ". ");
		break;
	case ENDED_BY_INTERRUPT:
		put_waited(out, "The command was interrupted after ", q->c,
			   " without a response. ");
		break;
	case ENDED_BY_CUT:
	case ENDED_BY_SILENCE:
		put_waited(out, "The client closed its silent connection after ", q->c, ". ");
		break;
	}
	put_obstacle(out, q);
	return true;
}

static void put_no_leader(struct buf *out, const struct question *q)
{
	why_put_obstacle(out, q->w, q->c->obstacle, PAST);
	if (q->c->obstacle.kind == OBSTACLE_NO_QUORUM)
		buf_puts(out, "No leader can be elected without a quorum.");
}

static void put_not_leader(struct buf *out, const struct question *q)
{
	unsigned leader = world_leader(q->w);

	buf_printf(out, "Only the leader accepts this request, but it was sent to S%u. ", q->c->at);
	if (leader)
		buf_printf(out, "S%u is the leader: use --endpoints=S%u.", leader, leader);
}

void why_no_answer(struct buf *out, const struct question *q)
{
	if (q->c->endpoint || put_client_side_ending(out, q)) /* see why_endpoint */
		return;
	if (is_server_timeout(q->error)) {
		buf_printf(out, "The server's request timeout of %" PRId64 " s expired first. ",
			   server_request_timeout_ms(q->w->cfg.election_ms) / 1000);
		put_obstacle(out, q);
	}
	switch (q->error) {
	case ERR_STOPPED:
		put_exit(out, q);
		break;
	case ERR_NO_LEADER:
		put_no_leader(out, q);
		break;
	case ERR_LEADER_CHANGED:
		buf_puts(out, "The leader changed during the read. It is safe to retry.");
		break;
	case ERR_NOT_PRIMARY:
		buf_printf(out,
			   "S%u was blocked on its disk and could not confirm its leadership, so "
			   "the lease was not renewed. Retry the keep-alive.",
			   q->c->at);
		break;
	case ERR_NOT_LEADER:
		put_not_leader(out, q);
		break;
	case ERR_PROPOSAL_DROPPED:
		buf_puts(out, "Raft dropped the proposal, as a leader does while it transfers its "
			      "leadership.");
		if (!q->c->progress.index) /* an earlier attempt may have an entry */
			buf_puts(out, " No log has the write, so it is safe to retry.");
		break;
	case ERR_TOO_MANY_REQUESTS:
		buf_printf(out,
			   "S%u has more than 5000 committed entries left to apply, and rejects "
			   "new proposals. Retry later.",
			   q->c->at);
		break;
	default:
		break;
	}
}
