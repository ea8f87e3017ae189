/* Locks and elections, recognised in a member's store.
 *
 * etcd itself has no locks.  Clients follow a recipe (etcd: clientv3/concurrency): each puts the key
 * NAME/LEASE, attached to that lease, and waits until no key under NAME/ has a lower create revision.
 * So an older key that no contender put blocks them all.  In an election the keys have values.
 * Other clients, such as Patroni, compete for one fixed key: "if its create revision is 0, put it
 * with my lease".  That lock has no queue.
 *
 * Nothing in the simulation depends on this file.
 */
#ifndef SERVER_LOCKS_H
#define SERVER_LOCKS_H

#include "etcd/server/server.h"

/* A key under a lock's prefix. */
struct contender {
	struct bytes name; /* the lock's name; in memory a slash follows it, or a NUL if `fixed` */
	struct bytes key;  /* empty: there is no contender */
	struct bytes value;
	int64_t lease;	   /* the lease's ID; 0: no contender, or a foreign key */
	int64_t revision;  /* the key's create revision */
	const char *owner; /* the client that granted the lease; NULL: unknown */
	bool election;
	bool fixed;   /* the name is the whole key */
	bool foreign; /* it is not NAME/LEASE: it blocks later keys, but holds nothing */
};

enum lock_cause { LOCK_WAS_FREE, LOCK_KEY_DELETED, LOCK_LEASE_REVOKED, LOCK_LEASE_EXPIRED };

/* A lock got another holder, a foreign key that blocks it, or neither.  In the heap, immutable. */
struct lock_change {
	struct contender from, to; /* both have the lock's name */
	enum lock_cause cause;
	int64_t revision;
};

struct lock {
	const struct contender *queue;	  /* oldest first; the first holds or blocks the lock */
	size_t n;			  /* the length of the queue, at least 1 */
	const struct lock_change *change; /* the change that made queue[0] first; NULL: forgotten */
};

struct lock_list {
	VEC(struct lock) locks; /* sorted by name */
	VEC(struct contender) contenders;
};

/* Returns the contender for the lock `name` that a row represents.  Its key must be under NAME/. */
struct contender lock_contender(const struct member *m, struct bytes name, const struct row *row);
/* Overwrites *out with the locks that have contenders; free it with locks_free.  The time is
 * proportional to the keys with leases and the keys under the locks' prefixes. */
void locks_find(const struct member *m, struct lock_list *out);
void locks_free(struct lock_list *list);

/* The state before an entry is applied, for locks_note_applied. */
struct locks_before {
	uint64_t rows;
	struct lease revoked; /* a shallow copy of the lease that the entry revokes; id 0: none */
};

/* Returns true if applying a request of this kind needs the two calls below. */
static inline bool locks_are_affected(const struct member *m, enum request_kind kind)
{
	return kind == REQ_LEASE_GRANT ||
	       (m->lessor.leases.n &&
		(kind == REQ_TXN || kind == REQ_DELETE_RANGE || kind == REQ_LEASE_REVOKE));
}

/* Call the first before such an entry is applied, and the second after it has succeeded.  The
 * second updates the owners of leases and m->lock_changes. */
struct locks_before locks_before_apply(const struct member *m, const struct request *req);
void locks_note_applied(struct member *m, const struct proposal *p,
			const struct locks_before *before);

#endif
