/* The history of all leases, read from the trace.  A lessor knows only the present expiry. */
#ifndef SHELL_ACCOUNT_LEASE_HISTORY_H
#define SHELL_ACCOUNT_LEASE_HISTORY_H

#include "sim/cluster/trace/trace.h"

enum lease_change_kind {
	LEASE_CHANGE_GRANT,
	LEASE_CHANGE_KEEP_ALIVE,
	LEASE_CHANGE_CHECKPOINT,
	LEASE_CHANGE_LEADER_LOST,
	LEASE_CHANGE_NEW_LEADER,
	LEASE_CHANGE_EXPIRY,
	LEASE_CHANGE_REVOKE
};

/* A time in which the member that counts leases down was paused. */
struct leader_pause {
	unsigned member; /* 0: there was none */
	int64_t start_ms, end_ms;
};

/* Immutable; in the world's heap. */
struct lease_change {
	const struct lease_change *previous; /* of any lease */
	enum lease_change_kind kind;
	unsigned member;
	int64_t lease; /* 0: all leases */
	int64_t ms;
	uint64_t event; /* its number in the world */
	union {
		int64_t seconds;   /* grant, keep-alive: the TTL; checkpoint: the time left */
		int64_t skewed_ms; /* expiry: see struct trace_lease */
	};
	uint64_t entry;		   /* grant, checkpoint, revoke: the log index */
	const char *client;	   /* revoke: who asked for it; NULL: the lease expired */
	int64_t revision;	   /* revoke: that deleted its keys; 0: it had none */
	struct leader_pause pause; /* expiry: the member's latest */
};

enum { LEASE_HISTORY_KEPT = 4096 };

/* Zeroed it is empty.  Assignment copies it. */
struct lease_history {
	const struct lease_change *newest;
	unsigned length;	    /* of that list; once it is full, at least LEASE_HISTORY_KEPT */
	unsigned primary;	    /* the member that counts down; 0: none is known to */
	struct trace_apply applied; /* by a leader, last */
	struct leader_pause pause;  /* the latest */
};

/* Reads the next trace record. */
void lease_history_read(struct lease_history *h, struct heap *heap, const struct trace_record *r);

/* How a lease ended. */
struct lease_end {
	const struct lease_change *revoke;  /* NULL: none is known */
	const struct lease_change *expiry;  /* NULL: a client revoked it, or it is not known */
	const struct lease_change *renewal; /* the last grant, keep-alive or new leader; or NULL */
};
/* Finds the latest end of a lease.  If revision is not 0, only the revoke that made it counts. */
struct lease_end lease_history_end(const struct lease_history *h, int64_t lease, int64_t revision);

#endif
