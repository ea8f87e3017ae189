/* Controllers act on each key as soon as it is written.  The order of a script follows from that:
 *
 * 1. The Namespace comes last.  Until it exists, the API server lets no controller create anything in it.
 * 2. A token Secret is deleted if its ServiceAccount is missing, and a volume is released if its claim
 *    is.  Both come after what they refer to.
 * 3. A dependent is deleted if its owner is missing, but an owner alone gets new dependents.  So an
 *    owner and its dependents share a transaction.
 * 4. Their dependents come later.  If the garbage collector saw one before its owner, it would examine
 *    that owner, find the owner's owner in its cache of deleted objects, and delete the owner again.
 * 5. A claim that rule 4 would leave to a race comes first instead, without its owner.  So does every
 *    claim of a StatefulSet: they may not fit into its transaction, and it adopts them again.
 * 6. A StatefulSet whose owner is missing is written without it.  Otherwise it could adopt Pods and
 *    claims just before it is deleted, and they would be deleted with it.  One that owns its claims
 *    loses every owner, because that may be gone when the script runs.
 *
 * Manifests have no owners, and kubectl needs the Namespace first.
 */
#include "commands/history/restore_plan.h"

#include "base/names.h"
#include "kube/object/key_path.h"

enum { GENERATIONS_MAX = 16 }; /* ends a cycle of owners */
/* etcd's default limits are 128 operations and 1.5 MiB; the rest is for the request's framing. */
enum { GROUP_COMPARES_MAX = 128, GROUP_BYTES_MAX = 1 << 20 };
/* The API server may close a watch that is 10 events behind, and it resumes after their revision. */
enum { POD_COMPARES_MAX = 10 };

struct owners {
	struct names uids; /* first those of the items, then those that exist */
	VEC(struct restore_item *) items;
};

static uint32_t add_name(struct names *set, struct bytes name)
{
	return names_add(set, name, bytes_hash(name));
}

static bool is_claim(struct bytes key)
{
	return bytes_is(key_path_of(key).resource, "persistentvolumeclaims");
}

static struct bytes uid_of(const cJSON *reference)
{
	return bytes_of(tree_text(reference, "uid"));
}

/* Adds the UIDs of the target's objects that have the name of some owner. */
static void find_existing_owners(const struct restore_plan *plan, const struct store *target,
				 struct names *uids)
{
	struct names wanted = {0};
	change_list live = {0};
	uint32_t ignored;

	for (size_t i = 0; i < plan->items.n; i++)
		tree_each (owner, plan->items.v[i].identity, "ownerReferences")
			add_name(&wanted, bytes_of(tree_text(owner, "name")));
	if (wanted.ends.n)
		target->ops->list(target, (struct key_range){BYTES("/"), BYTES("0")},
				  target->revision, &live);
	for (size_t i = 0; i < live.n; i++) {
		struct bytes key = target->ops->head(target, live.v[i]).key;
		if (!names_find(&wanted, key_path_of(key).name, &ignored) ||
		    !store_has_key(target, key))
			continue;
		cJSON *object = restore_read_object(target, live.v[i]);
		add_name(uids, uid_of(tree_get(object, "metadata")));
		cJSON_Delete(object);
	}
	vec_free(&live);
	names_free(&wanted);
}

/* The first owner of an object that is among the items; NULL: none is. */
static struct restore_item *restored_owner(const struct owners *owners, const cJSON *metadata)
{
	uint32_t number;

	tree_each (owner, metadata, "ownerReferences")
		if (names_find(&owners->uids, uid_of(owner), &number) && number < owners->items.n)
			return owners->items.v[number];
	return NULL;
}

static enum owner_state owner_state_of(const struct restore_item *item, const struct owners *owners)
{
	uint32_t ignored;

	if (restored_owner(owners, item->identity))
		return OWNER_RESTORED;
	tree_each (owner, item->identity, "ownerReferences")
		if (names_find(&owners->uids, uid_of(owner), &ignored))
			return OWNER_EXISTS;
	return tree_first(item->identity, "ownerReferences") ? OWNER_MISSING : OWNER_NONE;
}

