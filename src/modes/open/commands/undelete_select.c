/* Selects the keys that `undelete` puts back.
 *
 * A key may have been deleted before the file was saved, or afterwards: then the file still has it.
 */
#include "modes/open/commands/undelete.h"

#include "commands/history/change.h"
#include "kube/object/key_path.h"
#include "modes/open/commands/file_store.h"

/* Did the key have a lease?  The path decides for the Kubernetes keys whose value is compacted.
 * `value` may be NULL. */
static bool is_expiring(const struct store *s, struct bytes key, const struct change *value)
{
	struct key_path path = key_path_of(key);
	struct key_value kv;

	return (value && s->ops->fetch(s, value, &kv) && (kv.lease || kv.inherits_lease)) ||
	       (bytes_is(path.root, "/registry/") &&
		key_path_is_kind(&path, BYTES("events,masterleases,peerserverleases")));
}

static void add_if_matching(struct undelete *u, const struct change *c)
{
	const struct store *s = &u->store;
	struct change_head head = s->ops->head(s, c);
	const struct change *value = head.deleted ? s->ops->before(s, c) : c;

	if (value && !selection_has_value(&u->selection, s, value))
		return;
	/* The script cannot grant a lease.  If the cluster still has it, its holder may have deleted the
	 * key to release a lock, and would keep the restored key alive. */
	if (is_expiring(s, head.key, value) &&
	    leased_keys_decide(&u->leased, head.key, false) == LEASED_KEY_LEFT_OUT)
		return;
	if (!value && u->selection.contained.n)
		u->unsearched++;
	else
		restore_plan_add(&u->plan, c);
}

static void warn_of_assumed_deletion(struct undelete *u, struct bytes key)
{
	const struct store *s = &u->store;
	struct change_head last = s->ops->head(s, s->ops->newest(s, key, u->rev));
	scoped(buf) text = {0};

	if (!last.deleted || !last.assumed || u->rev <= s->revision)
		return;
	change_put_origin(&text, "it is included, although it is deleted in ", &last);
	restore_plan_warn(&u->plan, key, text.p);
}

static void warn_of_new_claim(struct undelete *u, const struct change *c)
{
	if (!u->plan.replaces && selection_has_value(&u->selection, &u->store, c))
		restore_plan_warn_of_new_claim(&u->plan, c);
}

static void select_existing(struct undelete *u)
{
	const struct store *s = &u->store;
	change_list live = {0};

	s->ops->list(s, u->selection.range, u->rev, &live);
	for (size_t i = 0; i < live.n; i++) {
		struct bytes key = s->ops->head(s, live.v[i]).key;
		size_t selected = u->plan.items.n;
		if (!selection_has(&u->selection, key))
			continue;
		warn_of_new_claim(u, live.v[i]);
		if (u->target.data == s->data || !store_has_key(&u->target, key))
			add_if_matching(u, live.v[i]);
		if (u->plan.items.n > selected)
			warn_of_assumed_deletion(u, key);
	}
	vec_free(&live);
}

static bool was_expiring(const struct store *s, const struct change *deletion)
{
	return is_expiring(s, s->ops->head(s, deletion).key, s->ops->before(s, deletion));
}

/* Would `--since=1` restore the deleted key? */
static bool is_restorable(const struct undelete *u, const struct change *deletion)
{
	return (u->leased.requested || !was_expiring(&u->store, deletion)) &&
	       selection_has_value(&u->selection, &u->store, deletion);
}

/* The first of the most deletions that share a revision, unless all those keys had leases.  NULL:
 * each key was deleted alone, or it would leave out at least as many keys as it has. */
