/* Looking for trouble that no lecture thought of: random clusters, clients and faults, all drawn
 * from a seed, with every rule of check/ watching (`etcdscope sim`).
 */
#ifndef EXPLORE_EXPLORE_H
#define EXPLORE_EXPLORE_H

#include "modes/sim/options.h"

/* Returns the program's exit status: 0 nothing was found, 1 an invariant is violated, and a script
 * that shows it has been written. */
int explore_seeds(struct sim_run j);

#endif
