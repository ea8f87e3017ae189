#include "commands/why/join.h"

#include "base/minmax.h"
#include "base/text.h"
#include "etcd/raft/conf_set.h"
#include "sim/cluster/client/obstacle.h"
#include "sim/cluster/join.h"

void why_put_joining(struct buf *out, const struct world *w, const struct member *m)
{
	buf_printf(out, "S%u is still joining", m->number);
	if (m->condition == MEMBER_UP && m->join_ms > w->now_ms) {
		buf_puts(out, ", for up to ");
		time_put_clock(out, m->join_ms - w->now_ms);
	}
	buf_puts(out,
		 ": from etcd 3.5 on, it first waits for a peer that has a leader and a quorum "
		 "without it. ");
}

bool why_put_joins(struct buf *out, const struct world *w)
{
	size_t start = out->n;

	for (unsigned i = 0; i < w->nmembers; i++)
		if (member_is_joining(w->members[i]))
			why_put_joining(out, w, w->members[i]);
	return out->n > start;
}

static bool is_named_by(struct obstacle o, unsigned member)
{
	return o.kind == OBSTACLE_JOINING ? o.address == member
					  : o.kind == OBSTACLE_NO_QUORUM && o.joining >> member & 1;
}

void why_put_overlapped_joins(struct buf *out, const struct world *w, const struct call *c)
{
	for (unsigned i = 1; i <= w->nmembers; i++) {
		const struct member *m = world_member(w, i);

		if (!join_overlaps(m, c->start_ms, c->end_ms) || is_named_by(c->obstacle, i) ||
		    (c->response && c->response->voters.missing >> i & 1))
			continue;
		buf_printf(out, "S%u was still joining", i);
		if (!member_is_joining(m)) {
			buf_puts(out, " until ");
			time_put_clock(out, m->join_ms);
		}
		buf_puts(out, ". ");
	}
}

/* Whether a running voter lacks a quorum only because it has one voter more, which is absent. */
static bool lacks_one_new_voter(const struct world *w, const struct member *m)
{
	if (m->condition != MEMBER_UP || member_is_joining(m) ||
	    !conf_is_voter(server_conf(most_applied_member(w)), m->id))
		return false;
	struct obstacle o = quorum_obstacle(w, m->number);

	return o.kind == OBSTACLE_NO_QUORUM && o.others + 1 > (o.voters - 1) / 2;
}

void why_put_learner_hint(struct buf *out, const struct world *w)
{
	const struct member *m = join_latest(w);

	if (!m || !member_is_joining(m) || m->disk.wiped ||
	    !conf_is_voter(server_conf(most_applied_member(w)), m->id))
		return;
	for (unsigned i = 0; i < w->nmembers; i++)
		if (lacks_one_new_voter(w, w->members[i])) {
			buf_puts(out,
				 "With `member add --learner` and a later `member promote`, there "
				 "would have been no outage. ");
			return;
		}
}

/* A join that is overdue ends at the member's next tick. */
int64_t why_join_left_ms(const struct world *w)
{
	int64_t left_ms = 0;

	for (unsigned i = 0; i < w->nmembers; i++)
		if (member_is_joining(w->members[i]))
			left_ms = max_i64(left_ms, max_i64(w->members[i]->join_ms - w->now_ms,
							   w->cfg.heartbeat_ms));
	return left_ms;
}

/* The request timeout covers both an election and the five seconds for which a voter must be connected. */
int64_t why_join_settles_ms(const struct world *w)
{
	const struct member *m = join_latest(w);
	int64_t timeout_ms = server_request_timeout_ms(w->cfg.election_ms);

	if (why_join_left_ms(w))
		return why_join_left_ms(w) + timeout_ms;
	return m ? max_i64(m->join_ms + timeout_ms - w->now_ms, 0) : 0;
}
