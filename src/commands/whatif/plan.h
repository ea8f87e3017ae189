/* Finds the moments, the faults and the durations of a search, in runs without a fault.
 *
 *     start   moment                    second command          repair           end
 *       |--o-o--O---o-|-----------------------|-------------------|---------------|
 *        window_ms
 *               |<-------- second_ms -------->|
 *               |<------------------ fault_ms ------------------->|<- settle_ms ->|
 */
#ifndef COMMANDS_WHATIF_PLAN_H
#define COMMANDS_WHATIF_PLAN_H

#include "commands/whatif/outcome.h"

struct plan {
	struct whatif *w; /* not owned */
	struct observation shared;
	struct observer start;
	struct comparison comparison;
	struct outcome baseline;
	uint16_t endpoints; /* bit i: S(i) serves one of the commands */
	int64_t window_ms, settle_ms;
	/* When faults are repaired in the runs that compute keys (numbering.h), in ms since the
	 * start. */
	int64_t key_repair_ms;
};

/* Begins a plan for the valid commands of w.  Free it with plan_free, and do not move it. */
void plan_init(struct plan *p, struct whatif *w, struct shell *from);
void plan_free(struct plan *p);
/* Sets the moments, faults and durations of p->w, and runs the commands without a fault.  With
 * `needs_every_moment`, a `wait` is sampled only if it is too large otherwise.  Returns false, with
 * the reason in err, if a command is unsuitable, no member runs, or the search is too large. */
bool plan_search(struct plan *p, bool needs_every_moment, struct buf *err);
/* Returns a new observer that has run the first command up to m.  Free it with
 * whatif_observer_free. */
struct observer plan_observe(struct plan *p, const struct whatif_moment *m);
/* Appends the error of a search that is past the limits. */
void plan_put_too_large(struct buf *err);

#endif
