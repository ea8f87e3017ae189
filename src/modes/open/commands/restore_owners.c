/* What an object's owners and claims mean for its restore.
 *
 * 1. A Pod, Job, EndpointSlice, ReplicaSet, ControllerRevision or ephemeral claim that has a controller
 *    stays deleted, with its dependents.  The controller creates what it needs.
 * 2. An owner is left out unless its claims exist or return with it, because it would create empty
 *    ones.  So is a StatefulSet, which finds its claims by their names, and its owner, which
 *    would create the set again.  A Pod does not need its ephemeral claims.
 * 3. A file that still has the owner is older than its deletion, and cannot show that a claim exists.
 *    Rule 2 then requires that the claims are selected.
 */
#include "modes/open/commands/restore_plan.h"

#include "base/go/number.h"
#include "base/names.h"
#include "kube/object/key_path.h"

struct owners {
	struct restore_plan *plan;
	struct names uids;
	VEC(struct restore_item *) selected; /* the item for each of `uids` */
};

static uint32_t add_name(struct names *set, struct bytes name)
{
	return names_add(set, name, bytes_hash(name));
}

static struct bytes uid_of(const cJSON *reference)
{
	return bytes_of(tree_text(reference, "uid"));
}

static void add_selected(struct owners *owners)
{
	for (size_t i = 0; i < owners->plan->items.n; i++) {
		struct restore_item *item = &owners->plan->items.v[i];
		if (item->identity &&
		    add_name(&owners->uids, uid_of(item->identity)) == owners->selected.n)
			vec_push(&owners->selected, item);
	}
}

/* Returns the selected object that has the UID in `reference`, or NULL. */
static struct restore_item *find_selected(const struct owners *owners, const cJSON *reference)
{
	uint32_t number;

	return names_find(&owners->uids, uid_of(reference), &number) ? owners->selected.v[number]
								     : NULL;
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
	scoped(buf) stem = {0};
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
		struct restore_item *owner = find_selected(claims->owners, reference);
		if (owner && s->ops->newest(s, head.key, owner->intact_at) == set)
			add_templates(claims, owner, set);
	}
	cJSON_Delete(object);
}

/* Leaves the owner out unless the claim survives or returns.  A file that still has the owner
 * cannot show that the claim has survived it, which matters unless the manifest rolls back an edit. */
static void check_claim(const struct claims *claims, struct restore_item *owner, struct bytes key)
{
	const struct store *target = claims->owners->plan->target;
	bool exists = store_has_key(target, key);
	bool is_certain = claims->owners->plan->replaces || !store_has_key(target, owner->last.key);
	uint32_t ignored;

	if (owner->left_out)
		return;
	if (exists && restore_is_terminating(target, target->ops->newest(target, key, INT64_MAX)))
		owner->left_out = "it would replace its terminating claims with empty ones; "
				  "when they are gone, undelete both from a new snapshot";
	else if ((exists && is_certain) || names_find(&claims->written, key, &ignored))
		return;
	else if (names_find(&claims->selected, key, &ignored))
		owner->left_out = "its claims are left out, and it would create empty ones; "
				  "when they exist, undelete it with a new snapshot";
	else
		owner->left_out =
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
	    !go_parse_uint(bytes_from(c.key, stem.n), 10, &ordinal, NULL))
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
		struct restore_item *owner = find_selected(claims->owners, reference);
		bool is_recreated =
		    tree_bool(reference, "controller") && restore_is_ephemeral(head.key, claim);
		if (owner && !is_recreated && existed_at(s, head.key, owner->intact_at))
			check_claim(claims, owner, head.key);
	}
	check_sets_of_claim(claims, head);
	cJSON_Delete(claim);
}

/* Every version of a claim counts, because its owners can change. */
static void leave_out_owners_of_lost_claims(const struct owners *owners)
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

/* ---- dependents ---- */

static bool is_generated(const struct owners *owners, const struct restore_item *item)
{
	struct key_path path = key_path_of(item->last.key);
	bool has_controller = false, all_generated = tree_first(item->identity, "ownerReferences");

	tree_each (reference, item->identity, "ownerReferences") {
		const struct restore_item *owner = find_selected(owners, reference);
		has_controller = has_controller || tree_bool(reference, "controller");
		all_generated = all_generated && owner && owner->generated;
	}
	return all_generated ||
	       (has_controller &&
		key_path_is_kind(&path, BYTES("po,job,endpointslices,rs,controllerrevisions,pvc")));
}

/* A decision passes from an owner to its dependents, which may precede it in the plan. */
static void find_generated(const struct owners *owners)
{
	for (bool changed = true; changed;) {
		changed = false;
		for (size_t i = 0; i < owners->plan->items.n; i++) {
			struct restore_item *item = &owners->plan->items.v[i];
			if (!item->generated && is_generated(owners, item))
				changed = item->generated = true;
		}
	}
}

void restore_plan_follow_owners(struct restore_plan *plan)
{
	struct owners owners = {.plan = plan};

	add_selected(&owners);
	if (owners.selected.n) {
		leave_out_owners_of_lost_claims(&owners);
		find_generated(&owners);
	}
	names_free(&owners.uids);
	vec_free(&owners.selected);
}
