/* Informers (Kubernetes: client-go's reflector): they list, watch from the list's revision, keep a
 * cache, and list again when the history is gone, their member has no leader, or a list has timed out.
 */
#include "sim/cluster/private.h"

static void listed(struct world *w, const struct call *call);

void informer_list(struct world *w, struct watch_client *c)
{
	struct request *req = heap_alloc(w->heap, sizeof *req);

	*req = (struct request){.kind = REQ_RANGE, .range = {.range = c->range}};
	c->state = WATCH_WAITING;
	struct call_options o = {.client = c->client,
				 .nendpoints = c->nasked,
				 .timeout_ms = INT64_MAX,
				 .answered = listed};

	memcpy(o.endpoints, c->asked, sizeof o.endpoints);
	c->list_call = sim_call(w, req, &o);
}

/* An error that a list gets at once, as from a learner, would repeat without any time passing. */
static bool lists_again(const struct world *w, enum error reason)
{
	if (reason == ERR_TIMEOUT || reason == ERR_LEADER_CHANGED)
		return !w->cfg.simple_watches;
	return reason == ERR_COMPACTED || (reason == ERR_NO_LEADER && !w->cfg.simple_joins);
}

void watch_client_cancel(struct world *w, struct watch_client *c, enum error reason,
			 int64_t compact)
{
	if (c->nasked > 1)
		retry_note_failure(w, watch_address(c), reason);
	c->state = WATCH_IS_CANCELED;
	c->cancel_reason = reason;
	c->cancel_compact = compact;
	observe_watch(w, c, WATCH_CANCELED, compact);
	watch_client_tell(w, (struct watch_note){.watcher = c->number,
						 .kind = NOTE_CANCELED,
						 .reason = reason,
						 .revision = compact});
	if (c->informer && lists_again(w, reason))
		informer_list(w, c);
}

static void listed(struct world *w, const struct call *call)
{
	for (size_t i = w->watches.n; i-- > 0;) { /* mostly the newest */
		struct watch_client *c = &w->watches.v[i];
		if (!c->list_call || c->list_call != call->id)
			continue;
		c->list_call = 0;
		if (call->response->error) {
			watch_client_cancel(w, c, call->response->error, 0);
			return;
		}
		const struct range_response *list = &call->response->range;
		c->listed_rev = call->response->header.revision;
		c->listed_count = list->n;
		c->nlists++;
		c->from = c->listed_rev + 1;
		c->seen = c->listed_rev;
		c->cache.n = 0;
		for (size_t k = 0; k < list->n; k++)
			vec_push(&c->cache, list->kvs[k]);
		if (c->told_created)
			watch_client_tell(w, (struct watch_note){.watcher = c->number,
								 .kind = NOTE_LISTED,
								 .revision = c->listed_rev,
								 .count = c->listed_count});
		watch_client_connect(w, c);
		return;
	}
}

/* Position in the cache of the key, or where it would stand. */
static size_t cache_place(const struct watch_client *c, struct bytes key, bool *there)
{
	size_t lo = 0, hi = c->cache.n;

	while (lo < hi) {
		size_t mid = (lo + hi) / 2;
		if (bytes_cmp(row_key(c->cache.v[mid]), key) < 0)
			lo = mid + 1;
		else
			hi = mid;
	}
	*there = lo < c->cache.n && bytes_eq(row_key(c->cache.v[lo]), key);
	return lo;
}

void informer_update_cache(struct watch_client *c, const struct row *row)
{
	bool there;
	size_t i = cache_place(c, row_key(row), &there);

	if (row_is_tombstone(row)) {
		if (there)
			vec_remove(&c->cache, i);
		return;
	}
	if (!there) {
		vec_push(&c->cache, NULL);
		memmove(c->cache.v + i + 1, c->cache.v + i,
			(c->cache.n - i - 1) * sizeof *c->cache.v);
	}
	c->cache.v[i] = row;
}
