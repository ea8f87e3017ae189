/* Keeps a shell's account (shell/account/account.h) and its last error up to date. */
#ifndef SHELL_INTERPRETER_ACCOUNTING_H
#define SHELL_INTERPRETER_ACCOUNTING_H

#include "shell/interpreter/job.h"

/* The functions of `why` that write a shell's explanation.  Each appends to `cause`. */
struct explainer {
	/* Returns true if the error is an outage: one that the faults in force may have caused. */
	bool (*of_error)(struct buf *cause, const struct shell *s, const struct command_error *e);
	/* For a get or del that succeeded.  Returns what is surprising, such as "found nothing"; NULL
	 * if nothing is.  If the cause tells the end of a lease, it sets *lease. */
	const char *(*of_read)(struct buf *cause, const struct shell *s, const struct call *c,
			       int64_t *lease);
};
/* Sets the explainer of this process, which must be static.  Call it before any command runs. */
void accounting_register(const struct explainer *explainer);

/* Returns the text with which a command's faults are listed.  `kill leader` becomes `kill S1`, because
 * another member may lead by then.  The text is in the world's heap; NULL if the command is not a fault. */
const char *accounting_keep_fault(const struct shell *s, const struct command_line *l);
/* Makes j the account's command.  Call it after j's run function; `before` and `fault` are from
 * before that. */
void accounting_begin(struct shell *s, const struct job *j, struct account_mark before,
		      const char *fault);
/* Reads the new trace records into the account.  Call it whenever the simulation or the command's
 * exit status may have changed. */
void accounting_update(struct shell *s);
/* These record an error for `why`, unless the typed command has failed and this error is another
 * command's.  The text is copied; `call` may be 0. */
void accounting_note_error(struct shell *s, const struct job *j, struct bytes text, uint64_t call);
void accounting_note_cancellation(struct shell *s, uint32_t watcher, enum error reason);
/* Records it if a background command has just finished or got its lock.  Call it after resuming j, while
 * s->exit_status is still that of j. */
void accounting_note_progress(struct shell *s, const struct job *j);
/* Records that a `lock` in the background is about to run its command although its key is gone. */
void accounting_note_unlocked_run(struct shell *s, const struct job *j);
/* Writes the explanations that are due.  accounting_update does so, too. */
void accounting_explain(struct shell *s);

#endif
