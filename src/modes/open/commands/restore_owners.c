/* What an object's owners mean for its restore.
 *
 * 1. A Pod, Job or EndpointSlice that has a controller stays deleted, with its dependents.  The
 *    controller creates what it needs, and might delete live Pods in favour of restored ones.
 * 2. A ReplicaSet or ControllerRevision returns only if the same run creates its controller.  A live
 *    Deployment would get a second set of Pods, but a paused one would stay empty without it.
 * 3. Any other object is left out unless an owner exists or returns.  The garbage collector would
 *    delete it, together with the live objects that it had adopted by then.
 * 4. An owner is left out if its claims cannot return with it, because it would create empty ones.
 *    So is a StatefulSet, which finds its claims by their names.
 * 5. A file that still has an object is older than its deletion, and cannot show that an owner exists.
 *    So a workload or custom resource from it returns only if the same run creates its owner.
 *
 * Manifests have no owners, so rules 3 and 5 do not apply to them, and they omit the kinds of rule 2.
 */
#include "modes/open/commands/restore_plan.h"

#include "base/names.h"
#include "kube/object/key_path.h"

enum { GENERATIONS_MAX = 16 }; /* ends a cycle of owners */

struct owners {
	struct restore_plan *plan;
	const struct store *target;
	struct names uids; /* first those of the items, then those of owners in the target */
	VEC(struct owner {
		struct restore_item *item;
		bool replaced; /* the target has its key, but not with its UID */
	})
	selected;
};

static uint32_t add_name(struct names *set, struct bytes name)
{
	return names_add(set, name, bytes_hash(name));
}

static struct bytes uid_of(const cJSON *reference)
{
	return bytes_of(tree_text(reference, "uid"));
}

static bool is_replaced(const struct restore_item *item, const struct store *target)
{
	const struct change *put = target->ops->newest(target, item->last.key, INT64_MAX);

	if (put == item->value || !store_has_key(target, item->last.key))
		return false;
	cJSON *live = restore_read_object(target, put);
	bool replaced = !bytes_eq(uid_of(tree_get(live, "metadata")), uid_of(item->identity));
	cJSON_Delete(live);
	return replaced;
}

static void add_selected(struct owners *owners)
{
	for (size_t i = 0; i < owners->plan->items.n; i++) {
		struct restore_item *item = &owners->plan->items.v[i];
		if (item->identity &&
		    add_name(&owners->uids, uid_of(item->identity)) == owners->selected.n)
			vec_push(&owners->selected,
				 ((struct owner){item, is_replaced(item, owners->target)}));
	}
}

/* Appends the puts of all keys that can be objects. */
static void list_objects(const struct store *s, int64_t revision, change_list *out)
{
	s->ops->list(s, (struct key_range){BYTES("/"), BYTES("0")}, revision, out);
}

/* Adds the UIDs of the target's objects that have the name of some owner, and are not terminating. */
static void add_existing(struct owners *owners, const change_list *live)
{
	const struct store *target = owners->target;
	struct names wanted = {0};
	uint32_t ignored;

	for (size_t i = 0; i < owners->plan->items.n; i++)
		tree_each (owner, owners->plan->items.v[i].identity, "ownerReferences")
			add_name(&wanted, bytes_of(tree_text(owner, "name")));
	for (size_t i = 0; i < live->n && wanted.ends.n; i++) {
		struct bytes key = target->ops->head(target, live->v[i]).key;
		if (!names_find(&wanted, key_path_of(key).name, &ignored) ||
		    !store_has_key(target, key))
			continue;
		cJSON *object = restore_read_object(target, live->v[i]);
		if (object && !tree_get(object, "metadata.deletionTimestamp"))
			add_name(&owners->uids, uid_of(tree_get(object, "metadata")));
		cJSON_Delete(object);
	}
	names_free(&wanted);
}

/* Returns the selected object that has the UID in `reference`, or NULL. */
static const struct owner *find_selected(const struct owners *owners, const cJSON *reference)
{
	uint32_t number;

	return names_find(&owners->uids, uid_of(reference), &number) && number < owners->selected.n
		   ? &owners->selected.v[number]
		   : NULL;
}

