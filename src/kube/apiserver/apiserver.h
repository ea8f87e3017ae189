/* What kube-apiserver does with a request, and what etcd sees of it (k8s.io/apiserver).  It is the
 * only part of the control plane that talks to etcd.  A process's state is a struct apiserver.
 */
#ifndef APISERVER_APISERVER_H
#define APISERVER_APISERVER_H

#include "kube/apiserver/flags.h"
#include "kube/machinery/plane.h"

/* No more Pods are admitted: the world keeps every version of each. */
enum { PODS_MAX = 3000 };

/* How long a server's key under masterleases/ outlives its last renewal. */
enum { MASTER_LEASE_S = 15 };

struct operation;

/* The watch cache of one kind, fed by one watch of etcd. */
struct cacher {
	const struct map *objects;
	int64_t revision; /* 0: it has not listed yet */
	uint32_t cluster; /* the etcd cluster that its list came from */
	int64_t oldest;	  /* the first revision that a watch may name */
	const struct map *at_oldest;
	struct pvec changes; /* those after `oldest` */
	uint32_t watcher;
	size_t unreadable; /* values that it had to leave out */
};

/* A client's watch. */
struct subscriber {
	const struct exchange *x;
	enum kind kind;
	uint64_t sent;	   /* the position of the next change */
	struct cacher own; /* of a kind without a cache: a watch of etcd for this client alone */
};

struct etcd_call {
	uint64_t id;
	const struct operation *op;
};

/* The lease of etcd that new keys share for a while. */
struct shared_lease {
	int64_t id, until_ms, keys;
	bool asked;
};
enum lease_use { FOR_CORE_EVENTS, FOR_NEW_EVENTS, FOR_MASTER_LEASE, LEASE_USES };

enum { SHARED_GETS = 128 };

struct apiserver {
	struct apiserver_flags flags;
	struct cacher cachers[CACHED_KINDS];
	uint32_t compactions; /* the watcher of compact_rev_key */
	int64_t compacted;    /* what that key says */
	struct shared_lease leases[LEASE_USES];
	const struct object *last_decoded[OTHER_KIND + 1]; /* a new object shares memory with it */
	const struct request *gets[SHARED_GETS];	   /* by the hash of their key */
	VEC(struct subscriber) subscribers;
	VEC(struct etcd_call) calls;
	VEC(const struct operation *) need_lease;
};

/* For its struct program. */
void apiserver_start(struct process *p);
void apiserver_stop(struct process *p);
void apiserver_serve(struct process *p, const struct exchange *x);
void apiserver_copy(void *state);
void apiserver_release(void *state);

/* News from etcd; a server ignores what is not its own. */
void apiserver_answered(struct process *p, const struct call *c);
void apiserver_notified(struct process *p, const struct watch_note *n);

void apiserver_count_watches(const struct process *p, size_t *served, size_t *of_etcd);
/* Have all its caches listed? */
bool apiserver_is_ready(const struct process *p);

/* Discovery: the served versions of all custom resources, NULL-terminated, in the heap. */
const struct resource *const *apiserver_custom_resources(struct plane *plane);

#endif
