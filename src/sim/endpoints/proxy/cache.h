/* The proxy's cache of Range responses (etcd: proxy/grpcproxy/cache).
 *
 * The key is the whole request except its consistency.  Entries never expire: only a write through
 * this proxy, or lack of room, evicts them.  A zeroed struct is an empty cache.  Requests and
 * responses must be in the world's heap.
 */
#ifndef PROXY_CACHE_H
#define PROXY_CACHE_H

#include "base/vec.h"
#include "etcd/api/request.h"

enum { RANGE_CACHE_ENTRIES = 2048 };

struct cached_range {
	const struct range_request *request;
	const struct response *response;
};

struct range_cache {
	VEC(struct cached_range) entries; /* least recently used first */
	int64_t compacted;     /* the highest revision compacted through this proxy; 0: none */
	uint64_t hits, misses; /* counts of serializable reads */
};

/* Returns the response to a serializable read, possibly ERR_COMPACTED; NULL on a miss. */
const struct response *range_cache_get(struct range_cache *c, const struct range_request *request);
/* Evicts the entries that a put or del invalidates.  Call it when the request leaves for a
 * member. */
void range_cache_forwarded(struct range_cache *c, const struct request *req);
/* Updates the cache with a successful get, txn or compaction. */
void range_cache_succeeded(struct range_cache *c, const struct request *req,
			   const struct response *r);

#endif
