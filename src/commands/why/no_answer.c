/* Nobody answered, or too late: who was asked, what stood in between, what became of a write. */
#include <inttypes.h>

#include "base/text.h"
#include "commands/why/why.h"

static bool is_cut(const struct world *w, unsigned a, unsigned b)
{
	return w->cut[a][b] || w->cut[b][a];
}

/* Why member `from` does not hear the other one; NULL: it does. */
static const char *obstacle(const struct world *w, unsigned from, unsigned to)
{
	switch (world_member(w, to)->condition) {
	case MEMBER_UP:
		return is_cut(w, from, to) ? "cut off" : NULL;
	case MEMBER_PAUSED:
		return "paused";
	case MEMBER_UNSTARTED:
		return "not started";
	case MEMBER_DOWN:
		return "down";
	default:
		return NULL; /* it does not count any more */
	}
}

static bool is_voter(const struct world *w, unsigned member)
{
	const struct conf_state *conf = world_conf(w);

	for (size_t i = 0; i < conf->nvoters; i++)
		if (conf->voters[i] == world_member(w, member)->id)
			return true;
	return false;
}

/* "S1 reaches 1 of 3 members (S2 down, S3 cut off), and 2 are needed. "  False: it reaches a
 * majority, and nothing is said. */
static bool put_missing_majority(struct buf *out, const struct world *w, unsigned from)
{
	unsigned reached = is_voter(w, from), missing = 0;
	struct buf list = {0};

	for (unsigned m = 1; m <= w->nmembers; m++) {
		if (m == from || !is_voter(w, m))
			continue;
		const char *why = obstacle(w, from, m);
		reached += !why;
		if (why)
			buf_printf(&list, "%sS%u %s", missing++ ? ", " : "", m, why);
	}
	bool lacks = reached < world_quorum(w);
	if (lacks)
		buf_printf(out, "S%u reaches %u of %u voters (%s), and %u are needed. ", from,
			   reached, (unsigned)world_conf(w)->nvoters, buf_str(&list),
			   world_quorum(w));
	buf_free(&list);
	return lacks;
}

static void put_lost_write(struct buf *out, const struct question *q)
{
	const struct call *c = q->c;

	if (c->index) {
		why_put_entry(out, q->w, c);
	} else if (put_missing_majority(out, q->w, c->at)) {
		buf_puts(out, "Without a leader, the write was not appended to any log.");
	} else {
		buf_printf(out,
			   "S%u had no leader to forward the write to, or the leader failed. The "
			   "outcome is unknown: read before you retry.",
			   (unsigned)c->at);
	}
}

/* The request never got to a member that works.  False: it did. */
static bool put_unreached(struct buf *out, const struct question *q)
{
	unsigned at = q->c->at;
	enum member_condition condition = world_member(q->w, at)->condition;

	if (q->c->index)
		return false;
	if (condition == MEMBER_PAUSED)
		buf_printf(out,
			   "S%u is paused, and the request is queued there. Run `resume-member "
			   "S%u`, or choose another member with --endpoints.",
			   at, at);
	else if (condition != MEMBER_UP)
		buf_printf(
		    out,
		    "S%u %s, so the request was not delivered. Run `%s S%u`, or choose another "
		    "member with --endpoints.",
		    at, condition == MEMBER_UNSTARTED ? "has not been started" : "is not running",
		    condition == MEMBER_UNSTARTED ? "start" : "restart", at);
	else if (q->w->cut[LINK_CLIENT][at] && !q->c->arrived)
		buf_printf(out,
			   "The link between the client and S%u is cut, so S%u never got the "
			   "request. Run `heal`, or choose another member with --endpoints.",
			   at, at);
	else
		return false;
	return true;
}

static void put_read_index(struct buf *out, const struct question *q)
{
	unsigned at = q->c->at;

	if (!put_missing_majority(out, q->w, at))
		buf_printf(
		    out, "S%u got no ReadIndex response, which needs a leader with a quorum. ", at);
	else
		buf_puts(out, "A linearizable read needs a leader with a quorum. ");
	buf_printf(out, "--consistency=s would read S%u's own store, which may be stale.", at);
}

static void put_deadline(struct buf *out, const struct question *q)
{
	unsigned at = q->c->at;

	buf_puts(out, "No response in ");
	put_seconds(out, q->c->end_ms - q->c->start_ms);
	buf_puts(out, ". ");
	if (put_unreached(out, q))
		return;
	if (q->w->cut[at][LINK_CLIENT])
		buf_printf(out, "The link from S%u to the client is cut: the response was lost. ",
			   at);
	if (request_is_write(q->c->req))
		put_lost_write(out, q);
	else if (q->w->cut[at][LINK_CLIENT])
		buf_puts(out, "`heal` repairs the link.");
	else if (q->c->req->kind == REQ_RANGE)
		put_read_index(out, q);
	else if (!put_missing_majority(out, q->w, at))
		buf_puts(out,
			 "The request needs a leader with a quorum: `wait leader` waits for one.");
}

static void put_no_leader(struct buf *out, const struct question *q)
{
	if (put_missing_majority(out, q->w, q->c->at))
		buf_puts(out, "No leader can be elected without a quorum.");
	else if (world_leader(q->w))
		buf_printf(out,
			   "An election was in progress. S%u is now the leader: retry the request.",
			   world_leader(q->w));
	else
		buf_puts(out, "An election is in progress: `wait leader` waits for the result.");
}

/* The server gave up before the client did. */
static void put_server_limit(struct buf *out, const struct question *q)
{
	buf_printf(out, "The server's request timeout of %" PRId64 " s expired first. ",
		   server_request_timeout_ms(q->w->cfg.election_ms) / 1000);
	put_lost_write(out, q);
}

void why_no_answer(struct buf *out, const struct question *q)
{
	if (q->c->endpoint) /* see why_endpoint */
		return;
	unsigned leader = world_leader(q->w);

	switch (q->error) {
	case ERR_DEADLINE:
	case ERR_DEADLINE_UNKNOWN:
		put_deadline(out, q);
		break;
	case ERR_TIMEOUT:
	case ERR_TIMEOUT_LEADER_FAIL:
	case ERR_TIMEOUT_CONN_LOST:
		put_server_limit(out, q);
		break;
	case ERR_UNAVAILABLE_34:
	case ERR_UNAVAILABLE_35:
	case ERR_STOPPED:
		buf_printf(out, "S%u exited during the request. ", (unsigned)q->c->at);
		if (request_is_write(q->c->req))
			put_lost_write(out, q);
		else
			buf_puts(out, "A read is safe to retry on another member.");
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
			   (unsigned)q->c->at);
		break;
	case ERR_NOT_LEADER:
		buf_printf(out, "Only the leader accepts this request, but it was sent to S%u. ",
			   (unsigned)q->c->at);
		if (leader)
			buf_printf(out, "S%u is the leader: use --endpoints=S%u.", leader, leader);
		break;
	case ERR_PROPOSAL_DROPPED:
		buf_puts(out, "A leadership transfer blocks writes for at most one election "
			      "timeout. Retry the request.");
		break;
	case ERR_TOO_MANY_REQUESTS:
		buf_printf(out,
			   "S%u has more than 5000 committed entries left to apply, and rejects "
			   "new proposals. Retry later.",
			   (unsigned)q->c->at);
		break;
	case ERR_CANCELED:
		buf_puts(out, "The command was interrupted before the response arrived. The "
			      "request may still succeed: read before you retry.");
		break;
	default:
		break;
	}
}
