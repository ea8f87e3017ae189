/* The explanation of the last error, for `why` and the screen. */
#ifndef COMMANDS_WHY_LAST_ERROR_H
#define COMMANDS_WHY_LAST_ERROR_H

#include "shell/interpreter/shell.h"

/* The last error in plain words: cause with numbers, what to do.  False: nothing has failed. */
bool shell_explain(const struct shell *s, struct buf *out);
/* The same for the error of the account's command.  False: it has not failed. */
bool shell_explain_command(const struct shell *s, struct buf *out);

/* Appends why a call failed. */
void shell_explain_call(const struct shell *s, const struct call *c, struct buf *out);

#endif
