#include "tui/model/cache_check.h"

#include <string.h>

#include "shell/account/watch_phase.h"

enum { KEYS_COMPARED = 1000 };

static bool is_current(const struct cached_key *key)
{
	return key->cached && key->stored && key->stored->main == key->cached->main;
}

const char *cached_key_fault(const struct cached_key *key)
{
	if (!key->cached)
		return "missing";
	return is_current(key) ? "" : "stale";
}

static void drop_last_current_key(struct cache_check *check)
{
	for (int i = check->n - 1; i >= 0; i--) {
		if (!is_current(&check->keys[i]))
			continue;
		check->n--;
		memmove(check->keys + i, check->keys + i + 1,
			(size_t)(check->n - i) * sizeof *check->keys);
		return;
	}
}

static void add_key(struct cache_check *check, struct cached_key key)
{
	if (!key.cached && !key.stored)
		return;
	bool differs = !is_current(&key);

	check->missing += !key.cached;
	check->stale += key.cached && differs;
	if (differs && check->n == CACHE_KEYS_LISTED)
		drop_last_current_key(check);
	if (check->n < CACHE_KEYS_LISTED)
		check->keys[check->n++] = key;
}

/* Walks the store's keys and the cache side by side; both are in order of key. */
struct cache_check cache_check_of(const struct world *w, const struct watch_client *k,
				  int64_t as_of)
{
	const struct mvcc *store = &world_member(w, world_counters_member(w))->store;
	struct cache_check check = {.cached = k->cache.n};
	struct key_index_view key;
	bool has_key = !k->endpoint && mvcc_index_seek(store, k->range.key, &key);
	size_t i = 0;

	for (int n = 0;; n++) {
		has_key = has_key && watch_wants(k, key.key, false);
		check.is_partial = has_key || i < k->cache.n;
		if (!check.is_partial || n == KEYS_COMPARED)
			break;
		int order = !has_key	      ? -1
			    : i == k->cache.n ? 1
					      : bytes_cmp(row_key(k->cache.v[i]), key.key);
		struct cached_key both = {0};

		if (order <= 0)
			both.cached = k->cache.v[i++];
		if (order >= 0) {
			both.stored = mvcc_get(store, key.key, store->current_rev);
			both.cached =
			    as_of > k->seen ? mvcc_get(store, key.key, as_of) : both.cached;
			has_key = mvcc_index_next(store, key.key, &key);
		} else if (k->endpoint) { /* its store is not a member's */
			both.stored = both.cached;
		}
		add_key(&check, both);
	}
	return check;
}
