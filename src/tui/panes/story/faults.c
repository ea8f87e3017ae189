/* What a fault or a new watcher means for the cluster, before any request or timer has shown it. */
#include "commands/etcdctl/rows.h"
#include "commands/faults/faults.h"
#include "commands/simulator/rows.h"
#include "sim/cluster/sim.h"
#include "tui/model/watch_status.h"
#include "tui/panes/story/commentary.h"

/* Whether the step stopped or started a member, or cut or repaired a link. */
static bool changes_connectivity(const struct scene *s)
{
	const struct trace *t = player_trace(s->p);

	for (uint64_t i = t ? t->end : 0; i > (t ? t->first : 0) && i > s->mark.ntrace; i--) {
		const struct trace_record *r = trace_get(t, i - 1);

		if (r->kind == TRACE_FAULT &&
		    (r->fault.kind->cuts || r->fault.kind->effect != FAULT_LEAVES))
			return true;
	}
	return false;
}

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
	unsigned lagging;   /* a connected voter whose store is behind that member's; 0: none */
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
		if (!delivers(w, member, voter) || !delivers(w, voter, member))
			continue;
		count.connected++;
		if (world_member(w, voter)->store.current_rev < m->store.current_rev)
			count.lagging = voter;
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

static void put_leader_side(const struct world *w, unsigned leader, struct buf *out)
{
	struct voter_count count = count_voters(w, leader);

	if (!count.includes_self)
		return;
	if (count.connected < count.quorum)
		buf_printf(
		    out,
		    "The leader, S%u, is cut off from a quorum, so it cannot commit. `wait N` "
		    "lets the election timers run for N seconds.",
		    leader);
	else if (count.lagging)
		buf_printf(out,
			   "S%u is connected to the leader but still behind it. `wait 1` lets them "
			   "exchange heartbeats.",
			   count.lagging);
	else if (count.connected < count.all)
		buf_printf(
		    out,
		    "The leader's side has %u of %u voters. That is a quorum, so it can still "
		    "commit.",
		    count.connected, count.all);
}

static void put_quorum(const struct world *w, struct buf *out)
{
	struct voter_count best = best_count(w);
	unsigned leader = world_leader(w);

	if (!all_are_predictable(w))
		return;
	if (!best.all)
		buf_puts(out, "No voter is running.");
	else if (best.running < best.quorum)
		buf_printf(out,
			   "With %u of %u voters running, there is no quorum to commit writes.",
			   best.running, best.all);
	else if (best.connected < best.quorum)
		buf_puts(out, "No member can reach a quorum, so no write can be committed.");
	else if (is_running(w, leader))
		put_leader_side(w, leader, out);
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

static void put_watcher(const struct scene *s, struct buf *out)
{
	const struct command_row *command = player_command_row(s->p);
	const struct watch_client *k = world_watch(s->w, s->touch.watcher);
	enum watch_phase phase = watch_phase_of(s->w, k);

	if (command == &cmd_drop && phase == PHASE_CUT)
		buf_printf(
		    out,
		    "Watcher w%u is disconnected and gets no events. `resume w%u` reconnects "
		    "it at the first revision that it missed.",
		    k->number, k->number);
	else if (command == &cmd_watch && phase == PHASE_SYNCED && k->at && !k->asked_rev)
		buf_printf(out,
			   "Watcher w%u is synced: it gets each change when S%u applies it. "
			   "`drop w%u` disconnects it.",
			   k->number, k->at, k->number);
}

bool commentary_put_fault(const struct scene *s, struct buf *out)
{
	size_t before = out->n;

	if (s->w->sole_endpoint || s->w->now_ms != s->mark.ms)
		return false;
	if (changes_connectivity(s))
		put_quorum(s->w, out);
	else if (player_command_row(s->p) == &cmd_kill)
		put_deferred_kills(s->w, out);
	else if (s->touch.watcher)
		put_watcher(s, out);
	return out->n > before;
}
