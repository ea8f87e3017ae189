/* Finds the input during which something happened, and its step.  Nothing here moves the player. */
#ifndef SESSION_PLAYER_ORIGIN_H
#define SESSION_PLAYER_ORIGIN_H

#include "session/player/view.h"

/* The counters that a search can use.  While a cluster lives, only a restore lowers one: the revision. */
enum origin_counter { ORIGIN_EVENT, ORIGIN_COMMAND, ORIGIN_REVISION };

struct origin_query {
	enum origin_counter counter;
	uint64_t value;
};

#define NO_INPUT SIZE_MAX

/* Returns the input below `end` that raised the counter to the value; NO_INPUT if none or several
 * did.  `end` is at most player_inputs_begun.  It is a binary search in each epoch (history.h). */
size_t player_find_origin(const struct player *p, struct origin_query query, size_t end);
/* Returns the number of the step that has input i; 0 for the set-up. */
size_t player_step_of_input(const struct player *p, size_t i);

#endif
