/* The Pod garbage collector deletes the Pods that no kubelet will: those of a Node that no longer
 * exists, and those without a node whose deletion broke off between its put and its delete
 * (Kubernetes: pkg/controller/podgc).
 */
#include "kube/components/programs.h"

enum { PERIOD_MS = 20000, QUARANTINE_MS = 40000 };

static void node_read(struct sync *s, const struct step *, const struct answer *a)
{
	static const struct condition why = {"DisruptionTarget", "True", "DeletionByPodGC",
					     "PodGC: node no longer exists"};

	if (a->reply.code != 404)
		return;
	cache_each (pod, cache_of(s->p, PODS), "") {
		if (!same(pod->node, s->key))
			continue;
		cJSON *patch = new_texts("status.phase", "Failed");
		int64_t generation = tree_int(pod->tree, "metadata.generation");
		tree_set_int(patch, "status.observedGeneration", generation);
		tree_set_int(meta_set_condition(patch, why, now_us(s->p)), "observedGeneration",
			     generation);
		plan_patch(s, pod, KUBE_STATUS, patch)->accepts = 404;
		plan_delete(s, pod)->request.has_grace = true;
	}
}

static void sync_missing_node(struct sync *s)
{
	struct step *get = plan_request(s, KUBE_GET, NODES, "", s->key);

	get->accepts = 404;
	get->then = node_read;
}

static void sweep_unscheduled(struct sync *s)
{
	cache_each (pod, cache_of(s->p, PODS), "") {
		if (!pod->deleting || *pod->node)
			continue;
		if (!pod->finished)
			plan_patch(s, pod, KUBE_STATUS,
				   new_texts("metadata.uid", pod->uid, "status.phase", "Failed"))
			    ->accepts = 404;
		plan_delete(s, pod)->request.has_grace = true;
	}
}

static void changed(struct process *p, const struct object *o, const struct object *, bool gone)
{
	const char *node = o->kind == NODES ? o->name : gone ? "" : o->node;

	if (o->kind == PODS && o->deleting && !gone && !*node)
		queue_timer(p, sweep_unscheduled, "#unscheduled",
			    PERIOD_MS - now_ms(p) % PERIOD_MS);
	if (*node && !map_get(cache_of(p, NODES), node))
		queue_timer(p, sync_missing_node, node, QUARANTINE_MS);
}

const struct program pod_garbage_collector = {
    .name = "pod-garbage-collector",
    .watches = 1 << NODES | 1 << PODS,
    .changed = changed,
};
