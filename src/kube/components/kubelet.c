/* A kubelet registers its machine as a Node and shows that it lives: by a small Lease every 10 s, and by
 * the large Node object only every 5 minutes or when that is wrong.  It watches only its own Pods.
 */
#include "kube/components/kubelet.h"

#include "kube/machinery/heartbeat.h"

enum {
	PERIOD_MS = 10000,
	REPORT_US = 300000000,
	RUNTIME_UP_MS = 1000,
	LEASE_S = 40,
	PRESSURES = 3
};

static const struct condition pressures[PRESSURES] = {
    {"MemoryPressure", "False", "KubeletHasSufficientMemory",
     "kubelet has sufficient memory available"},
    {"DiskPressure", "False", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"},
    {"PIDPressure", "False", "KubeletHasSufficientPID", "kubelet has sufficient PID available"},
};
static const struct condition ready = {"Ready", "True", "KubeletReady",
				       "kubelet is posting ready status"},
			      starting = {
				  "Ready", "False", "KubeletNotReady",
				  "container runtime status check may not have completed yet"};

static void set_conditions(const struct process *p, cJSON *node, struct condition last)
{
	for (size_t i = 0; i <= PRESSURES; i++)
		tree_set_time(
		    meta_set_condition(node, i < PRESSURES ? pressures[i] : last, now_us(p)),
		    "lastHeartbeatTime", now_us(p));
}

static cJSON *new_node(const struct process *p)
{
	cJSON *node = meta_new(NODES, "", p->host), *status = tree_map(node, "status");
	const char *id = plane_text(p, "%032u", p->number);

	with_texts(tree_map(node, "metadata"), "labels[beta.kubernetes.io/arch]", "amd64",
		   "labels[beta.kubernetes.io/os]", "linux", "labels[kubernetes.io/arch]", "amd64",
		   "labels[kubernetes.io/os]", "linux", "labels[kubernetes.io/hostname]", p->host,
		   "annotations[volumes.kubernetes.io/controller-managed-attach-detach]", "true");
	tree_set(status, "capacity",
		 new_texts("cpu", "4", "ephemeral-storage", "100Gi", "hugepages-1Gi", "0",
			   "hugepages-2Mi", "0", "memory", "16Gi", "pods", "110"));
	tree_set(status, "allocatable", tree_copy(status, "capacity"));
	tree_append(status, "addresses",
		    new_texts("type", "InternalIP", "address",
			      plane_text(p, "192.0.2.%u", kubelet_address(p))));
	tree_append(status, "addresses", new_texts("type", "Hostname", "address", p->host));
	tree_set_int(status, "daemonEndpoints.kubeletEndpoint.Port", 10250);
	tree_set(status, "nodeInfo",
		 new_texts("machineID", id, "systemUUID", id, "bootID", id, "kernelVersion",
			   "6.1.0", "osImage", "Debian GNU/Linux 12 (bookworm)",
			   "containerRuntimeVersion", "containerd://2.1.4", "kubeletVersion",
			   "v1.34.3", "operatingSystem", "linux", "architecture", "amd64"));
	set_conditions(p, node, starting);
	return node;
}

/* Without a message the Event tells of a new status. */
static void tell(struct process *p, const struct object *node, const char *reason,
		 const char *message)
{
	if (!message)
		message = plane_text(p, "Node %s status is now: %s", p->host, reason);
	record(p, (struct report){
		      .about = node, .reason = reason, .message = message, .host = p->host});
}

static cJSON *owned_by(const struct object *node, cJSON *object)
{
	tree_append(object, "metadata.ownerReferences", meta_reference(node, false));
	return object;
}

static void renew_lease(struct sync *s)
{
	struct process *p = s->p;
	const struct object *node = map_get(cache_of(p, NODES), p->host);

	queue_timer(p, renew_lease, s->key, PERIOD_MS);
	if (!node)
		return;
	cJSON *lease = owned_by(node, meta_new(LEASES, "kube-node-lease", p->host));

	tree_set_text(lease, "spec.holderIdentity", p->host);
	tree_set_int(lease, "spec.leaseDurationSeconds", LEASE_S);
	plan_heartbeat(s, lease);
}

static void reported(struct sync *s, const struct step *step, const struct answer *a)
{
	if (a->object && !step->about->ready)
		tell(s->p, a->object, "NodeReady", NULL);
}

static void report_status(struct sync *s)
{
	struct process *p = s->p;
	const struct object *node = map_get(cache_of(p, NODES), p->host);

	queue_timer(p, report_status, s->key, PERIOD_MS);
	if (!node || (node->ready && now_us(p) - tree_time(meta_condition(node->tree, "Ready"),
							   "lastHeartbeatTime") <
					 REPORT_US))
		return;
	cJSON *patch = cJSON_CreateObject();

	meta_take(patch, node->tree, "status.conditions");
	set_conditions(p, patch, ready);
	plan_patch(s, node, KUBE_STATUS, patch)->then = reported;
}

static void registered(struct sync *s, const struct step *step, const struct answer *a)
{
	enum { FIRST_LEASE_MS = 5 };
	struct process *p = s->p;

	if (!a->object)
		return;
	if (step->request.verb == KUBE_CREATE)
		plan_create(s, CSI_NODES, owned_by(a->object, meta_new(CSI_NODES, "", p->host)))
		    ->accepts = ANY_STATUS;
	tell(p, a->object, "Starting", "Starting kubelet.");
	tell(p, a->object, "NodeHasSufficientMemory", NULL);
	tell(p, a->object, "NodeHasNoDiskPressure", NULL);
	tell(p, a->object, "NodeHasSufficientPID", NULL);
	tell(p, a->object, "NodeAllocatableEnforced", "Updated Node Allocatable limit across pods");
	queue_add(p, renew_lease, "#lease", FIRST_LEASE_MS);
	queue_add(p, report_status, "#status", RUNTIME_UP_MS);
}

/* Only at its start: a Node that is deleted later stays deleted until the kubelet is restarted. */
static void register_node(struct sync *s)
{
	const struct object *node = map_get(cache_of(s->p, NODES), s->p->host);
	struct step *step = node ? plan_get(s, node) : plan_create(s, NODES, new_node(s->p));

	step->accepts = 0;
	step->then = registered;
}

static void start(struct process *p)
{
	const struct machine *m = p->state;

	queue_add(p, register_node, "#register", 0);
	/* Their Pods may have been deleted while no kubelet ran. */
	for (size_t i = 0; i < m->sandboxes.n; i++)
		queue_add(p, kubelet_sync_pod, m->sandboxes.v[i].key, 0);
}

static bool selects(const struct process *p, const struct object *o)
{
	return same(o->kind == NODES ? o->name : o->node, p->host);
}

static void changed(struct process *p, const struct object *o, const struct object *, bool)
{
	if (o->kind == PODS)
		queue_add(p, kubelet_sync_pod, o->key, 0);
}

static void copy(void *state)
{
	struct machine *m = state, original = *m;

	vec_copy(&m->sandboxes, &original.sandboxes);
}

static void release(void *state)
{
	vec_free(&((struct machine *)state)->sandboxes);
}

const struct program kubelet = {
    .name = "kubelet",
    .writer = "kubelet node",
    .manager = "kubelet",
    .watches = 1 << NODES | 1 << PODS,
    .selects = selects,
    .changed = changed,
    .start = start,
    .size = sizeof(struct machine),
    .copy = copy,
    .release = release,
};
