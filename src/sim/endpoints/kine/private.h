/* The state and internal functions of the kine endpoint. */
#ifndef KINE_PRIVATE_H
#define KINE_PRIVATE_H

#include "sim/endpoints/keep.h"
#include "sim/endpoints/kine/kine.h"

/* kine's first row has the name that kube-apiserver also uses, so it stores that key under another. */
#define COMPACT_KEY BYTES("compact_rev_key")
#define COMPACT_KEY_STORED BYTES("compact_rev_key_apiserver")

struct kine {
	/* For each row of the store, in the same order: the row that it replaced, or NULL. */
	struct range_tree previous;
	struct agenda expiry; /* ids of current rows with a lease, by the time of their deletion */
	struct watchable watchers;
	int64_t polled;
};

static inline struct mvcc *kine_store(const struct world *w)
{
	return &world_member(w, 1)->store;
}

/* table.c.  `c` is the client's call, or NULL if kine itself writes. */
void kine_put(struct world *w, const struct call *c, const struct put_request *put);
/* Deletes a key, which must exist. */
void kine_delete(struct world *w, const struct call *c, struct bytes key);
/* Deletes replaced rows and tombstones up to the id, unless that has been done. */
void kine_compact(struct world *w, int64_t id);
/* Starts the full TTL of a row, if it has a lease. */
void kine_start_ttl(struct world *w, const struct row *row);
/* Returns the range under which the client's keys are stored. */
struct key_range kine_stored_range(struct key_range range);
/* Returns the row as clients see it, in the heap; NULL for NULL. */
const struct row *kine_client_row(struct world *w, const struct row *row, bool keys_only);

/* api.c */

/* Executes the call's request.  Returns its response, which is an error if kine does not support
 * it. */
struct response kine_serve(struct world *w, const struct call *c);

/* kv.c: the responses have no header yet, except those nested in a transaction. */
struct response kine_range(struct world *w, const struct range_request *q);
struct response kine_txn(struct world *w, const struct call *c);

#endif
