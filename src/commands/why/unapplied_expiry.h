/* Leases that a leader has found expired, and that still exist because no member has applied their revoke.
 * The functions that take `out` append sentences that end with a space, or nothing for an empty group. */
#ifndef COMMANDS_WHY_UNAPPLIED_EXPIRY_H
#define COMMANDS_WHY_UNAPPLIED_EXPIRY_H

#include "shell/interpreter/shell.h"

#define EXPIRY_IS_A_WRITE "An expiry is a write, which a quorum must commit. "

struct expiry_group {
	size_t count;			   /* the number of leases */
	const struct lease_change *newest; /* the latest expiry; NULL if count is 0 */
};

struct unapplied_expiries {
	struct expiry_group pending;  /* the revoke still waits for its commit or apply */
	struct expiry_group outlived; /* a later leader has restarted the countdown */
};

/* Returns the unapplied expiries of one lease, or of all but routine ones if `lease` is 0.  An
 * outlived expiry counts only if it, or the start of the next leader, came after the simulation
 * event `since`. */
struct unapplied_expiries unapplied_expiries_find(const struct shell *s, int64_t lease,
						  uint64_t since);
/* Returns the expiry of a lease whose revoke is pending; NULL if none is. */
const struct lease_change *unapplied_expiry_of(const struct shell *s, int64_t lease);
/* Says that the leases have expired, and that their keys remain. */
void unapplied_expiries_put_pending(struct buf *out, const struct shell *s,
				    const struct expiry_group *pending);
/* Says what keeps the member that proposed the latest revoke from committing it now. */
void unapplied_expiries_put_obstacle(struct buf *out, const struct shell *s,
				     const struct expiry_group *pending);
/* Says that the leases have survived their expiry. */
void unapplied_expiries_put_outlived(struct buf *out, const struct expiry_group *outlived);

#endif
