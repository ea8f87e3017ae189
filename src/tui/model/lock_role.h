/* Finds the role of a lease's owner in a lock or an election: the holder, a waiter, or a former
 * holder that has not noticed its loss. */
#ifndef TUI_MODEL_LOCK_ROLE_H
#define TUI_MODEL_LOCK_ROLE_H

#include "etcd/server/locks/locks.h"
#include "shell/interpreter/shell.h"

/* Points into a lock_list. */
struct lock_role {
	const struct lock *lock;	/* NULL: the lease has no role */
	const struct contender *own;	/* the lease's key in the lock */
	const struct contender *before; /* the key that it waits for; NULL: it does not wait */
	/* The watch with which it waits; NULL if it does not wait, or its client is gone or not
	 * simulated. */
	const struct watch_client *watch;
	bool is_former;	   /* it has lost the lock, and still acts as the holder */
	bool has_given_up; /* its session has ended, though its key still exists */
};

/* Returns the lease's role in the first of the locks in which it has one; all zeros if it has
 * none. */
struct lock_role lock_role_of(const struct lock_list *locks, const struct shell *sh, int64_t lease);
/* Returns the lease of the lock's former holder if its command still runs as if it had the lock, or
 * else 0. */
int64_t lock_stale_holder(const struct lock *lock, const struct shell *sh);
/* Appends a phrase such as "holds /jobs" or "waits, watches A" in at most `columns`; nothing if
 * none fits.  role.lock must not be NULL, here and below. */
void lock_role_put(struct buf *out, const struct world *w, struct lock_role role, int columns);
/* Appends why a holder got the lock, or which key a waiter watches; it may append nothing. */
void lock_role_put_details(struct buf *out, const struct world *w, struct lock_role role);

#endif
