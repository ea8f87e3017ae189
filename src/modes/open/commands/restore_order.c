/* Controllers act on each key as soon as it is written.  The order of a script follows from that:
 *
 * 1. The Namespace comes last.  Until it exists, the API server lets no controller create anything in it.
 * 2. Claims come before the workloads, which would otherwise get empty ones.
 * 3. A token Secret is deleted if its ServiceAccount is missing, and a volume is released if its claim
 *    is.  Both come after what they refer to.
 * 4. A dependent is deleted if its owner is missing, but an owner alone gets new dependents.  So an
 *    owner and its dependents share a transaction.
 * 5. Their dependents come later.  If the garbage collector saw one before its owner, it would examine
 *    that owner, find the owner's owner in its cache of deleted objects, and delete the owner again.
 *
 * Manifests have no owners, and kubectl needs the Namespace first.
 */
#include "modes/open/commands/restore_plan.h"

/* etcd's default limits are 128 operations and 1.5 MiB; the rest is for the request's framing. */
enum { GROUP_KEYS_MAX = 128, GROUP_BYTES_MAX = 1 << 20 };

static int by_family(const void *a, const void *b)
{
	const struct restore_item *x = a, *y = b;

	if (x->family.stage != y->family.stage)
		return (int)x->family.stage - (int)y->family.stage;
	if (!bytes_eq(x->family.key, y->family.key))
		return bytes_cmp(x->family.key, y->family.key);
	if (x->family.generation != y->family.generation)
		return x->family.generation - y->family.generation;
	return bytes_cmp(x->last.key, y->last.key);
}

static int manifest_rank(enum restore_stage stage)
{
	if (stage == STAGE_NAMESPACE)
		return -1;
	/* kubectl fails if a controller creates the ServiceAccount `default` at the same moment. */
	return (int)(stage == STAGE_ACCOUNT ? STAGE_DATA : stage);
}

static int namespaces_first(const void *a, const void *b)
{
	const struct restore_item *x = a, *y = b;
	int order = manifest_rank(x->stage) - manifest_rank(y->stage);

	return order ? order : bytes_cmp(x->last.key, y->last.key);
}

void restore_plan_order(struct restore_plan *plan)
{
	if (plan->items.n)
		qsort(plan->items.v, plan->items.n, sizeof *plan->items.v,
		      plan->format == RESTORE_SCRIPT ? by_family : namespaces_first);
}

static bool belongs_with(const struct restore_item *item, const struct restore_item *first)
{
	if (restore_is_plain(item) && restore_is_plain(first))
		return true;
	return bytes_eq(item->family.key, first->family.key) &&
	       (item->family.generation <= 1 ||
		item->family.generation == first->family.generation);
}

bool restore_group_add(struct restore_group *group, const struct restore_item *item, size_t bytes)
{
	if (!group->first)
		group->first = item;
	else if (!belongs_with(item, group->first) || group->keys == GROUP_KEYS_MAX ||
		 group->bytes + bytes > GROUP_BYTES_MAX)
		return false;
	group->keys++;
	group->bytes += bytes;
	return true;
}
