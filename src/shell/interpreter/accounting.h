/* Keeps a shell's account (shell/account/account.h) and its last error up to date. */
#ifndef SHELL_INTERPRETER_ACCOUNTING_H
#define SHELL_INTERPRETER_ACCOUNTING_H

#include "shell/interpreter/job.h"

/* Makes j the account's command.  Call it after j's run function; `before` is from before that. */
void accounting_begin(struct shell *s, const struct job *j, struct account_mark before);
/* Call it whenever the world or the command's exit status may have changed. */
void accounting_update(struct shell *s);
/* Keeps an error for `why`; it copies the text.  j is NULL for a watcher's error; call may be 0. */
void accounting_note_error(struct shell *s, const struct job *j, struct bytes text, uint64_t call);

#endif