static const struct change *find_largest_deletion(const struct undelete *u, const change_list *list)
{
	const struct store *s = &u->store;
	const struct change *largest = NULL;
	size_t most = 2, earlier = 0, left_out = 0;

	for (size_t first = 0, end = 0; first < list->n; first = end) {
		bool all_expire = true;
		for (; end < list->n && !restore_precedes(s, list->v[first], list->v[end]); end++)
			all_expire = all_expire && was_expiring(s, list->v[end]);
		if (!all_expire && end - first >= most) {
			most = end - first;
			largest = list->v[first];
			left_out = earlier;
		}
		for (size_t i = first; i < end; i++)
			earlier += file_store_may_be_last(s, list->v[i], u->now) &&
				   is_restorable(u, list->v[i]);
	}
	return most > left_out ? largest : NULL;
}

/* Without --since, keys that were gone before the accident stay deleted, also if its own keys exist
 * again.  The size of a deletion says nothing about objects, which Kubernetes deletes one by one. */
static void select_deleted(struct undelete *u)
{
	const struct store *s = &u->store;
	struct change_cursor cursor = {.from = u->since};
	change_list deletions = {0};

	for (const struct change *c; (c = s->ops->next(s, &cursor));) {
		struct change_head head = s->ops->head(s, c);
		if (!head.deleted || !selection_has(&u->selection, head.key) ||
		    head.rev.main > u->now)
			continue;
		vec_push(&deletions, c);
		if (!u->has_since && u->selection.ns.n && file_store_may_be_last(s, c, u->now) &&
		    bytes_is(key_path_of(head.key).resource, "namespaces"))
			u->accident = restore_termination_start(s, c);
	}
	u->is_namespace = u->accident != NULL;
	if (!u->has_since && !u->selection.ns.n && !u->selection.contained.n)
		u->accident = find_largest_deletion(u, &deletions);
	for (size_t i = 0; i < deletions.n; i++) {
		const struct change *c = deletions.v[i];
		bool is_earlier = u->accident && restore_precedes(s, c, u->accident) &&
				  (u->is_namespace || !store_is_object(s, s->ops->before(s, c)));
		bool is_last = file_store_may_be_last(s, c, u->now);
		if (is_last && is_earlier) {
			u->earlier += is_restorable(u, c);
		} else if (is_last) {
			add_if_matching(u, c);
		} else if (!is_earlier && store_has_key(s, s->ops->head(s, c).key) &&
			   is_restorable(u, c)) {
			u->exists_again = true;
			warn_of_new_claim(u, c);
		}
	}
	vec_free(&deletions);
}

void undelete_select(struct undelete *u)
{
	const struct store *s = &u->store;
	struct key_range range = u->selection.range;
	const struct change *named = range.end.n ? NULL : s->ops->newest(s, range.key, u->now);

	u->plan.store = s;
	u->plan.target = &u->target;
	u->plan.revision = u->rev;
	if (u->rev)
		select_existing(u);
	else if (named && !u->has_since && !s->ops->head(s, named).deleted)
		add_if_matching(u, named);
	else
		select_deleted(u);
	restore_plan_follow_owners(&u->plan);
}

const struct change *undelete_find_namespace(const struct undelete *u)
{
	const struct store *s = &u->store;
	const struct change *found = NULL;
	change_list live = {0};

	s->ops->list(s, (struct key_range){.key = BYTES("\0"), .end = BYTES("\0")}, u->now, &live);
	for (size_t i = 0; i < live.n && !found; i++) {
		struct key_path path = key_path_of(s->ops->head(s, live.v[i]).key);
		if (bytes_is(path.resource, "namespaces") && bytes_eq(path.name, u->selection.ns))
			found = live.v[i];
	}
	vec_free(&live);
	return found;
}

bool undelete_is_guess(const struct undelete *u)
{
	if (u->rev || u->is_namespace || u->has_since || !u->selection.range.end.n)
		return false;
	for (size_t i = 0; i < u->plan.items.n; i++)
		if (!u->plan.items.v[i].generated &&
		    store_is_object(&u->store, u->plan.items.v[i].value))
			return true;
	return false;
}
