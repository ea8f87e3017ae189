/* What the cluster can do after a command, and which command lets it proceed. */

#include "commands/etcdctl/rows.h"
#include "commands/faults/faults.h"
#include "etcd/raft/conf_set.h"
#include "sim/cluster/client/obstacle.h"
#include "sim/cluster/join.h"
#include "sim/cluster/sides.h"
#include "sim/cluster/sim.h"
#include "commands/why/join.h"
#include "commands/why/story/narrative.h"
#include "commands/why/why.h"

static bool is_running(const struct world *w, unsigned member)
{
	return member && world_member(w, member)->condition == MEMBER_UP;
}

static unsigned reached_voters(struct obstacle o)
{
	return o.voters - (unsigned)__builtin_popcount(o.down | o.paused | o.cut_off);
}

/* The outlook is that of the cluster that the panes show. */
static bool is_beyond_restore(const struct world *w, unsigned member)
{
	return world_restored_between(w, world_member(w, member)->cluster,
				      most_applied_member(w)->cluster);
}

static bool is_voter(const struct world *w, unsigned member)
{
	return !is_beyond_restore(w, member) &&
	       conf_is_voter(server_conf(most_applied_member(w)), world_member(w, member)->id);
}

static unsigned running_voters(const struct world *w)
{
	unsigned count = 0;

	for (unsigned i = 1; i <= w->nmembers; i++)
		count += is_running(w, i) && is_voter(w, i);
	return count;
}

/* Committed entries that nobody has applied may change the voters, as after --force-new-cluster. */
static bool voters_are_known(const struct world *w)
{
	for (unsigned i = 1; i <= w->nmembers; i++)
		if (is_running(w, i) && !is_beyond_restore(w, i) &&
		    raft_commit(world_member(w, i)->raft) > most_applied_member(w)->applied)
			return false;
	return true;
}

bool narrative_lacks_quorum(const struct world *w)
{
	for (unsigned i = 1; i <= w->nmembers; i++)
		if (is_running(w, i) && is_voter(w, i) && !quorum_obstacle(w, i).kind)
			return false;
	return !w->sole_endpoint && voters_are_known(w);
}

/* A running member that is connected to the leader, but has an older term or lacks committed
 * entries; 0: none. */
static unsigned lagging_member(const struct world *w, unsigned leader)
{
	const struct member *l = world_member(w, leader);

	for (unsigned i = 1; i <= w->nmembers; i++) {
		const struct member *m = world_member(w, i);

		if (is_running(w, i) && !member_is_joining(m) && !w->cut[leader][i] &&
		    !w->cut[i][leader] && m->cluster == l->cluster &&
		    membership_find(&l->membership, m->id) &&
		    (raft_term(m->raft) < raft_term(l->raft) || m->applied < l->applied))
			return i;
	}
	return 0;
}

static bool changed_connectivity(const struct account *a)
{
	return account_effect(a, EFFECT_EXIT) || account_effect(a, EFFECT_START) ||
	       account_effect(a, EFFECT_LINKS) || account_effect(a, EFFECT_OTHER_FAULT);
}

static void put_timer_advice(struct buf *out, bool offers_space)
{
	buf_printf(out, "%s lets the election timers run.", offers_space ? "SPACE" : "`wait 3`");
}

static void put_leader_side(const struct shell *sh, unsigned leader, bool offers_space,
			    struct buf *out)
{
	struct obstacle count = quorum_obstacle(sh->w, leader);
	unsigned lagging = lagging_member(sh->w, leader);

	if (!is_voter(sh->w, leader))
		return;
	if (count.kind) {
		buf_printf(out, "The leader, S%u, is cut off from a quorum, so it cannot commit. ",
			   leader);
		put_timer_advice(out, offers_space);
		return;
	}
	if (lagging && active_faults_are_simple(&sh->account.faults, sh->w))
		buf_printf(out, "S%u is connected to the leader but still behind it.", lagging);
	else if (changed_connectivity(&sh->account) && reached_voters(count) < count.voters)
		buf_printf(out, "The leader reaches %u of %u voters, a quorum.",
			   reached_voters(count), count.voters);
}

