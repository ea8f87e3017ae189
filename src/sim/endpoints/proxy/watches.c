/* Shared watches (etcd: grpcproxy/watch_broadcasts.go).
 *
 * Each new watcher gets its own watch at a member, which checks its permission and replays its
 * history.  Once that has caught up, it is merged into another watch of the same range.  That one may
 * be behind, so each receiver skips the revisions that it already has.
 */
#include "sim/endpoints/proxy/private.h"

#include <inttypes.h>

/* The proxy does not ask the member to cancel its watches when the leader is lost. */
static uint32_t open_relay(struct world *w, const struct proxy *p, struct watch_options o)
{
	o.client = address_name(p->address);
	o.range = namespace_range(p->options.ns, o.range);
	o.relay = o.outside = true;
	o.nendpoints = p->options.nmembers;
	memcpy(o.endpoints, p->options.members, sizeof o.endpoints);
	return actor_watch(w, endpoint_actor(w, p->address), &o);
}

void proxy_watches_start(struct world *w, struct proxy *p)
{
	for (size_t i = 0; i < PROXY_OWN_WATCHES; i++)
		p->watches.own[i] =
		    open_relay(w, p,
			       (struct watch_options){.range.key = BYTES("__lostleader"),
						      .rev = INT64_MAX - 2});
}

void proxy_watches_stop(struct world *w, struct proxy *p)
{
	for (size_t i = 0; i < PROXY_OWN_WATCHES; i++)
		sim_unwatch(w, p->watches.own[i]);
	for (size_t i = 0; i < p->watches.all.n; i++)
		sim_unwatch(w, p->watches.all.v[i].relay);
}

static struct shared_watch *find(const struct shared_watches *watches, uint64_t relay)
{
	uint64_t place = idmap_get(&watches->places, relay);

	return place == IDMAP_NONE ? NULL : &watches->all.v[place];
}

static void subscribe(struct shared_watches *watches, struct shared_watch *s,
		      struct watch_receiver r)
{
	vec_push(&s->receivers, r);
	idmap_set(&watches->relays, r.stream, s->relay);
}

static void close_watch(struct world *w, struct shared_watches *watches, struct shared_watch *s)
{
	uint32_t relay = s->relay;

	sim_unwatch(w, relay);
	range_tree_remove(&watches->by_key, w->heap, s->range.key, relay);
	vec_free(&s->receivers);
	*s = watches->all.v[--watches->all.n];
	idmap_set(&watches->places, s->relay, (uint64_t)(s - watches->all.v));
	idmap_take(&watches->places, relay);
}

void proxy_watch(struct world *w, void *state, const struct watch_client *c)
{
	struct proxy *p = state;
	struct watch_options o = {.range = c->range,
				  .user = c->user,
				  .rev = c->from,
				  .prev_kv = true,
				  .progress_notify = true};
	struct shared_watch s = {
	    .relay = open_relay(w, p, o), .range = c->range, .next_rev = c->from};

	subscribe(&p->watches, &s, (struct watch_receiver){c->number, c->stream, c->from});
	idmap_set(&p->watches.places, s.relay, p->watches.all.n);
	range_tree_set(&p->watches.by_key, w->heap,
		       (struct range_item){.range.key = s.range.key, .id = s.relay});
	vec_push(&p->watches.all, s);
}

void proxy_unwatch(struct world *w, void *state, uint64_t stream)
{
	struct shared_watches *watches = &((struct proxy *)state)->watches;
	struct shared_watch *s = find(watches, idmap_take(&watches->relays, stream));
	size_t i = 0;

	if (!s)
		return;
	while (s->receivers.v[i].stream != stream)
		i++;
	vec_remove(&s->receivers, i);
	if (!s->receivers.n)
		close_watch(w, watches, s);
}

/* ---- responses ---- */

static const struct event *strip_events(struct key_namespace ns, const struct watch_response *r)
{
	struct event *events = heap_alloc(ns.heap, r->nevents * sizeof *events);

	for (size_t i = 0; i < r->nevents; i++)
		events[i] = (struct event){namespace_strip_row(ns, r->events[i].row),
					   namespace_strip_row(ns, r->events[i].prev)};
	return events;
}

