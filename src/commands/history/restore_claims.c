/* Keeps restored objects from making Kubernetes delete live claims, or the data of a volume.
 *
 * A volume whose claim is gone is erased, although another volume may use its disk by now.  A StatefulSet
 * adopts live Pods and claims, and deletes those beyond its replicas.  No file shows what will exist when
 * the script runs, so both get the policy Retain.  An encrypted value cannot be edited. */
#include "commands/history/restore_plan.h"

#include "kube/object/key_path.h"
#include "kube/object/revive.h"

/* Appends the key of another object of the same namespace. */
static void put_key(struct buf *out, struct key_path path, const char *resource, const char *name)
{
	buf_printf(out, "%.*s%s/%.*s/%s", (int)path.root.n, path.root.p, resource, (int)path.ns.n,
		   path.ns.p, name);
}

static bool namespace_may_have_claims(const struct store *target, struct key_path path)
{
	change_list claims = {0};
	struct buf end = {0};

	put_key(&end, path, "persistentvolumeclaims", "\xff");
	target->ops->list(target, (struct key_range){{end.p, end.n - 1}, buf_bytes(&end)},
			  INT64_MAX, &claims);
	bool found = claims.n || target->observed;
	vec_free(&claims);
	buf_free(&end);
	return found;
}

static bool is_unsafe_without_edit(const struct restore_item *item, const struct store *target)
{
	struct key_path path = key_path_of(item->last.key);

	if (item->identity && !item->retained && !(item->owns_claims && item->owner != OWNER_NONE))
		return false;
	return bytes_is(path.resource, "persistentvolumes") ||
	       (bytes_is(path.resource, "statefulsets") && namespace_may_have_claims(target, path));
}

/* Returns true for a Pod of a StatefulSet of the target that deletes the claims of surplus Pods. */
static bool may_be_surplus_pod(const struct restore_item *item, const struct store *target)
{
	const cJSON *owner = tree_find(item->identity, "ownerReferences", "kind", "StatefulSet");
	struct key_path path = key_path_of(item->last.key);
	struct buf key = {0};

	if (!owner || !bytes_is(path.resource, "pods"))
		return false;
	put_key(&key, path, "statefulsets", tree_text(owner, "name"));
	cJSON *set =
	    restore_read_object(target, target->ops->newest(target, buf_bytes(&key), INT64_MAX));
	bool deletes = tree_is(set, CLAIM_POLICY "whenScaled", "Delete");
	cJSON_Delete(set);
	buf_free(&key);
	return deletes;
}

void restore_plan_protect_data(struct restore_plan *plan, const struct store *target,
			       enum restore_format format)
{
	size_t retained = 0;

	for (size_t i = 0; i < plan->items.n; i++) {
		struct restore_item *item = &plan->items.v[i];
		bool is_editable = !item->encrypted || format == RESTORE_MANIFESTS;

		if (item->replaced || item->left_out)
			continue;
		if (!is_editable && is_unsafe_without_edit(item, target))
			item->left_out =
			    "it is encrypted, and could make Kubernetes delete live data";
		else if (may_be_surplus_pod(item, target))
			item->left_out = "its StatefulSet could delete it with its claims";
		item->retained = item->retained && is_editable;
		retained += item->retained;
	}
	if (retained)
		buf_printf(&plan->warnings,
			   "volumes and StatefulSets that are restored with the policy Retain, so "
			   "that Kubernetes keeps their data: %zu\n",
			   retained);
}
