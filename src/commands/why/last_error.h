/* The explanation of the last error, for `why` and the screen.  The "latest command" is the one that
 * the shell's account describes: commands that only inspect, or were rejected, do not count. */
#ifndef COMMANDS_WHY_LAST_ERROR_H
#define COMMANDS_WHY_LAST_ERROR_H

#include "shell/interpreter/accounting.h"

/* The callbacks that write a shell's explanation (shell/account/explanation.h). */
extern const struct explainer why_explainer;

/* Appends the stored cause of the last error or surprising read, what has become of a write since,
 * and what to do now.  Returns false if no cause is stored. */
bool shell_explain(const struct shell *s, struct buf *out);
/* Appends why the latest command failed, and what has become of its write, without advice.  Returns
 * false if it has not failed. */
bool shell_explain_command(const struct shell *s, struct buf *out);
/* Appends why a call failed during the latest command, what has become of its write, and a space. */
void shell_explain_call(const struct shell *s, const struct call *c, struct buf *out);
/* Appends what to type after an outage has canceled a watcher, or has failed c if `watcher` is 0.  c is
 * NULL if the command made no request. */
void why_put_outage_advice(struct buf *out, const struct shell *s, uint32_t watcher,
			   const struct call *c);

#endif
