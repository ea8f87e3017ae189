/* Kubernetes deletes an object that has a deletionTimestamp.  And while a namespace terminates, its
 * objects record the failures that this causes: a Job fails because its Pod was killed.  So each key
 * gets the last version from before its own termination and that of its namespace. */
#include "commands/history/restore_plan.h"

#include "base/names.h"
#include "base/text.h"
#include "kube/object/key_path.h"
#include "kube/object/object.h"
#include "kube/object/revive.h"

cJSON *restore_read_object(const struct store *s, const struct change *c)
{
	struct key_value kv;

	return c && store_read(s, c, &kv) ? object_decode(kv.value, 0, NULL) : NULL;
}

static bool has_field(const struct store *s, const struct change *c, const char *path)
{
	cJSON *object = restore_read_object(s, c);
	bool found = tree_get(object, path);

	cJSON_Delete(object);
	return found;
}

static bool is_terminating(const struct store *s, const struct change *c)
{
	return has_field(s, c, "metadata.deletionTimestamp");
}

/* Follows the terminating versions before a change back to the first; c itself if there are none. */
static const struct change *first_terminating(const struct store *s, const struct change *c)
{
	while (is_terminating(s, s->ops->before(s, c)))
		c = s->ops->before(s, c);
	return c;
}

const struct change *restore_termination_start(const struct store *s, const struct change *deletion)
{
	const struct change *first = first_terminating(s, deletion);

	/* The namespace controller adds conditions once it has begun to delete. */
	return is_terminating(s, first) && !has_field(s, first, "status.conditions") ? first : NULL;
}

/* The revisions of WAL entries may be estimates, but their order is exact. */
bool restore_precedes(const struct store *s, const struct change *a, const struct change *b)
{
	struct change_head x = s->ops->head(s, a), y = s->ops->head(s, b);

	return x.wal_entry && y.wal_entry ? x.wal_entry < y.wal_entry : x.rev.main < y.rev.main;
}

void restore_put_namespace_key(struct buf *out, struct bytes key)
{
	struct key_path path = key_path_of(key);

	buf_put_bytes(out, path.root);
	buf_puts(out, "namespaces/");
	buf_put_bytes(out, path.ns);
}

/* The first terminating version of the namespace, if it was terminating at this change; else NULL. */
static const struct change *find_termination(const struct store *s, struct change_head last)
{
	struct buf key = {0};

	if (!key_path_of(last.key).ns.n)
		return NULL;
	restore_put_namespace_key(&key, last.key);
	const struct change *ns = s->ops->newest(s, buf_bytes(&key), last.rev.main);
	buf_free(&key);
	if (ns && s->ops->head(s, ns).deleted)
		ns = last.deleted ? s->ops->before(s, ns) : NULL;
	return is_terminating(s, ns) ? first_terminating(s, ns) : NULL;
}

static void choose_version(struct restore_plan *plan, struct restore_item *item)
{
	const struct store *s = plan->store;
	const struct change *start = item->value ? find_termination(s, item->last) : NULL;

	while (start && restore_precedes(s, start, item->value) && s->ops->before(s, item->value))
		item->value = s->ops->before(s, item->value);
	if (is_terminating(s, item->value)) {
		const struct change *first = first_terminating(s, item->value),
				    *live = s->ops->before(s, first);
		item->terminating = !live;
		item->value = live ? live : first;
	} else if (start && restore_precedes(s, start, item->value)) {
		restore_plan_warn(
		    plan, item->last.key,
		    "no version from before the termination of its namespace is left");
	}
}

/* object may be NULL. */
static enum restore_stage stage_of(struct bytes key, const cJSON *object)
{
	struct key_path path = key_path_of(key);

	if (bytes_is(path.resource, "namespaces"))
		return STAGE_NAMESPACE;
	if (bytes_is(path.resource, CRD_RESOURCE))
		return STAGE_DEFINITION;
	if (bytes_is(path.resource, "persistentvolumeclaims"))
		return STAGE_CLAIM;
	if (bytes_is(path.resource, "serviceaccounts"))
		return STAGE_ACCOUNT;
	if (bytes_is(path.resource, "persistentvolumes") ||
	    tree_is(object, "type", "kubernetes.io/service-account-token"))
		return STAGE_REFERRER;
	return path.group.n ||
		       key_path_is_kind(
			   &path,
			   BYTES("po,rc,rs,deploy,sts,ds,job,cj,mutatingwebhookconfigurations,"
				 "validatingwebhookconfigurations"))
		   ? STAGE_WORKLOAD
		   : STAGE_DATA;
}

static bool may_delete_data(struct bytes key, const cJSON *object)
{
	struct bytes resource = key_path_of(key).resource;

	if (bytes_is(resource, "persistentvolumes"))
		return !tree_is(object, RECLAIM_POLICY, "Retain");
	return bytes_is(resource, "statefulsets") &&
	       tree_is(object, CLAIM_POLICY "whenScaled", "Delete");
}

