/* kine's process: its watchers and timers are in memory, and its table outlives it. */
#include "sim/endpoints/kine/private.h"

static void request(struct world *w, void *state, const struct call *c)
{
	struct kine *k = state;
	struct response r = kine_serve(w, c);

	r.kind = c->req->kind;
	endpoint_respond(w, c->id, keep(w->heap, &r, sizeof r));
	if (k->polled < kine_last_id(w))
		endpoint_wake(w, ADDRESS_K1);
}

/* ---- watches ---- */

static void send_next(struct world *w, struct kine *k)
{
	struct watch_response r = k->watchers.queue.v[0];
	struct event *events = heap_alloc(w->heap, r.nevents * sizeof *events);

	for (size_t i = 0; i < r.nevents; i++)
		events[i] = (struct event){kine_client_row(w, r.events[i].row, false),
					   kine_client_row(w, r.events[i].prev, false)};
	r.events = events;
	watchable_take(&k->watchers);
	endpoint_send(w, r.watcher, (struct delivery){.r = r});
}

/* Stands for kine's one query for the rows above the last id, which feeds all watchers. */
static void poll_table(struct world *w, void *state)
{
	struct kine *k = state;

	k->polled = kine_last_id(w);
	watchable_sync(&k->watchers, kine_store(w));
	while (k->watchers.queue.n)
		send_next(w, k);
	if (watchable_has_unsynced(&k->watchers))
		endpoint_wake(w, ADDRESS_K1);
}

static void watch(struct world *w, void *state, const struct watch_client *c)
{
	struct watcher spec = {.id = c->stream,
			       .range = kine_stored_range(c->range),
			       .start_rev = c->from,
			       .prev_kv = c->prev_kv,
			       .no_put = c->no_put,
			       .no_delete = c->no_delete};

	watchable_add(&((struct kine *)state)->watchers, kine_store(w), spec);
	endpoint_wake(w, ADDRESS_K1);
}

static void unwatch(struct world *, void *state, uint64_t stream)
{
	watchable_cancel(&((struct kine *)state)->watchers, stream);
}

static void request_progress(struct world *w, void *state, uint64_t stream)
{
	watchable_progress(&((struct kine *)state)->watchers, kine_store(w), stream);
	endpoint_wake(w, ADDRESS_K1);
}

/* ---- keys with a TTL ---- */

static int64_t next_ms(const struct world *, const void *state)
{
	return agenda_first(&((const struct kine *)state)->expiry).at;
}

static void expire(struct world *w, struct actor *a)
{
	const struct mvcc *store = kine_store(w);
	struct revision id = {.main = (int64_t)agenda_first(&((struct kine *)a->state)->expiry).id};

	kine_delete(w, NULL, row_key(mvcc_row(store, mvcc_row_at_or_after(store, id))));
	endpoint_wake(w, ADDRESS_K1);
}

static void describe(const void *, struct buf *out)
{
	buf_puts(out, "a key expires at K1");
}

/* ---- the process ---- */

static const char *start(struct world *w, void *state)
{
	struct put_request health = {.key = BYTES("/registry/health"),
				     .value = BYTES("{\"health\":\"true\"}")};
	struct kine *k = state;
	struct row_list all = {0};

	watchable_init(&k->watchers, w->heap);
	k->watchers.channel = UINT32_MAX; /* a stalled client keeps its own backlog */
	if (!mvcc_get(kine_store(w), health.key, 0))
		kine_put(w, NULL, &health);
	k->polled = kine_last_id(w);
	mvcc_range(kine_store(w), (struct key_range){BYTES("\0"), BYTES("\0")}, 0, 0, &all);
	for (size_t i = 0; i < all.rows.n; i++)
		kine_start_ttl(w, all.rows.v[i]);
	vec_free(&all.rows);
	return NULL;
}

static void release(void *state)
{
	struct kine *k = state;

	agenda_free(&k->expiry);
	watchable_free(&k->watchers);
}

static void stop(struct world *w, void *state)
{
	release(state);
	watchable_init(&((struct kine *)state)->watchers, w->heap);
}

static void copy(void *state)
{
	struct kine *k = state, original = *k;

	agenda_copy(&k->expiry, &original.expiry);
	watchable_copy(&k->watchers, &original.watchers);
}

static void tell(const void *state, void (*take)(void *arg, uint64_t number), void *arg)
{
	const struct kine *k = state;

	take(arg, (uint64_t)k->polled);
	take(arg, (uint64_t)agenda_first(&k->expiry).at);
	take(arg, k->watchers.watchers.n);
}

static void configure(struct world *w, const struct config *was)
{
	if (was || !w->cfg.kine)
		return;
	endpoint_add(w, ADDRESS_K1, &kine_endpoint);
	endpoint_replace_members(w, ADDRESS_K1);
	kine_store(w)->keep_tombstone_at_compact = false;
	endpoint_start(w, ADDRESS_K1);
}

const struct endpoint_kind kine_endpoint = {
    .actor = {.name = "kine",
	      .size = sizeof(struct kine),
	      .configure = configure,
	      .next_ms = next_ms,
	      .run = expire,
	      .describe = describe,
	      .copy = copy,
	      .release = release,
	      .tell = tell},
    .start = start,
    .stop = stop,
    .request = request,
    .watch = watch,
    .unwatch = unwatch,
    .request_progress = request_progress,
    .wake = poll_table,
};
