#include "sim/cluster/client/endpoint.h"

#include "sim/cluster/private.h"

const struct endpoint *endpoint_at(const struct world *w, unsigned address)
{
	if (!address_is_endpoint(address))
		return NULL;
	const struct endpoint *e = &w->endpoints[address - ADDRESS_FIRST_ENDPOINT];

	return e->kind ? e : NULL;
}

void *endpoint_state(const struct world *w, unsigned address)
{
	const struct endpoint *e = endpoint_at(w, address);

	return e ? w->actors.v[e->actor - 1].state : NULL;
}

struct actor *endpoint_actor(struct world *w, unsigned address)
{
	return &w->actors.v[w->endpoints[address - ADDRESS_FIRST_ENDPOINT].actor - 1];
}

bool endpoint_is_up(const struct world *w, unsigned address)
{
	const struct endpoint *e = endpoint_at(w, address);

	return e && e->up;
}

unsigned endpoint_named(const struct world *w, struct bytes name)
{
	unsigned address = address_of_endpoint(name);

	return endpoint_at(w, address) ? address : 0;
}

const struct world *endpoint_backend(const struct world *w, unsigned address)
{
	const struct endpoint *e = endpoint_at(w, address);

	return e && e->kind->backend ? e->kind->backend(endpoint_state(w, address)) : w;
}

const struct endpoint_kind *endpoint_real(const struct world *w)
{
	return w->endpoints[ADDRESS_REAL - ADDRESS_FIRST_ENDPOINT].kind;
}

/* ---- to the endpoint ---- */

/* An endpoint that is down has no handlers. */
static const struct endpoint_kind *handlers(const struct world *w, unsigned address)
{
	static const struct endpoint_kind none;

	return endpoint_is_up(w, address) ? endpoint_at(w, address)->kind : &none;
}

void endpoint_request_arrives(struct world *w, uint64_t call)
{
	struct call *c = client_call(w, call);

	if (!c || c->state != CALL_OPEN || !c->under_way || !handlers(w, c->endpoint)->request)
		return;
	const struct world *backend = endpoint_backend(w, c->endpoint);

	c->under_way = false;
	c->arrived = true;
	c->rev_before = world_member(backend, world_counters_member(backend))->store.current_rev;
	observe_request(w, c, 0);
	struct call stable = *c; /* the endpoint's own calls move w->calls */
	handlers(w, c->endpoint)->request(w, endpoint_state(w, c->endpoint), &stable);
}

void endpoint_watch_arrives(struct world *w, uint64_t stream)
{
	const struct watch_client *c = watch_client_of_stream(w, stream);

	if (!c || !handlers(w, c->endpoint)->watch)
		return;
	struct watch_client stable = *c; /* the endpoint's own watches move w->relays */
	handlers(w, c->endpoint)->watch(w, endpoint_state(w, c->endpoint), &stable);
}

void endpoint_cancel(struct world *w, const struct call *c)
{
	if (handlers(w, c->endpoint)->cancel)
		handlers(w, c->endpoint)->cancel(w, endpoint_state(w, c->endpoint), c);
}

void endpoint_unwatch(struct world *w, const struct watch_client *c)
{
	if (handlers(w, c->endpoint)->unwatch)
		handlers(w, c->endpoint)->unwatch(w, endpoint_state(w, c->endpoint), c->stream);
}

void endpoint_request_progress(struct world *w, const struct watch_client *c)
{
	if (handlers(w, c->endpoint)->request_progress)
		handlers(w, c->endpoint)
		    ->request_progress(w, endpoint_state(w, c->endpoint), c->stream);
}

void sim_disconnect(struct world *w, uint64_t connection)
{
	for (unsigned address = ADDRESS_FIRST_ENDPOINT; address < ADDRESS_END; address++)
		if (handlers(w, address)->disconnect)
			handlers(w, address)->disconnect(w, endpoint_state(w, address), connection);
}

void endpoint_run_wake(struct world *w, unsigned address)
{
	if (handlers(w, address)->wake)
		handlers(w, address)->wake(w, endpoint_state(w, address));
}

/* ---- from the endpoint ---- */

void endpoint_forwarded(struct world *w, uint64_t call, uint64_t as)
{
	client_call(w, call)->forwarded = as;
}

void endpoint_respond(struct world *w, uint64_t call, const struct response *r)
{
	struct call *c = client_call(w, call);

	if (!c || c->state != CALL_OPEN)
		return;
	struct reply *reply = heap_alloc(w->heap, sizeof *reply);

	*reply = (struct reply){.call = call, .response = r};
	c->replied = true;
	sim_queue(w, (struct work){.kind = WORK_REPLY, .reply = reply, .due_ms = w->now_ms});
}

void endpoint_send(struct world *w, uint64_t stream, struct delivery d)
{
	struct delivery *sent = heap_alloc(w->heap, sizeof *sent);

	*sent = (struct delivery){.r = d.r, .refused = d.refused};
	sent->r.watcher = stream;
	sim_queue(w, (struct work){.kind = WORK_EVENT, .delivery = sent, .due_ms = w->now_ms});
}

void endpoint_wake(struct world *w, unsigned address)
{
	sim_cause_at(w, WORK_SYNC, 0, address, w->now_ms);
}

void endpoint_log(struct world *w, unsigned address, enum endpoint_news news, const char *format,
		  ...)
{
	scoped(buf) line = {0};
	va_list ap;

	if (!trace_wants(w->trace, TRACE_STORY))
		return;
	va_start(ap, format);
	buf_vprintf(&line, format, ap);
	va_end(ap);
	trace_add(w->trace, &(struct trace_record){.kind = TRACE_LOG,
						   .level = TRACE_STORY,
						   .endpoint_news = news,
						   .endpoint = (uint8_t)address,
						   .log_line = heap_dup(w->heap, line.p, line.n)});
}

void endpoint_wrote(struct world *w, uint64_t call, const struct request *req)
{
	struct proposal write = {.req = req, .call = call};

	actors_applied(w, world_member(w, 1), &(struct entry){.payload = &write});
}
