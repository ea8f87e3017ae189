/* Which jobs in the background the shell must look at after an event.
 *
 * A job that waits for a call, a time or a watch event sleeps until that comes, so ten thousand requests
 * left running cost nothing.  Here a job is only its turn: the number that it got when it went into
 * the background.  Waking a job for nothing does no harm.
 */
#ifndef CMD_SLEEPERS_H
#define CMD_SLEEPERS_H

#include "sim/cluster/sim.h"

typedef QUEUE(uint64_t) turn_list; /* ascending */

struct sleepers {
	turn_list awake;
	turn_list due; /* their time has come; they go on when the instant is at rest */
	struct agenda on_time;
	struct idmap on_call;		      /* from a call to the job that waits for it */
	struct idmap on_relay;		      /* from a relay to the job that waits for its inbox */
	uint64_t calls_ended, inboxes_filled; /* of the world, as seen last */
	id_list ended;			      /* room for one look */
};

void sleepers_wake(struct sleepers *z, uint64_t turn);
/* The job is neither awake nor waits for a time any more. */
void sleepers_forget(struct sleepers *z, uint64_t turn);
/* Wakes those whose cause has come, and returns the first turn behind `after` that may go on now;
 * 0: none. */
uint64_t sleepers_next(struct sleepers *z, const struct world *w, uint64_t after);
void sleepers_copy(struct sleepers *dst, const struct sleepers *src);
void sleepers_free(struct sleepers *z);

#endif