static bool is_written(const struct owner *owner)
{
	return owner && !owner->item->generated && !owner->item->left_out;
}

/* ---- claims ---- */

static void leave_out_owners(const struct owners *owners, const cJSON *metadata, const char *reason)
{
	tree_each (reference, metadata, "ownerReferences") {
		const struct owner *owner = find_selected(owners, reference);
		if (is_written(owner))
			owner->item->left_out = reason;
	}
}

static void leave_out_owners_of_lost_claims(const struct owners *owners, const change_list *live)
{
	const struct store *target = owners->target;

	for (size_t i = 0; i < owners->plan->items.n; i++) {
		const struct restore_item *item = &owners->plan->items.v[i];
		if (item->detached && item->left_out)
			leave_out_owners(owners, item->identity,
					 "it would replace its encrypted claims with empty ones; "
					 "`undelete -o yaml` restores both");
	}
	for (size_t i = 0; i < live->n; i++) {
		if (!restore_is_claim(target->ops->head(target, live->v[i]).key))
			continue;
		cJSON *claim = restore_read_object(target, live->v[i]);
		if (tree_get(claim, "metadata.deletionTimestamp"))
			leave_out_owners(owners, tree_get(claim, "metadata"),
					 "it would replace its terminating claims with empty ones; "
					 "when they are gone, undelete both from a new snapshot");
		cJSON_Delete(claim);
	}
}

static struct bytes without_ordinal(struct bytes key)
{
	while (key.n && key.p[key.n - 1] >= '0' && key.p[key.n - 1] <= '9')
		key.n--;
	return key;
}

/* The claims of a StatefulSet are named TEMPLATE-SET-ORDINAL.  If the item is a set that is not left
 * out, adds their keys without the ordinals. */
static void add_claim_stems(const struct store *s, const struct restore_item *item,
			    struct names *stems)
{
	struct key_path p = key_path_of(item->last.key);
	struct buf key = {0};

	if (item->left_out || !bytes_is(p.resource, "statefulsets"))
		return;
	cJSON *object = restore_read_object(s, item->value);
	tree_each (claim, object, "spec.volumeClaimTemplates") {
		buf_clear(&key);
		buf_printf(&key, "%.*spersistentvolumeclaims/%.*s/%s-%.*s-", (int)p.root.n,
			   p.root.p, (int)p.ns.n, p.ns.p, tree_text(claim, "metadata.name"),
			   (int)p.name.n, p.name.p);
		add_name(stems, buf_bytes(&key));
	}
	buf_free(&key);
	cJSON_Delete(object);
}

/* Checks the sets that the target has if `existing`, and else the others.  A file that still has a set
 * cannot show that its claims have survived it, so they count as lost even if the file has them. */
static void leave_out_sets_of_lost_claims(const struct owners *owners, bool existing)
{
	struct restore_plan *plan = owners->plan;
	struct names lost = {0};
	uint32_t ignored;

	for (size_t i = 0; i < plan->items.n; i++) {
		struct bytes key = plan->items.v[i].last.key;
		if (plan->items.v[i].left_out && restore_is_claim(key) &&
		    (existing || !store_has_key(owners->target, key)))
			add_name(&lost, without_ordinal(key));
	}
	for (size_t i = 0; i < plan->items.n && lost.ends.n; i++) {
		struct restore_item *item = &plan->items.v[i];
		struct names stems = {0};
		if (store_has_key(owners->target, item->last.key) == existing)
			add_claim_stems(plan->store, item, &stems);
		for (uint32_t n = 0; n < stems.ends.n; n++)
			if (names_find(&lost, names_at(&stems, n), &ignored))
				item->left_out =
				    "its claims are left out, and it would create empty ones; "
				    "when they exist, undelete it with a new snapshot";
		names_free(&stems);
	}
	names_free(&lost);
}

