/* What commands have printed, for a driver that judges it (`keeps_results` in struct shell).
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
	int exit_status;  /* so far; some commands fail without an `Error:` line */
	bool is_rejected; /* for its arguments: nothing has run, and the error may quote them */
	const struct response *response; /* to its latest request; NULL: there is none */
	uint32_t watcher;		 /* the latest that it has started; 0: none */
};

/* Returns the number of results since the last call, and sets *results to them.  They are valid until
 * the shell runs again.  A copy of the shell does not have them. */
size_t results_take(struct shell *s, const struct command_result **results);

/* Call before a job is resumed: if it prints in another format, learns what the simple one would be. */
void results_before_resume(struct shell *s, struct job *j);
/* Call when `printed` has what the job has printed since its last result, before any filter. */
void results_add(struct shell *s, struct job *j, struct bytes printed);

#endif
