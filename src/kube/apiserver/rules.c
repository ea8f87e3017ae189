/* What several verbs ask of an object before they write it. */
#include "kube/apiserver/private.h"

#include "kube/strategy/strategy.h"

bool rules_selects(const struct kube_request *r, const struct object *o)
{
	return (!*r->ns || !*o->ns || same(r->ns, o->ns)) && (!*r->name || same(r->name, o->name));
}

void rules_track_fields(const struct process *p, const struct operation *op, cJSON *object)
{
	static const char *const parts[] = {[KUBE_WHOLE] = "",
					    [KUBE_STATUS] = "status",
					    [KUBE_SCALE] = "scale",
					    [KUBE_FINALIZE] = "finalize"};
	const char *manager = op->request->manager, *part = parts[op->request->subresource];

	if (!manager)
		manager = p->plane->processes.v[op->x->client].program->manager;
	if (part && op->kind != MASTER_LEASES)
		strategy_track_fields(object, op->current ? op->current->tree : NULL,
				      manager ? manager : "kube-controller-manager", part,
				      now_us(p));
}

bool rules_accept(struct process *p, struct operation *op, const cJSON *object)
{
	enum kube_subresource part = op->request->subresource;
	scoped(buf) message = {0};
	bool valid = op->kind == MASTER_LEASES || (part != KUBE_WHOLE && part != KUBE_SCALE) ||
		     strategy_validate(object, op->current ? op->current->tree : NULL, &message);

	if (valid)
		op->value = encode_in_storage_version(p, op->request->resource, object);
	else
		respond_status(p, op, 422, "Invalid", plane_text(p, "%s", buf_str(&message)));
	return valid;
}

const char *rules_conflict(const struct process *p, const struct operation *op)
{
	const char *uid = tree_text(op->request->body, "metadata.uid");
	const char *version = tree_text(op->request->body, "metadata.resourceVersion");

	if (*uid && !same(uid, op->current->uid))
		return plane_text(
		    p, "Precondition failed: UID in precondition: %s, UID in object meta: %s", uid,
		    op->current->uid);
	if (*version && !tree_is(op->current->tree, "metadata.resourceVersion", version))
		return "the object has been modified; please apply your changes to the latest "
		       "version and try again";
	if (op->request->subresource != KUBE_BINDING)
		return NULL;
	if (op->current->deleting)
		return plane_text(p, "pod %s is being deleted, cannot be assigned to a host",
				  op->name);
	if (*op->current->node)
		return plane_text(p, "pod %s is already assigned to node \"%s\"", op->name,
				  op->current->node);
	return NULL;
}

bool rules_may_go(const cJSON *object)
{
	return !tree_first(object, "metadata.finalizers") &&
	       !tree_first(object, "spec.finalizers") &&
	       !tree_int(object, "metadata.deletionGracePeriodSeconds");
}
