/* What every part of a player asks: the numbers now, the ends of the branch, the output; and
 * whether Ctrl-C has come. */
#include "session/player/state.h"

#include "session/player/exercises.h"
#include "session/script/rows.h"

#include "commands/simulator/rows.h"
#include "shell/interpreter/job.h"

struct player_mark player_look(const struct player *p)
{
	const struct world *w = p->stage.sh->w;
	const struct member *m = w->members[world_counters_member(w) - 1];
	struct player_mark mark = {.events = w->events,
				   .ntrace = p->trace->end,
				   .rev = world_newest_revision(w),
				   .leader = world_leader(w),
				   .ms = w->now_ms,
				   .commands = p->stage.sh->commands};

	if (m && m->raft) {
		mark.term = raft_term(m->raft);
		mark.log = raft_last_index(m->raft);
		mark.committed = raft_commit(m->raft);
	}
	mark.applied = m ? m->applied : 0;
	return mark;
}

struct member_roles player_roles_now(const struct player *p)
{
	const struct world *w = p->stage.sh->w;
	struct member_roles roles = {0};

	for (unsigned n = 1; n <= w->nmembers; n++) {
		const struct member *m = w->members[n - 1];

		if (!m || !m->raft || m->condition == MEMBER_DOWN || m->condition == MEMBER_REMOVED)
			roles.down |= (uint16_t)(1u << n);
		else if (m->condition == MEMBER_PAUSED)
			roles.paused |= (uint16_t)(1u << n);
		else if (raft_role(m->raft) == STATE_LEADER)
			roles.leaders |= (uint16_t)(1u << n);
	}
	return roles;
}

struct member_roles player_step_roles(const struct player *p, size_t k)
{
	return k ? p->b->inputs.v[branch_step_begin(p->b, k).input]->roles
		 : (struct member_roles){.leaders = 1u << 1};
}

struct player_position player_end(const struct player *p)
{
	return (struct player_position){p->b->inputs.n, 0};
}

struct player_position player_floor(const struct player *p)
{
	struct player_position end = branch_step_end(p->b, 0);

	/* What was typed at the start may be taken back. */
	for (size_t i = 0; i < end.input; i++)
		if (p->b->inputs.v[i]->typed && !p->b->inputs.v[i]->setup)
			end.input = i;
	return end;
}

struct bytes player_output(const struct player *p)
{
	return buf_bytes(&p->stage.sh->out);
}

uint64_t player_step_record(const struct player *p, size_t k)
{
	return k ? p->b->inputs.v[branch_step_begin(p->b, k).input]->mark.ntrace : 0;
}

/* --- Ctrl-C */

static bool may_stop(const struct player *p)
{
	const struct shell *sh = p->stage.sh;

	if (p->stage.attempt.exercise && p->stage.attempt.state != ATTEMPT_SOLVED)
		return false; /* RUN_EVENTS_MAX ends it soon */
	/* It ends soon, and no script could repeat only a part of it. */
	if (sh->fg && sh->fg->row == &cmd_kube_on)
		return false;
	return p->at.event > 0 && (sh->in_step || shell_instant_is_long(sh) ||
				   (sh->fg && !sh->held && !sim_pending(sh->w)));
}

static void remember(struct player *p, const struct input *in)
{
	const struct job *j = p->stage.sh->fg;

	p->interrupts++;
	p->stopped = (struct stopped){.is = true, .input = p->at.input};
	p->stopped.counted = p->at.event > COUNTED_EVENTS &&
			     (p->stage.sh->in_step || shell_instant_is_long(p->stage.sh));
	if (j) {
		p->stopped.had_job = true;
		p->stopped.request = j->number;
		p->stopped.watcher = j->wait == WAIT_WATCHER ? j->watcher : 0;
	}
	if (p->told_interrupt && !p->aside)
		p->told_interrupt(p->told_interrupt_arg, in->typed, p->at);
}

/* A long `step` ends normally with its next event, as the `step N` that replaces it would. */
static void stop_command(struct player *p)
{
	struct shell *sh = p->stage.sh;

	if (p->stopped.counted && sh->in_step)
		sh->goal = (struct step_goal){.kind = STEP_EVENT, .events = 1};
	else
		shell_interrupt(sh);
}

void player_consider_interrupt(struct player *p, struct input *in)
{
	bool asked = in->stop_at <= p->at.event || (p->interrupt && *p->interrupt);

	if (!in->done && asked && may_stop(p)) {
		if (p->interrupt)
			*p->interrupt = 0;
		in->stop_at = p->at.event;
		remember(p, in);
		stop_command(p);
	} else if (in->done && in->stop_at == p->at.event) {
		shell_interrupt(p->stage.sh);
	}
}

size_t annotations_first_question(struct bytes lines)
{
	struct bytes rest = lines, line;

	while (scope_next_line(&rest, &line))
		if (scope_line_kind(line) == LINE_QUESTION)
			return (size_t)(line.p - lines.p);
	return lines.n;
}

bool annotations_have_question(const struct buf *lines)
{
	return lines && annotations_first_question(buf_bytes(lines)) < lines->n;
}

const struct exercise *player_first_exercise(const struct player *p)
{
	const struct branch *first = p->branches.v[0];
	const struct exercise *e = NULL;
	scoped(command_line) l = {0};
	size_t i = 0;

	while (i < first->inputs.n && first->inputs.v[i]->kind != ITEM_COMMAND)
		i++;
	if (i < first->inputs.n && command_line_peek(&l, input_text(first->inputs.v[i])) &&
	    l.row == &cmd_open_exercise && p->stage.catalog)
		e = catalog_named(p->stage.catalog, l.args[0]);
	return e;
}
