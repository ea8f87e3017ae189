/* `etcd grpc-proxy`: an endpoint that forwards requests to the members, caches reads, and shares
 * watches and keep-alives between its clients (etcd: server/proxy/grpcproxy). */
#ifndef PROXY_PROXY_H
#define PROXY_PROXY_H

#include "sim/cluster/client/endpoint.h"
#include "sim/endpoints/proxy/cache.h"
#include "sim/endpoints/proxy/namespace.h"

/* The watch service and the lease service each watch a key that never changes. */
enum { PROXY_OWN_WATCHES = 2 };

struct proxy_options {
	struct key_namespace ns;
	uint8_t members[MEMBERS_MAX], nmembers; /* its backends; none: the default endpoint */
};

struct watch_receiver {
	uint32_t watcher;
	uint64_t stream;
	int64_t next_rev; /* the client has all events below this revision */
};

/* One watch at a member, and the clients' watchers that it feeds. */
struct shared_watch {
	uint32_t relay;
	struct key_range range; /* without the namespace */
	int64_t next_rev;
	bool created, caught_up;
	VEC(struct watch_receiver) receivers;
};

struct shared_watches {
	VEC(struct shared_watch) all;
	struct idmap places;	  /* relay to its index in `all` */
	struct idmap relays;	  /* a client's stream to its relay */
	struct range_tree by_key; /* first key to relays */
	uint32_t own[PROXY_OWN_WATCHES];
	uint64_t events_in, events_out;
};

struct lease_client {
	uint64_t connection;
	uint64_t call; /* its latest keep-alive */
	int64_t
	    until_ms; /* the proxy renews for it until then; INT64_MAX: the call is unanswered */
};

struct renewal {
	int64_t id;
	uint32_t stream; /* its lease stream to a member */
	uint64_t call;	 /* on that stream; 0: none is in flight */
	VEC(struct lease_client) clients;
};

struct shared_renewals {
	VEC(struct renewal) all;
	struct idmap places; /* lease id to its index in `all` */
	struct idmap leases; /* connection to lease id */
	struct agenda due;   /* lease ids by their next renewal */
	uint64_t received, sent;
};

struct proxy {
	uint8_t address;
	struct proxy_options options;
	struct range_cache cache;
	struct shared_watches watches;
	struct shared_renewals renewals;
	struct idmap downstream; /* the ID of a forwarded call to that of the client's call */
};

/* Starts the next proxy and returns its address; 0 if all are in use. */
unsigned proxy_start(struct world *w, const struct proxy_options *o);
/* Returns the proxy at the address, or NULL if none was started there. */
const struct proxy *proxy_at(const struct world *w, unsigned address);
/* Returns the namespace of any address; its prefix is empty if it has none. */
struct key_namespace proxy_namespace(const struct world *w, unsigned address);
/* Returns the watch at a member from which a proxy feeds this one; NULL if no proxy does. */
const struct watch_client *proxy_upstream(const struct world *w, const struct watch_client *c);
/* Returns true if the cache entry differs from the cluster's current data.  This is for display:
 * the proxy itself cannot know. */
bool proxy_is_stale(const struct world *w, const struct proxy *p, struct cached_range entry);

#endif
