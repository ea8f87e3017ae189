/* All kept solutions as one script, which `etcdscope run --grade` reads. */
#ifndef SESSION_INTERACTIVE_HAND_IN_H
#define SESSION_INTERACTIVE_HAND_IN_H

#include "session/interactive/exercises.h"

/* Writes the solutions of solutions.h to a file, and grades it.  The notice says how many it has; a
 * solution that is left out or does not pass gets a warning.  False: err says why nothing was written. */
bool session_hand_in(struct session *s, const char *path, struct buf *err);

/* Whether a text begins like a file of session_hand_in. */
bool hand_in_has_heading(struct bytes text);

/* Begins zeroed.  The caller frees `failing`. */
struct restored {
	size_t counts[RESTORE_FAILS + 1]; /* of the solutions */
	struct buf failing;		  /* the names of their exercises, with commas */
};

/* Gives each solution of a script to session_restore_solution.  That of an unknown exercise is kept
 * unless its name has one.  False: err says why the script, which has that name, cannot be read. */
bool session_restore_solutions(struct session *s, const char *name, struct bytes text,
			       struct restored *r, struct buf *err);

#endif
