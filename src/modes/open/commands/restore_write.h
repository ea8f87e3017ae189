/* A restore plan as a script for etcdctl, or as manifests for kubectl. */
#ifndef INSPECT_RESTORE_WRITE_H
#define INSPECT_RESTORE_WRITE_H

#include "modes/open/commands/restore_plan.h"

/* Both append to out, may add warnings, and return the number of keys written. */
size_t restore_put_script(struct buf *out, struct restore_plan *plan);
size_t restore_put_manifests(struct buf *out, struct restore_plan *plan);

#endif