/* Sends the part of the response that the receiver wants; returns the number of events in it. */
static size_t pass_on(struct world *w, const struct watch_receiver *to, struct delivery d)
{
	const struct watch_client *c = world_watch(w, to->watcher);
	struct event *wanted = heap_alloc(w->heap, d.r.nevents * sizeof *wanted);
	size_t n = 0;

	for (size_t i = 0; i < d.r.nevents; i++) {
		struct event e = d.r.events[i];
		bool filtered = row_is_tombstone(e.row) ? c->no_delete : c->no_put;
		if (!filtered && e.row->main >= to->next_rev)
			wanted[n++] = (struct event){e.row, c->prev_kv ? e.prev : NULL};
	}
	d.r.events = wanted;
	d.r.nevents = n;
	if (n || d.refused || d.r.created || d.r.canceled || (d.r.progress && c->progress_notify))
		endpoint_send(w, to->stream, d);
	return n;
}

static void advance(const struct world *w, struct shared_watch *s, const struct watch_response *r)
{
	bool replaying = world_watch(w, s->relay)->state == WATCH_REPLAYING;

	if (r->nevents && replaying)
		s->next_rev = r->events[r->nevents - 1].row->main + 1;
	else if (r->nevents || !s->next_rev)
		s->next_rev = r->revision + 1;
	s->created = true;
	s->caught_up |= s->next_rev > r->revision;
}

/* Returns a watch that will deliver all that `s` has yet to deliver, or NULL. */
static struct shared_watch *merge_target(const struct shared_watches *watches,
					 const struct shared_watch *s)
{
	struct shared_watch *target = NULL;
	id_list relays = {0};

	range_tree_match(&watches->by_key, s->range.key, &relays);
	for (size_t i = 0; i < relays.n && !target; i++) {
		struct shared_watch *other = find(watches, relays.v[i]);
		if (other && other != s && other->caught_up && other->next_rev <= s->next_rev &&
		    bytes_eq(other->range.end, s->range.end))
			target = other;
	}
	vec_free(&relays);
	return target;
}

static void merge(struct world *w, struct proxy *p, struct shared_watch *s)
{
	struct shared_watch *target = s->caught_up ? merge_target(&p->watches, s) : NULL;

	if (!target)
		return;
	uint32_t joining = s->receivers.v[0].watcher, first = target->receivers.v[0].watcher;

	if (joining < FIRST_RELAY && first < FIRST_RELAY)
		endpoint_log(w, p->address, ENDPOINT_SHARED_WATCH,
			     "w%" PRIu32 " shares the watch of w%" PRIu32, joining, first);
	for (size_t i = 0; i < s->receivers.n; i++) {
		struct watch_receiver r = s->receivers.v[i];
		if (r.next_rev < s->next_rev)
			r.next_rev = s->next_rev;
		subscribe(&p->watches, target, r);
	}
	close_watch(w, &p->watches, s);
}

void proxy_relayed(struct world *w, struct actor *a, uint32_t relay, const struct delivery *d)
{
	struct proxy *p = a->state;
	struct shared_watch *s = find(&p->watches, relay);
	struct delivery outside = *d;
	size_t sent = 0;

	if (!s)
		return;
	outside.r.created &= !s->created; /* clients do not see the proxy reconnect */
	outside.r.events = strip_events(p->options.ns, &d->r);
	for (size_t i = 0; i < s->receivers.n; i++)
		sent += pass_on(w, &s->receivers.v[i], outside);
	p->watches.events_in += d->r.nevents;
	p->watches.events_out += sent;
	if (d->r.nevents)
		endpoint_log(w, p->address, ENDPOINT_RELAYED_EVENTS,
			     "events: %zu from S%u, %zu out", d->r.nevents, d->from, sent);
	if (d->refused || d->r.canceled) {
		close_watch(w, &p->watches, s);
		return;
	}
	advance(w, s, &d->r);
	merge(w, p, s);
}

void proxy_watches_copy(struct shared_watches *dst, const struct shared_watches *src)
{
	vec_copy(&dst->all, &src->all);
	for (size_t i = 0; i < src->all.n; i++)
		vec_copy(&dst->all.v[i].receivers, &src->all.v[i].receivers);
	idmap_copy(&dst->places, &src->places);
	idmap_copy(&dst->relays, &src->relays);
}

void proxy_watches_free(struct shared_watches *watches)
{
	for (size_t i = 0; i < watches->all.n; i++)
		vec_free(&watches->all.v[i].receivers);
	vec_free(&watches->all);
	idmap_free(&watches->places);
	idmap_free(&watches->relays);
}
