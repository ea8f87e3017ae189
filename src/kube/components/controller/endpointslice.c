/* The EndpointSlice controller lists a Service's Pods in slices of 100 at most, so that a change of
 * one Pod writes one slice.  A Pod stays in its slice, also while it terminates (k8s.io/endpointslice).
 */
#include "kube/components/controller/backends.h"
#include "kube/machinery/owner.h"

enum { SLICE_SIZE = 100, RETRY_MS = 10000 };

struct backend {
	struct bytes name;
	const struct object *pod;
	cJSON *ports;
	bool placed;
};

struct slicing {
	const struct object *service;
	VEC(struct backend) backends; /* by name */
	size_t unplaced;
};

static void place(struct slicing *c, cJSON *slice, struct backend *b)
{
	int size = tree_count(slice, "endpoints");

	if (b->placed || size >= SLICE_SIZE ||
	    (size && !tree_equal(tree_get(slice, "ports"), b->ports)))
		return;
	cJSON *endpoint = tree_append(slice, "endpoints", backends_target(b->pod));

	if (!size)
		tree_set(slice, "ports", tree_copy(b->ports, ""));
	tree_append(endpoint, "addresses", tree_copy(b->pod->tree, "status.podIP"));
	tree_set_bool(endpoint, "conditions.ready",
		      (b->pod->ready && !b->pod->deleting) ||
			  tree_bool(c->service->tree, "spec.publishNotReadyAddresses"));
	tree_set_bool(endpoint, "conditions.serving", b->pod->ready);
	tree_set_bool(endpoint, "conditions.terminating", b->pod->deleting);
	b->placed = true;
	c->unplaced--;
}

/* The slice with those of its Pods that still belong in it. */
static cJSON *refreshed(struct slicing *c, const struct object *old)
{
	cJSON *slice = meta_edit(old);

	tree_remove(slice, "endpoints");
	tree_remove(slice, "ports");
	tree_each (endpoint, old->tree, "endpoints") {
		struct bytes name = bytes_of(tree_text(endpoint, "targetRef.name"));
		size_t i = bytes_place(c->backends.v, c->backends.n, sizeof *c->backends.v, name);
		if (i < c->backends.n && bytes_eq(c->backends.v[i].name, name))
			place(c, slice, &c->backends.v[i]);
	}
	return slice;
}

static void fill(struct slicing *c, cJSON *slice)
{
	for (size_t i = 0; i < c->backends.n && c->unplaced; i++)
		place(c, slice, &c->backends.v[i]);
	backends_label(slice, c->service);
	with_texts(slice, "metadata.labels[kubernetes.io/service-name]", c->service->name,
		   "metadata.labels[endpointslice.kubernetes.io/managed-by]",
		   "endpointslice-controller.k8s.io");
}

static void create_slice(struct sync *s, struct slicing *c)
{
	cJSON *slice =
	    with_texts(meta_new(ENDPOINT_SLICES, c->service->ns, ""), "addressType", "IPv4");

	tree_set_textf(slice, "metadata.generateName", "%s-", c->service->name);
	tree_append(slice, "metadata.ownerReferences", meta_reference(c->service, true));
	fill(c, slice);
	backends_stamp(s, slice, c->service);
	s->reason = "wants a slice, sees too few: create";
	plan_create(s, ENDPOINT_SLICES, slice)->then = sync_expect;
}

/* A Service without Pods keeps one empty slice. */
static void write_slice(struct sync *s, struct slicing *c, cJSON *slice, bool is_first)
{
	const struct object *old = cache_get(cache_of(s->p, ENDPOINT_SLICES), c->service->ns,
					     tree_text(slice, "metadata.name"));

	if (!old) {
		cJSON_Delete(slice);
		return;
	}
	fill(c, slice);
	if (!tree_first(slice, "endpoints") && (c->backends.n || !is_first)) {
		s->reason = "sees an empty slice: delete";
		plan_delete(s, old)->then = sync_expect;
	} else if (meta_differ(slice, old->tree, "endpoints") ||
		   meta_differ(slice, old->tree, "ports") ||
		   meta_differ(slice, old->tree, "metadata.labels")) {
		backends_stamp(s, slice, c->service);
		s->reason = "wants current Pods, sees old: update";
		plan_update(s, old, KUBE_WHOLE, slice)->then = sync_expect;
		return;
	}
	cJSON_Delete(slice);
}

static void sync_slices(struct sync *s);

/* A Pod whose Node is gone is left out, with a warning. */
static bool has_node(struct sync *s, const struct object *service, const struct object *pod)
{
	if (map_get(cache_of(s->p, NODES), pod->node) ||
	    tree_bool(service->tree, "spec.publishNotReadyAddresses"))
		return true;
	const char *message = plane_text(s->p,
					 "Error updating Endpoint Slices for Service %s: skipping "
					 "Pod %s for Service %s: Node %s Not Found",
					 s->key, pod->name, s->key, pod->node);

	record(s->p, (struct report){.about = service,
				     .warning = true,
				     .reason = "FailedToUpdateEndpointSlices",
				     .message = message});
	queue_timer(s->p, sync_slices, s->key, RETRY_MS);
	return false;
}

static void sync_slices(struct sync *s)
{
	struct slicing c = {.service = map_get(cache_of(s->p, SERVICES), s->key)};
	VEC(cJSON *) slices = {0};

	if (!c.service || c.service->deleting || !backends_are_selected(c.service) ||
	    sync_is_behind(s, ENDPOINT_SLICES))
		return;
	candidate_each (pod, s->p, c.service)
		if (backends_include(c.service, pod) && has_node(s, c.service, pod))
			vec_push(&c.backends,
				 (struct backend){.name = bytes_of(pod->name),
						  .pod = pod,
						  .ports = backends_ports(c.service, pod, true)});
	c.unplaced = c.backends.n;
	owned_each (old, s->p, ENDPOINT_SLICES, c.service)
		if (!old->deleting)
			vec_push(&slices, refreshed(&c, old));
	for (size_t i = 0; i < slices.n; i++)
		write_slice(s, &c, slices.v[i], i == 0);
	for (bool none = !slices.n; none || c.unplaced; none = false)
		create_slice(s, &c);
	for (size_t i = 0; i < c.backends.n; i++)
		cJSON_Delete(c.backends.v[i].ports);
	vec_free(&c.backends);
	vec_free(&slices);
}

static void changed(struct process *p, const struct object *o, const struct object *old, bool)
{
	if (o->kind == SERVICES || o->kind == PODS)
		backends_changed(p, sync_slices, o, old);
	else if (o->kind == ENDPOINT_SLICES && o->controller)
		queue_owner(p, sync_slices, SERVICES, o);
}

const struct program endpointslice_controller = {
    .name = "endpointslice-controller",
    .component = "endpoint-slice-controller",
    .watches = 1 << SERVICES | 1 << PODS | 1 << NODES | 1 << ENDPOINT_SLICES,
    .topic = backends_topic,
    .changed = changed,
};
