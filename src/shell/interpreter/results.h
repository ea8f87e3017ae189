/* Collects the output of commands for a caller that judges it (`keeps_results` in struct shell).
 *
 * A command in the foreground has one result, at its end.  One in the background has a result each
 * time it prints.  The output is in the simple format and unfiltered, whatever the line asked for.
 */
#ifndef SHELL_INTERPRETER_RESULTS_H
#define SHELL_INTERPRETER_RESULTS_H

#include "shell/interpreter/job.h"
#include "shell/interpreter/spelling.h"

/* The pointers lead into the world's heap. */
struct command_result {
	const struct spelling *spelling;
	struct bytes output;
	uint32_t command; /* its number in the shell */
	bool ended, failed;
	int exit_status; /* so far; some commands fail without an `Error:` line */
	/* Its arguments were invalid: nothing has run, and the error may quote them. */
	bool is_rejected;
	const struct response *response; /* the response to its latest request, or NULL */
	uint32_t watcher; /* the number of the latest watcher that it started, or 0 */
};

/* Returns the number of results since the last call, and sets *results to them.  They are valid until
 * the shell runs again.  A copy of the shell does not have them. */
size_t results_take(struct shell *s, const struct command_result **results);

/* If the job prints in another format, stores what it would print in the simple one.  Call it
 * before the job is resumed. */
void results_before_resume(struct shell *s, struct job *j);
/* Adds a result, unless the job is still running and `printed` is empty.  `printed` is its
 * unfiltered output since its last result. */
void results_add(struct shell *s, struct job *j, struct bytes printed);

#endif
