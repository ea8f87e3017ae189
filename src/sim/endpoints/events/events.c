/* The endpoint passes each call and watch into the inner world.  There one actor, the bridge, stands
 * for all outer clients and sends the responses back out. */
#include "sim/endpoints/events/events.h"

#include "sim/endpoints/events/identity.h"
#include "sim/endpoints/keep.h"

enum { THE_MEMBER = 1, WRITES_KEPT = 10000 };

struct events_etcd {
	struct world *inner;	      /* owned */
	int64_t epoch_ms;	      /* the outer time at which the inner clock was 0 */
	struct idmap calls;	      /* inner call to outer call */
	struct idmap relays, streams; /* outer stream to inner relay, and the reverse */
	struct pvec writes;
};

/* ---- the bridge ---- */

struct bridge {
	struct world *outer; /* set on each entry, because worlds are copied */
};

static struct events_etcd *etcd_of(const struct world *w)
{
	return endpoint_state(w, ADDRESS_E1);
}

static struct world *outer_of(const struct actor *bridge)
{
	return ((const struct bridge *)bridge->state)->outer;
}

static void answered(struct world *inner, struct actor *bridge, const struct call *c)
{
	struct world *w = outer_of(bridge);

	endpoint_respond(w, idmap_take(&etcd_of(w)->calls, c->id),
			 events_response_outside(inner->heap, c->response));
}

static void relayed(struct world *, struct actor *bridge, uint32_t relay, const struct delivery *d)
{
	struct world *w = outer_of(bridge);

	endpoint_send(w, idmap_get(&etcd_of(w)->streams, relay), *d);
}

static void applied(struct world *inner, struct actor *bridge, const struct member *m,
		    const struct entry *entry)
{
	struct world *w = outer_of(bridge);
	struct events_etcd *e = etcd_of(w);
	const struct call *c = world_call(w, idmap_get(&e->calls, entry->payload->call));
	struct events_write write = {
	    .request = entry->payload->req,
	    .writer = c && c->actor ? c->client : NULL,
	    .by_etcd = !entry->payload->call,
	    .main_revision = world_member(w, world_counters_member(w))->store.current_rev};

	if (!endpoint_is_up(w, ADDRESS_E1))
		return; /* it is replaying its log */
	for (uint64_t i =
		 mvcc_row_at_or_after(&m->store, (struct revision){m->store.current_rev, 0});
	     i < mvcc_row_count(&m->store); i++) {
		write.row = mvcc_row(&m->store, i);
		pvec_push(&e->writes, inner->heap, keep(inner->heap, &write, sizeof write));
	}
	if (pvec_len(&e->writes) > WRITES_KEPT)
		pvec_drop_front(&e->writes, e->writes.end - WRITES_KEPT);
}

static const struct actor_kind bridge_kind = {.name = "bridge",
					      .size = sizeof(struct bridge),
					      .answered = answered,
					      .relayed = relayed,
					      .applied = applied};

/* ---- the inner clock ---- */

static int64_t next_ms(const struct world *, const void *state)
{
	const struct events_etcd *e = state;

	return e->epoch_ms + sim_next_ms(e->inner);
}

/* Runs the inner world up to the outer time, and returns the bridge. */
static struct actor *catch_up(struct world *w, struct events_etcd *e)
{
	struct actor *bridge = &e->inner->actors.v[0];
	int64_t now = w->now_ms - e->epoch_ms;

	((struct bridge *)bridge->state)->outer = w;
	for (;;) {
		while (sim_step(e->inner))
			continue;
		int64_t next = sim_next_ms(e->inner);
		if (next > now && e->inner->now_ms == now)
			return bridge;
		sim_advance(e->inner, next < now ? next : now);
	}
}

/* The member may also end by itself, for example on a full disk. */
static void settle(struct world *w, struct events_etcd *e)
{
	catch_up(w, e);
	if (endpoint_is_up(w, ADDRESS_E1) &&
	    world_member(e->inner, THE_MEMBER)->condition != MEMBER_UP)
		endpoint_kill(w, ADDRESS_E1);
}

static void run(struct world *w, struct actor *a)
{
	settle(w, a->state);
}

static void describe(const void *, struct buf *out)
{
	buf_puts(out, "tick of E1");
}

/* ---- clients ---- */

static void request(struct world *w, void *state, const struct call *c)
{
	static const struct response fixed = {.error = ERR_OTHER,
					      .error_text =
						  "E1 is simulated as one fixed member: change the "
						  "members of the main cluster instead"};
	struct call_options o = {.timeout_ms = INT64_MAX, .outside = true};
	struct events_etcd *e = state;

	if (request_is_conf_change(c->req) || c->req->kind == REQ_MOVE_LEADER) {
		endpoint_respond(w, c->id, &fixed);
		return;
	}
	uint64_t inner =
	    actor_call(e->inner, catch_up(w, e), events_request_inside(w->heap, c->req), &o);

	endpoint_forwarded(w, c->id, inner);
	idmap_set(&e->calls, inner, c->id);
	settle(w, e);
}

