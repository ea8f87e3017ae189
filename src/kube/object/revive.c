#include "kube/object/revive.h"

static bool is_added_by_deletion(struct bytes finalizer)
{
	return bytes_is(finalizer, "foregroundDeletion") || bytes_is(finalizer, "orphan") ||
	       bytes_is(finalizer, "customresourcecleanup.apiextensions.k8s.io");
}

static void undo_deletion(cJSON *object)
{
	cJSON *finalizers = tree_copy(object, "metadata.finalizers");

	tree_remove(object, "metadata.deletionTimestamp");
	tree_remove(object, "metadata.deletionGracePeriodSeconds");
	tree_remove(object, "metadata.finalizers");
	tree_each (finalizer, finalizers, "")
		if (!is_added_by_deletion(bytes_of(tree_text(finalizer, ""))))
			tree_append(object, "metadata.finalizers", tree_copy(finalizer, ""));
	cJSON_Delete(finalizers);
	if (tree_is(object, "kind", "Namespace") && tree_is(object, "apiVersion", "v1") &&
	    !tree_find(object, "spec.finalizers", "", "kubernetes"))
		tree_append(object, "spec.finalizers", cJSON_CreateString("kubernetes"));
}

void revive_retain(cJSON *object)
{
	if (tree_is(object, "kind", "StatefulSet")) {
		tree_set_text(object, CLAIM_POLICY "whenDeleted", "Retain");
		tree_set_text(object, CLAIM_POLICY "whenScaled", "Retain");
	} else {
		tree_set_text(object, RECLAIM_POLICY, "Retain");
	}
}

static void move(cJSON *tree, const char *from, const char *to)
{
	if (!tree_get(tree, from))
		return;
	tree_set(tree, to, tree_copy(tree, from));
	tree_remove(tree, from);
}

/* v1beta1 states once what all versions share; v1 repeats it in each. */
static void convert_definition(cJSON *spec)
{
	static const char *const shared[][2] = {
	    {"validation", "schema"},
	    {"subresources", "subresources"},
	    {"additionalPrinterColumns", "additionalPrinterColumns"},
	    {"selectableFields", "selectableFields"}};

	for (size_t i = 0; i < sizeof shared / sizeof *shared; i++) {
		tree_each (version, spec, "versions")
			if (cJSON_IsObject(version) && tree_get(spec, shared[i][0]))
				tree_set(version, shared[i][1], tree_copy(spec, shared[i][0]));
		tree_remove(spec, shared[i][0]);
	}
	tree_each (version, spec, "versions")
		tree_each (column, version, "additionalPrinterColumns")
			move(column, "JSONPath", "jsonPath");
	tree_remove(spec, "version");
	if (!tree_bool(spec, "preserveUnknownFields"))
		tree_remove(spec, "preserveUnknownFields");
	move(spec, "conversion.webhookClientConfig", "conversion.webhook.clientConfig");
	move(spec, "conversion.conversionReviewVersions",
	     "conversion.webhook.conversionReviewVersions");
}

void revive_served_version(cJSON *object)
{
	if (tree_is(object, "kind", "PersistentVolumeClaim") && !tree_get(object, "status.phase"))
		tree_set_text(object, "status.phase", "Pending");
	if (tree_is(object, "kind", "StatefulSet"))
		tree_each (claim, object, "spec.volumeClaimTemplates") {
			if (!cJSON_IsObject(claim))
				continue;
			tree_set_text(claim, "apiVersion", "v1");
			tree_set_text(claim, "kind", "PersistentVolumeClaim");
		}
	if (tree_is(object, "apiVersion", "apiregistration.k8s.io/v1beta1"))
		tree_set_text(object, "apiVersion", "apiregistration.k8s.io/v1");
	if (tree_is(object, "apiVersion", "apiextensions.k8s.io/v1beta1")) {
		tree_set_text(object, "apiVersion", "apiextensions.k8s.io/v1");
		convert_definition(tree_map(object, "spec"));
	}
}

/* The fields that a manifest omits.  Most of those of single kinds refer to a UID, and a created object
 * gets a new one. */
static const struct {
	const char *kind, *path; /* kind NULL: every kind */
} assigned[] = {
    /* kubectl would store the whole manifest here, and the next apply would remove what its files lack. */
    {NULL, "metadata.annotations[kubectl.kubernetes.io/last-applied-configuration]"},
    {NULL, "metadata.creationTimestamp"},
    {NULL, "metadata.generation"},
    {NULL, "metadata.managedFields"},
    {NULL, "metadata.resourceVersion"},
    {NULL, "metadata.selfLink"},
    {NULL, "metadata.uid"},
    {NULL, "status"},
    {"Job", "metadata.labels[controller-uid]"},
    {"Job", "metadata.labels[batch.kubernetes.io/controller-uid]"},
    {"Job", "spec.selector.matchLabels[controller-uid]"},
    {"Job", "spec.selector.matchLabels[batch.kubernetes.io/controller-uid]"},
    {"Job", "spec.template.metadata.labels[controller-uid]"},
    {"Job", "spec.template.metadata.labels[batch.kubernetes.io/controller-uid]"},
    {"PersistentVolume", "spec.claimRef.resourceVersion"},
    {"PersistentVolume", "spec.claimRef.uid"},
    {"PersistentVolumeClaim", "metadata.annotations[pv.kubernetes.io/bind-completed]"},
    {"Pod", "spec.ephemeralContainers"}, /* cannot be set on creation */
    {"Secret", "metadata.annotations[kubernetes.io/service-account.uid]"},
};

void revive_manifest(cJSON *object)
{
	undo_deletion(object);
	revive_served_version(object);
	for (size_t i = 0; i < sizeof assigned / sizeof *assigned; i++)
		if (!assigned[i].kind || tree_is(object, "kind", assigned[i].kind))
			tree_remove(object, assigned[i].path);
}
