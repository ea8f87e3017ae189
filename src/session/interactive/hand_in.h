/* All kept solutions as one script, which `etcdscope run --grade` reads. */
#ifndef SESSION_INTERACTIVE_HAND_IN_H
#define SESSION_INTERACTIVE_HAND_IN_H

#include "session/interactive/exercises.h"

/* Writes the solutions of solutions.h to a file, and grades it.  The notice says how many it has; a
 * solution that is left out or does not pass gets a warning.  False: err says why nothing was written. */
bool session_hand_in(struct session *s, const char *path, struct buf *err);

/* Whether a text begins like a file of session_hand_in. */
bool hand_in_has_heading(struct bytes text);

/* Begins zeroed.  The caller frees the lists, which have names of exercises with commas. */
struct restored {
	size_t kept, unneeded; /* solutions */
	struct buf failing, unknown;
};

/* Gives each solution that --grade passes in a file to session_restore_solution.  If the file,
 * which has that name, or the rest of it cannot be read, err says why. */
void session_restore_solutions(struct session *s, const char *name, struct bytes text,
			       struct restored *r, struct buf *err);

#endif
