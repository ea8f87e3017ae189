/* What etcd itself gets wrong, as it has come about in a world: no rule that the viewer, or a
 * mistake of `bug`, has broken.  `check` names it, `why` explains it.
 */
#ifndef PLAY_OWN_FAULTS_H
#define PLAY_OWN_FAULTS_H

#include "sim/invariants/check.h"

/* A line for each that has come about; false: none has. */
bool own_faults_put(struct buf *out, const struct world *w);
/* The same with their causes, the releases in which they were seen, and what helps: those of the members,
 * and those of one watcher. */
void own_faults_explain(struct buf *out, const struct world *w);
void own_faults_explain_watcher(struct buf *out, const struct watch_client *c);
/* Does what was found follow from one of them alone, and from no damage to a disk? */
bool own_faults_cause(const struct world *w, const struct violation *v);

#endif
