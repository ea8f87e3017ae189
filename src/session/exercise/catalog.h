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
/* Returns the number of exercises in `all`, which are there after this call. */
size_t catalog_count(struct catalog *c);
/* Takes over an exercise, valid or not.  Returns it, or an earlier one with the same name and
 * source, which the name then means again. */
const struct exercise *catalog_add(struct catalog *c, struct exercise *e);
/* Returns the exercise of that name, which may be invalid; NULL if there is none. */
const struct exercise *catalog_find(struct catalog *c, struct bytes name);
/* The same, or else the built-in exercise with that number: "14" or "e14". */
const struct exercise *catalog_named(struct catalog *c, struct bytes which);

#endif
