/* Kubernetes deletes an object that has a deletionTimestamp.  And while a namespace terminates, its
 * objects record the failures that this causes: a Job fails because its Pod was killed.  So each key
 * gets the last version from before its own termination and that of its namespace. */
#include "modes/open/commands/restore_plan.h"

#include <string.h>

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

bool restore_is_terminating(const struct store *s, const struct change *c)
{
	return has_field(s, c, "metadata.deletionTimestamp");
}

/* Follows the terminating versions before a change back to the first; c itself if there are none. */
static const struct change *first_terminating(const struct store *s, const struct change *c)
{
	while (restore_is_terminating(s, s->ops->before(s, c)))
		c = s->ops->before(s, c);
	return c;
}

const struct change *restore_termination_start(const struct store *s, const struct change *deletion)
{
	const struct change *first = first_terminating(s, deletion);

	/* The namespace controller adds conditions once it has begun to delete. */
	return restore_is_terminating(s, first) && !has_field(s, first, "status.conditions") ? first
											     : NULL;
}

/* The revisions of WAL entries may be estimates, but their order is exact. */
bool restore_precedes(const struct store *s, const struct change *a, const struct change *b)
{
	struct change_head x = s->ops->head(s, a), y = s->ops->head(s, b);

	return x.wal_entry && y.wal_entry ? x.wal_entry < y.wal_entry : x.rev.main < y.rev.main;
}

bool restore_is_claim(struct bytes key)
{
	return bytes_is(key_path_of(key).resource, "persistentvolumeclaims");
}

/* Appends the key of the namespace of an object. */
static void put_namespace_key(struct buf *out, struct bytes key)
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
	put_namespace_key(&key, last.key);
	const struct change *ns = s->ops->newest(s, buf_bytes(&key), last.rev.main);
	buf_free(&key);
	if (ns && s->ops->head(s, ns).deleted)
		ns = last.deleted ? s->ops->before(s, ns) : NULL;
	return restore_is_terminating(s, ns) ? first_terminating(s, ns) : NULL;
}

static void end_before(const struct store *s, struct restore_item *item, const struct change *c)
{
	if (c && s->ops->head(s, c).rev.main <= item->intact_at)
		item->intact_at = s->ops->head(s, c).rev.main - 1;
}

