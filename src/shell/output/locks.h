/* Locks and elections as text, for `show locks`, the screen and serve.  All of it is escaped. */
#ifndef PRINT_LOCKS_H
#define PRINT_LOCKS_H

#include "base/buf.h"
#include "etcd/server/locks/locks.h"
#include "sim/cluster/world.h"

/* Appends "lock /jobs" or "election /jobs". */
void print_lock_title(struct buf *out, const struct contender *c);
/* Appends "worker (lease 2)", or "the key jobs/nightly" for a foreign key. */
void print_contender(struct buf *out, const struct contender *c);
/* Appends the cause of a change, such as "lease 1 of worker expired". */
void print_lock_cause(struct buf *out, const struct lock_change *change);
/* Appends a change: "lock /jobs passes to other (lease 2): lease 1 of worker expired". */
void print_lock_change(struct buf *out, const struct lock_change *change);
/* These append every lock in the member's store, as text or as one JSON object a line. */
void print_locks(struct buf *out, const struct world *w, const struct member *m);
void print_locks_json(struct buf *out, const struct world *w, const struct member *m);

#endif
