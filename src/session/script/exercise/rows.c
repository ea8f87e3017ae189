/* The commands that an attempt handles itself (attempt.c).  These handlers run only outside of one. */
#include "session/script/rows.h"

#include "shell/interpreter/command.h"

static void reject_submit(struct shell *s, struct job *j, const struct parsed *p)
{
	(void)p;
	command_fail(s, j, STATUS_BAD_ARGS,
		     "there is nothing to submit: submit is for predictions and programs, and "
		     "`exercise` lists them");
}

static void reject_jump(struct shell *s, struct job *j, const struct parsed *p)
{
	(void)p;
	command_fail(s, j, STATUS_BAD_ARGS, "%s works only in the program of a safe exercise%s",
		     j->row->name, j->row == &cmd_stop ? ": `kill S1` stops a member" : "");
}

const struct command_row cmd_submit = {
    .name = "submit",
    .shortest = sizeof "sub" - 1,
    .group = GROUP_SESSION,
    .usage = "submit [word]",
    .summary = "Answers a prediction, or tests the program of a safe exercise",
    .example = "submit 3",
    .run = reject_submit,
};

const struct command_row cmd_retry = {
    .name = "retry",
    .shortest = NO_ABBREVIATION,
    .hidden = true,
    .group = GROUP_SESSION,
    .usage = "retry if A =|!= B",
    .summary = "Starts the program of a safe exercise again",
    .example = "retry if $TXN = FAILURE",
    .run = reject_jump,
};

const struct command_row cmd_stop = {
    .name = "stop",
    .shortest = NO_ABBREVIATION,
    .hidden = true,
    .group = GROUP_SESSION,
    .usage = "stop if A =|!= B",
    .summary = "Ends the program of a safe exercise",
    .example = "stop if $VERSION != 0",
    .run = reject_jump,
};