/* Appends the last puts of the claims that were deleted with the items, or later. */
static void list_deleted_claims(const struct restore_plan *plan, change_list *out)
{
	const struct store *s = plan->store;
	struct change_cursor cursor = {.from = INT64_MAX};

	for (size_t i = 0; i < plan->items.n; i++)
		if (plan->items.v[i].last.deleted && plan->items.v[i].last.rev.main < cursor.from)
			cursor.from = plan->items.v[i].last.rev.main;
	for (const struct change *c; (c = s->ops->next(s, &cursor));) {
		struct change_head head = s->ops->head(s, c);
		if (head.deleted && restore_is_claim(head.key) && s->ops->before(s, c))
			vec_push(out, s->ops->before(s, c));
	}
}

static bool has_written_owner(const struct owners *owners, const cJSON *metadata)
{
	tree_each (reference, metadata, "ownerReferences")
		if (is_written(find_selected(owners, reference)))
			return true;
	return false;
}

static void warn_of_unselected_claims(const struct owners *owners)
{
	const struct store *s = owners->plan->store;
	change_list puts = {0};
	struct names stems = {0}, selected = {0};
	uint32_t ignored;

	for (size_t i = 0; i < owners->plan->items.n; i++) {
		const struct restore_item *item = &owners->plan->items.v[i];

		add_claim_stems(s, item, &stems);
		if (restore_is_claim(item->last.key))
			add_name(&selected, item->last.key);
	}
	if (owners->plan->revision)
		list_objects(s, owners->plan->revision, &puts);
	else
		list_deleted_claims(owners->plan, &puts);
	for (size_t i = 0; i < puts.n; i++) {
		struct bytes key = s->ops->head(s, puts.v[i]).key;
		if (!restore_is_claim(key) || store_has_key(owners->target, key) ||
		    names_find(&selected, key, &ignored))
			continue;
		cJSON *claim = restore_read_object(s, puts.v[i]);
		if (has_written_owner(owners, tree_get(claim, "metadata")) ||
		    names_find(&stems, without_ordinal(key), &ignored))
			restore_plan_warn(owners->plan, key,
					  "it is not selected, so its owner may create an empty "
					  "claim: select both, with -n NAMESPACE");
		cJSON_Delete(claim);
	}
	names_free(&stems);
	names_free(&selected);
	vec_free(&puts);
}

/* ---- dependents ---- */

static const cJSON *find_controller(const struct restore_item *item)
{
	tree_each (reference, item->identity, "ownerReferences")
		if (tree_bool(reference, "controller"))
			return reference;
	return NULL;
}

/* Applies rule 1 to the dependents of a generated object, and rule 3. */
static void follow_all_owners(const struct owners *owners, struct restore_item *item)
{
	const char *reason = NULL;
	bool generated = false;
	uint32_t ignored;

	tree_each (reference, item->identity, "ownerReferences") {
		const struct owner *owner = find_selected(owners, reference);
		if (owner ? is_written(owner) && !owner->replaced
			  : names_find(&owners->uids, uid_of(reference), &ignored))
			return;
		generated = generated || (owner && owner->item->generated);
		if (owner && owner->item->left_out)
			reason = "its owner is left out";
		else if (owner)
			reason =
			    "its owner now has another UID; -o yaml restores it without owners";
		else
			reason =
			    "its owner is gone, replaced or unreadable; select a deleted owner "
			    "too, or use -o yaml";
	}
	item->generated = generated;
	if (!item->left_out && owners->plan->format == RESTORE_SCRIPT)
		item->left_out = reason;
}

static void follow_owners(const struct owners *owners, struct restore_item *item)
{
	const cJSON *controller = find_controller(item);
	struct key_path path = key_path_of(item->last.key);

	if (controller && key_path_is_kind(&path, BYTES("po,job,endpointslices"))) {
		item->generated = true;
	} else if (controller && key_path_is_kind(&path, BYTES("rs,controllerrevisions"))) {
		const struct owner *owner = find_selected(owners, controller);
		item->generated = owners->plan->format == RESTORE_MANIFESTS || !is_written(owner);
		if (!item->generated)
			item->new_owner = owner->item->last.key;
	} else if (!item->detached) {
		follow_all_owners(owners, item);
	}
}

