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
	struct bytes name; /* of the lock; a slash follows it, or a NUL if it is fixed */
	struct bytes key;  /* empty: nobody */
	struct bytes value;
	int64_t lease;	   /* 0: nobody, or a foreign key */
	int64_t revision;  /* at which its key was created */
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
	const struct contender *queue;	  /* by age; the first holds or blocks the lock */
	size_t n;			  /* at least 1 */
	const struct lock_change *change; /* that put it first; NULL: no longer known */
};

struct lock_list {
	VEC(struct lock) locks; /* by name */
	VEC(struct contender) contenders;
};

/* The key of a row, which must be under NAME/, as a contender for that lock. */
struct contender lock_contender(const struct member *m, struct bytes name, const struct row *row);
/* Lists the locks that have contenders, in time proportional to the keys with leases and the keys
 * under the locks' prefixes. */
void locks_find(const struct member *m, struct lock_list *out);
void locks_free(struct lock_list *list);

/* What locks_note_applied needs to know of the time before an entry. */
struct locks_before {
	uint64_t rows;
	struct lease revoked; /* a shallow copy of the lease that the entry revokes; id 0: none */
};

static inline bool locks_are_affected(const struct member *m, enum request_kind kind)
{
	return kind == REQ_LEASE_GRANT ||
	       (m->lessor.leases.n &&
		(kind == REQ_TXN || kind == REQ_DELETE_RANGE || kind == REQ_LEASE_REVOKE));
}

/* Call these before and after such an entry succeeds.  They update the owners of leases and
 * m->lock_changes. */
struct locks_before locks_before_apply(const struct member *m, const struct request *req);
void locks_note_applied(struct member *m, const struct proposal *p,
			const struct locks_before *before);

#endif
