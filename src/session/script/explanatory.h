/* Explanatory output: help, `why`, the screen, advisory notes and etcdscope's own usage errors.
 * Its wording may change between releases, so `run --verify` does not hold a recording of another release to it. */
#ifndef SESSION_SCRIPT_EXPLANATORY_H
#define SESSION_SCRIPT_EXPLANATORY_H

#include "shell/interpreter/syntax/command_line.h"

/* Whether two outputs of a command are equal apart from explanatory text.  Both are lines of a
 * script; only `|` lines count.  command is NULL if the output is not that of a single command.
 * own_messages is shell_own_messages of the actual output: an error must stay an error, in any
 * wording. */
bool explanatory_difference(const struct command_line *command, struct bytes recorded,
			    struct bytes actual, struct bytes lookalikes,
			    struct bytes own_messages);
/* Call it for each command of a script.  Collects those that may store text that looks like a note;
 * such text is compared exactly, whichever command prints it. */
void explanatory_add_lookalike(struct buf *lookalikes, struct bytes command);

#endif
