/* `drop SENDER RECEIVER`: loses one Raft message.  The row of `drop` (unwatch.c) has the help. */
#include "commands/simulator/rows.h"
#include "shell/interpreter/command.h"

static void run_drop_message(struct shell *s, struct job *j, const struct parsed *p)
{
	if (!command_arguments(s, j, p, 2, 2))
		return;
	unsigned from = command_need_member(s, j, p->args.v[0]);
	unsigned to = from ? command_need_member(s, j, p->args.v[1]) : 0;

	if (!to)
		return;
	if (from == to) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "drop needs two different members, as in `drop S1 S2`");
		return;
	}
	const char *message = sim_drop_message(s->w, from, to);

	if (!message) {
		command_fail(
		    s, j, STATUS_BAD_ARGS,
		    "no message is in flight from S%u to S%u: type `stepping on` and a request "
		    "such as `put k a`, and then repeat `step until send`",
		    from, to);
		return;
	}
	buf_printf(command_out(s), "dropped %s from S%u to S%u\n", message, from, to);
	command_end(j);
}

const struct command_row cmd_drop_message = {
    .name = "drop",
    .group = GROUP_FAULTS,
    .usage = "drop <sender> <receiver>",
    .example = "drop S1 S2",
    .arguments = "@member @member",
    .run = run_drop_message,
};
