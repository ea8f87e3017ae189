/* Changes of the membership that are refused: which member stands in the way. */
#include <inttypes.h>

#include "commands/why/why.h"
#include "sim/cluster/join.h"

/* "S1, S3": the voters, or the learners. */
static void put_members(struct buf *out, const struct question *q, bool learners)
{
	unsigned n = 0;

	for (unsigned m = 1; m <= q->w->nmembers; m++) {
		const struct member_info *info =
		    membership_find(&q->m->membership, world_member(q->w, m)->id);
		if (info && info->is_learner == learners) {
			buf_printf(out, "%sS%u", n ? ", " : "", m);
			n++;
		}
	}
}

static void put_learner(struct buf *out, const struct question *q)
{
	unsigned leader = world_leader(q->w), m = world_member_with_id(q->w, q->c->req->member.id);
	uint64_t last = 0, has = 0;

	if (!leader || !m)
		return;
	const struct raft *r = world_member(q->w, leader)->raft;
	for (size_t i = 0; i < raft_nprogress(r); i++) {
		struct progress_view p = raft_progress(r, i);
		if (p.id == world_member(q->w, leader)->id)
			last = p.match;
		if (p.id == q->c->req->member.id)
			has = p.match;
	}
	if (10 * has >= 9 * last) {
		buf_printf(out,
			   "S%u had less than 90 percent of the leader's entries when the leader "
			   "checked, and has caught up since.",
			   m);
		if (q->c->req->user.n)
			buf_puts(out, " The login adds an entry just before that check.");
		return;
	}
	buf_printf(out,
		   "S%u has %" PRIu64 " of the leader's %" PRIu64
		   " entries, and needs 90 percent of them. ",
		   m, has, last);
	buf_puts(out, "Promoting it earlier could raise the quorum without adding a usable voter.");
}

static void put_url(struct buf *out, const struct question *q)
{
	const char *url = q->c->req->member.peer_url;

	for (size_t i = 0; i < q->m->membership.n; i++) {
		const struct member_info *info = &q->m->membership.members[i];
		unsigned m = world_member_with_id(q->w, info->id);

		if (m && url && info->peer_url && strcmp(info->peer_url, url) == 0) {
			buf_printf(out,
				   "S%u has the peer URL %s. To replace it, run `member remove "
				   "S%u` first.",
				   m, url, m);
			return;
		}
	}
	buf_puts(out, "Another member has this peer URL. `member list` shows the members' URLs.");
}

static void put_unknown(struct buf *out, const struct question *q)
{
	uint64_t id = q->c->req->kind == REQ_MOVE_LEADER ? q->c->req->move_leader.target
							 : q->c->req->member.id;

	if (membership_is_removed(&q->m->membership, id))
		buf_printf(out, "%" PRIx64 " was removed, and member IDs are never reused. ", id);
	else
		buf_printf(out, "No member has the ID %" PRIx64 ". ", id);
	buf_puts(out, "`member list` shows the current members.");
}

/* The response may arrive after the member has come back, so this is in the past tense. */
static const char *absence(const struct question *q, unsigned member)
{
	if (q->c->response->voters.recent >> member & 1)
		return "had been connected for five seconds or less";
	if (world_member(q->w, member)->condition == MEMBER_UNSTARTED)
		return "was added and never started";
	if (join_overlaps(world_member(q->w, member), q->c->start_ms, q->c->end_ms))
		return "was still joining";
	return q->error == ERR_UNHEALTHY ? "was not connected" : "had not published its name yet";
}

static void put_voter_check(struct buf *out, const struct question *q)
{
	const struct voter_check *v = &q->c->response->voters;

	if (q->error == ERR_UNHEALTHY)
		buf_printf(out,
			   "S%u counts the voters that have been connected for over five seconds: "
			   "%zu connected, %zu needed. ",
			   q->m->number, v->present, v->needed);
	else
		buf_printf(out,
			   "After the change, too few voters would have started: %zu started, %zu "
			   "needed. ",
			   v->present, v->needed);
	for (unsigned m = 1; m <= q->w->nmembers; m++)
		if (v->missing >> m & 1)
			buf_printf(out, "S%u %s. ", m, absence(q, m));
}

void why_member(struct buf *out, const struct question *q)
{
	switch (q->error) {
	case ERR_UNHEALTHY:
	case ERR_NOT_ENOUGH_STARTED:
		put_voter_check(out, q);
		break;
	case ERR_MEMBER_NOT_FOUND:
		put_unknown(out, q);
		break;
	case ERR_MEMBER_EXISTS:
		buf_puts(out,
			 "An earlier request has added a member with the same peer URL and ID. "
			 "`member list` shows it.");
		break;
	case ERR_PEER_URL_EXISTS:
		put_url(out, q);
		break;
	case ERR_BAD_URLS:
		buf_printf(out,
			   "Invalid peer URL %s: expected a scheme, a host and a port, as in "
			   "http://127.0.0.1:42380.",
			   q->c->req->member.peer_url);
		break;
	case ERR_LEARNER_NOT_READY:
		put_learner(out, q);
		break;
	case ERR_NOT_LEARNER:
		buf_puts(out, "The member is already a voter. Learners: ");
		put_members(out, q, true);
		buf_puts(out, out->p[out->n - 1] == ' ' ? "none." : ".");
		break;
	case ERR_TOO_MANY_LEARNERS:
		put_members(out, q, true);
		buf_puts(out,
			 " is a learner already, and only one is allowed: promote or remove it "
			 "first.");
		break;
	case ERR_LEARNER_RPC:
		buf_printf(out,
			   "S%u is a learner: it serves only endpoint status and reads with "
			   "--consistency=s. Send the request to ",
			   q->m->number);
		put_members(out, q, false);
		buf_puts(out, ", or promote the learner.");
		break;
	case ERR_BAD_TRANSFEREE:
		buf_puts(out, "Leadership can be transferred only to a voting member: ");
		put_members(out, q, false);
		buf_putc(out, '.');
		break;
	default:
		break;
	}
}
