/* What a member has measured since its process started, in virtual time.  The latency view and
 * /metrics read these counters; nothing in the simulation depends on them.
 */
#ifndef SERVER_STATS_H
#define SERVER_STATS_H

#include <stdint.h>

/* etcd's buckets for disk latencies: up to 1, 2, 4, ... 8192 ms, and one for longer times. */
enum { LATENCY_BOUNDS = 14 };

struct latency {
	uint32_t buckets[LATENCY_BOUNDS + 1]; /* not cumulative; bucket i ends at 2^i ms */
	uint32_t last_ms;
	uint64_t sum_ms;
};

struct member_stats {
	struct latency wal_fsync;
	struct latency commit; /* from a write's arrival at this member until it is applied here */
	uint64_t puts, deletes, ranges; /* operations of the store */
	uint64_t events;		/* events sent to watchers */
	uint32_t leases_expired; /* expired leases whose revoke it proposed, and applied in time */
	uint32_t leader_changes;
	uint32_t proposals_failed; /* dropped, timed out, or abandoned by their client */
	bool has_saved_hard_state; /* until then, etcd reports 0 as the commit index */
};

/* A request that the member has proposed by itself, such as the revoke of an expired lease. */
struct own_proposal {
	uint64_t id;	  /* struct proposal's */
	int64_t limit_ms; /* it counts as failed from then on */
};

static inline void latency_add(struct latency *l, uint32_t ms)
{
	unsigned bucket = 0;

	while (ms > 1u << bucket && bucket < LATENCY_BOUNDS)
		bucket++;
	l->buckets[bucket]++;
	l->last_ms = ms;
	l->sum_ms += ms;
}

static inline uint64_t latency_count(const struct latency *l)
{
	uint64_t count = 0;

	for (unsigned i = 0; i <= LATENCY_BOUNDS; i++)
		count += l->buckets[i];
	return count;
}

#endif
