/* A kubelet's Pods.  Containers take a second to start and a second to stop, and never fail.  They
 * belong to the machine: they run on when the kubelet, the API server or etcd is gone.
 */
#include "kube/components/kubelet.h"

#include "base/sum/crc32c.h"

enum { CONTAINER_MS = 1000, ADDRESSES = 253 };

/* Every third machine is a little slower, so that controllers see Pods change in groups. */
static int64_t done_ms(const struct process *p)
{
	return now_ms(p) + CONTAINER_MS + (p->number % 3 ? 0 : 2);
}

static struct kube_sandbox *sandbox_of(const struct sync *s)
{
	struct machine *m = s->p->state;

	for (size_t i = 0; i < m->sandboxes.n; i++)
		if (same(m->sandboxes.v[i].key, s->key))
			return &m->sandboxes.v[i];
	return NULL;
}

/* ---- the status ---- */

static const char *digest(const struct process *p, const char *scheme, const char *a, const char *b)
{
	struct prng g = {crc32c(crc32c(0, a, strlen(a)), b, strlen(b))};
	char hex[65] = "";

	for (size_t i = 0; i + 1 < sizeof hex; i++)
		hex[i] = "0123456789abcdef"[prng_next(&g) % 16];
	return plane_text(p, "%s%s", scheme, hex);
}

static cJSON *container_status(const struct process *p, const struct kube_sandbox *box,
			       const cJSON *container, bool init)
{
	const char *name = tree_text(container, "name"), *image = tree_text(container, "image");
	bool ended =
	    box->state == KUBE_STOPPED || (init && !tree_is(container, "restartPolicy", "Always"));
	cJSON *status = new_texts("name", name, "image", image);

	tree_set_bool(status, "ready", box->state == KUBE_RUNNING);
	tree_set_bool(status, "started", box->state == KUBE_RUNNING && !ended);
	tree_set_int(status, "restartCount", box->restarts);
	if (box->state == KUBE_STARTING)
		return with_texts(status, "state.waiting.reason",
				  init ? "PodInitializing" : "ContainerCreating");
	cJSON *state = tree_map(status, ended ? "state.terminated" : "state.running");

	tree_set_time(state, "startedAt", date_at(p->plane, box->started_ms));
	if (ended) {
		tree_set_text(state, "reason", "Completed");
		tree_set_time(state, "finishedAt", date_at(p->plane, box->until_ms));
	}
	return with_texts(status, "imageID", digest(p, "sha256:", image, ""), "containerID",
			  digest(p, "containerd://", box->uid, name));
}

static const char *unready_containers(const struct process *p, const cJSON *pod)
{
	scoped(buf) names = {0};

	tree_each (container, pod, "spec.containers")
		buf_printf(&names, "%s%s", names.n ? " " : "", tree_text(container, "name"));
	return plane_text(p, "containers with unready status: [%s]", buf_str(&names));
}

static void set_conditions(const struct process *p, const struct kube_sandbox *box, cJSON *pod)
{
	const char *up = box->state == KUBE_RUNNING ? "True" : "False";
	const char *completed = box->state == KUBE_STOPPED ? "PodCompleted" : NULL;
	const char *message = box->state == KUBE_STARTING ? unready_containers(p, pod) : NULL;
	const char *reason = message ? "ContainersNotReady" : completed;
	const struct condition all[] = {{"PodReadyToStartContainers", up, NULL, NULL},
					{"Initialized", "True", completed, NULL},
					{"Ready", up, reason, message},
					{"ContainersReady", up, reason, message}};
	int64_t generation = tree_int(pod, "metadata.generation");

	for (size_t i = 0; i < sizeof all / sizeof *all; i++)
		tree_set_int(meta_set_condition(pod, all[i], now_us(p)), "observedGeneration",
			     generation);
	tree_set_int(pod, "status.observedGeneration", generation);
	/* The scheduler's condition comes last. */
	cJSON *scheduled = meta_set_condition(
	    pod, (struct condition){.type = "PodScheduled", .status = "True"}, now_us(p));
	cJSON *list = tree_get(pod, "status.conditions");

	cJSON_AddItemToArray(list, cJSON_DetachItemViaPointer(list, scheduled));
}

