/* The controller notes in every Node how long its kubelet may cache Secrets: in a cluster of up to 100
 * nodes, not at all (pkg/controller/ttl). */
#include "kube/components/programs.h"

static void sync_ttl(struct sync *s)
{
	static const char path[] = "metadata.annotations[node.alpha.kubernetes.io/ttl]";
	const struct object *node = map_get(cache_of(s->p, NODES), s->key);

	if (node && !tree_get(node->tree, path))
		plan_patch(s, node, KUBE_WHOLE, new_texts(path, "0"));
}

static void changed(struct process *p, const struct object *o, const struct object *, bool gone)
{
	if (!gone)
		queue_add(p, sync_ttl, o->name, 0);
}

const struct program ttl_controller = {
    .name = "ttl-controller",
    .watches = 1 << NODES,
    .changed = changed,
};
