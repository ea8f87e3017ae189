/* A command's usage, and the wording of the usage errors that etcdscope's own commands share. */
#ifndef SHELL_INTERPRETER_HELP_USAGE_H
#define SHELL_INTERPRETER_HELP_USAGE_H

#include "shell/interpreter/syntax/parse.h"

struct usage_needs {
	size_t operands; /* watch counts its key, which only -i replaces */
	bool has_flag;
};

/* Returns what the first form of the command's usage has outside square brackets. */
struct usage_needs usage_needs(const struct command_row *row);
/* Appends ": expected `USAGE`, as in `EXAMPLE`" to the statement of what is wrong. */
void usage_put_expected(struct buf *out, const struct command_row *row);
/* Appends "invalid arguments", or "missing argument" if nargs is 0, and what is expected.  Returns
 * false. */
bool usage_reject(struct buf *out, const struct command_row *row, size_t nargs);
/* Appends the error for a negative number, which parse_flags rejects as an unknown flag. */
void usage_put_negative(struct buf *out, const struct command_row *row, struct bytes word);
/* Appends why parse_flags has failed, in place of the message of Go's pflag. */
void usage_put_flag_error(struct buf *out, const struct parsed *p);
/* Returns the command's flag that is most similar to a mistyped name, or NULL if none is close. */
const struct flag_row *usage_similar_flag(const struct command_row *row, struct bytes name);

#endif
