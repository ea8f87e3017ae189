/* A request that got no result: what ended it, what held it, and what became of a write. */
#include <inttypes.h>

#include "base/text.h"
#include "commands/why/why.h"

/* The client cannot tell this case from the others. */
static bool was_never_delivered(const struct call *c)
{
	return !c->arrived && !c->under_way;
}

static void put_read_advice(struct buf *out, const struct question *q)
{
	const struct call *c = q->c;
	bool waited_for_raft = c->obstacle.kind >= OBSTACLE_DISK && c->obstacle.from != LINK_CLIENT;

	if (c->obstacle.kind == OBSTACLE_NO_QUORUM || c->obstacle.kind == OBSTACLE_NO_LEADER)
		waited_for_raft = true;
	if (c->req->kind == REQ_RANGE && c->arrived && !c->req->range.serializable &&
	    waited_for_raft && c->obstacle.address != LINK_CLIENT)
		buf_printf(
		    out,
		    "A linearizable read needs a leader with a quorum. --consistency=s would "
		    "read S%u's own store, which may be stale.",
		    c->at);
	else
		why_put_remedy(out, q->w, c->obstacle);
}

static void put_outcome(struct buf *out, const struct question *q)
{
	if (!why_put_obstacle(out, q->c->obstacle, PAST) && !request_is_write(q->c->req))
		buf_puts(out, "The request is safe to retry.");
	if (was_never_delivered(q->c)) {
		buf_puts(out, "The request was never delivered. ");
		why_put_remedy(out, q->w, q->c->obstacle);
	} else if (request_is_write(q->c->req)) {
		if (q->c->obstacle.kind == OBSTACLE_PAUSED)
			why_put_remedy(out, q->w, q->c->obstacle);
		why_put_write_outcome(out, q);
	} else {
		put_read_advice(out, q);
	}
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
	if (request_is_write(q->c->req))
		why_put_write_outcome(out, q);
	else
		buf_puts(out, "A read is safe to retry on another member.");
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
	put_outcome(out, q);
	return true;
}

static void put_no_leader(struct buf *out, const struct question *q)
{
	why_put_obstacle(out, q->c->obstacle, PAST);
	if (q->c->obstacle.kind == OBSTACLE_NO_QUORUM)
		buf_puts(out, "No leader can be elected without a quorum.");
	else if (world_leader(q->w))
		buf_printf(out, "S%u is the leader now.", world_leader(q->w));
	else
		buf_puts(out, "`wait leader` waits for the election.");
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
	switch (q->error) {
	case ERR_DEADLINE:
	case ERR_DEADLINE_UNKNOWN:
	case ERR_TIMEOUT:
	case ERR_TIMEOUT_LEADER_FAIL:
	case ERR_TIMEOUT_CONN_LOST:
		buf_printf(out, "The server's request timeout of %" PRId64 " s expired first. ",
			   server_request_timeout_ms(q->w->cfg.election_ms) / 1000);
		put_outcome(out, q);
		break;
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
			      "leadership. No log has the write, so it is safe to retry.");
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
