/* Shared keep-alives (etcd: grpcproxy/lease.go).
 *
 * The proxy renews each lease on its own schedule, and a client's keep-alive waits for the next
 * renewal.  It continues until every client has disconnected, or has been silent for a TTL.
 */
#include "sim/endpoints/proxy/private.h"

/* etcd's client library checks this often whether a renewal is overdue. */
enum { POLL_MS = 500 };

static struct renewal *find(const struct shared_renewals *renewals, uint64_t lease)
{
	uint64_t place = idmap_get(&renewals->places, lease);

	return place == IDMAP_NONE ? NULL : &renewals->all.v[place];
}

static void renew(struct world *w, struct proxy *p, struct renewal *r)
{
	struct request req = {.kind = REQ_LEASE_KEEP_ALIVE, .keep_alive.id = r->id};
	struct call_options o = proxy_call_options(p);

	if (!r->stream)
		r->stream = sim_open_lease_stream(w, r->id, &o);
	o.lease_stream = r->stream;
	agenda_remove(&p->renewals.due, (uint64_t)r->id);
	r->call = actor_call(w, endpoint_actor(w, p->address), keep(w->heap, &req, sizeof req), &o);
	p->renewals.sent++;
}

static void stop_renewing(struct world *w, struct shared_renewals *renewals, struct renewal *r)
{
	struct renewal ended = *r;

	*r = renewals->all.v[--renewals->all.n];
	idmap_set(&renewals->places, (uint64_t)r->id, (uint64_t)(r - renewals->all.v));
	idmap_take(&renewals->places, (uint64_t)ended.id);
	agenda_remove(&renewals->due, (uint64_t)ended.id);
	vec_free(&ended.clients);
	sim_call_cancel(w, ended.call);
	sim_close_lease_stream(w, ended.stream);
}

void proxy_renewals_stop(struct world *w, struct proxy *p)
{
	while (p->renewals.all.n)
		stop_renewing(w, &p->renewals, &p->renewals.all.v[0]);
}

/* Removes the client of the connection, and all that have been silent for too long. */
static void drop_clients(struct renewal *r, uint64_t connection, int64_t now_ms)
{
	size_t kept = 0;

	for (size_t i = 0; i < r->clients.n; i++) {
		struct lease_client c = r->clients.v[i];
		if (c.until_ms > now_ms && (!connection || c.connection != connection))
			r->clients.v[kept++] = c;
	}
	r->clients.n = kept;
}

void proxy_keep_alive(struct world *w, struct proxy *p, const struct call *c)
{
	struct shared_renewals *renewals = &p->renewals;
	uint64_t lease = (uint64_t)c->req->keep_alive.id;
	struct renewal *r = find(renewals, lease);

	if (!r) {
		idmap_set(&renewals->places, lease, renewals->all.n);
		vec_push(&renewals->all, (struct renewal){.id = c->req->keep_alive.id});
		r = &renewals->all.v[renewals->all.n - 1];
		renew(w, p, r);
	}
	drop_clients(r, c->connection, w->now_ms);
	vec_push(&r->clients, (struct lease_client){c->connection, c->id, INT64_MAX});
	if (lease != IDMAP_NONE)
		idmap_set(&renewals->leases, c->connection, lease);
	renewals->received++;
}

void proxy_disconnect(struct world *w, void *state, uint64_t connection)
{
	struct shared_renewals *renewals = &((struct proxy *)state)->renewals;
	struct renewal *r = find(renewals, idmap_take(&renewals->leases, connection));

	if (!r)
		return;
	drop_clients(r, connection, w->now_ms);
	if (!r->clients.n)
		stop_renewing(w, renewals, r);
}

void proxy_renew_next(struct world *w, struct actor *a)
{
	struct proxy *p = a->state;
	struct renewal *r = find(&p->renewals, agenda_first(&p->renewals.due).id);

	check_that(r);
	drop_clients(r, 0, w->now_ms);
	if (r->clients.n)
		renew(w, p, r);
	else
		stop_renewing(w, &p->renewals, r);
}

void proxy_renewed(struct world *w, struct proxy *p, const struct call *c)
{
	struct renewal *r = find(&p->renewals, (uint64_t)c->req->keep_alive.id);
	enum error error = c->response->error;
	bool retry = error && error != ERR_LEASE_NOT_FOUND;
	int64_t ttl_ms = error ? 0 : 1000 * c->response->keep_alive.ttl;

	if (!r || r->call != c->id)
		return;
	r->call = 0;
	for (size_t i = 0; i < r->clients.n && !retry; i++) {
		struct lease_client *client = &r->clients.v[i];
		if (client->until_ms != INT64_MAX)
			continue;
		endpoint_respond(w, client->call, c->response);
		client->until_ms = w->now_ms + ttl_ms;
	}
	if (retry || ttl_ms > 0)
		agenda_set(&p->renewals.due, (uint64_t)r->id,
			   w->now_ms + (ttl_ms / 3 / POLL_MS + 1) * POLL_MS);
	else
		stop_renewing(w, &p->renewals, r);
}

void proxy_renewals_copy(struct shared_renewals *dst, const struct shared_renewals *src)
{
	vec_copy(&dst->all, &src->all);
	for (size_t i = 0; i < src->all.n; i++)
		vec_copy(&dst->all.v[i].clients, &src->all.v[i].clients);
	idmap_copy(&dst->places, &src->places);
	idmap_copy(&dst->leases, &src->leases);
	agenda_copy(&dst->due, &src->due);
}

void proxy_renewals_free(struct shared_renewals *renewals)
{
	for (size_t i = 0; i < renewals->all.n; i++)
		vec_free(&renewals->all.v[i].clients);
	vec_free(&renewals->all);
	idmap_free(&renewals->places);
	idmap_free(&renewals->leases);
	agenda_free(&renewals->due);
}