/* A decision passes from an owner to its dependents, which may precede it in the plan. */
static void follow_all(const struct owners *owners)
{
	for (bool changed = true; changed;) {
		changed = false;
		for (size_t i = 0; i < owners->plan->items.n; i++) {
			struct restore_item *item = &owners->plan->items.v[i];
			const char *left_out = item->left_out;
			if (item->generated || !tree_first(item->identity, "ownerReferences"))
				continue;
			follow_owners(owners, item);
			changed = changed || item->generated || item->left_out != left_out;
		}
	}
}

/* ---- families ---- */

/* Returns the owner that the script must write first, preferably the controller; NULL: none. */
static const struct restore_item *find_parent(const struct owners *owners,
					      const struct restore_item *item)
{
	const struct restore_item *parent = NULL;

	tree_each (reference, item->identity, "ownerReferences") {
		const struct owner *owner = find_selected(owners, reference);
		if (is_written(owner) && (!owner->replaced || item->new_owner.n) &&
		    (!parent || tree_bool(reference, "controller")))
			parent = owner->item;
	}
	return item->detached ? NULL : parent;
}

static struct family family_of(const struct owners *owners, const struct restore_item *item)
{
	const struct restore_item *root = item, *parent;
	int generation = 0;

	for (; generation < GENERATIONS_MAX && (parent = find_parent(owners, root)); generation++)
		root = parent;
	if (item->stage >= STAGE_REFERRER && item->stage > root->stage)
		return (struct family){.key = item->last.key, .stage = item->stage};
	return (struct family){root->last.key, root->stage, generation};
}

/* ---- files that are older than the deletion ---- */

static bool has_unconfirmed_owner(const struct owners *owners, const struct restore_item *item)
{
	return item->stage == STAGE_WORKLOAD && !item->generated && !item->left_out &&
	       !item->new_owner.n && tree_first(item->identity, "ownerReferences") &&
	       store_has_key(owners->target, item->last.key);
}

/* Applies rule 5.  It does not leave out the item's dependents, because the item may still exist. */
static void require_new_owners(const struct owners *owners)
{
	size_t count = 0;

	for (size_t i = 0; i < owners->plan->items.n; i++) {
		struct restore_item *item = &owners->plan->items.v[i];
		if (!has_unconfirmed_owner(owners, item))
			continue;
		const struct restore_item *parent = find_parent(owners, item);
		if (parent) {
			item->new_owner = parent->last.key;
			item->required = true;
			count++;
		} else {
			item->left_out =
			    "if it was deleted after the file was saved, its owner may be "
			    "gone too; open a new snapshot as well, and name it in "
			    "--missing-in";
		}
	}
	if (count)
		buf_printf(&owners->plan->warnings,
			   "objects that return only together with their owner: %zu; if one stays "
			   "absent, open a new snapshot as well, and name it in --missing-in\n",
			   count);
}

void restore_plan_follow_owners(struct restore_plan *plan, const struct store *target)
{
	struct owners owners = {.plan = plan, .target = target};
	change_list live = {0};

	add_selected(&owners);
	if (owners.selected.n) {
		list_objects(target, INT64_MAX, &live);
		add_existing(&owners, &live);
		leave_out_owners_of_lost_claims(&owners, &live);
		leave_out_sets_of_lost_claims(&owners, false);
		follow_all(&owners);
		/* As in rule 5, a set that may still exist does not leave out its dependents. */
		leave_out_sets_of_lost_claims(&owners, true);
		warn_of_unselected_claims(&owners);
	}
	for (size_t i = 0; i < plan->items.n; i++)
		plan->items.v[i].family = family_of(&owners, &plan->items.v[i]);
	if (plan->format == RESTORE_SCRIPT)
		require_new_owners(&owners);
	vec_free(&live);
	names_free(&owners.uids);
	vec_free(&owners.selected);
}
