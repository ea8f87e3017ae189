/* Kubernetes deletes an object that has a deletionTimestamp.  And while a namespace terminates, its
 * objects record the failures that this causes: a Job fails because its Pod was killed.  So each key
 * gets the last version from before its own termination and that of its namespace. */
#include "modes/open/commands/restore_plan.h"

#include <inttypes.h>

#include "base/text.h"
#include "commands/history/change.h"
#include "kube/object/key_path.h"
#include "kube/object/object.h"
#include "modes/open/commands/file_store.h"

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
	scoped(buf) key = {0};

	if (!key_path_of(last.key).ns.n)
		return NULL;
	restore_put_namespace_key(&key, last.key);
	const struct change *ns = s->ops->newest(s, buf_bytes(&key), last.rev.main);
	if (ns && s->ops->head(s, ns).deleted)
		ns = last.deleted ? s->ops->before(s, ns) : NULL;
	return restore_is_terminating(s, ns) ? first_terminating(s, ns) : NULL;
}

static void end_before(const struct store *s, struct restore_item *item, const struct change *c)
{
	if (c && s->ops->head(s, c).rev.main <= item->intact_at)
		item->intact_at = s->ops->head(s, c).rev.main - 1;
}

/* Returns the item for the put or deletion of an object, with its first three fields. */
static struct restore_item choose_version(const struct restore_plan *plan, const struct change *c)
{
	const struct store *s = plan->store;
	struct restore_item item = {.last = s->ops->head(s, c),
				    .intact_at = plan->revision ? plan->revision : INT64_MAX};

	item.value = item.last.deleted ? s->ops->before(s, c) : c;
	const struct change *start = item.value ? find_termination(s, item.last) : NULL;
	end_before(s, &item, item.last.deleted ? c : NULL);
	end_before(s, &item, start);
	while (start && restore_precedes(s, start, item.value) && s->ops->before(s, item.value))
		item.value = s->ops->before(s, item.value);
	if (restore_is_terminating(s, item.value)) {
		const struct change *first = first_terminating(s, item.value),
				    *live = s->ops->before(s, first);
		end_before(s, &item, first);
		item.value = live ? live : first;
	}
	return item;
}

static enum restore_stage stage_of(struct bytes key, const cJSON *object)
{
	struct key_path path = key_path_of(key);

	if (bytes_is(path.resource, "namespaces"))
		return STAGE_NAMESPACE;
	if (bytes_is(path.resource, CRD_RESOURCE))
		return STAGE_DEFINITION;
	if (restore_is_claim(key))
		return STAGE_CLAIM;
	if (tree_is(object, "type", "kubernetes.io/service-account-token"))
		return STAGE_TOKEN;
	return path.group.n ||
		       key_path_is_kind(
			   &path,
			   BYTES("po,rc,rs,deploy,sts,ds,job,cj,mutatingwebhookconfigurations,"
				 "validatingwebhookconfigurations"))
		   ? STAGE_WORKLOAD
		   : STAGE_DATA;
}

/* The claim of an ephemeral volume is named POD-VOLUME, and its Pod accepts it only as its owner. */
bool restore_is_ephemeral(struct bytes key, const cJSON *claim)
{
	const cJSON *owner = tree_find(claim, "metadata.ownerReferences", "kind", "Pod");
	struct bytes pod = bytes_of(tree_text(owner, "name")), name = key_path_of(key).name;

	return owner && name.n > pod.n && bytes_starts(name, pod) && name.p[pod.n] == '-';
}

static bool has_condition(const cJSON *object, const char *type)
{
	return tree_is(tree_find(object, "status.conditions", "type", type), "status", "True");
}

static void describe_object(struct restore_item *item, const cJSON *object)
{
	struct bytes key = item->last.key;

	item->stage = stage_of(key, object);
	item->identity = cJSON_CreateObject();
	tree_set(item->identity, "uid", tree_copy(object, "metadata.uid"));
	/* A claim holds data, so it returns whatever becomes of its owners. */
	if (!restore_is_claim(key) || restore_is_ephemeral(key, object))
		tree_set(item->identity, "ownerReferences",
			 tree_copy(object, "metadata.ownerReferences"));
	if (bytes_is(key_path_of(key).resource, "jobs") &&
	    (has_condition(object, "Complete") || has_condition(object, "Failed")))
		item->left_out = "this Job has finished, and would run again";
	if (bytes_is(key_path_of(key).resource, "pods") &&
	    (tree_is(object, "status.phase", "Succeeded") ||
	     tree_is(object, "status.phase", "Failed")))
		item->left_out = "this Pod has finished, and would run again";
}

