/* What a fault means for the cluster, before any request or timer has shown it. */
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

		if (r->kind == TRACE_FAULT && (r->fault->cuts || r->fault->effect != FAULT_LEAVES))
			return true;
	}
	return false;
}

struct voter_count {
	unsigned running;
	unsigned connected; /* running, with both directions of its link to the leader intact */
	unsigned lagging;   /* a connected voter whose store is behind the leader's; 0: none */
};

/* leader is 0 if there is none. */
static struct voter_count count_voters(const struct world *w, unsigned leader)
{
	const struct conf_state *conf = world_conf(w);
	struct voter_count count = {0};

	for (size_t i = 0; i < conf->nvoters; i++) {
		unsigned voter = world_member_with_id(w, conf->voters[i]);

		if (!voter || world_member(w, voter)->condition != MEMBER_UP)
			continue;
		count.running++;
		if (!leader || w->cut[leader][voter] || w->cut[voter][leader])
			continue;
		count.connected++;
		if (world_member(w, voter)->store.current_rev <
		    world_member(w, leader)->store.current_rev)
			count.lagging = voter;
	}
	return count;
}

static void put_quorum(const struct world *w, struct buf *out)
{
	unsigned leader = world_leader(w), voters = world_conf(w)->nvoters;
	struct voter_count count = count_voters(w, leader);

	if (count.running < world_quorum(w))
		buf_printf(out,
			   "With %u of %u voters running, there is no quorum to commit writes.",
			   count.running, voters);
	else if (!leader)
		buf_puts(out, "An election starts after a timeout: `wait 3` advances the clock.");
	else if (count.connected < world_quorum(w))
		buf_printf(
		    out,
		    "The leader, S%u, is cut off from a quorum, so it cannot commit. `wait 3` "
		    "lets the election timers run.",
		    leader);
	else if (count.lagging)
		buf_printf(out,
			   "S%u is connected to the leader but still behind it. `wait 1` lets them "
			   "exchange heartbeats.",
			   count.lagging);
	else if (count.connected < voters)
		buf_printf(
		    out,
		    "The leader's side has %u of %u voters. That is a quorum, so it can still "
		    "commit.",
		    count.connected, voters);
}

static void put_deferred_kill(const struct world *w, struct buf *out)
{
	for (unsigned i = 1; i <= w->nmembers; i++) {
		const struct member *m = world_member(w, i);
		const char *point = kill_point_name((enum kill_point)m->kill_at);

		if (m->condition == MEMBER_UP && point[0]) {
			buf_printf(out, "S%u keeps running until just before its next %s event.", i,
				   point);
			return;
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
	else if (command == &cmd_watch && phase == PHASE_SYNCED && k->at)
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
		put_deferred_kill(s->w, out);
	else if (s->touch.watcher)
		put_watcher(s, out);
	return out->n > before;
}
