/* The state of a stored object in a few words (kubernetes.h). */
#include <inttypes.h>
#include <string.h>

#include "kube/components/view.h"
#include "kube/object/object.h"
#include "tui/panes/kube/kubernetes.h"

static bool is_ready(const cJSON *object)
{
	const cJSON *ready = tree_find(object, "status.conditions", "type", "Ready");

	return strcmp(tree_text(ready, "status"), "True") == 0;
}

static void put_pod(struct buf *out, const cJSON *pod)
{
	const char *node = tree_text(pod, "spec.nodeName"), *phase = tree_text(pod, "status.phase");

	if (tree_text(pod, "metadata.deletionTimestamp")[0])
		phase = "Terminating";
	else if (strcmp(phase, "Running") == 0 && !is_ready(pod))
		phase = "not ready";
	buf_printf(out, "%s%s%s", phase, node[0] ? " on " : ", no node", node);
}

static void put_node(struct buf *out, const cJSON *node)
{
	int taints = cJSON_GetArraySize(tree_get(node, "spec.taints"));

	buf_puts(out, is_ready(node) ? "Ready" : "NotReady");
	if (taints)
		buf_printf(out, ", %d taint%s", taints, taints == 1 ? "" : "s");
}

static void put_replicas(struct buf *out, const cJSON *object)
{
	buf_printf(out, "%" PRId64 " of %" PRId64 " ready",
		   tree_int(object, "status.readyReplicas"), tree_int(object, "spec.replicas"));
}

static void put_event(struct buf *out, const cJSON *event)
{
	buf_puts(out, tree_text(event, "reason"));
}

/* A node's Lease is held by the node of the same name. */
static void put_holder(struct buf *out, const cJSON *lease)
{
	const char *holder = tree_text(lease, "spec.holderIdentity");

	if (holder[0] && strcmp(holder, tree_text(lease, "metadata.name")) != 0)
		buf_printf(out, "held by %.*s,", (int)strcspn(holder, "_"), holder);
	else
		buf_puts(out, "renewed");
}

static void put_data(struct buf *out, const cJSON *map)
{
	const cJSON *entry;

	cJSON_ArrayForEach(entry, tree_get(map, "data")) if (cJSON_IsString(entry))
	    buf_printf(out, "%s%s=%.40s", entry == tree_get(map, "data")->child ? "" : " ",
		       entry->string, entry->valuestring);
}

static const struct {
	const char *kind;
	void (*put)(struct buf *out, const cJSON *object);
} kinds[] = {
    {"Pod", put_pod},	     {"Node", put_node},    {"Deployment", put_replicas},
    {"Event", put_event},    {"Lease", put_holder}, {"ReplicaSet", put_replicas},
    {"ConfigMap", put_data},
};

void put_object_state(struct buf *out, const struct world *w, const struct row *row)
{
	enum { SHORT_VALUE = 64 };
	struct object_head head = object_head(row_value(row));
	int64_t renewed_us;

	if (head.form == OBJECT_NONE && row_value(row).n <= SHORT_VALUE)
		buf_put_bytes(out, row_value(row));
	else if (head.form == OBJECT_ENCRYPTED)
		object_put_kind(out, row_value(row));
	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
		if (!bytes_is(head.kind, kinds[i].kind))
			continue;
		cJSON *object = object_decode(row_value(row), 0, NULL);

		if (object)
			kinds[i].put(out, object);
		cJSON_Delete(object);
	}
	if (object_renew_time(row_value(row), &renewed_us) && renewed_us <= kube_now_us(w))
		buf_printf(out, " %" PRId64 " s ago", (kube_now_us(w) - renewed_us) / 1000000);
}
