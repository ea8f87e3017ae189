/* The namespace controller empties a Namespace that is being deleted, object by object, and then takes
 * the finalizer `kubernetes` from it (Kubernetes: pkg/controller/namespace).
 */
#include "kube/programs.h"

/* It waits so long before it begins, so that all API servers know, and between its rounds. */
enum { PAUSE_MS = 5000 };

static void sync_namespace(struct sync *s);

static void deleted(struct sync *s, const struct step *step, const struct answer *a)
{
	(void)step;
	if (a->object && !a->reply.gone)
		note_set_number(s->p, "content remains", s->key, true);
}

static void listed(struct sync *s, const struct step *list, const struct answer *a)
{
	cache_each (o, a->objects, "") {
		struct step *step = plan_request(s, KUBE_DELETE, NAMESPACES, o->ns, o->name);
		step->request.resource = list->request.resource;
		step->accepts = 404;
		step->then = deleted;
	}
}

static void finalize(struct sync *s, const struct step *step, const struct answer *a)
{
	(void)step;
	if (note_number(s->p, "content remains", s->key)) {
		queue_timer(s->p, sync_namespace, s->key, PAUSE_MS);
	} else if (a->object && a->object->deleting) {
		cJSON *body = meta_edit(a->object);
		meta_drop(body, "spec.finalizers", "", "kubernetes");
		plan_update(s, a->object, KUBE_FINALIZE, body);
	}
}

static void sync_namespace(struct sync *s)
{
	const struct object *ns = map_get(cache_of(s->p, NAMESPACES), s->key);

	if (!ns || !ns->deleting || !tree_find(ns->tree, "spec.finalizers", "", "kubernetes"))
		return;
	note_set_number(s->p, "content remains", s->key, false);
	for (size_t i = 0; resource_at(i); i++) {
		if (!resource_at(i)->namespaced)
			continue;
		struct step *list = plan_request(s, KUBE_LIST, NAMESPACES, ns->name, "");
		list->request.resource = resource_at(i);
		list->then = listed;
	}
	plan_get(s, ns)->then = finalize;
}

static void changed(struct process *p, const struct object *o, const struct object *old, bool gone)
{
	(void)old;
	if (o->deleting && !gone)
		queue_add(p, sync_namespace, o->key, PAUSE_MS);
}

const struct program namespace_controller = {
    .name = "namespace-controller",
    .watches = 1 << NAMESPACES,
    .changed = changed,
};
