/* The node controller judges Nodes by their silence.  When it has seen no heartbeat for 50 s on its
 * own clock, it sets the Node's conditions to Unknown, marks its Pods as not ready and taints it.  It
 * cannot know whether the containers still run (Kubernetes: pkg/controller/nodelifecycle).
 */
#include "kube/components/programs.h"

enum { PERIOD_MS = 5000, GRACE_MS = 50000, EVICTION_EVERY_MS = 10000 };

static const char not_ready[] = "node.kubernetes.io/not-ready",
		  unreachable[] = "node.kubernetes.io/unreachable",
		  unschedulable[] = "node.kubernetes.io/unschedulable";

static bool ready_is(const struct object *node, const char *status)
{
	return tree_is(meta_condition(node->tree, "Ready"), "status", status);
}

/* ---- taints ---- */

static cJSON *find_taint(const cJSON *node, const char *key, const char *effect)
{
	tree_each (taint, node, "spec.taints")
		if (tree_is(taint, "key", key) && tree_is(taint, "effect", effect))
			return taint;
	return NULL;
}

/* True: the Node has changed. */
static bool set_taint(const struct process *p, cJSON *node, const char *key, const char *effect,
		      bool wanted)
{
	cJSON *taint = find_taint(node, key, effect);

	if (wanted == (taint != NULL))
		return false;
	if (taint)
		cJSON_Delete(cJSON_DetachItemViaPointer(tree_get(node, "spec.taints"), taint));
	else
		tree_set_time(
		    tree_append(node, "spec.taints", new_texts("key", key, "effect", effect)),
		    "timeAdded", now_us(p));
	return true;
}

static bool taint_by_condition(const struct process *p, const struct object *node, cJSON *body,
			       const char *effect, bool wanted)
{
	bool changed = set_taint(p, body, not_ready, effect, wanted && ready_is(node, "False"));

	return set_taint(p, body, unreachable, effect, wanted && ready_is(node, "Unknown")) ||
	       changed;
}

/* NoSchedule follows the conditions at once; NoExecute follows the monitor's verdict. */
static void sync_taints(struct sync *s)
{
	const struct object *node = map_get(cache_of(s->p, NODES), s->key);

	if (!node)
		return;
	cJSON *body = meta_edit(node);
	int64_t verdict = note_number(s->p, "evict", node->uid);

	if (taint_by_condition(s->p, node, body, "NoSchedule", true) ||
	    set_taint(s->p, body, unschedulable, "NoSchedule",
		      tree_bool(body, "spec.unschedulable")) ||
	    (verdict && taint_by_condition(s->p, node, body, "NoExecute", verdict > 0)))
		plan_update(s, node, KUBE_WHOLE, body);
	else
		cJSON_Delete(body);
}

static bool evicts(const struct object *node)
{
	return find_taint(node->tree, not_ready, "NoExecute") ||
	       find_taint(node->tree, unreachable, "NoExecute");
}

/* When most Nodes seem lost, the fault is more likely the controller's own: it evicts from no more of
 * them, and from none if all do.  Else it takes one Node in 10 s. */
static void judge(struct sync *s)
{
	struct process *p = s->p;
	uint32_t all = map_count(cache_of(p, NODES)), lost = 0;

	cache_each (node, cache_of(p, NODES), "")
		lost += !node->ready;
	cache_each (node, cache_of(p, NODES), "") {
		int64_t verdict = 0;
		if (node->ready || lost == all) {
			verdict = evicts(node) ? -1 : 0;
		} else if (!evicts(node) && !(lost > 2 && lost * 100 >= all * 55) &&
			   now_ms(p) >= note_number(p, "next eviction", "")) {
			note_set_number(p, "next eviction", "", now_ms(p) + EVICTION_EVERY_MS);
			verdict = 1;
		}
		note_set_number(p, "evict", node->uid, verdict);
		if (verdict)
			queue_add(p, sync_taints, node->key, 0);
	}
}

/* ---- silence ---- */