static void set_address(cJSON *status, const char *one, const char *list, const char *address)
{
	tree_set_text(status, one, address);
	tree_remove(status, list);
	tree_append(status, list, new_texts("ip", address));
}

static const char *phase_of(const struct kube_sandbox *box)
{
	return box->state == KUBE_STOPPED		     ? "Succeeded"
	       : box->state == KUBE_RUNNING || box->restarts ? "Running"
							     : "Pending";
}

static cJSON *with_status(const struct process *p, const struct kube_sandbox *box,
			  const struct object *pod)
{
	cJSON *body = meta_edit(pod), *status = tree_map(body, "status");

	set_conditions(p, box, body);
	tree_set_text(status, "phase", phase_of(box));
	if (!tree_get(status, "startTime"))
		tree_set_time(status, "startTime", now_us(p));
	set_address(status, "hostIP", "hostIPs", plane_text(p, "192.0.2.%u", kubelet_address(p)));
	if (box->state == KUBE_RUNNING)
		set_address(status, "podIP", "podIPs",
			    plane_text(p, "10.244.%u.%u", p->number, box->address));
	tree_remove(status, "initContainerStatuses");
	tree_remove(status, "containerStatuses");
	tree_each (container, pod->tree, "spec.initContainers")
		tree_append(status, "initContainerStatuses",
			    container_status(p, box, container, true));
	tree_each (container, pod->tree, "spec.containers")
		tree_append(status, "containerStatuses",
			    container_status(p, box, container, false));
	return body;
}

static bool is_reported(const struct kube_sandbox *box, const struct object *pod)
{
	const cJSON *first = tree_first(pod->tree, "status.containerStatuses");

	return first && tree_int(first, "restartCount") == box->restarts &&
	       tree_is(pod->tree, "status.phase", phase_of(box)) &&
	       pod->ready == (box->state == KUBE_RUNNING);
}

static void report(struct sync *s, const struct step *, const struct answer *a)
{
	const struct kube_sandbox *box = sandbox_of(s);

	if (a->object && same(a->object->uid, box->uid) && !a->object->finished &&
	    !is_reported(box, a->object))
		plan_update(s, a->object, KUBE_STATUS, with_status(s->p, box, a->object));
}

/* ---- the containers ---- */

static void tell(struct process *p, const struct object *pod, const char *container,
		 const char *reason, const char *message)
{
	record(p, (struct report){.about = pod,
				  .reason = reason,
				  .message = message,
				  .container = container,
				  .host = p->host});
}

static void tell_started(struct process *p, const struct object *pod, const char *containers)
{
	tree_each (c, pod->tree, containers) {
		const char *name = tree_text(c, "name");
		tell(p, pod, name, "Pulled",
		     plane_text(p, "Container image \"%s\" already present on machine",
				tree_text(c, "image")));
		tell(p, pod, name, "Created", plane_text(p, "Created container: %s", name));
		tell(p, pod, name, "Started", plane_text(p, "Started container %s", name));
	}
}

static bool is_taken(const struct machine *m, unsigned address)
{
	for (size_t i = 0; i < m->sandboxes.n; i++)
		if (m->sandboxes.v[i].address == address)
			return true;
	return false;
}

static struct kube_sandbox *add_sandbox(struct process *p, const struct object *pod)
{
	struct machine *m = p->state;
	const cJSON *before = tree_first(pod->tree, "status.containerStatuses");
	unsigned address = 0;

