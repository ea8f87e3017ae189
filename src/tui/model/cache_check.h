/* An informer's cache, compared with the store. */
#ifndef TUI_MODEL_CACHE_CHECK_H
#define TUI_MODEL_CACHE_CHECK_H

#include "sim/cluster/world.h"

enum { CACHE_KEYS_LISTED = 32 };

/* A key's version in the cache and in the store.  The side that lacks the key has NULL. */
struct cached_key {
	const struct row *cached, *stored;
};

/* Owns nothing; valid until the world changes. */
struct cache_check {
	/* In order of key.  If there are more, those that differ from the store are preferred. */
	struct cached_key keys[CACHE_KEYS_LISTED];
	int n;
	size_t cached;	       /* the number of keys in the cache */
	size_t stale, missing; /* the numbers of such keys among those that were compared */
	bool is_partial;       /* the comparison stopped after a thousand keys */
};

/* Compares the cache of informer k with the current store.  If as_of is a revision that k has not
 * yet seen, it compares the cache as it will be at that revision; 0 means as it is now. */
struct cache_check cache_check_of(const struct world *w, const struct watch_client *k,
				  int64_t as_of);
/* Returns "missing" if the cache lacks the key, "" if it has the current version, or else
 * "stale". */
const char *cached_key_fault(const struct cached_key *key);

#endif
