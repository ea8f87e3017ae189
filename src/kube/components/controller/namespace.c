/* The namespace controller empties a Namespace that is being deleted, its Pods first, and then takes
 * the finalizer `kubernetes` from it (Kubernetes: pkg/controller/namespace).
 */
#include "kube/components/programs.h"
#include "kube/apiserver/apiserver.h"

/* It waits so long before it begins, so that all API servers know, and between its rounds. */
enum { PAUSE_MS = 5000 };

static void sync_namespace(struct sync *s);

/* How many deleted objects of a resource, or with a finalizer, still exist. */
struct tally {
	const char *name;
	int count;
};

/* The topics of the notes that hold a namespace's tallies, as maps by name. */
#define RESOURCES "remaining resources"
#define FINALIZERS "remaining finalizers"

static void count_remaining(struct sync *s, const char *topic, const char *name)
{
	const struct map *tallies = note_get(s->p, topic, s->key);
	const struct tally *old = map_get(tallies, name);
	struct tally tally = {name, old ? old->count + 1 : 1};

	note_set(s->p, topic, s->key,
		 map_put(heap_of(s->p), tallies, name, plane_keep(s->p, &tally, sizeof tally)));
}

static void deleted(struct sync *s, const struct step *step, const struct answer *a)
{
	const struct resource *r = step->request.resource;
	struct bytes group = resource_group(r);

	if (!a->object || a->reply.gone)
		return;
	count_remaining(s, RESOURCES,
			plane_text(s->p, "%s.%.*s", r->plural, (int)group.n, group.p));
	tree_each (finalizer, a->object->tree, "metadata.finalizers")
		count_remaining(s, FINALIZERS, plane_text(s->p, "%s", tree_text(finalizer, "")));
}

static void listed(struct sync *s, const struct step *list, const struct answer *a)
{
	cache_each (o, a->objects, s->key) {
		struct step *step = plan_request(s, KUBE_DELETE, NAMESPACES, o->ns, o->name);
		step->request.resource = list->request.resource;
		step->request.reason = "wants an empty namespace: delete";
		step->accepts = 404;
		step->then = deleted;
	}
}

/* Returns "NAME VERB N resource instances, ..." in the heap, or NULL if the topic has no tally. */
static const char *list_remaining(const struct sync *s, const char *topic, const char *verb)
{
	const struct map *tallies = note_get(s->p, topic, s->key);
	scoped(buf) text = {0};

	for (const struct tally *t = map_after(tallies, ""); t; t = map_after(tallies, t->name))
		buf_printf(&text, "%s%s %s %d resource instances", text.n ? ", " : "", t->name,
			   verb, t->count);
	return text.n ? plane_text(s->p, "%s", text.p) : NULL;
}

/* Plans the namespace's conditions.  A list is NULL if nothing of its kind is reported. */
static void report(struct sync *s, const struct object *ns, const char *resources,
		   const char *finalizers)
{
	enum { CONTENT = 3, CONTENT_FINALIZERS };
	struct condition conditions[] = {
	    {"NamespaceDeletionDiscoveryFailure", "False", "ResourcesDiscovered",
	     "All resources successfully discovered"},
	    {"NamespaceDeletionGroupVersionParsingFailure", "False", "ParsedGroupVersions",
	     "All legacy kube types successfully parsed"},
	    {"NamespaceDeletionContentFailure", "False", "ContentDeleted",
	     "All content successfully deleted, may be waiting on finalization"},
	    [CONTENT] = {"NamespaceContentRemaining", "False", "ContentRemoved",
			 "All content successfully removed"},
	    [CONTENT_FINALIZERS] = {"NamespaceFinalizersRemaining", "False",
				    "ContentHasNoFinalizers",
				    "All content-preserving finalizers finished"},
	};
	cJSON *body = meta_edit(ns);

	if (resources)
		conditions[CONTENT] = (struct condition){
		    conditions[CONTENT].type, "True", "SomeResourcesRemain",
		    plane_text(s->p, "Some resources are remaining: %s", resources)};
	if (finalizers)
		conditions[CONTENT_FINALIZERS] = (struct condition){
		    conditions[CONTENT_FINALIZERS].type, "True", "SomeFinalizersRemain",
		    plane_text(s->p, "Some content in the namespace has finalizers remaining: %s",
			       finalizers)};
	for (size_t i = 0; i < sizeof conditions / sizeof *conditions; i++)
		meta_set_condition(body, conditions[i], now_us(s->p));
	plan_status(s, ns, body);
}

/* True: the round is over, and a later one goes on. */
static bool must_wait(struct sync *s)
{
	if (!note_get(s->p, RESOURCES, s->key))
		return false;
	queue_timer(s->p, sync_namespace, s->key, PAUSE_MS);
	return true;
}

static void finalize(struct sync *s, const struct step *, const struct answer *a)
{
	if (!a->object || !a->object->deleting)
		return;
	report(s, a->object, list_remaining(s, RESOURCES, "has"),
	       list_remaining(s, FINALIZERS, "in"));
	if (must_wait(s))
		return;
	cJSON *body = meta_edit(a->object);

	tree_remove(body, "metadata.resourceVersion");
	meta_drop(body, "spec.finalizers", "", "kubernetes");
	plan_update(s, a->object, KUBE_FINALIZE, body);
}

static void delete_all(struct sync *s, const struct resource *r)
{
	struct step *list = plan_request(s, KUBE_LIST, PODS, s->key, "");

	list->request.resource = r;
	list->then = listed;
}

/* Pods may need the other objects for as long as they run. */
static void delete_the_rest(struct sync *s, const struct step *, const struct answer *a)
{
	if (!a->object || !a->object->deleting)
		return;
	if (must_wait(s)) {
		report(s, a->object, NULL, NULL); /* Kubernetes 1.34 does not report the Pods */
		return;
	}
	for (size_t i = 0; resource_at(i); i++)
		if (resource_at(i)->namespaced && kind_of(resource_at(i)) != PODS)
			delete_all(s, resource_at(i));
	for (const struct resource *const *r = apiserver_custom_resources(s->p->plane); *r; r++)
		if ((*r)->namespaced)
			delete_all(s, *r);
	plan_get(s, a->object)->then = finalize;
}

static void sync_namespace(struct sync *s)
{
	const struct object *ns = map_get(cache_of(s->p, NAMESPACES), s->key);

	if (!ns || !ns->deleting || !tree_find(ns->tree, "spec.finalizers", "", "kubernetes"))
		return;
	note_set(s->p, RESOURCES, s->key, NULL);
	note_set(s->p, FINALIZERS, s->key, NULL);
	delete_all(s, kind_resource(PODS));
	plan_get(s, ns)->then = delete_the_rest;
}

static void changed(struct process *p, const struct object *o, const struct object *, bool gone)
{
	if (o->deleting && !gone)
		queue_add(p, sync_namespace, o->key, PAUSE_MS);
}

const struct program namespace_controller = {
    .name = "namespace-controller",
    .watches = 1 << NAMESPACES,
    .changed = changed,
};
