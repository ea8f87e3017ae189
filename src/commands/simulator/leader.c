/* leader: which member leads now. */
#include <inttypes.h>

#include "commands/simulator/rows.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/keep.h"

static void leader_run(struct shell *s, struct job *j, const struct parsed *p)
{
	unsigned leader = world_leader(s->w);

	if (!command_arguments(s, j, p, 0, 0))
		return;
	if (leader && !s->w->sole_endpoint)
		buf_printf(command_out(s), "S%u is the leader in term %" PRIu64 "\n", leader,
			   server_term(world_member(s->w, leader)));
	else
		buf_puts(command_out(s), "there is no leader\n");
	command_end(j);
}

const struct command_row cmd_leader = {
    .name = "leader",
    .shortest = NO_ABBREVIATION,
    .group = GROUP_LOOKING,
    .usage = "leader [--keep]",
    .summary = "Names the leader of the highest term",
    .example = "leader",
    .flags = keep_flags,
    .nflags = 1,
    .run = leader_run,
};
