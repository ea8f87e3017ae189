/* All kept solutions as one script, which `etcdscope run --grade` reads. */
#ifndef SESSION_INTERACTIVE_HAND_IN_H
#define SESSION_INTERACTIVE_HAND_IN_H

#include "session/interactive/exercises.h"

/* Writes the solutions of solutions.h to a file, and grades it.  The notice says how many it has; a
 * solution that is left out or does not pass gets a warning.  On failure it returns false, and
 * `err` says why nothing was written. */
bool session_hand_in(struct session *s, const char *path, struct buf *err);

/* Returns true if a text begins like a file of session_hand_in. */
bool hand_in_has_heading(struct bytes text);

/* The result of session_restore_solutions; it starts zeroed.  The caller frees the buffers, which
 * have comma-separated names of exercises. */
struct restored {
	size_t kept, unneeded; /* numbers of solutions */
	struct buf failing, unknown;
};

/* Calls session_restore_solution for each passing solution in `text`, the content of the file
 * `name`.  If all or part of it cannot be parsed, `err` says why. */
void session_restore_solutions(struct session *s, const char *name, struct bytes text,
			       struct restored *r, struct buf *err);

#endif