/* Whether two running members on the same side of the network have a cut link. */
static bool has_partial_cut(const struct world *w)
{
	struct sides sides = network_sides(w);

	for (unsigned a = 1; a <= w->nmembers; a++)
		for (unsigned b = 1; b <= w->nmembers; b++)
			if (w->cut[a][b] && sides.of[a] == sides.of[b] && is_running(w, a) &&
			    is_running(w, b))
				return true;
	return false;
}

/* If so, the narrative's advice says how to undo the faults. */
static bool has_failed_request(const struct shell *sh)
{
	const struct call *own = account_request(&sh->account, sh->w);

	return (own && own->response && own->response->error) ||
	       account_background_failure(&sh->account);
}

/* The faults in force may prevent every election, so waiting promises nothing. */
static void put_hindered_election(const struct shell *sh, bool offers_space, struct buf *out)
{
	buf_puts(out, "No running member leads. ");
	if (!has_failed_request(sh))
		why_put_undo(out, sh);
	put_timer_advice(out, offers_space);
}

static void put_pending_join(const struct shell *sh, struct buf *out)
{
	buf_puts(out, "For now, no write can be committed. ");
	if (!has_failed_request(sh))
		why_put_undo(out, sh);
	buf_printf(out, "`wait %d` lets the join end.", why_recovery_seconds(sh->w));
}

static void put_quorum(const struct shell *sh, bool offers_space, struct buf *out)
{
	const struct world *w = sh->w;
	unsigned voters = server_conf(most_applied_member(w))->nvoters;

	if (!running_voters(w))
		buf_puts(out, "No voter is running.");
	else if (running_voters(w) <= voters / 2)
		buf_printf(out,
			   "With %u of %u voters running, there is no quorum to commit writes.",
			   running_voters(w), voters);
	else if (narrative_lacks_quorum(w) && why_join_left_ms(w))
		put_pending_join(sh, out);
	else if (narrative_lacks_quorum(w))
		buf_puts(out, "No member can reach a quorum, so no write can be committed.");
	else if (is_running(w, world_leader(w)))
		put_leader_side(sh, world_leader(w), offers_space, out);
	else if (active_faults_are_simple(&sh->account.faults, w) && !has_partial_cut(w))
		buf_printf(out, "An election starts after a timeout: %s advances the clock.",
			   offers_space ? "SPACE" : "`wait leader`");
	else
		put_hindered_election(sh, offers_space, out);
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
			if (narrative_lacks_quorum(w))
				buf_puts(out, " For now, no write can be committed.");
			return;
		}
}

/* The running member with the lowest number in the newest cluster that has one; 0 if nothing runs. */
static unsigned first_of_newest_cluster(const struct world *w)
{
	unsigned first = 0;

	for (unsigned i = 1; i <= w->nmembers; i++)
		if (is_running(w, i) &&
		    (!first || world_member(w, i)->cluster > world_member(w, first)->cluster))
			first = i;
	return first;
}

bool narrative_put_separate_clusters(struct buf *out, const struct world *w)
{
	unsigned newer = first_of_newest_cluster(w);

	for (unsigned i = 1; i <= w->nmembers; i++) {
		if (!is_running(w, i) || !world_restored_between(w, world_member(w, i)->cluster,
								 world_member(w, newer)->cluster))
			continue;
		if (out->n && out->p[out->n - 1] != ' ' && out->p[out->n - 1] != '\n')
			buf_putc(out, ' ');
		buf_printf(out, "S%u and S%u run in separate clusters.", i, newer);
		return true;
	}
	return false;
}

bool narrative_put_outlook(struct buf *out, const struct shell *sh, bool offers_space)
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
	if (out->n == before && voters_are_known(w))
		put_quorum(sh, offers_space, out);
	return out->n > before;
}
