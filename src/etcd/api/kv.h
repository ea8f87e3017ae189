/* Revisions, events and ranges of keys, as etcd's mvccpb has them. */
#ifndef API_KV_H
#define API_KV_H

#include <stdint.h>

#include "etcd/api/row.h"

/* One write transaction raises main by one; sub counts the changes inside it. */
struct revision {
	int64_t main, sub;
};

static inline int revision_cmp(struct revision a, struct revision b)
{
	if (a.main != b.main)
		return a.main > b.main ? 1 : -1;
	return (a.sub > b.sub) - (a.sub < b.sub);
}

static inline struct revision row_revision(const struct row *r)
{
	return (struct revision){r->main, row_sub(r)};
}

/* A change as a watcher gets it.  prev: the row before, if it was asked for and still exists. */
struct event {
	const struct row *row;
	const struct row *prev;
};

/* The keys of a request: one key, or [key, end); end "\0" (one zero byte) means every key from key
 * on. Every range of etcd is written so. */
struct key_range {
	struct bytes key, end; /* end.n == 0: the one key */
};

static inline bool key_range_is_from_key(struct key_range r)
{
	return r.end.n == 1 && r.end.p[0] == 0;
}

static inline bool key_range_has(struct key_range r, struct bytes key)
{
	if (r.end.n == 0)
		return bytes_eq(r.key, key);
	return bytes_cmp(key, r.key) >= 0 &&
	       (key_range_is_from_key(r) || bytes_cmp(key, r.end) < 0);
}

/* Its end lies not above its key: no key can be in it. */
static inline bool key_range_is_empty(struct key_range r)
{
	return r.end.n > 0 && !key_range_is_from_key(r) && bytes_cmp(r.key, r.end) >= 0;
}

/* How much of a lease's time is left, in seconds; 0: all of it, it was renewed. */
struct lease_checkpoint {
	int64_t id, remaining_ttl;
};

#endif
