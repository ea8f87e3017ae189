#include "modes/connect/observe/leases.h"

enum { ROUND_MS = 5000, MANY_LEASES = 1000, MANY_LEASES_LIST_MS = 60000 };
static const int64_t TTL_MAX_S = 9000000000; /* etcd's MaxLeaseTTL */

static bool is_listed(const int64_t *ids, size_t n, int64_t id)
{
	while (n && ids[n - 1] != id)
		n--;
	return n > 0;
}

/* Leases that are shown stay in their order. */
static void take_list(struct observation *o, const int64_t *ids, size_t n)
{
	int64_t kept_ids[OBSERVED_LEASES] = {0};
	size_t kept = 0;

	for (size_t i = 0; i < o->nleases; i++) {
		if (is_listed(ids, n, o->leases[i].id)) {
			kept_ids[kept] = o->leases[i].id;
			o->leases[kept++] = o->leases[i];
		}
	}
	o->nleases = kept;
	for (size_t i = 0; i < n && o->nleases < OBSERVED_LEASES; i++)
		if (!is_listed(kept_ids, kept, ids[i]))
			o->leases[o->nleases++] = (struct observed_lease){.id = ids[i]};
	o->total_leases = n;
}

/* etcd rounds a TTL down, so a second more than predicted is no renewal. */
static void take_ttl(struct observed_lease *lease, const struct response *r, int64_t now_ms)
{
	bool known = !r->error && r->time_to_live.ttl >= 0 && r->time_to_live.ttl <= TTL_MAX_S;
	int64_t left_s = known ? r->time_to_live.ttl : -1;

	lease->renewed = known && lease->granted_s &&
			 left_s > lease->left_s - (now_ms - lease->polled_ms) / 1000 + 1;
	if (known || r->error)
		lease->granted_s = known ? r->time_to_live.granted_ttl : 0;
	lease->left_s = left_s;
	lease->polled_ms = now_ms;
}

/* TimeToLive could name the keys, but without a limit. */
static void find_keys(struct observation *o)
{
	for (size_t i = 0; i < o->nleases; i++) {
		o->leases[i].key = (struct bytes){0};
		o->leases[i].nkeys = 0;
	}
	for (uint64_t at = 0; o->nleases && at < mvcc_row_count(&o->store); at++) {
		const struct row *row = mvcc_row(&o->store, at);
		for (size_t i = 0; row_lease(row) && i < o->nleases; i++)
			if (row_lease(row) == o->leases[i].id &&
			    mvcc_get(&o->store, row_key(row), 0) == row && !o->leases[i].nkeys++)
				o->leases[i].key = row_key(row);
	}
}

static void take_response(struct lease_poll *p, struct observation *o, const struct response *r)
{
	if (r->kind == REQ_LEASE_LEASES) {
		o->leases_known = !r->error;
		take_list(o, r->leases.ids, r->error ? 0 : r->leases.n);
		p->list_ms = o->total_leases > MANY_LEASES ? o->now_ms + MANY_LEASES_LIST_MS : 0;
		return;
	}
	take_ttl(&o->leases[p->next++], r, o->now_ms);
	if (p->next == o->nleases)
		find_keys(o);
}

static void start_call(struct lease_poll *p, struct request request)
{
	p->request = request;
	p->call = (struct remote_call){.request = &p->request, .timeout_ms = ROUND_MS};
}

void lease_poll_turn(struct lease_poll *p, struct remote *r, struct observation *o)
{
	const struct response *response = remote_call_poll(r, &p->call);

	if (response)
		take_response(p, o, response);
	if (p->listed_revision != o->listed_revision)
		find_keys(o);
	p->listed_revision = o->listed_revision;
	if (p->call.request)
		return;
	if (p->next < o->nleases) {
		start_call(p, (struct request){.kind = REQ_LEASE_TIME_TO_LIVE,
					       .time_to_live.id = o->leases[p->next].id});
	} else if (r->now_ms >= p->round_ms) {
		p->round_ms = r->now_ms + ROUND_MS;
		p->next = 0;
		if (r->now_ms >= p->list_ms)
			start_call(p, (struct request){.kind = REQ_LEASE_LEASES});
	}
}
