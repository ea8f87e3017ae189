/* The objects of a restore plan as manifests for `kubectl create`, with warnings of what they lose. */
#include "modes/open/commands/restore_write.h"

#include "base/names.h"
#include "base/path.h"
#include "base/text.h"
#include "kube/object/key_path.h"
#include "kube/object/object.h"
#include "kube/object/revive.h"

struct manifests {
	struct restore_plan *plan;
	struct names covered; /* the keys that are restored, or were found missing */
	size_t written, generated, custom;
};

/* The control plane creates these without an owner. */
static bool is_automatic(const struct restore_item *item)
{
	struct key_path path = key_path_of(item->last.key);

	return bytes_is(path.resource, "ipaddresses") ||
	       (bytes_is(path.resource, "configmaps") && bytes_is(path.name, "kube-root-ca.crt"));
}

/* kubectl would give live Endpoints the addresses of earlier Pods, and no controller corrects that. */
static bool lists_pods(const cJSON *object)
{
	return tree_is(object, "kind", "Endpoints") &&
	       (tree_is(object, "subsets.0.addresses.0.targetRef.kind", "Pod") ||
		tree_is(object, "subsets.0.notReadyAddresses.0.targetRef.kind", "Pod"));
}

static bool is_default_account(const cJSON *object)
{
	return tree_is(object, "kind", "ServiceAccount") &&
	       tree_is(object, "metadata.name", "default");
}

static bool is_plain_default_account(const cJSON *object)
{
	return is_default_account(object) && !tree_get(object, "imagePullSecrets") &&
	       !tree_get(object, "secrets") && !tree_get(object, "automountServiceAccountToken") &&
	       !tree_get(object, "metadata.annotations") && !tree_get(object, "metadata.labels");
}

static bool is_custom_resource(const struct key_path *path)
{
	return path->group.n && !key_path_is_kind(path, BYTES("crd,apiservices"));
}

/* ---- Retain ---- */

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

static void retain(struct restore_plan *plan, struct bytes key, cJSON *object)
{
	const char *policies = find_deleting_policies(key, object);
	scoped(buf) text = {0};

	if (!policies)
		return;
	if (tree_get(object, RECLAIM_POLICY)) {
		buf_puts(&text, "its reclaim policy was ");
		text_safe(&text, bytes_of(tree_text(object, RECLAIM_POLICY)), false);
		buf_puts(&text, ", so its disk may be erased; ");
	}
	buf_printf(&text, "restoring it sets %s to Retain", policies);
	if (bytes_is(key_path_of(key).resource, "statefulsets"))
		buf_puts(&text, ", so that it deletes no claim");
	revive_retain(object);
	restore_plan_warn(plan, key, text.p);
}

/* ---- what an object needs ---- */

/* Returns true if the target has the key.  Otherwise it warns once, unless the key is restored too. */
static bool require(struct manifests *m, struct bytes key)
{
	size_t known = m->covered.ends.n;

	if (store_has_key(m->plan->target, key))
		return true;
	if (names_add(&m->covered, key, bytes_hash(key)) == known)
		restore_plan_warn(
		    m->plan, key,
		    "restored objects need it, and it is missing: undelete or create it first");
	return false;
}

static void require_namespace_and_definition(struct manifests *m, struct bytes key)
{
	struct key_path p = key_path_of(key);
	scoped(buf) needed = {0};

	if (p.ns.n) {
		restore_put_namespace_key(&needed, key);
		require(m, buf_bytes(&needed));
	}
	if (is_custom_resource(&p)) {
		buf_clear(&needed);
		buf_printf(&needed, "%.*s" CRD_RESOURCE "/%.*s.%.*s", (int)p.root.n, p.root.p,
			   (int)p.plural.n, p.plural.p, (int)p.group.n, p.group.p);
		require(m, buf_bytes(&needed));
	}
}

/* A Released volume still has the UID of its deleted claim.  The patch tests the phase, because the
 * file may be outdated, and a live claim would lose its volume. */
static void require_volume(struct manifests *m, struct bytes claim, const char *volume)
{
	scoped(buf) key = {0}, name = {0}, text = {0};

	buf_put_bytes(&key, key_path_of(claim).root);
	buf_printf(&key, "persistentvolumes/%s", volume);
	if (require(m, buf_bytes(&key))) {
		path_put_for_shell(&name, volume);
		buf_puts(&text,
			 "if its volume is Released, it stays Pending until you run `kubectl "
			 "patch pv ");
		text_safe(&text, buf_bytes(&name), false);
		buf_puts(&text, " --type=json -p '[{\"op\":\"test\",\"path\":\"/status/phase\","
				"\"value\":\"Released\"},"
				"{\"op\":\"remove\",\"path\":\"/spec/claimRef/uid\"}]'`");
		restore_plan_warn(m->plan, claim, text.p);
	}
}

