/* timeout: a member's election timer fires now. */
#include "shell/interpreter/command.h"
#include "commands/faults/faults.h"
#include "commands/faults/arguments.h"
#include "sim/cluster/join.h"

static void timeout_run(struct shell *s, struct job *j, const struct parsed *p)
{
	unsigned m;

	if (!command_arguments(s, j, p, 1, 1))
		return;
	m = command_need_member(s, j, p->args.v[0]);
	if (!m)
		return;
	if (world_member(s->w, m)->condition != MEMBER_UP) {
		command_reject_member_state(s, j, m);
		return;
	}
	if (raft_role(world_member(s->w, m)->raft) == STATE_LEADER)
		command_note(s, "S%u is a leader, so it starts no election; try `timeout follower`",
			     m);
	if (member_is_joining(world_member(s->w, m)))
		command_note(s, "S%u is still joining, so it starts no election", m);
	sim_timeout(s->w, m);
	command_end(j);
}

const struct command_row cmd_timeout = {
    .name = "timeout",
    .is_basic_fault = true,
    .group = GROUP_TIME,
    .usage = "timeout <member>",
    .summary = "Makes a member's election timeout expire immediately",
    .description =
	"A member ignores vote requests for an election timeout after it has heard from a leader. "
	"To choose the next leader, begin with `new --check-quorum=off`. The candidate's log must "
	"still be at least as up to date as those of a majority.",
    .example = "timeout S2",
    .arguments = "@member",
    .run = timeout_run,
};

/* ---- in random schedules ---- */

static bool campaign(struct world *w, struct action *a)
{
	sim_timeout(w, a->member);
	return true;
}

const struct fault fault_timeout = {
    .often = {{ACT_TIMEOUT, 3, CLASS_TIMEOUT}, {ACT_MOVE_LEADER, 1, CLASS_TIMEOUT}},
    .strike = campaign,
};
