/* Reports the known bugs of real etcd that have occurred in a simulation, as opposed to those that
 * `bug` injects.  `check` names them, and `why` explains them. */
#ifndef PLAY_OWN_FAULTS_H
#define PLAY_OWN_FAULTS_H

#include "sim/invariants/check.h"

/* Appends a line for each occurrence.  Returns false if there is none. */
bool own_faults_put(struct buf *out, const struct world *w);
/* These append the occurrences at members, or at one watcher, with their causes, the affected
 * releases and a remedy. */
void own_faults_explain(struct buf *out, const struct world *w);
void own_faults_explain_watcher(struct buf *out, const struct watch_client *c);
/* Returns true if the violation is due to etcd's known divergence of stores, and no disk was
 * corrupted or wiped. */
bool own_faults_cause(const struct world *w, const struct violation *v);

#endif
