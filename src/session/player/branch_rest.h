/* Writes the inputs of a parent branch after the fork, so that a recording can remove them. */
#ifndef SESSION_PLAYER_BRANCH_REST_H
#define SESSION_PLAYER_BRANCH_REST_H

#include "base/buf.h"

struct player;

struct branch_rest {
	size_t first; /* the number of inputs that the two branches share */
	/* The number of commands that only the parent has. */
	size_t commands;
};

/* If the present branch has left the one named `parent`, appends the inputs that only the parent has,
 * like player_write_from.  Otherwise the result is zero. */
struct branch_rest player_write_rest_of_parent(const struct player *p, const char *parent,
					       struct buf *out);

#endif
