/* as NAME COMMAND: the shell reads it before it looks for the command (shell.c); this row tells of
 * it. */
#include "shell/interpreter/command.h"

static void as_run(struct shell *s, struct job *j, const struct parsed *p)
{
	(void)p;
	command_fail(s, j, STATUS_BAD_ARGS,
		     "`as` cannot be nested: give one client name, as in `as node-a get /a`");
}

const struct command_row cmd_as = {
    .name = "as",
    .group = GROUP_ACTORS,
    .usage = "as <name> <command> ...",
    .summary = "Runs a command under another client name",
    .description = "The name appears on the screen, in `jobs`, and before each line that a "
		   "background command prints. `kill`, `interrupt` and `pause` accept the name "
		   "of a command, `unwatch` that of a watcher, and `why` both. "
		   "Unlike r1 or w1, it survives edits of a script. To log in as an etcd user, "
		   "use --user instead.",
    .example = "as node-a put /workers/node-a alive",
    .arguments = "NAME @command",
    .run = as_run,
};