static void read_item(const struct store *s, struct restore_item *item)
{
	scoped(buf) note = {0};
	struct key_value kv;

	if (!item->value || !store_read(s, item->value, &kv)) {
		item->value = NULL;
		return;
	}
	cJSON *object = object_decode(kv.value, 0, &note);
	if (object_head(kv.value).form == OBJECT_ENCRYPTED)
		item->left_out =
		    "it is encrypted; give its key in --encryption-provider-config, or "
		    "restore a snapshot";
	else if (!object)
		item->left_out = "it cannot be decoded as a Kubernetes object; EXAMPLES in "
				 "etcdscope-open(1) shows how to put a stored value with etcdctl";
	else if (note.n)
		item->left_out =
		    "a manifest would lose its unknown fields; `get KEY --rev=N -o yaml` "
		    "shows them";
	if (object)
		describe_object(item, object);
	cJSON_Delete(object);
}

static void warn_of_late_version(struct restore_plan *plan, const struct restore_item *item)
{
	const struct store *s = plan->store;
	const struct change *start = find_termination(s, item->last);

	if (start && item->value && restore_precedes(s, start, item->value))
		restore_plan_warn(
		    plan, item->last.key,
		    "no version from before the termination of its namespace is left");
}

void restore_plan_add(struct restore_plan *plan, const struct change *c)
{
	const struct store *s = plan->store;
	struct restore_item item = {.last = s->ops->head(s, c)};
	bool wants_objects = plan->format == RESTORE_MANIFESTS;

	item.value = item.last.deleted ? s->ops->before(s, c) : c;
	if (item.value && store_is_object(s, item.value) != wants_objects) {
		vec_push(&plan->other_keys, item.last.key);
		return;
	}
	if (wants_objects) {
		item = choose_version(plan, c);
		read_item(s, &item);
		warn_of_late_version(plan, &item);
	}
	vec_push(&plan->items, item);
}

static int by_stage_and_key(const void *a, const void *b)
{
	const struct restore_item *x = a, *y = b;

	return x->stage != y->stage ? x->stage - y->stage : bytes_cmp(x->last.key, y->last.key);
}

void restore_plan_order(struct restore_plan *plan)
{
	if (plan->items.n)
		qsort(plan->items.v, plan->items.n, sizeof *plan->items.v, by_stage_and_key);
}

/* ---- warnings ---- */

void restore_plan_warn(struct restore_plan *plan, struct bytes key, const char *text)
{
	buf_puts(&plan->warnings, "WARNING: ");
	text_safe(&plan->warnings, key, false);
	buf_printf(&plan->warnings, ": %s\n", text);
}

/* Appends how to get an earlier copy of an object.  --rev cannot reach into the WAL's history. */
static void put_way_to_copy(struct buf *out, const struct store *s, const struct restore_item *copy)
{
	int64_t revision = copy->intact_at < s->revision ? copy->intact_at : s->revision;

	revision = revision > s->compacted ? revision : s->compacted;
	if (revision < s->ops->head(s, copy->value).rev.main ||
	    (copy->last.deleted && revision >= copy->last.rev.main))
		buf_puts(out, "`history KEY --patch` shows the earlier copy");
	else
		buf_printf(out, "--rev=%" PRId64 " selects the earlier copy", revision);
}

/* Returns the deletion that ended the key's previous life, or NULL if no value of that life is left. */
static const struct change *find_earlier_deletion(const struct store *s,
						  const struct restore_item *item)
{
	const struct change *first = item->value;

	if (!first)
		return NULL;
	while (s->ops->before(s, first))
		first = s->ops->before(s, first);
	const struct change *deletion =
	    s->ops->newest(s, item->last.key, s->ops->head(s, first).rev.main - 1);
	return deletion && s->ops->head(s, deletion).deleted && s->ops->before(s, deletion)
		   ? deletion
		   : NULL;
}

void restore_plan_warn_of_earlier_copy(struct restore_plan *plan, const struct restore_item *item)
{
	const struct change *deletion = find_earlier_deletion(plan->store, item);
	scoped(buf) text = {0};

	if (!deletion)
		return;
	struct restore_item copy = choose_version(plan, deletion);
	buf_puts(&text, "this copy was created after a deletion, and may be empty; ");
	put_way_to_copy(&text, plan->store, &copy);
	restore_plan_warn(plan, item->last.key, text.p);
	restore_plan_warn_of_new_claim(plan, deletion);
}

