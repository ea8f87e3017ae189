/* The publisher gives every Namespace a ConfigMap with the cluster's certificate
 * (pkg/controller/certificates/rootcacertpublisher). */
#include "kube/components/programs.h"

static void sync_certificate(struct sync *s)
{
	const struct object *ns = map_get(cache_of(s->p, NAMESPACES), s->key);

	if (!ns || ns->deleting ||
	    cache_get(cache_of(s->p, CONFIG_MAPS), s->key, "kube-root-ca.crt"))
		return;
	cJSON *map = with_texts(
	    meta_new(CONFIG_MAPS, s->key, "kube-root-ca.crt"),
	    "metadata.annotations[kubernetes.io/description]",
	    "Contains a CA bundle that can be used to verify the kube-apiserver when using "
	    "internal endpoints such as the internal service IP or kubernetes.default.svc. No "
	    "other usage is guaranteed across distributions of Kubernetes clusters.",
	    "data[ca.crt]", "(a simulated cluster has no certificate)\n");

	s->reason = "wants the root CA, sees none: create";
	plan_create(s, CONFIG_MAPS, map)->accepts = 409;
}

static void changed(struct process *p, const struct object *o, const struct object *, bool gone)
{
	if (o->kind == NAMESPACES || gone)
		queue_add(p, sync_certificate, gone ? o->ns : o->name, 0);
}

const struct program root_ca_publisher = {
    .name = "root-ca-cert-publisher",
    .watches = 1 << NAMESPACES | 1 << CONFIG_MAPS,
    .changed = changed,
};
