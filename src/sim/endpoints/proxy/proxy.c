/* The proxy's process, and the requests that it forwards one by one. */
#include "sim/endpoints/proxy/private.h"

/* The proxy lists itself, so that clients which sync their endpoints stay with it. */
static const struct response *member_list(struct world *w, const struct proxy *p)
{
	struct member_info self = {.name = address_name(p->address),
				   .peer_url = "",
				   .client_url = address_url(p->address)};
	struct response r = {.kind = REQ_MEMBER_LIST,
			     .member_list = {.members = keep(w->heap, &self, sizeof self), .n = 1}};

	return keep(w->heap, &r, sizeof r);
}

/* Returns NULL if a member must be asked. */
static const struct response *local_response(struct world *w, struct proxy *p,
					     const struct request *req)
{
	if (req->kind == REQ_MEMBER_LIST)
		return member_list(w, p);
	if (req->kind != REQ_RANGE || !req->range.serializable || req->range.streamed)
		return NULL;
	const struct response *cached = range_cache_get(&p->cache, &req->range);

	endpoint_log(w, p->address, cached ? ENDPOINT_CACHE_HIT : ENDPOINT_CACHE_MISS, "cache %s",
		     cached ? "hit" : "miss");
	return cached;
}

static void forward(struct world *w, struct proxy *p, const struct call *c)
{
	struct call_options o = proxy_call_options(p);
	uint64_t own = actor_call(w, endpoint_actor(w, p->address),
				  namespace_request(p->options.ns, c->req), &o);

	range_cache_forwarded(&p->cache, c->req);
	endpoint_forwarded(w, c->id, own);
	idmap_set(&p->downstream, own, c->id);
}

static void request(struct world *w, void *state, const struct call *c)
{
	const struct response *local = local_response(w, state, c->req);

	if (local)
		endpoint_respond(w, c->id, local);
	else if (c->req->kind == REQ_LEASE_KEEP_ALIVE)
		proxy_keep_alive(w, state, c);
	else
		forward(w, state, c);
}

static void answered(struct world *w, struct actor *a, const struct call *own)
{
	struct proxy *p = a->state;
	const struct call *c = world_call(w, idmap_take(&p->downstream, own->id));

	if (own->req->kind == REQ_LEASE_KEEP_ALIVE)
		proxy_renewed(w, p, own);
	if (!c)
		return;
	const struct response *r = namespace_strip_response(p->options.ns, own->response);

	if (!r->error)
		range_cache_succeeded(&p->cache, c->req, r);
	endpoint_respond(w, c->id, r);
}

static void cancel(struct world *w, void *state, const struct call *c)
{
	idmap_take(&((struct proxy *)state)->downstream, c->forwarded);
	sim_call_cancel(w, c->forwarded);
}

/* ---- the process ---- */

static void copy(void *state)
{
	struct proxy *p = state, original = *p;

	vec_copy(&p->cache.entries, &original.cache.entries);
	proxy_watches_copy(&p->watches, &original.watches);
	proxy_renewals_copy(&p->renewals, &original.renewals);
	idmap_copy(&p->downstream, &original.downstream);
}

static void release(void *state)
{
	struct proxy *p = state;

	vec_free(&p->cache.entries);
	proxy_watches_free(&p->watches);
	proxy_renewals_free(&p->renewals);
	idmap_free(&p->downstream);
}

static const char *start(struct world *w, void *state)
{
	proxy_watches_start(w, state);
	return NULL;
}

static void stop(struct world *w, void *state)
{
	struct proxy *p = state;

	proxy_watches_stop(w, p);
	proxy_renewals_stop(w, p);
	release(p);
	*p = (struct proxy){.address = p->address, .options = p->options};
	for (size_t i = 0; i < w->calls.n; i++)
		if (w->calls.v[i].actor == endpoint_actor(w, p->address)->number)
			sim_call_cancel(w, w->calls.v[i].id);
}

static int64_t next_ms(const struct world *, const void *state)
{
	return agenda_first(&((const struct proxy *)state)->renewals.due).at;
}

static void describe(const void *state, struct buf *out)
{
	buf_printf(out, "a keep-alive is due at %s",
		   address_name(((const struct proxy *)state)->address));
}

static void tell(const void *state, void (*take)(void *arg, uint64_t number), void *arg)
{
	const struct proxy *p = state;

	for (size_t i = 0; i < p->cache.entries.n; i++)
		take(arg, (uint64_t)p->cache.entries.v[i].response->header.revision);
	for (size_t i = 0; i < p->watches.all.n; i++)
		take(arg, (uint64_t)p->watches.all.v[i].next_rev);
	take(arg, (uint64_t)agenda_first(&p->renewals.due).at);
}

static const struct endpoint_kind proxy_kind = {
    .actor = {.name = "proxy",
	      .size = sizeof(struct proxy),
	      .next_ms = next_ms,
	      .run = proxy_renew_next,
	      .answered = answered,
	      .relayed = proxy_relayed,
	      .describe = describe,
	      .copy = copy,
	      .release = release,
	      .tell = tell},
    .start = start,
    .stop = stop,
    .request = request,
    .watch = proxy_watch,
    .unwatch = proxy_unwatch,
    .cancel = cancel,
    .disconnect = proxy_disconnect,
};

unsigned proxy_start(struct world *w, const struct proxy_options *o)
{
	for (unsigned address = ADDRESS_P1; address <= ADDRESS_P3; address++) {
		if (endpoint_at(w, address))
			continue;
		struct proxy *p = endpoint_add(w, address, &proxy_kind);
		*p = (struct proxy){.address = (uint8_t)address, .options = *o};
		endpoint_start(w, address);
		return address;
	}
	return 0;
}

const struct proxy *proxy_at(const struct world *w, unsigned address)
{
	const struct endpoint *e = endpoint_at(w, address);

	return e && e->kind == &proxy_kind ? endpoint_state(w, address) : NULL;
}

struct key_namespace proxy_namespace(const struct world *w, unsigned address)
{
	const struct proxy *p = proxy_at(w, address);

	return p ? p->options.ns : (struct key_namespace){.heap = w->heap};
}

const struct watch_client *proxy_upstream(const struct world *w, const struct watch_client *c)
{
	const struct proxy *p = proxy_at(w, c->endpoint);
	uint64_t relay = p ? idmap_get(&p->watches.relays, c->stream) : IDMAP_NONE;

	return relay == IDMAP_NONE ? NULL : world_watch(w, (uint32_t)relay);
}

bool proxy_is_stale(const struct world *w, const struct proxy *p, struct cached_range entry)
{
	if (entry.request->revision)
		return false;
	struct key_namespace ns = {heap_new(), p->options.ns.prefix};
	struct row_list now = {0};

	mvcc_range(&world_member(w, world_counters_member(w))->store,
		   namespace_range(ns, entry.request->range), 0, 0, &now);
	bool stale = now.count != entry.response->range.count;

	for (size_t i = 0; i < now.rows.n; i++)
		stale |= now.rows.v[i]->main > entry.response->header.revision;
	vec_free(&now.rows);
	heap_free(ns.heap);
	return stale;
}