static struct family own_family(const struct restore_item *item)
{
	return (struct family){.key = item->last.key, .stage = item->stage};
}

static struct family family_of(const struct restore_item *item, const struct owners *owners)
{
	const struct restore_item *root = item, *owner;
	int generation = 0;

	for (; generation < GENERATIONS_MAX && (owner = restored_owner(owners, root->identity));
	     generation++)
		root = owner;
	if (item->stage >= STAGE_REFERRER && item->stage > root->stage)
		return own_family(item);
	return (struct family){root->last.key, root->stage, generation};
}

static bool is_racing(const struct restore_item *item, const struct store *target)
{
	struct buf ns = {0};

	if (!is_claim(item->last.key))
		return (item->owner == OWNER_MISSING ||
			(item->owns_claims && item->owner != OWNER_NONE)) &&
		       bytes_is(key_path_of(item->last.key).resource, "statefulsets");
	restore_put_namespace_key(&ns, item->last.key);
	bool racing = tree_find(item->identity, "ownerReferences", "kind", "StatefulSet") ||
		      (item->family.generation >= 2 && store_has_key(target, buf_bytes(&ns)));
	buf_free(&ns);
	return racing;
}

static bool detach_if_racing(struct restore_item *item, const struct store *target)
{
	item->detached = !item->replaced && !item->encrypted && is_racing(item, target);
	if (item->detached && is_claim(item->last.key))
		item->family = own_family(item);
	if (item->detached)
		item->owner = OWNER_NONE;
	return item->detached;
}

/* The revision of the first deletion among the items; INT64_MAX: there is none. */
static int64_t first_deletion(const struct restore_plan *plan)
{
	int64_t first = INT64_MAX;

	for (size_t i = 0; i < plan->items.n; i++)
		if (plan->items.v[i].last.deleted && plan->items.v[i].last.rev.main < first)
			first = plan->items.v[i].last.rev.main;
	return first;
}

static void check_unselected_claims(struct restore_plan *plan, const struct owners *owners)
{
	const struct store *s = plan->store;
	struct change_cursor cursor = {.from = first_deletion(plan)};
	uint32_t number;

	for (const struct change *c; (c = s->ops->next(s, &cursor));) {
		struct change_head head = s->ops->head(s, c);
		if (!is_claim(head.key) ||
		    (head.deleted ? store_has_key(s, head.key)
				  : c != s->ops->newest(s, head.key, INT64_MAX)))
			continue;
		cJSON *claim = restore_read_object(s, head.deleted ? s->ops->before(s, c) : c);
		const cJSON *metadata = tree_get(claim, "metadata");
		struct restore_item *owner = restored_owner(owners, metadata);
		if (owner && !head.deleted && tree_get(metadata, "deletionTimestamp"))
			owner->left_out = "it would replace its terminating claims with "
					  "empty ones; `diff --script` restores them too";
		else if (owner && head.deleted &&
			 !names_find(&owners->uids, uid_of(metadata), &number))
			restore_plan_warn(plan, head.key,
					  "it is not selected, so its owner may create an empty "
					  "claim: select both, with -n NAMESPACE --since=REVISION");
		cJSON_Delete(claim);
	}
}

/* The same for a plan of one revision, whose store may not have the deletions. */
static void check_absent_claims(struct restore_plan *plan, const struct store *target,
				const struct owners *owners)
{
	const struct store *s = plan->store;
	change_list all = {0};
	uint32_t ignored;

	s->ops->list(s, (struct key_range){BYTES("/"), BYTES("0")}, plan->revision, &all);
	for (size_t i = 0; i < all.n; i++) {
		struct bytes key = s->ops->head(s, all.v[i]).key;
		if (!is_claim(key) || store_has_key(target, key))
			continue;
		cJSON *claim = restore_read_object(s, all.v[i]);
		const cJSON *metadata = tree_get(claim, "metadata");
		if (restored_owner(owners, metadata) &&
		    !names_find(&owners->uids, uid_of(metadata), &ignored))
			restore_plan_warn(plan, key,
					  "it is not selected, so its owner may create an empty "
					  "claim: select both");
		cJSON_Delete(claim);
	}
	vec_free(&all);
}

