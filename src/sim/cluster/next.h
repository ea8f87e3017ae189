/* Finds the simulation's next event without changing anything; sim.c runs it. */
#ifndef SIM_NEXT_H
#define SIM_NEXT_H

#include "sim/cluster/private.h"

/* A timer event.  These run first in each instant: ticks, lease checks, timeouts, then actors. */
struct timed {
	enum instant_stage stage;
	unsigned member;
};

/* Stores the next timer event of this instant in *t.  Returns false if none is left. */
bool next_timed(const struct world *w, struct timed *t);

/* Returns true if the work's member has died or restarted since it was queued. */
static inline bool work_is_void(const struct world *w, const struct work *k)
{
	if (!k->member)
		return false;
	const struct member *m = world_member(w, k->member);

	return !member_alive(m) || m->life != k->life;
}

/* Returns true if the work can run: it is due and not void, and its member is not paused. */
static inline bool work_is_now(const struct world *w, const struct work *k)
{
	return k->due_ms <= w->now_ms && !work_is_void(w, k) && !stands_still(w, k->member);
}

#endif
