/* What the screen and `show` may know of the control plane.  All of it reads a const world and works
 * without `kube on`; texts are constant or live in the world's heap.
 */
#ifndef KUBE_VIEW_H
#define KUBE_VIEW_H

#include "kube/components/api.h"
#include "kube/machinery/condition.h"

/* What a cluster writes while nobody wants anything of it, and a screen can fold. */
enum kube_noise { KUBE_NO_NOISE, KUBE_HEARTBEAT, KUBE_ELECTION, KUBE_EVENT };
enum kube_noise kube_noise_of_key(struct bytes key);
/* Of a request that an API server makes.  (The client of such a call is the writer behind it.) */
enum kube_noise kube_noise_of_request(const struct request *req);

/* Who has asked an API server for the write that made this row: "kubectl", "kubelet node-1".  NULL:
 * nobody has; etcdctl wrote it, or a lease ran out. */
const char *kube_writer(const struct world *w, const struct row *row);
/* For whom an API server has sent the entry; NULL: none has. */
const char *kube_sender(const struct world *w, const struct entry *e);

/* Why a controller made the revision: "wants 3, sees 2: create".  NULL: no reason is known. */
const char *kube_reason(const struct world *w, int64_t revision);

/* Whether only the kubelets are simulated, for a real control plane. */
bool kube_has_only_kubelets(const struct world *w);
/* Returns true if etcd has a key from `first` up to, but not including, `end`; or `first`, if `end` is "". */
bool kube_has_keys(const struct world *w, const char *first, const char *end);

/* A cache that was filled before etcd went back to earlier revisions. */
struct kube_stale_cache {
	const char *owner, *plural; /* "apiserver-1", "pods" */
	const char *process;	    /* whose restart reloads it: the owner, or its manager */
	bool is_of_restore;	    /* otherwise --force-new-cluster or wiped disks lost the data */
	int64_t revision, store_revision;
};
/* Returns the words that follow "from before". */
static inline const char *kube_stale_since(const struct kube_stale_cache *c)
{
	return c->is_of_restore ? "a restore" : "etcd lost data";
}
/* Finds such a cache, preferably of an API server.  Returns false if there is none. */
bool kube_find_stale_cache(const struct world *w, struct kube_stale_cache *out);
/* Appends advisory notes that name it and the fix, if there is such a cache. */
void kube_put_stale_cache_note(struct buf *out, const struct world *w);

/* The watch caches of one kind of object. */
struct kube_cache_view {
	const char *kind, *folder; /* "Pod", "pods" */
	uint32_t watcher;	   /* the etcd watch that feeds the cache */
	int64_t oldest;		   /* the first revision that an API watch may start from */
	size_t watches;		   /* API watches that the cache serves */
};
/* Cache i, from 0, of the API servers that run; false after the last. */
bool kube_cache_at(const struct world *w, size_t i, struct kube_cache_view *out);

/* A writer's name as `kill` takes it: "scheduler-1" for "kube-scheduler-1 (leader election)". */
struct bytes kube_short_name(const char *writer);
/* The kind of object that a key holds, such as "Pod"; NULL if it is not a built-in kind. */
const char *kube_kind_of_key(struct bytes key);

/* All about a revision (kube/machinery/audit.h), also a compacted one; NULL: it is not known. */
const struct audit_write *kube_write_at(const struct world *w, int64_t revision);
/* The first that is; INT64_MAX: none is. */
int64_t kube_first_write(const struct world *w);

struct kube_actor_view {
	const char *name; /* as `kill` takes it: scheduler-1 */
	enum kube_condition condition;
	bool is_controller; /* a part of the controller manager */
	bool is_api_server, is_kubelet, is_scheduler;
	bool leaving;	    /* after kill --term */
	bool elects, leads; /* it runs for a Lease; it believes that it holds it */
	size_t watches_served, watches_of_etcd; /* of an API server */
	const char *exit;			/* why it has ended by itself; NULL: it has not */
};
/* Actor i, from 0; false behind the last. */
bool kube_actor_at(const struct world *w, size_t i, struct kube_actor_view *out);

enum kube_sandbox_state { KUBE_STARTING, KUBE_RUNNING, KUBE_STOPPING, KUBE_STOPPED };

/* The containers of one Pod on a machine, whatever etcd says of them. */
struct kube_sandbox {
	const char *pod, *uid;
	const char *key;   /* "NS/POD" */
	const char *image; /* of the first container */
	enum kube_sandbox_state state;
	int64_t restarts;
	unsigned address;	      /* the last byte of its IP */
	int64_t started_ms, until_ms; /* until_ms: when starting or stopping is over */
};

struct kube_node_view {
	const char *name;
	bool powered;
	enum kube_condition kubelet;
	const struct kube_sandbox *sandboxes; /* good until the world changes */
	size_t nsandboxes;
};
/* Machine i, from 0; false behind the last. */
bool kube_node_at(const struct world *w, size_t i, struct kube_node_view *out);

#endif
