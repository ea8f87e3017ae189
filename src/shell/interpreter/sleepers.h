/* Tracks which background jobs the shell must check after an event.
 *
 * A job that waits for a call, a time or a watch event sleeps until then, so ten thousand pending
 * requests cost nothing.  A job is identified by its turn: the number that it got when it went into
 * the background.  A spurious wake-up does no harm.
 */
#ifndef CMD_SLEEPERS_H
#define CMD_SLEEPERS_H

#include "sim/cluster/sim.h"

typedef QUEUE(uint64_t) turn_list; /* ascending */

struct sleepers {
	turn_list awake;
	turn_list due; /* jobs whose time has come; they resume once no event is pending */
	struct agenda on_time;
	struct agenda timed_faults; /* they are never woken (timed_fault.h) */
	struct idmap on_call;	    /* from a call to the job that waits for it */
	struct idmap on_relay;	    /* from a relay to the job that waits for its inbox */
	/* Read positions in the world's rings of these names. */
	uint64_t calls_ended, inboxes_filled;
	id_list ended; /* scratch space */
};

void sleepers_wake(struct sleepers *z, uint64_t turn);
/* Removes the job from `awake`, `due` and the agendas.  Call it after the job has been checked,
 * whether it ends or sleeps again.  Its entries in the two maps may stay. */
void sleepers_forget(struct sleepers *z, uint64_t turn);
/* Wakes the jobs whose wait has ended.  Returns the lowest turn above `after` that may resume now,
 * or 0 if there is none.  The job stays awake until sleepers_forget. */
uint64_t sleepers_next(struct sleepers *z, const struct world *w, uint64_t after);
/* Makes `dst` an independent copy, without freeing what it held. */
void sleepers_copy(struct sleepers *dst, const struct sleepers *src);
void sleepers_free(struct sleepers *z);

#endif
