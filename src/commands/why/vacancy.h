/* Explains the work that stops while no controller manager or no scheduler of Kubernetes leads. */
#ifndef COMMANDS_WHY_VACANCY_H
#define COMMANDS_WHY_VACANCY_H

#include "sim/cluster/world.h"

/* Appends which of the two lacks a leader, the effect, and the next step.  Appends nothing and returns
 * false if both have one, or if etcd has no leader, because nobody can take a Lease then. */
bool why_put_vacancy(struct buf *out, const struct world *w);

#endif
