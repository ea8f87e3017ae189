/* Tells the cluster's processes from clients, for commands such as `pause` that take both. */
#ifndef SHELL_INTERPRETER_PROCESSES_H
#define SHELL_INTERPRETER_PROCESSES_H

#include "sim/cluster/world.h"

/* Returns true if a list such as "S1,S2" begins with a member, a role or a component of Kubernetes, and
 * so names no client. */
bool names_process(const struct world *w, struct bytes list);

#endif
