/* What an object's owners mean for its restore.
 *
 * 1. A Pod, Job or EndpointSlice that has a controller stays deleted, with its dependents.  The
 *    controller creates what it needs, and might delete live Pods in favour of restored ones.
 * 2. A ReplicaSet or ControllerRevision returns only if the same run creates its controller.  A live
 *    Deployment would get a second set of Pods, but a paused one would stay empty without it.
 * 3. Any other object is left out unless an owner exists or returns.  The garbage collector would
 *    delete it, together with the live objects that it had adopted by then.
 * 4. An owner is left out unless its claims exist or return with it, because it would create empty
 *    ones.  So is a StatefulSet, which finds its claims by their names, and its owner, which
 *    would create the set again.
 * 5. A file that still has an object is older than its deletion, and cannot show that an owner exists.
 *    So a workload or custom resource from it returns only if the same run creates its owner.
 *    Nor can it show that a claim exists, so rule 4 then requires that the claims are selected.
 *
 * Manifests have no owners, so they omit the kinds of rule 2, and rules 3 and 5 require no owner.
 */
#include "modes/open/commands/restore_plan.h"

#include "base/go/number.h"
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

/* Adds the UIDs of the target's objects that have the name of some owner, and are not terminating. */
static void add_existing(struct owners *owners)
{
	const struct store *target = owners->target;
	struct names wanted = {0};
	change_list live = {0};
	uint32_t ignored;

	for (size_t i = 0; i < owners->plan->items.n; i++)
		tree_each (owner, owners->plan->items.v[i].identity, "ownerReferences")
			add_name(&wanted, bytes_of(tree_text(owner, "name")));
	if (wanted.ends.n)
		target->ops->list(target, (struct key_range){BYTES("/"), BYTES("0")}, INT64_MAX,
				  &live);
	for (size_t i = 0; i < live.n; i++) {
		struct bytes key = target->ops->head(target, live.v[i]).key;
		if (!names_find(&wanted, key_path_of(key).name, &ignored) ||
		    !store_has_key(target, key))
			continue;
		cJSON *object = restore_read_object(target, live.v[i]);
		if (object && !tree_get(object, "metadata.deletionTimestamp"))
			add_name(&owners->uids, uid_of(tree_get(object, "metadata")));
		cJSON_Delete(object);
	}
	vec_free(&live);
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

/* The claims of a StatefulSet are named TEMPLATE-SET-ORDINAL. */
struct claim_template {
	struct restore_item *owner; /* the set, or its owner */
	uint64_t first, replicas;   /* the ordinals for which the set creates a claim */
	int64_t created;	    /* the set's create revision */
};

typedef VEC(struct claim_template) template_list;

struct claims {
	const struct owners *owners;
	struct names stems;		/* the keys of the sets' claims, without the ordinals */
	VEC(template_list) templates;	/* of each of `stems`, which two sets can share */
	struct names selected, written; /* keys */
};

static bool is_set(struct bytes key)
{
	return bytes_is(key_path_of(key).resource, "statefulsets");
}

static void add_templates(struct claims *claims, struct restore_item *owner,
			  const struct change *set)
{
	const struct store *s = claims->owners->plan->store;
	struct key_path p = key_path_of(s->ops->head(s, set).key);
	struct buf stem = {0};
	struct key_value kv;

	if (!store_read(s, set, &kv))
		return;
	cJSON *object = restore_read_object(s, set);
	tree_each (claim, object, "spec.volumeClaimTemplates") {
		struct claim_template t = {
		    .owner = owner,
		    .created = kv.create,
		    .first = (uint64_t)tree_int(object, "spec.ordinals.start"),
		    .replicas = tree_get(object, "spec.replicas")
				    ? (uint64_t)tree_int(object, "spec.replicas")
				    : 1};
		buf_clear(&stem);
		buf_printf(&stem, "%.*spersistentvolumeclaims/%.*s/%s-%.*s-", (int)p.root.n,
			   p.root.p, (int)p.ns.n, p.ns.p, tree_text(claim, "metadata.name"),
			   (int)p.name.n, p.name.p);
		uint32_t number = add_name(&claims->stems, buf_bytes(&stem));
		if (number == claims->templates.n)
			vec_push(&claims->templates, (template_list){0});
		vec_push(&claims->templates.v[number], t);
	}
	buf_free(&stem);
	cJSON_Delete(object);
}

static void add_claim_or_set(struct claims *claims, struct restore_item *item)
{
	if (item->identity && is_set(item->last.key))
		add_templates(claims, item, item->value);
	if (!restore_is_claim(item->last.key))
		return;
	add_name(&claims->selected, item->last.key);
	if (item->value && !item->left_out)
		add_name(&claims->written, item->last.key);
}

/* The set need not be selected.  Only the version that its owner had in the end counts. */
static void add_owners_of_set(struct claims *claims, const struct change *set)
{
	const struct store *s = claims->owners->plan->store;
	struct change_head head = s->ops->head(s, set);
	cJSON *object = head.deleted ? NULL : restore_read_object(s, set);

	tree_each (reference, object, "metadata.ownerReferences") {
		const struct owner *owner = find_selected(claims->owners, reference);
		if (owner && s->ops->newest(s, head.key, owner->item->intact_at) == set)
			add_templates(claims, owner->item, set);
	}
	cJSON_Delete(object);
}

/* Sets the owner's `claims_lost` unless the claim survives or returns.  A file that still has the owner
 * cannot show that the claim has survived it, which matters unless the manifest rolls back an edit. */
static void check_claim(const struct claims *claims, struct restore_item *owner, struct bytes key)
{
	const struct store *target = claims->owners->target;
	bool exists = store_has_key(target, key);
	bool is_certain = claims->owners->plan->replaces || !store_has_key(target, owner->last.key);
	uint32_t ignored;

	if (exists && restore_is_terminating(target, target->ops->newest(target, key, INT64_MAX)))
		owner->claims_lost = "it would replace its terminating claims with empty ones; "
				     "when they are gone, undelete both from a new snapshot";
	else if ((exists && is_certain) || names_find(&claims->written, key, &ignored))
		return;
	else if (names_find(&claims->selected, key, &ignored))
		owner->claims_lost = "its claims are left out, and it would create empty ones; "
				     "when they exist, undelete it with a new snapshot";
	else
		owner->claims_lost =
		    "its claims are not selected, and it might create empty ones; select both, "
		    "with -n NAMESPACE and a --since or --rev that precedes their deletion";
}

/* A claim whose history before that revision is compacted may have existed. */
static bool existed_at(const struct store *s, struct bytes key, int64_t revision)
{
	const struct change *c = s->ops->newest(s, key, revision);

	return c ? !s->ops->head(s, c).deleted : revision < s->compacted;
}

/* A set needs the claims that it had in the end, and any earlier claim of one of its replicas. */
static bool needs_claim(const struct store *s, const struct claim_template *t, struct change_head c,
			uint64_t ordinal)
{
	return existed_at(s, c.key, t->owner->intact_at) ||
	       (c.rev.main >= t->created && ordinal >= t->first &&
		ordinal - t->first < t->replicas);
}

static void check_sets_of_claim(const struct claims *claims, struct change_head c)
{
	struct bytes stem = c.key;
	uint64_t ordinal;
	uint32_t number;

	while (stem.n && stem.p[stem.n - 1] != '-')
		stem.n--;
	if (!names_find(&claims->stems, stem, &number) ||
	    !go_parse_uint((struct bytes){c.key.p + stem.n, c.key.n - stem.n}, 10, &ordinal, NULL))
		return;
	const template_list *list = &claims->templates.v[number];
	for (size_t i = 0; i < list->n; i++)
		if (needs_claim(claims->owners->plan->store, &list->v[i], c, ordinal))
			check_claim(claims, list->v[i].owner, c.key);
}

static void check_owners_of_claim(const struct claims *claims, const struct change *c)
{
	const struct store *s = claims->owners->plan->store;
	struct change_head head = s->ops->head(s, c);
	cJSON *claim = head.deleted ? NULL : restore_read_object(s, c);

	tree_each (reference, claim, "metadata.ownerReferences") {
		const struct owner *owner = find_selected(claims->owners, reference);
		if (owner && existed_at(s, head.key, owner->item->intact_at))
			check_claim(claims, owner->item, head.key);
	}
	check_sets_of_claim(claims, head);
	cJSON_Delete(claim);
}

/* Sets `claims_lost` of the items.  Every version of a claim counts, because its owners can change. */
static void find_lost_claims(const struct owners *owners)
{
	const struct store *s = owners->plan->store;
	struct claims claims = {.owners = owners};
	struct change_cursor cursor = {0};

	for (size_t i = 0; i < owners->plan->items.n; i++)
		add_claim_or_set(&claims, &owners->plan->items.v[i]);
	for (const struct change *c; (c = s->ops->next(s, &cursor));)
		if (is_set(s->ops->head(s, c).key))
			add_owners_of_set(&claims, c);
	cursor = (struct change_cursor){0};
	for (const struct change *c; (c = s->ops->next(s, &cursor));)
		if (restore_is_claim(s->ops->head(s, c).key))
			check_owners_of_claim(&claims, c);
	for (size_t i = 0; i < claims.templates.n; i++)
		vec_free(&claims.templates.v[i]);
	vec_free(&claims.templates);
	names_free(&claims.stems);
	names_free(&claims.selected);
	names_free(&claims.written);
}

/* Applies rule 4 to the items that the target has if `existing`, and else to the others. */
static void leave_out_owners_of_lost_claims(const struct owners *owners, bool existing)
{
	for (size_t i = 0; i < owners->plan->items.n; i++) {
		struct restore_item *item = &owners->plan->items.v[i];
		if (item->claims_lost && !item->left_out &&
		    store_has_key(owners->target, item->last.key) == existing)
			item->left_out = item->claims_lost;
	}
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

	add_selected(&owners);
	if (owners.selected.n) {
		add_existing(&owners);
		find_lost_claims(&owners);
		leave_out_owners_of_lost_claims(&owners, false);
		follow_all(&owners);
		/* As in rule 5, an owner that may still exist does not leave out its dependents. */
		leave_out_owners_of_lost_claims(&owners, true);
	}
	for (size_t i = 0; i < plan->items.n; i++)
		plan->items.v[i].family = family_of(&owners, &plan->items.v[i]);
	if (plan->format == RESTORE_SCRIPT)
		require_new_owners(&owners);
	names_free(&owners.uids);
	vec_free(&owners.selected);
}
