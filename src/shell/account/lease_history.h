/* What has happened to each lease, and when.  A lessor knows only a lease's next expiry, so the shell
 * collects this from the trace.  The lease pane, the path strip, STORY and `why` all read it.
 *
 * An expiry does not end a lease.  The leader that finds the TTL exceeded proposes a revoke, and the lease
 * ends when the first member applies that entry.  If the entry is never committed, the lease lives on.
 */
#ifndef SHELL_ACCOUNT_LEASE_HISTORY_H
#define SHELL_ACCOUNT_LEASE_HISTORY_H

#include "sim/cluster/world.h"

enum lease_change_kind {
	LEASE_CHANGE_GRANT,	  /* the first member applies the grant */
	LEASE_CHANGE_KEEP_ALIVE,  /* the leader renews the lease */
	LEASE_CHANGE_CHECKPOINT,  /* the leader applies an entry that stores the remaining TTL */
	LEASE_CHANGE_LEADER_LOST, /* the leader exits or steps down, and stops counting */
	LEASE_CHANGE_NEW_LEADER,  /* a new leader restarts every countdown */
	LEASE_CHANGE_EXPIRY,	  /* a leader finds the TTL exceeded, and proposes a revoke */
	LEASE_CHANGE_REVOKE	  /* the first member applies a revoke */
};

/* A period in which the leader was paused. */
struct leader_pause {
	unsigned member; /* 0: there was none */
	int64_t start_ms, end_ms;
};

/* One item of the history.  It is immutable, and lives in the world's heap. */
struct lease_change {
	const struct lease_change *previous; /* the next older change, of any lease; NULL: none */
	enum lease_change_kind kind;
	unsigned member; /* where it happened; for a revoke, the member that proposed it */
	int64_t lease;	 /* 0: all leases */
	int64_t ms;	 /* virtual time */
	uint64_t event;	 /* the number of the simulation event */
	union {
		int64_t seconds;   /* grant, keep-alive: the TTL; checkpoint: the time left */
		int64_t skewed_ms; /* expiry: when the member's clock was last skewed; 0: never */
	};
	uint64_t entry;	    /* grant, checkpoint, revoke: the log index */
	const char *client; /* revoke: who asked for it; NULL: the lease expired */
	int64_t revision;   /* revoke: the revision that deleted its keys; 0: it had none */
	/* Grant, expiry, revoke: the lease is one of Kubernetes' own, which expire all the time. */
	bool is_routine;
	struct leader_pause pause; /* expiry: the member's latest pause */
	const char
	    *paused_client; /* expiry: the name of its renewer, if that was paused; or NULL */
};

/* Whether a change concerns only one of Kubernetes' own leases, and deletes no key.  A healthy API server
 * leaves a lease to expire every few seconds. */
static inline bool lease_change_is_noise(const struct lease_change *c)
{
	return c->is_routine && !c->revision;
}

enum { LEASE_HISTORY_KEPT = 4096 }; /* At least this many of the newest changes are kept. */

/* A zeroed history is empty.  It owns nothing, so assignment copies it. */
struct lease_history {
	const struct lease_change *newest;
	unsigned length;	   /* the number of changes in that list */
	unsigned primary;	   /* the member that counts leases down; 0: none is known to */
	struct leader_pause pause; /* the latest pause of such a member */
	/* The entry of the newest grant or revoke, which the other members will apply too. */
	uint32_t cluster;
	uint64_t term, index;
};

/* Adds what the next trace record of w says about leases. */
void lease_history_read(struct lease_history *h, const struct world *w,
			const struct trace_record *r);

/* Returns the grant, keep-alive or new leader that last started a member's countdown of a lease; NULL if
 * it is forgotten. */
const struct lease_change *lease_history_countdown_start(const struct lease_history *h,
							 int64_t lease, unsigned member);

/* How and when a lease ended.  If no end is known, all fields are zero. */
struct lease_end {
	const struct lease_change *revoke;
	/* The expiry that led to the revoke; NULL if there was none, or it is forgotten. */
	const struct lease_change *expiry;
	/* With an expiry: the last grant, keep-alive or new leader; NULL if it is forgotten.  A
	 * keep-alive at another member than the expiry shows that a deposed leader has revoked a
	 * live lease. */
	const struct lease_change *renewal;
	int64_t ms; /* the time of the expiry, or else of the revoke */
};
/* Finds the latest end of a lease.  If revision is not 0, only the revoke that made it counts. */
struct lease_end lease_history_end(const struct lease_history *h, int64_t lease, int64_t revision);
/* A leader repeats an expiry until its revoke is applied.  Returns the first of such a series. */
const struct lease_change *lease_history_first_expiry(const struct lease_change *expiry);
/* Whether the store's newest 4096 rows show that a key was ever attached to the lease. */
bool lease_has_had_keys(const struct mvcc *store, int64_t lease);

#endif
