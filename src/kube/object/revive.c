#include "kube/object/revive.h"

#include "etcd/api/pb.h"
#include "kube/object/object.h"

enum { ENVELOPE_OBJECT = 2, OBJECT_METADATA = 1, OBJECT_SPEC = 2 };
enum { VOLUME_RECLAIM_POLICY = 5, SET_CLAIM_POLICY = 10, WHEN_DELETED = 1, WHEN_SCALED = 2 };
enum { DELETION_TIMESTAMP = 9, DELETION_GRACE_PERIOD = 10, OWNER_REFERENCES = 13, FINALIZERS = 14 };

static const unsigned metadata_path[] = {ENVELOPE_OBJECT, OBJECT_METADATA, 0};
static const unsigned spec_path[] = {ENVELOPE_OBJECT, OBJECT_SPEC, 0};
static const unsigned claim_policy_path[] = {ENVELOPE_OBJECT, OBJECT_SPEC, SET_CLAIM_POLICY, 0};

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
	if (tree_is(object, "kind", "CustomResourceDefinition"))
		cJSON_Delete(cJSON_DetachItemViaPointer(
		    tree_get(object, "status.conditions"),
		    tree_find(object, "status.conditions", "type", "Terminating")));
	if (tree_is(object, "kind", "Namespace") && tree_is(object, "apiVersion", "v1")) {
		tree_remove(object, "status.conditions");
		tree_set_text(object, "status.phase", "Active");
		if (!tree_find(object, "spec.finalizers", "", "kubernetes"))
			tree_append(object, "spec.finalizers", cJSON_CreateString("kubernetes"));
	}
}

/* Returns true if the field is not to be copied.  It may append a replacement to `out`. */
typedef bool field_editor(struct buf *out, struct pb_field f);

static bool drop_deletion_field(struct buf *out, struct pb_field f)
{
	(void)out;
	return f.number == DELETION_TIMESTAMP || f.number == DELETION_GRACE_PERIOD ||
	       (f.number == FINALIZERS && is_added_by_deletion(f.bytes));
}

static bool drop_owner_field(struct buf *out, struct pb_field f)
{
	(void)out;
	return f.number == OWNER_REFERENCES;
}

/* path leads to the message to edit, and ends with 0. */
static void copy_message(struct buf *out, struct bytes message, const unsigned *path,
			 field_editor *edit_field)
{
	struct pb_field f = {0};

	for (const char *start = message.p; pb_next(&message, &f) == PB_FIELD; start = message.p) {
		struct buf inner = {0};
		if (*path && f.number == *path) {
			copy_message(&inner, f.bytes, path + 1, edit_field);
			pb_put_bytes(out, *path, buf_bytes(&inner));
		} else if (*path || !edit_field(out, f)) {
			buf_add(out, start, (size_t)(message.p - start));
		}
		buf_free(&inner);
	}
}

static bool replace_by_retain(struct buf *out, struct pb_field f, unsigned number)
{
	if (f.number == number)
		pb_put_bytes(out, number, BYTES("Retain"));
	return f.number == number;
}

static bool replace_reclaim_policy(struct buf *out, struct pb_field f)
{
	return replace_by_retain(out, f, VOLUME_RECLAIM_POLICY);
}

static bool replace_claim_policies(struct buf *out, struct pb_field f)
{
	return replace_by_retain(out, f, WHEN_DELETED) || replace_by_retain(out, f, WHEN_SCALED);
}

/* Protobuf is edited as bytes, so that fields which we do not know survive. */
static void edit_value(struct buf *out, struct bytes value, const unsigned *path,
		       field_editor *edit_field, void (*edit)(cJSON *object))
{
	struct object_head head = object_head(value);

	if (head.form == OBJECT_PROTOBUF && !bytes_is(head.kind, "Namespace")) {
		buf_put_bytes(out, OBJECT_MAGIC);
		copy_message(out,
			     (struct bytes){value.p + OBJECT_MAGIC.n, value.n - OBJECT_MAGIC.n},
			     path, edit_field);
		return;
	}
	cJSON *object = object_decode(value, 0, NULL);
	edit(object);
	(head.form == OBJECT_JSON ? object_put_compact_json : object_encode)(out, object);
	cJSON_Delete(object);
}

void revive_value(struct buf *out, struct bytes value)
{
	edit_value(out, value, metadata_path, drop_deletion_field, undo_deletion);
}

static void remove_owners(cJSON *object)
{
	tree_remove(object, "metadata.ownerReferences");
}

void revive_without_owners(struct buf *out, struct bytes value)
{
	edit_value(out, value, metadata_path, drop_owner_field, remove_owners);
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

void revive_retained(struct buf *out, struct bytes value)
{
	if (bytes_is(object_head(value).kind, "StatefulSet"))
		edit_value(out, value, claim_policy_path, replace_claim_policies, revive_retain);
	else
		edit_value(out, value, spec_path, replace_reclaim_policy, revive_retain);
}

/* ---- manifests ---- */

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

/* Those of single kinds refer to a UID, and a created object gets a new one. */
static const struct {
	const char *kind, *path; /* kind NULL: every kind */
} assigned[] = {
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
