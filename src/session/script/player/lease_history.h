/* The history of all leases, read from the trace.  A lessor knows only the present expiry. */
#ifndef SCRIPT_PLAYER_LEASE_HISTORY_H
#define SCRIPT_PLAYER_LEASE_HISTORY_H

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

/* Immutable; in the world's heap. */
struct lease_change {
	const struct lease_change *previous; /* of any lease */
	enum lease_change_kind kind;
	unsigned member;
	int64_t lease; /* 0: all leases */
	int64_t ms;
	uint64_t event;	 /* its number in the world */
	int64_t seconds; /* grant, keep-alive: the TTL; checkpoint: the time left */
	uint64_t entry;	 /* grant, checkpoint, revoke: the log index */
	bool expired;	 /* revoke: by the lessor, not by a client */
};

enum { LEASE_HISTORY_KEPT = 4096 };

/* Zeroed it is empty.  Assignment copies it. */
struct lease_history {
	const struct lease_change *newest;
	unsigned length;     /* of that list; once it is full, at least LEASE_HISTORY_KEPT */
	unsigned primary;    /* the member that counts down; 0: none is known to */
	uint64_t applied;    /* the entry that a leader applied last */
	bool changed_leases; /* that entry added or removed a lease */
};

/* Reads the next trace record. */
void lease_history_read(struct lease_history *h, struct heap *heap, const struct trace_record *r);

#endif