/* Only the user knows which deletion was the accident, and one key's revision may lack the other keys. */
void restore_plan_warn_of_earlier_copies(struct restore_plan *plan, int64_t since)
{
	const struct store *s = plan->store;
	size_t found = 0;

	for (size_t i = 0; i < plan->items.n; i++) {
		const struct change *deletion = find_earlier_deletion(s, &plan->items.v[i]);

		if (deletion && s->ops->head(s, deletion).rev.main >= since && found++ == 0)
			restore_plan_warn(
			    plan, plan->items.v[i].last.key,
			    "this copy was created after a deletion, and may be empty; "
			    "`history` lists the deletions, and --rev with a deletion's "
			    "revision minus 1 selects the keys before it");
	}
	if (found > 1)
		buf_printf(&plan->warnings, "WARNING: other keys that have an earlier copy: %zu\n",
			   found - 1);
}

void restore_plan_warn_of_new_claim(struct restore_plan *plan, const struct change *c)
{
	const struct store *s = plan->store, *target = plan->target;
	struct bytes key = s->ops->head(s, c).key;
	scoped(buf) text = {0};

	if (!restore_is_claim(key) || !store_has_key(target, key))
		return;
	struct restore_item copy = choose_version(plan, c);
	cJSON *old = restore_read_object(s, copy.value),
	      *live = restore_read_object(target, target->ops->newest(target, key, INT64_MAX));
	const char *volume = tree_text(old, "spec.volumeName");
	if (live && *volume && !tree_is(live, "spec.volumeName", volume)) {
		buf_puts(&text, "this claim was created again, without its old volume ");
		text_safe(&text, bytes_of(volume), false);
		buf_puts(&text, "; ");
		put_way_to_copy(&text, s, &copy);
		buf_puts(&text, ", which kubectl cannot create while the new one exists");
		restore_plan_warn(plan, key, text.p);
	}
	cJSON_Delete(old);
	cJSON_Delete(live);
}

static void warn_of_assumed(struct restore_plan *plan, const struct change *value)
{
	const struct store *s = plan->store;
	const struct change *earlier = s->ops->before(s, value);
	scoped(buf) text = {0};

	buf_puts(&text, "its value is from a request in the WAL that may have failed; ");
	if (earlier) {
		struct change_head head = s->ops->head(s, earlier);
		buf_puts(&text, "in that case it was ");
		change_put_short_value(&text, s, earlier);
		change_put_origin(&text, ", from ", &head);
		buf_puts(&text, "; `history --patch` shows both");
	} else {
		buf_puts(&text, "only an older backup may have an earlier value");
	}
	restore_plan_warn(plan, s->ops->head(s, value).key, text.p);
}

static void warn_of_rival(struct restore_plan *plan, const struct restore_item *item)
{
	uint64_t entry = file_store_rival_entry(plan->store, item->last.key, item->value);
	scoped(buf) text = {0};

	if (!entry)
		return;
	buf_printf(&text,
		   "%s put in WAL entry %" PRIu64
		   " probably failed, but if it succeeded it holds the key's last value; "
		   "`entry %" PRIu64 "` shows it",
		   item->value ? "a later" : "left out: the", entry, entry);
	restore_plan_warn(plan, item->last.key, text.p);
}

void restore_plan_put_comment(struct buf *out, struct restore_plan *plan,
			      const struct restore_item *item)
{
	warn_of_rival(plan, item);
	buf_puts(out, "# ");
	text_quote(out, item->last.key);
	if (item->last.deleted) {
		buf_puts(out, ", deleted at revision ");
		change_put_revision(out, &item->last);
	}
	if (!item->value) {
		buf_puts(out, ": its value is compacted\n");
		return;
	}
	struct change_head value = plan->store->ops->head(plan->store, item->value);
	buf_puts(out, ": the value of revision ");
	change_put_revision(out, &value);
	change_put_origin(out, ", from ", &value);
	buf_putc(out, '\n');
	if (value.assumed)
		warn_of_assumed(plan, item->value);
}

void restore_plan_free(struct restore_plan *plan)
{
	for (size_t i = 0; i < plan->items.n; i++)
		cJSON_Delete(plan->items.v[i].identity);
	vec_free(&plan->items);
	vec_free(&plan->other_keys);
	buf_free(&plan->warnings);
}
