/* The commands that an attempt handles itself (attempt.c).  These handlers run only outside of one. */
#include "session/attempt/rows.h"

#include "shell/interpreter/command.h"

const char *misplaced_command_error(const struct command_row *row)
{
	if (row == &cmd_submit)
		return "there is nothing to submit: `exercise` lists the exercises";
	if (row == &cmd_retry)
		return "retry works only in the program of a safe exercise";
	if (row == &cmd_stop)
		return "stop works only in the program of a safe exercise: "
		       "`kill S1` stops a member, `unwatch w1` a watcher, "
		       "`interrupt r1` a background command, and `record off` a recording";
	return NULL;
}

static void reject(struct shell *s, struct job *j, const struct parsed *)
{
	command_fail(s, j, STATUS_BAD_ARGS, "%s", misplaced_command_error(j->row));
}

const struct command_row cmd_submit = {
    .name = "submit",
    .shortest = sizeof "sub" - 1,
    .group = GROUP_SESSION,
    .usage = "submit [word]",
    .summary = "Answers a prediction, or tests the program of a safe exercise",
    .example = "submit 3",
    .takes_text = true,
    .run = reject,
};

const struct command_row cmd_retry = {
    .name = "retry",
    .shortest = NO_ABBREVIATION,
    .hidden = true,
    .group = GROUP_SESSION,
    .usage = "retry if A =|!=|<|> B",
    .summary = "Starts the program of a safe exercise again",
    .example = "retry if $TXN = FAILURE",
    .run = reject,
};

const struct command_row cmd_stop = {
    .name = "stop",
    .shortest = NO_ABBREVIATION,
    .hidden = true,
    .group = GROUP_SESSION,
    .usage = "stop if A =|!=|<|> B",
    .summary = "Ends the program of a safe exercise",
    .example = "stop if $VERSION != 0",
    .run = reject,
};
