/* Converts the positions of a stored session (lesson.h) to those of the restored one.
 *
 * A position is the number of inputs left in its branch.  In a run of whatif, the stored inputs
 * include questions and narration, but only branch 0 (main) is restored with more than its commands. */
#ifndef SESSION_INTERACTIVE_STORED_POSITIONS_H
#define SESSION_INTERACTIVE_STORED_POSITIONS_H

#include "session/script/scope.h"

struct stored_branch {
	size_t parent, left; /* where it leaves its parent */
	VEC(size_t) omitted; /* v[n]: how many of its last n own inputs are not commands */
};

/* Zero-initialise it, and free it with stored_positions_free. */
struct stored_positions {
	VEC(struct stored_branch) branches; /* from branch 1 on */
};

/* Adds the next branch, beginning with branch 1.  `own` has its own inputs, and is not kept. */
void stored_positions_add(struct stored_positions *s, size_t parent, size_t left,
			  const struct scope *own);
/* Returns the restored position for a stored one.  It is unchanged in a branch that was not added. */
size_t stored_positions_convert(const struct stored_positions *s, size_t branch, size_t left);
void stored_positions_free(struct stored_positions *s);

#endif