static void add_item(struct restore_plan *plan, struct restore_item item)
{
	const struct store *s = plan->store;
	struct key_value kv;

	item.encrypted = item.value && s->ops->fetch(s, item.value, &kv) &&
			 object_head(kv.value).form == OBJECT_ENCRYPTED;
	cJSON *object = restore_read_object(s, item.value);
	if (object) {
		item.identity = cJSON_CreateObject();
		tree_set(item.identity, "uid", tree_copy(object, "metadata.uid"));
		tree_set(item.identity, "ownerReferences",
			 tree_copy(object, "metadata.ownerReferences"));
		item.owns_claims = tree_is(object, CLAIM_POLICY "whenDeleted", "Delete");
		item.retained = !item.replaced && may_delete_data(item.last.key, object);
	}
	item.stage = object || item.encrypted ? stage_of(item.last.key, object) : STAGE_DATA;
	if (item.stage == STAGE_NAMESPACE && item.replaced) /* it may be terminating until then */
		item.stage = STAGE_DEFINITION;
	cJSON_Delete(object);
	vec_push(&plan->items, item);
}

void restore_plan_add(struct restore_plan *plan, const struct change *c)
{
	const struct store *s = plan->store;
	struct restore_item item = {.last = s->ops->head(s, c)};

	item.value = item.last.deleted ? s->ops->before(s, c) : c;
	choose_version(plan, &item);
	add_item(plan, item);
}

void restore_plan_add_put(struct restore_plan *plan, const struct change *put,
			  const struct change *replaced)
{
	const struct store *s = plan->store;

	add_item(plan, (struct restore_item){
			   .last = s->ops->head(s, put), .value = put, .replaced = replaced});
}

struct bytes restore_edit_value(const struct restore_item *item, struct bytes value,
				struct buf *edited)
{
	struct buf retained = {0};

	if (item->retained)
		revive_retained(item->detached ? &retained : edited, value);
	if (item->detached)
		revive_without_owners(edited, item->retained ? buf_bytes(&retained) : value);
	buf_free(&retained);
	return edited->n ? buf_bytes(edited) : value;
}

void restore_plan_warn_of_unread(struct restore_plan *plan)
{
	size_t unread = 0;

	for (size_t i = 0; i < plan->items.n; i++)
		unread += plan->items.v[i].encrypted && !plan->items.v[i].identity;
	if (unread)
		buf_printf(
		    &plan->warnings,
		    "WARNING: encrypted values that were not checked for a deletionTimestamp or an "
		    "owner: %zu; to check them, give --encryption-provider-config=FILE\n",
		    unread);
}

void restore_plan_warn(struct restore_plan *plan, struct bytes key, const char *text)
{
	buf_puts(&plan->warnings, "WARNING: ");
	text_safe(&plan->warnings, key, false);
	buf_printf(&plan->warnings, ": %s\n", text);
}

/* ---- namespaces and CRDs ---- */

/* `covered` has the keys that are restored, or were checked. */
static void require(struct restore_plan *plan, const struct store *target, struct names *covered,
		    struct buf *key)
{
	size_t known = covered->ends.n;
	struct bytes name = buf_bytes(key);

	if (names_add(covered, name, bytes_hash(name)) == known) {
		if (!store_has_key(target, name))
			restore_plan_warn(plan, name,
					  "restored objects need it, and it is missing: undelete "
					  "or create it first");
		else if (is_terminating(target, target->ops->newest(target, name, INT64_MAX)))
			restore_plan_warn(plan, name,
					  "it is still terminating, so Kubernetes would delete its "
					  "objects again: wait until it is gone");
	}
	buf_clear(key);
}

void restore_plan_check(struct restore_plan *plan, const struct store *target)
{
	struct names covered = {0};
	struct buf key = {0};

	for (size_t i = 0; i < plan->items.n; i++) {
		struct bytes name = plan->items.v[i].last.key;
		if (plan->items.v[i].value && !store_has_key(target, name))
			names_add(&covered, name, bytes_hash(name));
	}
	for (size_t i = 0; i < plan->items.n; i++) {
		struct key_path p = key_path_of(plan->items.v[i].last.key);
		if (restore_is_plain(&plan->items.v[i]))
			continue;
		if (p.ns.n) {
			restore_put_namespace_key(&key, plan->items.v[i].last.key);
			require(plan, target, &covered, &key);
		}
		if (p.group.n && !key_path_is_kind(&p, BYTES("crd,apiservices"))) {
			buf_printf(&key, "%.*s" CRD_RESOURCE "/%.*s.%.*s", (int)p.root.n, p.root.p,
				   (int)p.plural.n, p.plural.p, (int)p.group.n, p.group.p);
			require(plan, target, &covered, &key);
		}
	}
	names_free(&covered);
	buf_free(&key);
}

void restore_plan_free(struct restore_plan *plan)
{
	for (size_t i = 0; i < plan->items.n; i++)
		cJSON_Delete(plan->items.v[i].identity);
	vec_free(&plan->items);
	buf_free(&plan->warnings);
}
