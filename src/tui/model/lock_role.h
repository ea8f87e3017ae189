/* What a lease's owner is to a lock or an election: its holder, a waiter, or a former holder that has
 * not noticed its loss. */
#ifndef TUI_MODEL_LOCK_ROLE_H
#define TUI_MODEL_LOCK_ROLE_H

#include "etcd/server/locks/locks.h"
#include "shell/interpreter/shell.h"

/* Points into a lock_list. */
struct lock_role {
	const struct lock *lock;	/* NULL: the lease has no role */
	const struct contender *own;	/* its key */
	const struct contender *before; /* the key that it waits for; NULL: it does not wait */
	const struct watch_client
	    *watch; /* with which it waits; NULL: its client is not simulated, or gone */
	bool is_former;
	bool has_given_up; /* its session has ended, though its key still exists */
};

struct lock_role lock_role_of(const struct lock_list *locks, const struct shell *sh, int64_t lease);
/* The lease of the lock's former holder if its command still runs as if it had the lock; else 0. */
int64_t lock_stale_holder(const struct lock *lock, const struct shell *sh);
/* Appends "holds /jobs" or "waits, watches A" in at most so many columns; nothing if none fits. */
void lock_role_put(struct buf *out, const struct world *w, struct lock_role role, int columns);
/* Appends why a holder got the lock, or which key a waiter watches; it may append nothing. */
void lock_role_put_details(struct buf *out, const struct world *w, struct lock_role role);

#endif
