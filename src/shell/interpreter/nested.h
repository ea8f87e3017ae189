/* A command that runs another one: `lock NAME COMMAND`, `watch KEY -- COMMAND`. */
#ifndef CMD_NESTED_H
#define CMD_NESTED_H

#include "shell/interpreter/command.h"

/* What stands for a variable of the environment in which etcdctl would run the command. */
struct nested_variable {
	const char *name; /* without $ */
	struct bytes value;
};

/* Returns the line, in the world's heap, with each $NAME and ${NAME} replaced, also inside words and
 * quotes.  A value never splits its word, and is not expanded again. */
struct bytes nested_fill(struct shell *s, struct bytes line, const struct nested_variable *v,
			 size_t n);
/* Words as one line again, each quoted, in the world's heap. */
struct bytes nested_line(struct shell *s, const struct bytes *words, size_t n);
/* Returns true if the words are `sleep DURATION`, which a lock runs as `wait DURATION`. */
bool nested_is_sleep(const struct bytes *words, size_t n);
/* The job goes on as the command of the line: one of etcdctl's that ends by itself, or under a lock
 * `wait`.  False: there is no such command, and the job has failed with that cause. */
bool nested_run(struct shell *s, struct job *j, struct bytes line, enum cause_kind cause);

#endif
