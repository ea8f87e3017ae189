/* interrupt and terminate: Ctrl-C and SIGTERM for a request that was left running.  etcdctl then
 * ends without a word; what the request has set in motion goes on. */
#include "shell/interpreter/command.h"
#include "base/go/number.h"

static void interrupt_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct bytes name;
	uint64_t n;

	if (!command_arguments(s, j, p, 1, 1))
		return;
	name = p->args.v[0];
	if (name.n < 2 || name.p[0] != 'r' ||
	    !go_parse_uint((struct bytes){name.p + 1, name.n - 1}, 10, &n, NULL) ||
	    !shell_end_request(s, n)) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "no request \"%.*s\" is running: r1, r2 and so on are the requests in "
			     "their order",
			     (int)name.n, name.p);
		return;
	}
	command_end(j);
}

const struct command_row cmd_interrupt = {
    .name = "interrupt",
    .modes = IN_ANY_MODE,
    .group = GROUP_TIME,
    .usage = "interrupt <rN>",
    .summary = "Sends Ctrl-C (SIGINT) to a background command",
    .description =
	"A command that ends with & runs in the background. Identify it by the name of its "
	"request: requests are named r1, r2 and so on, in the order in which they were sent.",
    .example = "interrupt r1",
    .arguments = "rN",
    .run = interrupt_run,
};

const struct command_row cmd_terminate = {
    .name = "terminate",
    .group = GROUP_TIME,
    .usage = "terminate <rN>",
    .summary = "Sends SIGTERM to a background command",
    .example = "terminate r1",
    .arguments = "rN",
    .run = interrupt_run,
};
