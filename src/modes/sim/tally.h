/* What runs have tried: what is never drawn is never tested, and a count of 0 shows it. */
#ifndef EXPLORE_TALLY_H
#define EXPLORE_TALLY_H

#include "modes/sim/action.h"

/* Plain numbers: it may lie in memory that processes share. */
struct tally {
	uint64_t actions[ACT_KINDS];
	uint64_t answers[ERR_COUNT];
	uint64_t late_joins; /* by members that an action has started */
};

/* Counts the calls that have ended since the world's event `since`. */
void tally_answers(struct tally *t, const struct world *w, uint64_t since);
/* Counts an action that has just been applied to w. */
void tally_action(struct tally *t, const struct world *w, const struct action *a);
void tally_add(struct tally *sum, const struct tally *t);
/* A line for each kind of action, for late joins, and for each error that a client can get. */
void tally_print(struct buf *out, const struct tally *t);

#endif