static void leave_out_dependents(struct restore_plan *plan, const struct owners *owners)
{
	for (size_t i = 0; i < plan->items.n; i++) {
		struct restore_item *item = &plan->items.v[i];
		const struct restore_item *owner = restored_owner(owners, item->identity);
		if (owner && owner->left_out && !item->detached && !item->replaced)
			item->left_out = "its owner is left out, so Kubernetes could delete it";
	}
}

static int by_family(const void *a, const void *b)
{
	const struct restore_item *x = a, *y = b;

	if (x->family.stage != y->family.stage)
		return (int)x->family.stage - (int)y->family.stage;
	if (!bytes_eq(x->family.key, y->family.key))
		return bytes_cmp(x->family.key, y->family.key);
	if (x->family.generation != y->family.generation)
		return x->family.generation - y->family.generation;
	/* Claims come first, because a transaction may not have room for all dependents. */
	if (is_claim(x->last.key) != is_claim(y->last.key))
		return is_claim(x->last.key) ? -1 : 1;
	return bytes_cmp(x->last.key, y->last.key);
}

static int namespaces_first(const void *a, const void *b)
{
	const struct restore_item *x = a, *y = b;
	int order = (y->stage == STAGE_NAMESPACE) - (x->stage == STAGE_NAMESPACE);

	return order ? order : by_family(a, b);
}

void restore_plan_order(struct restore_plan *plan, const struct store *target,
			enum restore_format format)
{
	struct owners owners = {0};
	size_t detached = 0;

	if (!plan->items.n)
		return;
	for (size_t i = 0; i < plan->items.n; i++)
		if (plan->items.v[i].identity &&
		    add_name(&owners.uids, uid_of(plan->items.v[i].identity)) == owners.items.n)
			vec_push(&owners.items, &plan->items.v[i]);
	find_existing_owners(plan, target, &owners.uids);
	for (size_t i = 0; i < plan->items.n; i++) {
		struct restore_item *item = &plan->items.v[i];
		item->owner = owner_state_of(item, &owners);
		item->family =
		    format == RESTORE_SCRIPT ? family_of(item, &owners) : own_family(item);
		/* kubectl fails if a controller creates `default` at the same moment. */
		if (format == RESTORE_MANIFESTS && item->stage == STAGE_ACCOUNT)
			item->family.stage = STAGE_DATA;
		detached += format == RESTORE_SCRIPT && detach_if_racing(item, target);
	}
	if (detached)
		buf_printf(
		    &plan->warnings,
		    "claims and StatefulSets that are restored without their ownerReferences, "
		    "so that the garbage collector keeps them: %zu\n",
		    detached);
	if (plan->revision)
		check_absent_claims(plan, target, &owners);
	else
		check_unselected_claims(plan, &owners);
	restore_plan_protect_data(plan, target, format);
	if (format == RESTORE_SCRIPT)
		leave_out_dependents(plan, &owners);
	names_free(&owners.uids);
	vec_free(&owners.items);
	qsort(plan->items.v, plan->items.n, sizeof *plan->items.v,
	      format == RESTORE_SCRIPT ? by_family : namespaces_first);
}

static bool belongs_with(const struct restore_item *item, const struct restore_item *first)
{
	if (restore_is_plain(item) && restore_is_plain(first))
		return true;
	return bytes_eq(item->family.key, first->family.key) &&
	       (item->family.generation <= 1 ||
		item->family.generation == first->family.generation);
}

bool restore_group_add(struct restore_group *group, const struct restore_item *item,
		       size_t compares, size_t bytes)
{
	bool is_pod =
	    !restore_is_plain(item) && bytes_is(key_path_of(item->last.key).resource, "pods");

	if (!group->first)
		group->first = item;
	else if (!belongs_with(item, group->first) ||
		 group->compares + compares > (is_pod ? POD_COMPARES_MAX : GROUP_COMPARES_MAX) ||
		 group->bytes + bytes > GROUP_BYTES_MAX)
		return false;
	group->compares += compares;
	group->bytes += bytes;
	return true;
}