static void marked(struct sync *s, const struct step *step, const struct answer *a)
{
	if (a->object)
		record(s->p, (struct report){.about = step->about,
					     .warning = true,
					     .reason = "NodeNotReady",
					     .message = "Node is not ready"});
}

static void mark_pods(struct sync *s, const struct object *node)
{
	cache_each (pod, cache_of(s->p, PODS), "") {
		if (!pod->ready || !same(pod->node, node->name))
			continue;
		cJSON *body = meta_edit(pod);
		meta_set_condition(body, (struct condition){.type = "Ready", .status = "False"},
				   now_us(s->p));
		plan_update(s, pod, KUBE_STATUS, body)->then = marked;
	}
}

static void given_up(struct sync *s, const struct step *step, const struct answer *a)
{
	if (!a->object || !step->about->ready)
		return;
	record_normal(s->p, a->object, "NodeNotReady",
		      plane_text(s->p, "Node %s status is now: NodeNotReady", a->object->name));
	mark_pods(s, a->object);
}

static void give_up(struct sync *s, const struct object *node)
{
	static const char *const types[] = {"Ready", "MemoryPressure", "DiskPressure",
					    "PIDPressure"};
	cJSON *body = meta_edit(node);

	for (size_t i = 0; i < sizeof types / sizeof *types; i++) {
		bool posted = meta_condition(body, types[i]) != NULL;
		struct condition c = {types[i], "Unknown",
				      posted ? "NodeStatusUnknown" : "NodeStatusNeverUpdated",
				      posted ? "Kubelet stopped posting node status."
					     : "Kubelet never posted node status."};
		meta_set_condition(body, c, now_us(s->p));
	}
	s->reason = "wants a heartbeat, sees none: NotReady";
	plan_update(s, node, KUBE_STATUS, body)->then = given_up;
}

/* For how long the controller has found the same heartbeats. */
static int64_t silence_ms(struct process *p, const struct object *node)
{
	const struct object *lease = cache_get(cache_of(p, LEASES), "kube-node-lease", node->name);
	int64_t beats = 1 + tree_time(meta_condition(node->tree, "Ready"), "lastHeartbeatTime") +
			(lease ? lease->revision : 0);
	int64_t before = note_number(p, "beats", node->uid);

	if (!before)
		record_normal(p, node, "RegisteredNode",
			      plane_text(p, "Node %s event: Registered Node %s in Controller",
					 node->name, node->name));
	if (beats != before) {
		note_set_number(p, "beats", node->uid, beats);
		note_set_number(p, "heard", node->uid, now_ms(p));
	}
	return now_ms(p) - note_number(p, "heard", node->uid);
}

bool node_is_registered(const struct process *controller, const struct object *node)
{
	return note_number(controller, "beats", node->uid) != 0;
}

static void monitor(struct sync *s)
{
	enum { JUDGE_MS = 100 };

	cache_each (node, cache_of(s->p, NODES), "") {
		if (silence_ms(s->p, node) < GRACE_MS)
			continue;
		if (ready_is(node, "Unknown"))
			mark_pods(s, node);
		else
			give_up(s, node);
	}
	queue_timer(s->p, judge, "#judge", JUDGE_MS);
	queue_timer(s->p, monitor, s->key, PERIOD_MS);
}

static void start(struct process *p)
{
	queue_add(p, monitor, "#monitor", 0);
}

static bool selects(const struct process *, const struct object *o)
{
	return o->kind != LEASES || same(o->ns, "kube-node-lease");
}

static void changed(struct process *p, const struct object *o, const struct object *, bool gone)
{
	if (o->kind == NODES && gone)
		record_normal(p, o, "RemovingNode",
			      plane_text(p, "Node %s event: Removing Node %s from Controller",
					 o->name, o->name));
	else if (o->kind == NODES)
		queue_add(p, sync_taints, o->key, 0);
}

const struct program node_controller = {
    .name = "node-controller",
    .watches = 1 << NODES | 1 << PODS | 1 << LEASES,
    .selects = selects,
    .changed = changed,
    .start = start,
};