/* Does what only a new object needs, and one that `kubectl replace` rolls back does not. */
static void prepare_creation(struct manifests *m, const struct restore_item *item, cJSON *object)
{
	struct bytes key = item->last.key;
	struct key_path path = key_path_of(key);

	restore_plan_warn_of_earlier_copy(m->plan, item);
	require_namespace_and_definition(m, key);
	m->custom += is_custom_resource(&path);
	if (item->stage == STAGE_DEFINITION) {
		restore_plan_warn(m->plan, key,
				  "this CRD must exist before kubectl can create its custom "
				  "resources: run `kubectl create` twice");
	} else if (item->stage == STAGE_CLAIM && *tree_text(object, "spec.volumeName")) {
		require_volume(m, key, tree_text(object, "spec.volumeName"));
	} else if (item->stage == STAGE_TOKEN) {
		tree_remove(object, "data.token");
		restore_plan_warn(m->plan, key,
				  "Kubernetes issues a new token, which its clients then need");
	} else if (is_default_account(object)) {
		restore_plan_warn(
		    m->plan, key,
		    "a new namespace gets this account without its settings; to restore "
		    "them, give only its manifest to `kubectl replace`");
	}
}

/* ---- writing ---- */

static void put_manifest(struct buf *out, struct manifests *m, const struct restore_item *item)
{
	cJSON *object = restore_read_object(m->plan->store, item->value);

	if (!lists_pods(object) && !is_plain_default_account(object)) {
		if (tree_get(object, "metadata.deletionTimestamp"))
			restore_plan_warn(m->plan, item->last.key,
					  "only a terminating version is left; it is restored "
					  "without its deletionTimestamp");
		if (!m->plan->replaces)
			prepare_creation(m, item, object);
		revive_manifest(object);
		retain(m->plan, item->last.key, object);
		/* An owner that is created again has another UID, and we cannot know that it was not. */
		tree_remove(object, "metadata.ownerReferences");
		buf_puts(out, "---\n");
		restore_plan_put_comment(out, m->plan, item);
		object_put_yaml(out, object);
		m->written++;
	}
	cJSON_Delete(object);
}

static void put_item(struct buf *out, struct manifests *m, const struct restore_item *item)
{
	scoped(buf) text = {0};

	if (item->generated) {
		buf_puts(out, "# left to its controller: ");
		text_quote(out, item->last.key);
		buf_putc(out, '\n');
		m->generated++;
	} else if (item->left_out) {
		buf_printf(&text, "left out: %s", item->left_out);
		restore_plan_warn(m->plan, item->last.key, text.p);
	} else if (item->value) {
		put_manifest(out, m, item);
	} else {
		restore_plan_put_comment(out, m->plan, item);
	}
}

static void report_counts(struct buf *out, const struct manifests *m)
{
	if (m->custom)
		buf_printf(out,
			   "WARNING: custom resources that lose their status, so that an operator "
			   "may repeat its work: %zu\n",
			   m->custom);
	if (m->generated)
		buf_printf(out, "objects that are left to their controllers: %zu\n", m->generated);
	if (m->plan->other_keys.n)
		buf_printf(out,
			   "WARNING: plain keys, which only undelete without -o restores: %zu\n",
			   m->plan->other_keys.n);
}

size_t restore_put_manifests(struct buf *out, struct restore_plan *plan)
{
	struct manifests m = {.plan = plan};

	if (plan->replaces)
		buf_puts(
		    out,
		    "# For `kubectl replace -f FILE`. If the object is deleted, omit --rev.\n");
	else
		buf_puts(out,
			 "# For `kubectl create -f FILE`, which changes no existing object.\n");
	if (plan->store->damaged)
		buf_puts(out, "# Made from a DAMAGED file: values may be old, wrong or missing.\n");
	for (size_t i = 0; i < plan->items.n; i++) {
		struct bytes key = plan->items.v[i].last.key;
		if (plan->items.v[i].value && !plan->items.v[i].left_out)
			names_add(&m.covered, key, bytes_hash(key));
	}
	for (size_t i = 0; i < plan->items.n; i++)
		if (!is_automatic(&plan->items.v[i]))
			put_item(out, &m, &plan->items.v[i]);
	report_counts(&plan->warnings, &m);
	names_free(&m.covered);
	return m.written;
}