	for (unsigned i = 0; i < ADDRESSES && (!address || is_taken(m, address)); i++)
		address = 2 + m->last_address++ % ADDRESSES;
	vec_push(
	    &m->sandboxes,
	    (struct kube_sandbox){.key = pod->key,
				  .pod = pod->name,
				  .uid = pod->uid,
				  .image = tree_text(pod->tree, "spec.containers.0.image"),
				  .state = pod->deleting ? KUBE_STOPPED : KUBE_STARTING,
				  .restarts = tree_int(before, "restartCount") +
					      (!pod->deleting && tree_get(before, "state.running")),
				  .address = address,
				  .started_ms = now_ms(p),
				  .until_ms = pod->deleting ? now_ms(p) : done_ms(p)});
	return &m->sandboxes.v[m->sandboxes.n - 1];
}

/* `pod` is NULL if the sandbox has lost its Pod. */
static void stop(struct process *p, struct kube_sandbox *box, const struct object *pod)
{
	bool runs = box->state == KUBE_RUNNING;

	box->state = runs ? KUBE_STOPPING : KUBE_STOPPED;
	box->until_ms = runs ? done_ms(p) : now_ms(p);
	tree_each (c, runs && pod ? pod->tree : NULL, "spec.containers")
		tell(p, pod, tree_text(c, "name"), "Killing",
		     plane_text(p, "Stopping container %s", tree_text(c, "name")));
}

/* Has somebody changed an image of the Pod since its containers were started? */
static bool is_outdated(const struct kube_sandbox *box, const struct object *pod)
{
	if (!same(box->image, tree_text(pod->tree, "spec.containers.0.image")))
		return true;
	if (box->state != KUBE_RUNNING || !is_reported(box, pod))
		return false;
	tree_each (c, pod->tree, "spec.containers")
		if (meta_differ(c,
				tree_find(pod->tree, "status.containerStatuses", "name",
					  tree_text(c, "name")),
				"image"))
			return true;
	return false;
}

static void advance(struct sync *s, struct kube_sandbox *box, const struct object *pod)
{
	struct process *p = s->p;

	if (!pod || pod->deleting || pod->finished) {
		if (box->state <= KUBE_RUNNING)
			stop(p, box, pod);
	} else if (box->state > KUBE_RUNNING || is_outdated(box, pod)) {
		box->image = tree_text(pod->tree, "spec.containers.0.image");
		box->restarts += box->state != KUBE_STARTING;
		box->state = KUBE_STARTING;
		box->until_ms = done_ms(p);
	}
	if (now_ms(p) < box->until_ms) {
		queue_add(p, kubelet_sync_pod, s->key, box->until_ms - now_ms(p));
	} else if (box->state == KUBE_STOPPING) {
		box->state = KUBE_STOPPED;
	} else if (box->state == KUBE_STARTING) {
		box->state = KUBE_RUNNING;
		box->started_ms = now_ms(p);
		tell_started(p, pod, "spec.initContainers");
		tell_started(p, pod, "spec.containers");
	}
}

void kubelet_sync_pod(struct sync *s)
{
	struct machine *m = s->p->state;
	const struct object *pod = map_get(cache_of(s->p, PODS), s->key);
	struct kube_sandbox *box = sandbox_of(s);

	if (pod && !same(pod->node, s->p->host))
		pod = NULL;
	if (box && (!pod || pod->finished || !same(pod->uid, box->uid))) {
		advance(s, box, NULL);
		if (box->state != KUBE_STOPPED)
			return;
		vec_remove(&m->sandboxes, (size_t)(box - m->sandboxes.v));
		box = NULL;
	}
	if (pod && !pod->finished) {
		box = box ? box : add_sandbox(s->p, pod);
		advance(s, box, pod);
		if (box->state != KUBE_STOPPING && !is_reported(box, pod))
			plan_get(s, pod)->then = report;
	} else if (pod && pod->deleting) { /* only the kubelet knows that the key may go now */
		plan_delete(s, pod)->request.has_grace = true;
	}
}
