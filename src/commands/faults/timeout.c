/* timeout: a member's election timer fires now. */
#include "shell/interpreter/command.h"
#include "commands/faults/faults.h"

static void timeout_run(struct shell *s, struct job *j, const struct parsed *p)
{
	unsigned m;

	if (!command_arguments(s, j, p, 1, 1))
		return;
	m = command_need_member(s, j, p->args.v[0]);
	if (!m)
		return;
	if (world_member(s->w, m)->condition == MEMBER_PAUSED) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "S%u is paused: its clock does not run before resume-member S%u", m,
			     m);
		return;
	}
	if (world_member(s->w, m)->condition != MEMBER_UP) {
		command_fail(s, j, STATUS_BAD_ARGS, "S%u is not running: restart S%u first", m, m);
		return;
	}
	sim_timeout(s->w, m);
	command_end(j);
}

const struct command_row cmd_timeout = {
    .name = "timeout",
    .group = GROUP_TIME,
    .usage = "timeout <member>",
    .summary = "Makes a member's election timeout expire immediately",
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