static void choose_version(struct restore_plan *plan, struct restore_item *item)
{
	const struct store *s = plan->store;
	const struct change *start = item->value ? find_termination(s, item->last) : NULL;

	end_before(s, item, start);
	while (start && restore_precedes(s, start, item->value) && s->ops->before(s, item->value))
		item->value = s->ops->before(s, item->value);
	if (restore_is_terminating(s, item->value)) {
		const struct change *first = first_terminating(s, item->value),
				    *live = s->ops->before(s, first);
		end_before(s, item, first);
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
	if (restore_is_claim(key))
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

/* Returns the names of the policies under which a restored object could delete live data, or NULL.
 * A volume whose claim is gone is erased, although another volume may use its disk by now.  A
 * StatefulSet adopts live claims, and deletes them when it is deleted or has fewer replicas. */
static const char *find_deleting_policies(struct bytes key, const cJSON *object)
{
	struct bytes resource = key_path_of(key).resource;
	bool when_scaled = tree_is(object, CLAIM_POLICY "whenScaled", "Delete");

	if (bytes_is(resource, "persistentvolumes") && !tree_is(object, RECLAIM_POLICY, "Retain"))
		return "persistentVolumeReclaimPolicy";
	if (!bytes_is(resource, "statefulsets"))
		return NULL;
	if (tree_is(object, CLAIM_POLICY "whenDeleted", "Delete"))
		return when_scaled ? "whenDeleted and whenScaled" : "whenDeleted";
	return when_scaled ? "whenScaled" : NULL;
}

/* The claim of an ephemeral volume is named POD-VOLUME, and its Pod accepts it only as its owner. */
static bool is_ephemeral(struct bytes key, const cJSON *claim)
{
	const cJSON *owner = tree_find(claim, "metadata.ownerReferences", "kind", "Pod");
	struct bytes pod = bytes_of(tree_text(owner, "name")), name = key_path_of(key).name;

	return owner && name.n > pod.n && bytes_starts(name, pod) && name.p[pod.n] == '-';
}

static void describe_object(struct restore_item *item, const cJSON *object)
{
	struct bytes key = item->last.key;

	item->identity = cJSON_CreateObject();
	tree_set(item->identity, "apiVersion", tree_copy(object, "apiVersion"));
	tree_set(item->identity, "uid", tree_copy(object, "metadata.uid"));
	tree_set(item->identity, "ownerReferences", tree_copy(object, "metadata.ownerReferences"));
	item->retained = find_deleting_policies(key, object);
	item->detached = restore_is_claim(key) && tree_first(item->identity, "ownerReferences") &&
			 !is_ephemeral(key, object);
}

static bool is_custom_resource(const struct key_path *path)
{
	return path->group.n && !key_path_is_kind(path, BYTES("crd,apiservices"));
}

/* Returns true for the kinds that can do harm unless their value is checked.  A workload whose owner is
 * gone is deleted with the Pods that it has adopted, and a custom resource may have a removed version.
 * A deleted Namespace or CRD was last stored as terminating, and would delete its objects again. */
static bool must_be_read(struct bytes key)
{
	struct key_path path = key_path_of(key);

	return is_custom_resource(&path) ||
	       key_path_is_kind(&path, BYTES("po,job,endpointslices,rs,controllerrevisions,pvc,pv,"
					     "sts,deploy,ds,rc,ns,crd"));
}

static bool is_decoded_in_full(const struct store *s, const struct change *put)
{
	struct buf note = {0};
	struct key_value kv;

	if (store_read(s, put, &kv))
		cJSON_Delete(object_decode(kv.value, 0, &note));
	bool is_full = !note.n;
	buf_free(&note);
	return is_full;
}

/* Returns why the stored bytes of an object must not be restored, and cannot be edited; or NULL. */
static const char *find_obstacle(const struct restore_plan *plan, const struct restore_item *item)
{
	if (!item->identity && must_be_read(item->last.key)) {
		if (!item->encrypted)
			return "it cannot be decoded, so it cannot be checked; try an earlier "
			       "--rev";
		if (restore_is_claim(item->last.key))
			return "it is encrypted, so it cannot be checked; give "
			       "--encryption-provider-config, or bind a new claim to its volume";
		if (bytes_is(key_path_of(item->last.key).resource, "statefulsets"))
			return "it is encrypted, so it cannot be checked; give "
			       "--encryption-provider-config, or restore its claims first, and "
			       "only then create it with kubectl";
		return "it is encrypted, so it cannot be checked; give "
		       "--encryption-provider-config, or create it again with kubectl";
	}
	if (plan->format == RESTORE_SCRIPT && item->encrypted &&
	    (item->retained || item->detached || item->terminating))
		return "it needs an edit, but is encrypted; `undelete -o yaml` restores it";
	/* Manifests omit any such object, but the owner of a claim must learn of it in time. */
	if (plan->format == RESTORE_MANIFESTS && restore_is_claim(item->last.key) &&
	    !is_decoded_in_full(plan->store, item->value))
		return "a manifest would lose its unknown fields; undelete without -o may restore "
		       "it";
	return NULL;
}

void restore_plan_add(struct restore_plan *plan, const struct change *c)
{
	const struct store *s = plan->store;
	struct restore_item item = {.last = s->ops->head(s, c)};
	struct key_value kv;

	item.value = item.last.deleted ? s->ops->before(s, c) : c;
	item.intact_at = plan->revision ? plan->revision : INT64_MAX;
	end_before(s, &item, item.last.deleted ? c : NULL);
	choose_version(plan, &item);
	item.encrypted = item.value && s->ops->fetch(s, item.value, &kv) &&
			 object_head(kv.value).form == OBJECT_ENCRYPTED;
	cJSON *object = restore_read_object(s, item.value);
	if (object)
		describe_object(&item, object);
	item.stage = restore_is_plain(&item) ? STAGE_DATA : stage_of(item.last.key, object);
	if (store_is_object(s, item.value))
		item.left_out = find_obstacle(plan, &item);
	cJSON_Delete(object);
	vec_push(&plan->items, item);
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

/* Appends the key of the CRD of a custom resource.  Returns false for other objects. */
static bool put_definition_key(struct buf *out, struct key_path p)
{
	if (!is_custom_resource(&p))
		return false;
	buf_printf(out, "%.*s" CRD_RESOURCE "/%.*s.%.*s", (int)p.root.n, p.root.p, (int)p.plural.n,
		   p.plural.p, (int)p.group.n, p.group.p);
	return true;
}

/* The keys of namespaces and CRDs. */
struct containers {
	const struct store *target;
	struct names covered; /* those that are restored, or were checked */
	struct names terminating;
};

static void require(struct restore_plan *plan, struct restore_item *item, struct containers *c,
		    struct buf *key)
{
	size_t known = c->covered.ends.n;
	struct bytes name = buf_bytes(key);
	uint32_t ignored;

	if (names_add(&c->covered, name, bytes_hash(name)) == known) {
		if (!store_has_key(c->target, name))
			restore_plan_warn(plan, name,
					  "restored objects need it, and it is missing: undelete "
					  "or create it first");
		else if (restore_is_terminating(c->target,
						c->target->ops->newest(c->target, name, INT64_MAX)))
			names_add(&c->terminating, name, bytes_hash(name));
	}
	/* A manifest is harmless, because the API server rejects it during the termination. */
	if (plan->format == RESTORE_SCRIPT && names_find(&c->terminating, name, &ignored))
		item->left_out = "its namespace or CRD is still terminating, and would delete it "
				 "again; keep this file, and when that is gone, undelete from a "
				 "new snapshot, or name one in --missing-in and give --rev";
	buf_clear(key);
}

void restore_plan_check(struct restore_plan *plan, const struct store *target)
{
	struct containers containers = {.target = target};
	struct buf key = {0};

	for (size_t i = 0; i < plan->items.n; i++) {
		struct bytes name = plan->items.v[i].last.key;
		if (plan->items.v[i].value && !store_has_key(target, name))
			names_add(&containers.covered, name, bytes_hash(name));
	}
	for (size_t i = 0; i < plan->items.n; i++) {
		struct restore_item *item = &plan->items.v[i];
		struct key_path p = key_path_of(item->last.key);
		if (restore_is_plain(item))
			continue;
		/* A Namespace waits too, because it must not return before its objects. */
		if (p.ns.n)
			put_namespace_key(&key, item->last.key);
		else if (item->stage == STAGE_NAMESPACE)
			buf_put_bytes(&key, item->last.key);
		if (key.n)
			require(plan, item, &containers, &key);
		if (put_definition_key(&key, p))
			require(plan, item, &containers, &key);
	}
	names_free(&containers.covered);
	names_free(&containers.terminating);
	buf_free(&key);
}

/* Returns the spec.versions of a CRD for the caller to free; NULL: it is absent or unreadable. */
static cJSON *read_versions(const struct store *s, struct bytes key)
{
	if (!store_has_key(s, key))
		return NULL;
	cJSON *definition = restore_read_object(s, s->ops->newest(s, key, INT64_MAX));
	cJSON *versions = tree_copy(definition, "spec.versions");
	cJSON_Delete(definition);
	return versions;
}

void restore_plan_check_versions(struct restore_plan *plan, const struct store *target)
{
	struct names definitions = {0};
	VEC(cJSON *) versions = {0}; /* of each of `definitions` */
	struct buf key = {0};

	for (size_t i = 0; i < plan->items.n; i++) {
		struct restore_item *item = &plan->items.v[i];
		const char *slash = strchr(tree_text(item->identity, "apiVersion"), '/');
		buf_clear(&key);
		if (!slash || !put_definition_key(&key, key_path_of(item->last.key)))
			continue;
		uint32_t number =
		    names_add(&definitions, buf_bytes(&key), bytes_hash(buf_bytes(&key)));
		if (number == versions.n)
			vec_push(&versions, read_versions(target, buf_bytes(&key)));
		if (versions.v[number] && !tree_find(versions.v[number], "", "name", slash + 1))
			item->left_out =
			    "its CRD no longer has its version, so Kubernetes could not "
			    "list the kind; -o yaml prints it for you to convert";
	}
	for (size_t i = 0; i < versions.n; i++)
		cJSON_Delete(versions.v[i]);
	vec_free(&versions);
	names_free(&definitions);
	buf_free(&key);
}

void restore_plan_free(struct restore_plan *plan)
{
	for (size_t i = 0; i < plan->items.n; i++)
		cJSON_Delete(plan->items.v[i].identity);
	vec_free(&plan->items);
	buf_free(&plan->warnings);
}
