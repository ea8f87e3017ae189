/* Three controllers of one rule each.  Every Namespace gets the cluster's certificate and the
 * ServiceAccount `default`; every Node gets a note of how long its kubelet may cache Secrets.
 */
#include "kube/programs.h"

static bool lacks(const struct sync *s, enum kind kind, const char *name)
{
	const struct object *ns = map_get(cache_of(s->p, NAMESPACES), s->key);

	return ns && !ns->deleting && !cache_get(cache_of(s->p, kind), s->key, name);
}

static void sync_certificate(struct sync *s)
{
	if (!lacks(s, CONFIG_MAPS, "kube-root-ca.crt"))
		return;
	cJSON *map = with_texts(
	    meta_new(CONFIG_MAPS, s->key, "kube-root-ca.crt"),
	    "metadata.annotations[kubernetes.io/description]",
	    "Contains a CA bundle that can be used to verify the kube-apiserver when using "
	    "internal endpoints such as the internal service IP or kubernetes.default.svc. No "
	    "other usage is guaranteed across distributions of Kubernetes clusters.",
	    "data[ca.crt]", "(a simulated cluster has no certificate)\n");

	plan_create(s, CONFIG_MAPS, map)->accepts = 409;
}

static void sync_account(struct sync *s)
{
	if (lacks(s, SERVICE_ACCOUNTS, "default"))
		plan_create(s, SERVICE_ACCOUNTS, meta_new(SERVICE_ACCOUNTS, s->key, "default"))
		    ->accepts = 409;
}

static void sync_ttl(struct sync *s)
{
	static const char path[] = "metadata.annotations[node.alpha.kubernetes.io/ttl]";
	const struct object *node = map_get(cache_of(s->p, NODES), s->key);

	if (node && !tree_get(node->tree, path))
		plan_patch(s, node, KUBE_WHOLE, new_texts(path, "0"));
}

static void changed(struct process *p, const struct object *o, const struct object *old, bool gone)
{
	sync_function *sync = p->program == &root_ca_publisher ? sync_certificate
			      : p->program == &ttl_controller  ? sync_ttl
							       : sync_account;

	(void)old;
	if (!*o->ns || gone)
		queue_add(p, sync, *o->ns ? o->ns : o->name, 0);
}

const struct program root_ca_publisher = {
    .name = "root-ca-cert-publisher",
    .watches = 1 << NAMESPACES | 1 << CONFIG_MAPS,
    .changed = changed,
};

const struct program service_account_controller = {
    .name = "service-account-controller",
    .watches = 1 << NAMESPACES | 1 << SERVICE_ACCOUNTS,
    .changed = changed,
};

const struct program ttl_controller = {
    .name = "ttl-controller",
    .watches = 1 << NODES,
    .changed = changed,
};
