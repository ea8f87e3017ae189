/* The endpoint controller lists the addresses of a Service's Pods in one Endpoints object of the same
 * name.  Each change of one Pod writes the whole list again (Kubernetes: pkg/controller/endpoint).
 */
#include "kube/components/controller/backends.h"

#define MANAGED_BY "metadata.labels[endpoints.kubernetes.io/managed-by]"

/* Takes the ports over. */
static cJSON *subset_with(cJSON *endpoints, cJSON *ports)
{
	tree_each (subset, endpoints, "subsets") {
		if (tree_equal(tree_get(subset, "ports"), ports)) {
			cJSON_Delete(ports);
			return subset;
		}
	}
	cJSON *subset = tree_append(endpoints, "subsets", cJSON_CreateObject());

	tree_set(subset, "ports", ports);
	return subset;
}

static const char *address_of(const void *pod)
{
	return tree_text((*(const struct object *const *)pod)->tree, "status.podIP");
}

static int by_address(const void *a, const void *b)
{
	return strcmp(address_of(a), address_of(b));
}

static void fill(const struct process *p, cJSON *endpoints, const struct object *service)
{
	bool all = tree_bool(service->tree, "spec.publishNotReadyAddresses");
	VEC(const struct object *) pods = {0};

	candidate_each (pod, p, service)
		if (backends_include(service, pod) && (all || !pod->deleting))
			vec_push(&pods, pod);
	if (pods.n)
		qsort(pods.v, pods.n, sizeof *pods.v, by_address);
	tree_remove(endpoints, "subsets");
	for (size_t i = 0; i < pods.n; i++) {
		cJSON *ports = backends_ports(service, pods.v[i], false);
		if (ports || !tree_first(service->tree, "spec.ports"))
			tree_append(
			    subset_with(endpoints, ports),
			    all || pods.v[i]->ready ? "addresses" : "notReadyAddresses",
			    with_texts(backends_target(pods.v[i]), "ip", address_of(&pods.v[i])));
	}
	vec_free(&pods);
}

static void sync_endpoints(struct sync *s)
{
	const struct object *service = map_get(cache_of(s->p, SERVICES), s->key);
	const struct object *old = map_get(cache_of(s->p, ENDPOINTS), s->key);

	if (!service && old && tree_get(old->tree, MANAGED_BY))
		plan_delete(s, old);
	if (!service || !backends_are_selected(service) || sync_is_behind(s, ENDPOINTS))
		return;
	cJSON *body = old ? meta_edit(old) : meta_new(ENDPOINTS, service->ns, service->name);

	backends_label(body, service);
	tree_set_text(body, MANAGED_BY, "endpoint-controller");
	fill(s->p, body, service);
	if (old && !meta_differ(body, old->tree, "subsets") &&
	    !meta_differ(body, old->tree, "metadata.labels")) {
		cJSON_Delete(body);
		return;
	}
	backends_stamp(s, body, service);
	s->reason =
	    old ? "wants current Pods, sees old: update" : "wants Endpoints, sees none: create";
	(old ? plan_update(s, old, KUBE_WHOLE, body) : plan_create(s, ENDPOINTS, body))->then =
	    sync_expect;
}

static void changed(struct process *p, const struct object *o, const struct object *old, bool)
{
	if (o->kind == ENDPOINTS)
		queue_add(p, sync_endpoints, o->key, 0);
	else
		backends_changed(p, sync_endpoints, o, old);
}

const struct program endpoint_controller = {
    .name = "endpoint-controller",
    .watches = 1 << SERVICES | 1 << PODS | 1 << ENDPOINTS,
    .topic = backends_topic,
    .changed = changed,
};
