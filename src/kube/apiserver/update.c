/* Update, patch, status and binding (etcd3/store.go: GuaranteedUpdate).
 *
 * The server applies the change to the version in its cache and lets etcd compare the revision.  If
 * the compare fails, the same transaction brings the newer version, and the server tries again; the
 * client never hears of that.  An answer without a write (409, 404, nothing to change) is given only
 * after etcd has confirmed the version.
 */
#include "kube/apiserver/private.h"

#include "kube/object/object.h"
#include "kube/strategy/strategy.h"

static cJSON *bind_pod(const struct process *p, const struct operation *op)
{
	cJSON *pod = tree_copy(op->current->tree, "");

	tree_set_text(pod, "spec.nodeName", tree_text(op->request->body, "target.name"));
	tree_remove(meta_set_condition(pod,
				       (struct condition){.type = "PodScheduled", .status = "True"},
				       now_us(p)),
		    "observedGeneration");
	return pod;
}

/* What the client asks the object to be, as far as the subresource lets it decide. */
static cJSON *asked_for(struct process *p, const struct operation *op)
{
	static const char *const servers_own[] = {"apiVersion",
						  "kind",
						  "metadata.name",
						  "metadata.namespace",
						  "metadata.uid",
						  "metadata.creationTimestamp",
						  "metadata.generation",
						  "metadata.deletionTimestamp",
						  "metadata.deletionGracePeriodSeconds",
						  "metadata.managedFields",
						  "metadata.resourceVersion"};
	const struct kube_request *r = op->request;
	const cJSON *old = op->current->tree;
	cJSON *object = r->verb == KUBE_PATCH ? meta_edit(op->current) : tree_copy(r->body, "");

	if (r->verb == KUBE_PATCH)
		(r->is_json_merge ? strategy_merge : strategy_patch)(object, r->body);
	for (size_t i = 0; i < sizeof servers_own / sizeof *servers_own; i++)
		meta_take(object, old, servers_own[i]);
	if (!custom_has_plain_status(p, r->resource))
		meta_take(object, old, r->subresource == KUBE_STATUS ? "spec" : "status");
	if (op->kind == NAMESPACES && r->subresource != KUBE_FINALIZE)
		meta_take(object, old, "spec");
	if (resource_is_definition(r->resource))
		custom_establish(p, object);
	strategy_default(object);
	return object;
}

/* Any field of a custom resource can describe its desired state. */
static bool differs_beyond_metadata(const cJSON *old, const cJSON *object)
{
	cJSON *copy = tree_copy(object, "");

	meta_take(copy, old, "metadata");
	bool differs = !tree_equal(copy, old);

	cJSON_Delete(copy);
	return differs;
}

/* The generation counts the changes that a controller has to act on. */
static bool is_new_generation(const struct operation *op, const cJSON *object)
{
	const cJSON *old = op->current->tree;

	if (op->request->subresource == KUBE_STATUS || !tree_int(old, "metadata.generation"))
		return false;
	if (resource_is_custom(op->request->resource))
		return differs_beyond_metadata(old, object);
	if (op->kind == ENDPOINT_SLICES)
		return meta_differ(old, object, "endpoints") || meta_differ(old, object, "ports") ||
		       meta_differ(old, object, "metadata.labels");
	return op->kind == MASTER_LEASES || meta_differ(old, object, "spec") ||
	       (op->kind == DEPLOYMENTS && meta_differ(old, object, "metadata.annotations"));
}

static cJSON *updated(struct process *p, const struct operation *op)
{
	if (op->request->subresource == KUBE_BINDING)
		return bind_pod(p, op);
	cJSON *object = asked_for(p, op);

	/* People may write an empty field where the stored object has none. */
	cJSON *normal = op->x->client ? NULL : object_normalized(object);

	if (normal) {
		cJSON_Delete(object);
		object = normal;
		meta_take(object, op->current->tree, "metadata.resourceVersion");
	}
	if (is_new_generation(op, object))
		tree_set_int(object, "metadata.generation",
			     tree_int(object, "metadata.generation") + 1);
	return object;
}

static void attempt(struct process *p, struct operation *op);

static void stored(struct process *p, struct operation *op)
{
	if (!op->response->txn.succeeded) {
		attempt(p, op);
		return;
	}
	if (op->old_address)
		service_release(p, op->old_address);
	respond_object(p, op, op->request->subresource == KUBE_BINDING ? 201 : 200, op->current);
}

static void put(struct process *p, struct operation *op)
{
	etcd_put(p, op, stored);
}

static void store(struct process *p, struct operation *op, const cJSON *object)
{
	bool goes = op->current->deleting && rules_may_go(object);
	bool unchanged = codec_is_stored(p, op);

	if (op->kind == SERVICES) {
		const char *before = service_address(p, op->current->tree);
		const char *after = service_address(p, object);

		op->address = before ? NULL : after;
		op->old_address = after ? NULL : before;
	}
	if ((goes || unchanged) && !op->confirmed)
		etcd_get(p, op, attempt);
	else if (op->request->dry_run)
		respond_object(p, op, 200, codec_written(p, op, op->current->revision));
	else if (goes) /* the last finalizer is removed */
		delete_key(p, op);
	else if (unchanged)
		respond_object(p, op, 200, op->current);
	else if (op->address) /* it was of the type ExternalName */
		service_allocate(p, op, put);
	else
		put(p, op);
}

static void apply(struct process *p, struct operation *op)
{
	cJSON *object = updated(p, op);

	if (op->kind != SERVICES || service_complete(p, op, object)) {
		rules_track_fields(p, op, object);
		if (rules_accept(p, op, object))
			store(p, op, object);
	}
	cJSON_Delete(object);
}

static void attempt(struct process *p, struct operation *op)
{
	const char *conflict = op->current ? rules_conflict(p, op) : NULL;

	if (op->current && !conflict)
		apply(p, op);
	else if (!op->confirmed)
		etcd_get(p, op, attempt);
	else if (conflict)
		respond_conflict(p, op, conflict);
	else if (op->kind != MASTER_LEASES)
		respond_not_found(p, op);
	else if (rules_accept(p, op, op->request->body))
		etcd_put(p, op, stored);
}

void serve_update(struct process *p, struct operation *op)
{
	op->current = codec_cached(p, op->request->resource, bytes_of(op->key));
	attempt(p, op);
}
