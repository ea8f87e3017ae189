/* A restored StatefulSet adopts the live claims that have its names.  It deletes some of them if it
 * scales down, and all if the garbage collector deletes it for a missing owner.  A script prevents the
 * latter by removing the owners, but cannot edit an encrypted value. */
#include "commands/history/restore_plan.h"

#include "base/go/number.h"
#include "kube/object/key_path.h"
#include "kube/object/revive.h"

/* Appends the live claims of the set's namespace whose names begin with `prefix`. */
static void list_claims(const struct store *s, struct key_path set, const char *prefix,
			change_list *claims)
{
	struct buf end = {0};

	buf_printf(&end, "%.*spersistentvolumeclaims/%.*s/%s\xff", (int)set.root.n, set.root.p,
		   (int)set.ns.n, set.ns.p, prefix);
	s->ops->list(s, (struct key_range){{end.p, end.n - 1}, buf_bytes(&end)}, INT64_MAX, claims);
	buf_free(&end);
}

/* Parses what follows the first `prefix_length` bytes of a claim's name. */
static bool parse_ordinal(struct bytes key, size_t prefix_length, uint64_t *ordinal)
{
	struct bytes name = key_path_of(key).name;

	return name.n > prefix_length &&
	       go_parse_uint((struct bytes){name.p + prefix_length, name.n - prefix_length}, 10,
			     ordinal, NULL);
}

/* Returns true if the set may have a live claim, TEMPLATE-NAME-ORDINAL, other than those of its first
 * `replicas` ordinals.  If the set is unreadable (NULL), any claim of its namespace counts. */
static bool has_other_claim(const struct store *s, struct key_path path, const cJSON *set,
			    uint64_t replicas)
{
	uint64_t start = (uint64_t)tree_int(set, "spec.ordinals.start"), ordinal;
	change_list claims = {0};
	struct buf prefix = {0};

	if (!set)
		list_claims(s, path, "", &claims);
	bool found = claims.n || s->observed; /* an observed store may lack the claims */
	tree_each (template, set, "spec.volumeClaimTemplates") {
		buf_printf(&prefix, "%s-%.*s-", tree_text(template, "metadata.name"),
			   (int)path.name.n, path.name.p);
		list_claims(s, path, prefix.p, &claims);
		for (size_t i = 0; i < claims.n && !found; i++)
			found =
			    parse_ordinal(s->ops->head(s, claims.v[i]).key, prefix.n, &ordinal) &&
			    (ordinal < start || ordinal - start >= replicas);
		claims.n = 0;
		buf_clear(&prefix);
	}
	vec_free(&claims);
	buf_free(&prefix);
	return found;
}

const char *restore_find_claim_risk(const struct restore_plan *plan, const struct store *target,
				    const struct restore_item *item, enum restore_format format)
{
	struct key_path path = key_path_of(item->last.key);
	const char *risk = NULL;

	if (!bytes_is(path.resource, "statefulsets") || item->replaced ||
	    store_has_key(target, item->last.key))
		return NULL;
	cJSON *set = restore_read_object(plan->store, item->value);
	bool owner_may_delete_claims = !set || (item->owns_claims && item->owner != OWNER_NONE);
	if (format == RESTORE_SCRIPT && item->encrypted && owner_may_delete_claims &&
	    has_other_claim(target, path, set, 0))
		risk = set ? "it is encrypted, so it would keep an owner, whose deletion would "
			     "delete live claims"
			   : "it cannot be decrypted, and could delete live claims";
	else if (tree_is(set, CLAIM_POLICY "whenScaled", "Delete") &&
		 has_other_claim(target, path, set, (uint64_t)tree_int(set, "spec.replicas")))
		risk = SCALES_DOWN;
	cJSON_Delete(set);
	return risk;
}

/* A target that has the StatefulSet may be an old backup, without the claims that were added later. */
bool restore_needs_retain(const struct restore_plan *plan, const struct store *target,
			  const struct restore_item *item)
{
	struct bytes resource = key_path_of(item->last.key).resource;
	bool is_set = bytes_is(resource, "statefulsets") && store_has_key(target, item->last.key);

	if (item->replaced || !(is_set || bytes_is(resource, "persistentvolumes")))
		return false;
	cJSON *object = restore_read_object(plan->store, item->value);
	bool needs = is_set ? tree_is(object, CLAIM_POLICY "whenScaled", "Delete")
			    : !restore_is_plain(item) && !tree_is(object, RECLAIM_POLICY, "Retain");
	cJSON_Delete(object);
	return needs;
}
