/* Which of its endpoints a watcher's client connects to. */
#include "sim/cluster/private.h"

struct endpoint_list {
	uint8_t v[MEMBERS_MAX];
	unsigned n;
};

/* The cluster's membership decides, because a learner that has just started does not know that it is one. */
static bool is_no_learner(const struct world *w, unsigned address)
{
	if (address_is_endpoint(address))
		return true;
	const struct member *informed = world_member(w, world_counters_member(w));
	const struct member_info *info =
	    membership_find(&informed->membership, world_member(w, address)->id);

	return !info || !info->is_learner;
}

static bool may_have_leader(const struct world *w, unsigned address)
{
	return client_can_connect(w, address) &&
	       (address_is_endpoint(address) || raft_lead(world_member(w, address)->raft));
}

/* Returns the endpoints that pass the test, or all of them if none does. */
static struct endpoint_list prefer(const struct world *w, struct endpoint_list all,
				   bool (*passes)(const struct world *w, unsigned address))
{
	struct endpoint_list chosen = {};

	for (unsigned i = 0; i < all.n; i++)
		if (passes(w, all.v[i]))
			chosen.v[chosen.n++] = all.v[i];
	return chosen.n ? chosen : all;
}

/* A real client tries its endpoints in turn until one serves the watch.  A learner of etcd 3.6 cancels it
 * instead, and only an informer would try again. */
static struct endpoint_list useful_endpoints(const struct world *w, const struct watch_client *c)
{
	struct endpoint_list list = {.n = c->nasked};
	bool needs_voter =
	    c->informer || !etcd_has(w->cfg.etcd_version, ETCD_LEARNER_REJECTS_AT_ONCE);

	memcpy(list.v, c->asked, sizeof list.v);
	if (list.n > 1 && needs_voter && !w->cfg.simple_joins)
		list = prefer(w, list, is_no_learner);
	if (list.n > 1 && c->informer && c->cancel_reason == ERR_NO_LEADER)
		list = prefer(w, list, may_have_leader);
	return list;
}

static uint8_t choose_listed(const struct world *w, const struct watch_client *c)
{
	struct endpoint_list list = useful_endpoints(w, c);
	unsigned running = client_choose_running(w, list.v, list.n, 0);

	if (running)
		return (uint8_t)running;
	return memchr(list.v, (int)watch_address(c), list.n) ? (uint8_t)watch_address(c)
							     : list.v[0];
}

uint8_t watch_client_choose(const struct world *w, const struct watch_client *c)
{
	if (c->nasked)
		return choose_listed(w, c);
	if (c->confined_to && !watch_is_relay(c)) /* a lock's requests follow the present setting */
		return c->confined_to;
	return (uint8_t)world_default_address(w);
}
