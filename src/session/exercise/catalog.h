/* The exercises that `exercise NAME` can open. */
#ifndef SESSION_EXERCISE_CATALOG_H
#define SESSION_EXERCISE_CATALOG_H

#include "session/attempt/exercise.h"

/* Start with all zeros but `fill` and `draw`.  Of two exercises with one name, the later one is meant. */
struct catalog {
	void (*fill)(struct catalog *c); /* adds the exercises at the first use; may be NULL */
	shell_drawer *draw;		 /* may be NULL */
	VEC(struct exercise *) all;	 /* owned, and valid until catalog_free */
	const struct exercise *only; /* not owned: the one exercise of a catalog without others */
};

void catalog_free(struct catalog *c);
/* Runs `fill` if it has not run yet, and returns the number of exercises in `all`. */
size_t catalog_count(struct catalog *c);
/* Takes ownership of an exercise, valid or not, and returns it.  If the catalog has a valid one
 * with the same source, it frees `e` and returns that one, which the name then means again. */
const struct exercise *catalog_add(struct catalog *c, struct exercise *e);
/* Returns the exercise of that name, which may be invalid, or NULL if there is none. */
const struct exercise *catalog_find(struct catalog *c, struct bytes name);
/* Returns the exercise of that name, or else the built-in one with that number ("14" or "e14"), or
 * NULL. */
const struct exercise *catalog_named(struct catalog *c, struct bytes which);

#endif
