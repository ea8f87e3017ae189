/* Finds the keys in the text of a command, as output parts. */
#ifndef SHELL_INTERPRETER_COMMAND_FIELDS_H
#define SHELL_INTERPRETER_COMMAND_FIELDS_H

#include "shell/output/output_parts.h"

/* Replaces `parts` by the command's unquoted keys (OUTPUT_KEY), and the quotes of a transaction's
 * clauses and comparisons (OUTPUT_QUOTE).  A text that is no command has none. */
void command_find_fields(struct output_parts *parts, struct bytes command);

#endif