static void watch(struct world *w, void *state, const struct watch_client *c)
{
	struct events_etcd *e = state;
	struct watch_options o = {.range = c->range,
				  .user = c->user,
				  .rev = c->from,
				  .prev_kv = c->prev_kv,
				  .no_put = c->no_put,
				  .no_delete = c->no_delete,
				  .fragment = c->fragment,
				  .progress_notify = c->progress_notify,
				  .outside = true,
				  .relay = true};
	uint32_t relay = actor_watch(e->inner, catch_up(w, e), &o);

	idmap_set(&e->relays, c->stream, relay);
	idmap_set(&e->streams, relay, c->stream);
	settle(w, e);
}

static void unwatch(struct world *, void *state, uint64_t stream)
{
	struct events_etcd *e = state;
	uint64_t relay = idmap_take(&e->relays, stream);

	if (idmap_take(&e->streams, relay) != IDMAP_NONE)
		sim_unwatch(e->inner, (uint32_t)relay);
}

static void request_progress(struct world *w, void *state, uint64_t stream)
{
	struct events_etcd *e = state;
	uint64_t relay = idmap_get(&e->relays, stream);

	if (relay != IDMAP_NONE)
		sim_progress(e->inner, (uint32_t)relay);
	settle(w, e);
}

/* ---- the process ---- */

/* A single member campaigns as soon as it has started. */
static const char *start(struct world *w, void *state)
{
	struct events_etcd *e = state;

	catch_up(w, e);
	if (!sim_has_leader(e->inner)) {
		sim_restart(e->inner, THE_MEMBER);
		catch_up(w, e);
		sim_timeout(e->inner, THE_MEMBER);
		catch_up(w, e);
	}
	return world_member(e->inner, THE_MEMBER)->failure;
}

static void forget_clients(struct events_etcd *e)
{
	idmap_free(&e->calls);
	idmap_free(&e->relays);
	idmap_free(&e->streams);
}

static void stop(struct world *w, void *state)
{
	struct events_etcd *e = state;

	catch_up(w, e);
	forget_clients(e);
	for (size_t i = 0; i < e->inner->relays.n; i++)
		sim_unwatch(e->inner, e->inner->relays.v[i].number);
	sim_kill(e->inner, THE_MEMBER, KILL_PROCESS, KILL_NOW);
}

static void copy(void *state)
{
	struct events_etcd *e = state, original = *e;

	e->inner = world_copy(original.inner);
	idmap_copy(&e->calls, &original.calls);
	idmap_copy(&e->relays, &original.relays);
	idmap_copy(&e->streams, &original.streams);
}

static void release(void *state)
{
	struct events_etcd *e = state;

	forget_clients(e);
	world_free(e->inner);
}

static const struct world *backend(const void *state)
{
	return ((const struct events_etcd *)state)->inner;
}

static void tell(const void *state, void (*take)(void *arg, uint64_t number), void *arg)
{
	take(arg, backend(state)->events);
	take(arg, (uint64_t)world_member(backend(state), THE_MEMBER)->store.current_rev);
}

static const struct endpoint_kind events_kind = {
    .actor = {.name = "etcd for Events",
	      .size = sizeof(struct events_etcd),
	      .next_ms = next_ms,
	      .run = run,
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
    .backend = backend,
};

void events_etcd_start(struct world *w, int64_t quota_bytes)
{
	struct events_etcd *e = endpoint_add(w, ADDRESS_E1, &events_kind);
	struct config cfg = w->cfg;

	cfg.members = 1;
	cfg.quota_bytes = quota_bytes;
	cfg.kine = cfg.boot_etcd = false;
	cfg.bugs = 0;
	e->inner = world_new_beside(w, &cfg);
	e->epoch_ms = w->now_ms;
	pvec_init(&e->writes, 0);
	actor_add(e->inner, &bridge_kind);
	endpoint_start(w, ADDRESS_E1);
}

const struct member *events_etcd_member(const struct world *w)
{
	return etcd_of(w) ? world_member(etcd_of(w)->inner, THE_MEMBER) : NULL;
}

const struct pvec *events_etcd_writes(const struct world *w)
{
	return etcd_of(w) ? &etcd_of(w)->writes : NULL;
}

const char *events_etcd_disk(struct world *w, const struct disk_change *change)
{
	struct events_etcd *e = etcd_of(w);
	const char *why = NULL;

	catch_up(w, e);
	return sim_disk(e->inner, THE_MEMBER, change, &why) ? NULL : why;
}
