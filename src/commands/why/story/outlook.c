/* What the cluster can do after a command, and which command lets it proceed. */

#include "commands/etcdctl/rows.h"
#include "commands/faults/faults.h"
#include "sim/cluster/sim.h"
#include "commands/why/story/narrative.h"

static bool is_running(const struct world *w, unsigned member)
{
	return member && world_member(w, member)->condition == MEMBER_UP;
}

static bool have_same_voters(const struct member *a, const struct member *b)
{
	const struct conf_state *x = server_conf(a), *y = server_conf(b);

	return a->cluster == b->cluster && x->nvoters == y->nvoters &&
	       memcmp(x->voters, y->voters, x->nvoters * sizeof *x->voters) == 0;
}

/* Whether the links and the running voters alone decide what the member can do.  Not so if it has
 * entries to apply, which may change its membership, a deferred kill, or a slow link. */
static bool is_predictable(const struct world *w, unsigned member)
{
	const struct member *m = world_member(w, member);

	for (unsigned i = 1; i <= w->nmembers; i++)
		if (w->link[member][i].delay_max_ms ||
		    (is_running(w, i) && !have_same_voters(m, world_member(w, i))))
			return false;
	return m->applied >= raft_commit(m->raft) && m->kill_at == KILL_NOW;
}

static bool all_are_predictable(const struct world *w)
{
	for (unsigned i = 1; i <= w->nmembers; i++)
		if (is_running(w, i) && !is_predictable(w, i))
			return false;
	return true;
}

static bool delivers(const struct world *w, unsigned from, unsigned to)
{
	return from == to || (!w->cut[from][to] && w->link[from][to].loss < 100);
}

/* The voters as one running member sees them. */
struct voter_count {
	bool includes_self; /* false for a learner or a removed member */
	unsigned all, quorum, running;
	unsigned connected; /* running, and able to exchange messages with that member */
};

static struct voter_count count_voters(const struct world *w, unsigned member)
{
	const struct member *m = world_member(w, member);
	const struct conf_state *conf = server_conf(m);
	struct voter_count count = {.all = conf->nvoters, .quorum = conf->nvoters / 2U + 1};

	for (size_t i = 0; i < conf->nvoters; i++) {
		unsigned voter = world_member_with_id(w, conf->voters[i]);

		if (!is_running(w, voter))
			continue;
		count.running++;
		count.includes_self = count.includes_self || voter == member;
		count.connected += delivers(w, member, voter) && delivers(w, voter, member);
	}
	return count;
}

/* The count of the running voter that reaches most voters; all zero if none is running. */
static struct voter_count best_count(const struct world *w)
{
	struct voter_count best = {0};

	for (unsigned i = 1; i <= w->nmembers; i++) {
		if (!is_running(w, i))
			continue;
		struct voter_count count = count_voters(w, i);

		if (count.includes_self && count.connected > best.connected)
			best = count;
	}
	return best;
}

/* A running member that is connected to the leader, but has an older term or lacks committed
 * entries; 0: none. */
static unsigned lagging_member(const struct world *w, unsigned leader)
{
	const struct member *l = world_member(w, leader);

	for (unsigned i = 1; i <= w->nmembers; i++) {
		const struct member *m = world_member(w, i);

		if (is_running(w, i) && delivers(w, leader, i) && delivers(w, i, leader) &&
		    m->cluster == l->cluster && membership_find(&l->membership, m->id) &&
		    (raft_term(m->raft) < raft_term(l->raft) || m->applied < l->applied))
			return i;
	}
	return 0;
}

static void put_leader_side(const struct world *w, unsigned leader, bool is_news, struct buf *out)
{
	struct voter_count count = count_voters(w, leader);
	unsigned lagging = lagging_member(w, leader);

	if (!count.includes_self)
		return;
	if (count.connected < count.quorum)
		buf_printf(out,
			   "The leader, S%u, is cut off from a quorum, so it cannot commit. `wait "
			   "3` lets the election timers run.",
			   leader);
	else if (lagging)
		buf_printf(out,
			   "S%u is connected to the leader but still behind it. `wait 1` lets them "
			   "exchange heartbeats.",
			   lagging);
	else if (is_news && count.connected < count.all)
		buf_printf(out,
			   "The leader's side has %u of %u voters. That is a quorum, so it can "
			   "still commit.",
			   count.connected, count.all);
}

/* is_news: the command has changed who reaches whom. */
static void put_quorum(const struct world *w, bool is_news, struct buf *out)
{
	struct voter_count best = best_count(w);
	unsigned leader = world_leader(w);

	if (!best.all)
		buf_puts(out, "No voter is running.");
	else if (best.running < best.quorum)
		buf_printf(out,
			   "With %u of %u voters running, there is no quorum to commit writes.",
			   best.running, best.all);
	else if (best.connected < best.quorum)
		buf_puts(out, "No member can reach a quorum, so no write can be committed.");
	else if (is_running(w, leader))
		put_leader_side(w, leader, is_news, out);
	else
		buf_puts(out,
			 "An election starts after a timeout: `wait leader` advances the clock.");
}

static void put_deferred_kills(const struct world *w, struct buf *out)
{
	const char *separator = "Pending kill: ";

	for (unsigned i = 1; i <= w->nmembers; i++) {
		const char *point = kill_point_name((enum kill_point)world_member(w, i)->kill_at);

		if (is_running(w, i) && point[0]) {
			buf_printf(out, "%sS%u just before its next %s.", separator, i, point);
			separator = " Also ";
		}
	}
}

static void put_unstarted(const struct world *w, struct buf *out)
{
	for (unsigned i = w->nmembers; i > 0; i--)
		if (world_member(w, i)->condition == MEMBER_UNSTARTED) {
			buf_printf(
			    out, "S%u is a member, but has no process yet: `start S%u` starts it.",
			    i, i);
			return;
		}
}

static bool changed_connectivity(const struct account *a)
{
	return account_effect(a, EFFECT_EXIT) || account_effect(a, EFFECT_START) ||
	       account_effect(a, EFFECT_LINKS) || account_effect(a, EFFECT_OTHER_FAULT);
}

bool narrative_lacks_quorum(const struct world *w)
{
	struct voter_count best = best_count(w);

	return !w->sole_endpoint && all_are_predictable(w) &&
	       (!best.all || best.connected < best.quorum);
}

bool narrative_put_outlook(struct buf *out, const struct shell *sh)
{
	const struct command_account *own = &sh->account.command;
	const struct world *w = sh->w;
	size_t before = out->n;

	if (w->sole_endpoint || own->error.text.n || account_open_request(&sh->account, w))
		return false;
	if (own->start.row == &cmd_kill)
		put_deferred_kills(w, out);
	if (out->n == before && own->start.row == &cmd_member_add)
		put_unstarted(w, out);
	if (out->n == before && all_are_predictable(w))
		put_quorum(w, changed_connectivity(&sh->account), out);
	return out->n > before;
}
