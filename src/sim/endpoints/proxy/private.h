/* The proxy's watch and lease services, as proxy.c drives them. */
#ifndef PROXY_PRIVATE_H
#define PROXY_PRIVATE_H

#include "sim/endpoints/keep.h"
#include "sim/endpoints/proxy/proxy.h"

/* Returns the options of the proxy's own calls to its members, which have no timeout. */
static inline struct call_options proxy_call_options(const struct proxy *p)
{
	struct call_options o = {.client = address_name(p->address),
				 .nendpoints = p->options.nmembers,
				 .timeout_ms = INT64_MAX};

	memcpy(o.endpoints, p->options.members, sizeof o.endpoints);
	return o;
}

/* watches.c */

/* Opens the proxy's own watches; proxy_watches_stop closes these and all shared ones. */
void proxy_watches_start(struct world *w, struct proxy *p);
void proxy_watches_stop(struct world *w, struct proxy *p);
/* These implement `watch` and `unwatch` of struct endpoint_kind.  `state` is the struct proxy. */
void proxy_watch(struct world *w, void *state, const struct watch_client *c);
void proxy_unwatch(struct world *w, void *state, uint64_t stream);
/* Passes a member's watch response on to the clients that share the watch. */
void proxy_relayed(struct world *w, struct actor *a, uint32_t relay, const struct delivery *d);
/* Gives `dst`, which must be a shallow copy of `src`, its own arrays and maps. */
void proxy_watches_copy(struct shared_watches *dst, const struct shared_watches *src);
void proxy_watches_free(struct shared_watches *watches);

/* renewals.c */

/* Registers a client's keep-alive, which gets the response of the proxy's next renewal of that
 * lease. */
void proxy_keep_alive(struct world *w, struct proxy *p, const struct call *c);
/* Removes a connection's client, and stops renewing its lease if no other client remains. */
void proxy_disconnect(struct world *w, void *state, uint64_t connection);
/* Renews the lease that is due first, or stops renewing it if it has no clients left. */
void proxy_renew_next(struct world *w, struct actor *a);
/* Passes the response to the proxy's own renewal `c` on to the waiting clients, and schedules the
 * next. */
void proxy_renewed(struct world *w, struct proxy *p, const struct call *c);
/* Stops renewing all leases. */
void proxy_renewals_stop(struct world *w, struct proxy *p);
/* Gives `dst`, which must be a shallow copy of `src`, its own arrays, maps and agenda. */
void proxy_renewals_copy(struct shared_renewals *dst, const struct shared_renewals *src);
void proxy_renewals_free(struct shared_renewals *renewals);

#endif
