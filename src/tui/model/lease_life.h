/* The life of one lease along the clock, from the lease history and the leader's lessor. */
#ifndef TUI_MODEL_LEASE_LIFE_H
#define TUI_MODEL_LEASE_LIFE_H

#include "session/player/view.h"
#include "base/text.h"

enum { LEASE_KEYS_NAMED = 3, LEASE_CHANGES_MAX = 64, LEASE_UNCOUNTED = -1, LEASE_UNKNOWN = -2 };

/* Owns nothing; valid until the player moves. */
struct lease_life {
	const struct world *w;
	int64_t id;
	const struct lease *lease;	   /* NULL once it is revoked */
	const struct lease_stream *stream; /* the keep-alive stream that renews it, or NULL */
	int64_t ttl;			   /* seconds; 0: unknown */
	int64_t left_ms;		   /* the time left now, or LEASE_UNCOUNTED */
	const struct lease_change *changes[LEASE_CHANGES_MAX]; /* newest first */
	size_t nchanges;
	/* Its expiry, even while the revoke is pending, or else its revoke; NULL while it lives.
	 * end->client is set only if a client revoked it. */
	const struct lease_change *end;
	/* Its grant, even if `changes` is full; NULL if that is too old, or from before a
	 * restore. */
	const struct lease_change *grant;
	/* The number of keys attached now, or deleted by a revoke that is not compacted. */
	size_t nkeys;
	struct bytes keys[LEASE_KEYS_NAMED]; /* the first of them */
	int64_t deleted_at;		     /* the revision of those deletes; 0: none */
	bool deleted_nothing;		     /* its revoke is known to have found no keys */
};

/* Returns the leader's lessor; without a leader, that of the member with the highest commit index. */
const struct lessor *lessor_in_charge(const struct world *w);
/* Returns the first keep-alive stream of a lease, or NULL if it has none. */
const struct lease_stream *lease_stream_of(const struct world *w, int64_t id);
/* Returns the id of the lease that expires next, or 0 if there is none. */
int64_t lease_next_to_expire(const struct world *w);

/* Fills *life for a lease that exists or has ended, at the player's position. */
void lease_life_read(struct lease_life *life, struct player *p, int64_t id);
/* Returns the newest change of that kind, or NULL if none is known. */
const struct lease_change *lease_life_find(const struct lease_life *life,
					   enum lease_change_kind kind);
/* Returns the seconds left at a virtual time up to now, rounded up.  LEASE_UNCOUNTED while no member led;
 * LEASE_UNKNOWN where the history does not determine it. */
int64_t lease_life_seconds_at(const struct lease_life *life, int64_t ms);
/* Returns the seconds that were left when a change stopped or restarted the countdown; negative if
 * unknown. */
int64_t lease_life_seconds_before(const struct lease_life *life, const struct lease_change *change);
/* Returns the time of the simulation at which the lease expires, although its leader's clock may be
 * skewed.  left_ms must not be negative. */
int64_t lease_life_expiry_ms(const struct lease_life *life);
/* Returns the seconds of a `wait` after which the lease has expired by its leader's clock, which
 * may be skewed.  left_ms must be positive. */
int64_t lease_life_wait_seconds(const struct lease_life *life);
/* Appends "2 s left, TTL 5", "EXPIRED at 8 s" or the like. */
void lease_life_put_status(struct buf *out, const struct lease_life *life);
/* Appends "keep-alive: no log entry", or if brief "keep-alive". */
void lease_change_put(struct buf *out, const struct lease_change *change, bool brief);

#endif
