/* A request to a Kubernetes API server, and its reply.
 *
 * Replies and the trees in them live in the world's heap and never change, so a job may keep
 * pointers to them.  Never free them; tree_copy gives a tree to change.
 */
#ifndef MACHINERY_REQUEST_H
#define MACHINERY_REQUEST_H

#include "base/heap.h"
#include "kube/machinery/storage_error.h"
#include "kube/object/resource.h"
#include "kube/object/tree.h"

enum kube_verb {
	KUBE_GET,
	KUBE_LIST,
	KUBE_CREATE,
	KUBE_UPDATE,
	KUBE_PATCH,
	KUBE_DELETE,
	KUBE_WATCH,
	KUBE_HEALTH /* GET /readyz/etcd; the resource is ignored */
};
enum kube_subresource { KUBE_WHOLE, KUBE_STATUS, KUBE_SCALE, KUBE_BINDING, KUBE_FINALIZE };
enum kube_propagation { KUBE_BACKGROUND, KUBE_FOREGROUND, KUBE_ORPHAN };

struct kube_request {
	enum kube_verb verb;
	const struct resource *resource;
	enum kube_subresource subresource;
	const char *ns;	  /* NULL or "": all namespaces, or the resource has none */
	const char *name; /* a create takes it from the body; a list or watch of one object */
	/* Create and update: the object.  Patch: a strategic merge patch, also for KUBE_SCALE.  A
	 * resourceVersion or uid in its metadata is a precondition, also of a delete. */
	const cJSON *body;
	bool is_json_merge;  /* the patch is a JSON merge patch, which replaces every list */
	const char *writer;  /* who asks, for `show writes`; NULL: kubectl */
	const char *manager; /* for managedFields: kubectl-create; NULL: the writer */
	const char *reason; /* of a controller's write, for the screen: "wants 3, sees 2: create" */
	bool dry_run;
	bool from_cache; /* get and list: any version that is not older than `revision` */
	/* Watch: the changes after it.  A list that is not from_cache: exactly this one; 0: the newest. */
	int64_t revision;
	int64_t limit;		    /* of a list's items; 0: none */
	const char *continue_token; /* from the page before; NULL or "": this is the first */
	enum kube_propagation propagation;
	bool has_grace;
	int64_t grace_s;
	int64_t timeout_ms; /* 0: a minute; a watch has no limit */
	int64_t
	    bookmark_ms; /* watch: the cluster time at which to respond without changes; 0: never */
	unsigned server; /* from 1; 0: the first that runs, as behind a load balancer */
};

/* In place of an HTTP status: no server listens; it died with the request; the time is over;
 * the server has reset the stream at its own timeout; it has ended a watch without an error. */
enum {
	KUBE_REFUSED = -1,
	KUBE_BROKEN = -2,
	KUBE_TIMED_OUT = -3,
	KUBE_RESET = -4,
	KUBE_CLOSED = -5
};

enum kube_change { KUBE_ADDED, KUBE_MODIFIED, KUBE_DELETED };

struct kube_item {
	const cJSON *object;
	enum kube_change change; /* in a watch */
	const cJSON *before;	 /* of a modified object */
};

/* A watch is answered once, as soon as there are changes; its client asks again from `revision`. */
struct kube_reply {
	int code; /* 200, 201, 404 ... */
	enum kube_storage_error storage;
	const char *reason, *message;  /* of a failure: "NotFound", `pods "x" not found`; else "" */
	const cJSON *object;	       /* of a delete: its last state */
	bool gone;		       /* the request has removed the key */
	const struct kube_item *items; /* list: in the order of keys; watch: of revisions */
	size_t nitems;
	int64_t revision;	    /* of the object or the list, or up to which a watch has come */
	const char *continue_token; /* of a list with more pages, and of its 410; else NULL */
	int64_t remaining;	    /* items behind this page */
};

static inline bool kube_ok(const struct kube_reply *r)
{
	return r->code == 200 || r->code == 201;
}

/* A copy of a tree in a heap.  It shares what is equal with `like`, an earlier such copy or NULL. */
const cJSON *kube_keep(struct heap *h, const cJSON *tree, const cJSON *like);

#endif
