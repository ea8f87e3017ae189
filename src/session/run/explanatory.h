/* Explanatory output: help, `why`, the screen, advisory notes and etcdscope's own usage errors.
 * Its wording may change between releases, so `run --verify` does not hold a recording of another release to it. */
#ifndef SESSION_RUN_EXPLANATORY_H
#define SESSION_RUN_EXPLANATORY_H

#include "shell/interpreter/syntax/command_line.h"
#include "shell/output/output_parts.h"

/* The output of an explanatory command in a line of several commands, as byte offsets.  `end` is SIZE_MAX
 * for the line's last command.  It excludes trailing blank lines, which cannot identify the end in a recording. */
struct explanation_range {
	size_t begin, end;
	bool is_picture; /* of the screen, whose header and cells change between releases */
};
typedef VEC(struct explanation_range) explanation_ranges;

/* Returns true if all output of the command is explanatory. */
bool command_only_explains(const struct command_line *l);
/* Returns true if two outputs of a command are equal apart from explanatory text.  Both are lines
 * of a script; only `|` lines count.  command is NULL if the output is not that of a single
 * command.  `output` is what the actual lines were made from.  An error must stay an error, in any
 * wording. */
bool explanatory_difference(const struct command_line *command, struct bytes recorded,
			    struct bytes actual, struct output output);
/* Likewise for a line of several commands.  A recording does not mark where each command's output begins,
 * so the first and last line of each range must agree: otherwise a lost result would pass as explanation. */
bool differs_within_explanations(const explanation_ranges *ranges, struct bytes recorded,
				 struct bytes actual, struct output output);
/* Returns true if the outputs differ at most in how `check` words its all-clear, which depends on the mode. */
bool differs_in_all_clear(struct bytes recorded, struct bytes actual);
/* Returns true if the command's output may depend on the mode (see replica_agrees), so that no
 * recording is held to it.  command may be NULL. */
bool output_depends_on_mode(const struct command_line *command);

#endif
