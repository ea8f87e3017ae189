/* Finds and lists background commands (r1, r2, ...) and watchers (w1, w2, ...) by the names that
 * the user sees. */
#ifndef SHELL_INTERPRETER_BACKGROUND_H
#define SHELL_INTERPRETER_BACKGROUND_H

#include "shell/interpreter/job.h"

/* What a word such as r2 or A (of `as A`) names.  Both pointers are NULL unless count is 1. */
struct named_command {
	const struct job *job;
	const struct watch_client *watcher;
	size_t count; /* of the running commands that have the name */
};

/* Looks up a background command by rN, or a command or watcher by its client's name.  The names of
 * requests, watchers, members, endpoints and Kubernetes components hide those of clients. */
struct named_command background_named(const struct shell *s, struct bytes name);
/* Returns true, with an error in `err`, for `as NAME ... &` with a name that is hidden in that way.
 * Only a typed line is rejected. */
bool background_name_is_reserved(const struct shell *s, const struct command_line *l,
				 struct buf *err);
/* Reads a name such as r4 or w1, which begins with `letter`.  Returns false if the word has another form. */
bool background_number(struct bytes name, char letter, uint64_t *number);
/* Iterates over the unfinished commands that have a number, oldest first.  Start with *position at 0.
 * Returns NULL after the last one. */
const struct job *background_next(const struct shell *s, size_t *position);
/* Returns the one of those with that number (rN), or NULL if there is none. */
const struct job *background_find(const struct shell *s, uint64_t number);
/* Appends the output of `jobs`. */
void background_list(const struct shell *s, struct buf *out);
/* Fails the job because the name is not that of exactly one background command. */
void background_reject(struct shell *s, struct job *j, struct bytes name);

#endif
