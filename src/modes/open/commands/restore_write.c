#include "modes/open/commands/restore_write.h"

#include <inttypes.h>

#include "base/text.h"
#include "commands/history/change.h"
#include "kube/object/key_path.h"
#include "kube/object/object.h"
#include "kube/object/revive.h"
#include "modes/open/commands/file_store.h"

static const char only_terminating[] =
    "only a terminating version is left; it is restored without its deletionTimestamp";

static void warn_of_assumed(struct restore_plan *plan, const struct change *value)
{
	const struct store *s = plan->store;
	const struct change *earlier = s->ops->before(s, value);
	struct buf text = {0};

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
	buf_free(&text);
}

static void warn_of_rival(struct restore_plan *plan, const struct restore_item *item)
{
	uint64_t entry = file_store_rival_entry(plan->store, item->last.key, item->value);
	struct buf text = {0};

	if (!entry)
		return;
	buf_printf(&text,
		   "%s put in WAL entry %" PRIu64
		   " probably failed, but if it succeeded it holds the key's last value; "
		   "`entry %" PRIu64 "` shows it",
		   item->value ? "a later" : "left out: the", entry, entry);
	restore_plan_warn(plan, item->last.key, text.p);
	buf_free(&text);
}

/* Returns true if the item is generated or left out.  A comment in `out` names a generated item, and
 * a warning one that is left out. */
static bool name_if_omitted(struct buf *out, struct restore_plan *plan,
			    const struct restore_item *item)
{
	struct buf text = {0};

	if (item->generated) {
		buf_puts(out, "# left to its controller: ");
		text_quote(out, item->last.key);
		buf_putc(out, '\n');
		return true;
	}
	if (!item->left_out)
		return false;
	buf_printf(&text, "left out: %s", item->left_out);
	restore_plan_warn(plan, item->last.key, text.p);
	buf_free(&text);
	return true;
}

static void count_generated(struct restore_plan *plan)
{
	size_t count = 0;

	for (size_t i = 0; i < plan->items.n; i++)
		count += plan->items.v[i].generated;
	if (count)
		buf_printf(&plan->warnings, "objects that are left to their controllers: %zu\n",
			   count);
}

static void warn_of_retained(struct restore_plan *plan, const struct restore_item *item)
{
	struct buf text = {0};

	buf_printf(&text, "restoring it sets %s to Retain, so that Kubernetes keeps the data",
		   item->retained);
	restore_plan_warn(plan, item->last.key, text.p);
	buf_free(&text);
}

static void put_comment(struct buf *out, struct restore_plan *plan, const struct restore_item *item)
{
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

/* ---- script ---- */

/* etcdctl has no nested transactions, so after a failure the script asks for each key.  It counts
 * puts before it sends them, because Ctrl-C can end the command that counts. */
static const char script_functions[] =
    "\n"
    "# To leave a key out, delete the line of its put above, or comment it out.\n"
    "read_puts() {\n"
    "\tsed -E 's/^[[:space:]]+//; /^(#|$)/d'\n"
    "}\n"
    "\n"
    "quoted='\"([^\"\\\\]|\\\\.)*\"'\n"
    "keys_of() {\n"
    "\tprintf '%s\\n' \"$1\" | sed -E \"s/^(if-created $quoted )?put -- ($quoted) .*/\\\\3/\"\n"
    "}\n"
    "\n"
    "# if_absent KEYS REQUESTS ARGUMENT...: runs the requests if none of the keys exists.\n"
    "if_absent() {\n"
    "\tcompares=$(printf '%s\\n' \"$1\" | sed 's/.*/create(&) = \"0\"/') requests=$2\n"
    "\tshift 2\n"
    "\treply=$(printf '%s\\n\\n%s\\n\\n\\n' \"$compares\" \"$requests\" |\n"
    "\t\tetcdctl \"$@\" txn --write-out=simple) || exit\n"
    "\t[ \"${reply#SUCCESS}\" != \"$reply\" ]\n"
    "}\n"
    "\n"
    "# all_exist KEYS ARGUMENT...: without the get, a member could respond from a stale store.\n"
    "all_exist() {\n"
    "\tcompares=$(printf '%s\\n' \"$1\" | sed 's/.*/create(&) > \"0\"/')\n"
    "\tfirst=$(printf '%s\\n' \"$1\" | sed -n 1p)\n"
    "\tshift\n"
    "\treply=$(printf '%s\\n\\nget --keys-only -- %s\\n\\n\\n' \"$compares\" \"$first\" |\n"
    "\t\tetcdctl \"$@\" txn --write-out=simple | sed -n 1p)\n"
    "\t[ \"$reply\" = SUCCESS ]\n"
    "}\n"
    "\n"
    "# skip KEYS [REASON]\n"
    "skip() {\n"
    "\twhile IFS= read -r name; do\n"
    "\t\tprintf 'skipped, because %s: %s\\n' \"${2:-it exists}\" \"$name\"\n"
    "\t\tskipped=$((skipped + 1))\n"
    "\tdone <<KEYS\n"
    "$1\n"
    "KEYS\n"
    "}\n"
    "\n"
    "# Drops each line `if-created OWNER put ...` unless this run has created OWNER, or is about "
    "to.\n"
    "drop_if_owner_is_not_new() {\n"
    "\towners=$(printf '%s\\n' \"$lines\" | sed -nE \"s/^if-created ($quoted) .*/\\\\1/p\" | "
    "LC_ALL=C sort -u)\n"
    "\tnew=$created$(keys_of \"$lines\")\n"
    "\twhile IFS= read -r owner; do\n"
    "\t\tcase $new in *\"$owner\"*) continue ;; esac\n"
    "\t\tdropped=$(printf '%s\\n' \"$lines\" | grep -F \"if-created $owner \")\n"
    "\t\tskip \"$(keys_of \"$dropped\")\" 'this run has not created its owner'\n"
    "\t\tlines=$(printf '%s\\n' \"$lines\" | grep -vF \"if-created $owner \") || :\n"
    "\tdone <<OWNERS\n"
    "$owners\n"
    "OWNERS\n"
    "}\n"
    "\n"
    "# Runs the puts on standard input in one transaction, except those whose keys exist.\n"
    "restore_more() {\n"
    "\tlines=$(read_puts)\n"
    "\twhile :; do\n"
    "\t\tcase $lines in *if-created*) drop_if_owner_is_not_new ;; esac\n"
    "\t\t[ -n \"$lines\" ] || return 0\n"
    "\t\tputs=$(printf '%s\\n' \"$lines\" | sed -E \"s/^if-created $quoted //\")\n"
    "\t\tkeys=$(keys_of \"$puts\")\n"
    "\t\tcount=$(printf '%s\\n' \"$puts\" | grep -c ^put)\n"
    "\t\tif_absent \"$keys\" \"$puts\" \"$@\" && break\n"
    "\t\twhile IFS= read -r key; do\n"
    "\t\t\t# Without the get, a member could respond from a stale store.\n"
    "\t\t\tif_absent \"$key\" \"get -- $key\" \"$@\" && continue\n"
    "\t\t\tskip \"$key\"\n"
    "\t\t\tlines=$(printf '%s\\n' \"$lines\" | grep -vF \"put -- $key \") || :\n"
    "\t\tdone <<KEYS\n"
    "$keys\n"
    "KEYS\n"
    "\tdone\n"
    "\trestored=$((restored + count)) created=$created$keys\n"
    "}\n"
    "\n"
    "# The same for the first transaction of an object and its dependents.\n"
    "restore() {\n"
    "\tcreated=\n"
    "\trestore_more \"$@\"\n"
    "}\n"
    "\n"
    "# Runs the puts on standard input in one transaction, or one by one if that fails.\n"
    "restore_unrelated() {\n"
    "\tputs=$(read_puts)\n"
    "\t[ -n \"$puts\" ] || return 0\n"
    "\tkeys=$(keys_of \"$puts\")\n"
    "\t# If every key so far existed, as in a second run, a check is cheaper than the puts.\n"
    "\tif [ $skipped != 0 ] && [ $((restored + errors)) = 0 ]; then\n"
    "\t\tall_exist \"$keys\" \"$@\" 2>/dev/null && { skip \"$keys\"; return; }\n"
    "\tfi\n"
    "\tcount=$(printf '%s\\n' \"$puts\" | grep -c ^put)\n"
    "\tif written=$(if_absent \"$keys\" \"$puts\" \"$@\" && echo yes || echo no); then\n"
    "\t\t[ \"$written\" = no ] || { restored=$((restored + count)); return; }\n"
    "\t\tall_exist \"$keys\" \"$@\" && { skip \"$keys\"; return; }\n"
    "\telse\n"
    "\t\techo 'Sending the keys of that transaction one by one.' >&2\n"
    "\t\terrors=$((errors + 1))\n"
    "\tfi\n"
    "\twhile IFS= read -r put; do\n"
    "\t\tkey=$(keys_of \"$put\")\n"
    "\t\tif if_absent \"$key\" \"$put\" \"$@\"; then\n"
    "\t\t\trestored=$((restored + 1))\n"
    "\t\telse\n"
    "\t\t\tskip \"$key\"\n"
    "\t\tfi\n"
    "\tdone <<PUTS\n"
    "$puts\n"
    "PUTS\n"
    "}\n"
    "\n"
    "report() {\n"
    "\techo \"keys: $total, restored: $restored, skipped: $skipped\"\n"
    "\tdoubt='A write that got no response may have succeeded'\n"
    "\tif [ $((restored + skipped)) != $total ]; then\n"
    "\t\techo \"Stopped early. It is safe to run the script again. $doubt.\" >&2\n"
    "\telif [ $errors != 0 ] && [ $skipped != 0 ]; then\n"
    "\t\techo \"$doubt; its keys are then counted as skipped.\" >&2\n"
    "\tfi\n"
    "}\n";

/* Without the trap for INT, dash would not run the one for EXIT after Ctrl-C. */
static const char script_main[] =
    "\n"
    "restored=0 skipped=0 errors=0\n"
    "trap report EXIT\n"
    "trap 'exit 130' INT\n"
    "restore_all \"$@\"\n"
    "total=$((restored + skipped)) # without any puts that were removed\n";

/* The keys follow as a here-document. */
static const char check_of_left_out[] =
    "\n"
    "# The restore is incomplete while one of these keys is absent.\n"
    "status=0\n"
    "while IFS= read -r key; do\n"
    "\tif_absent \"$key\" \"get --keys-only -- $key\" \"$@\" || continue\n"
    "\tprintf 'left out, and absent: %s\\n' \"$key\"\n"
    "\tstatus=1\n"
    "done <<'END'\n";

struct transaction {
	struct restore_group group;
	struct buf comments, puts;
};

/* Returns the shell function for a transaction that begins with this item. */
static const char *function_for(const struct restore_item *first)
{
	if (restore_is_plain(first))
		return "restore_unrelated";
	return first->family.generation ? "restore_more" : "restore";
}

static void end_transaction(struct buf *out, struct transaction *t)
{
	if (t->comments.n)
		buf_printf(out, "\n%s", t->comments.p);
	if (t->puts.n)
		buf_printf(out, "%s \"$@\" <<'END'\n%sEND\n", function_for(t->group.first),
			   t->puts.p);
	buf_free(&t->comments);
	buf_free(&t->puts);
	*t = (struct transaction){0};
}

/* The comment on a plain key stays above its put, also in a long transaction. */
static struct buf *comments_of(struct transaction *t)
{
	return restore_is_plain(t->group.first) && t->puts.n ? &t->puts : &t->comments;
}

static void put_request(struct transaction *t, struct restore_plan *plan,
			const struct restore_item *item, struct key_value kv)
{
	struct buf revived = {0}, edited = {0};

	if (item->terminating) {
		restore_plan_warn(plan, kv.key, only_terminating);
		revive_value(&revived, kv.value);
		kv.value = buf_bytes(&revived);
	}
	if (item->retained) {
		warn_of_retained(plan, item);
		revive_retained(&edited, kv.value);
	} else if (item->detached) {
		restore_plan_warn(
		    plan, kv.key,
		    "restoring it removes its ownerReferences, so that Kubernetes keeps it");
		revive_without_owners(&edited, kv.value);
	}
	if (edited.n)
		kv.value = buf_bytes(&edited);
	plan->leased += kv.lease || kv.inherits_lease;
	change_put_lease_comment(comments_of(t), &kv);
	if (item->new_owner.n) {
		buf_puts(&t->puts, "if-created ");
		text_quote(&t->puts, item->new_owner);
		buf_putc(&t->puts, ' ');
	}
	change_put_request(&t->puts, &kv, false);
	buf_free(&revived);
	buf_free(&edited);
}

/* False: the value is compacted. */
static bool add_item(struct buf *out, struct transaction *t, struct restore_plan *plan,
		     struct restore_item *item)
{
	struct key_value kv = {0};

	if (item->value && !plan->store->ops->fetch(plan->store, item->value, &kv))
		item->value = NULL;
	while (!restore_group_add(&t->group, item, 2 * kv.key.n + kv.value.n))
		end_transaction(out, t);
	warn_of_rival(plan, item);
	put_comment(comments_of(t), plan, item);
	/* The comment may have read another value. */
	if (!item->value || !plan->store->ops->fetch(plan->store, item->value, &kv))
		return false;
	put_request(t, plan, item, kv);
	return true;
}

static void put_check_of_left_out(struct buf *out, const struct restore_plan *plan)
{
	struct buf keys = {0};

	for (size_t i = 0; i < plan->items.n; i++) {
		const struct restore_item *item = &plan->items.v[i];
		if ((item->left_out || item->required) && !item->generated) {
			text_quote(&keys, item->last.key);
			buf_putc(&keys, '\n');
		}
	}
	if (keys.n)
		buf_printf(out, "%s%sEND\nexit $status\n", check_of_left_out, keys.p);
	buf_free(&keys);
}

size_t restore_put_script(struct buf *out, struct restore_plan *plan)
{
	struct transaction t = {0};
	struct buf body = {0};
	size_t written = 0;

	change_begin_script(out, plan->store,
			    "Restores keys. A key that exists is named and left unchanged.\n"
			    "# etcdctl cannot prompt for a password here: give "
			    "--user=NAME:PASSWORD, or set ETCDCTL_USER.");
	for (size_t i = 0; i < plan->items.n; i++)
		if (!name_if_omitted(out, plan, &plan->items.v[i]))
			written += add_item(&body, &t, plan, &plan->items.v[i]);
	end_transaction(&body, &t);
	buf_printf(out, "total=%zu\n\nrestore_all() {", written);
	buf_put_bytes(out, buf_bytes(&body));
	buf_printf(out, "}\n%s", script_functions);
	change_put_connection_test(out);
	buf_puts(out, script_main);
	buf_free(&body);
	restore_plan_warn_of_unread(plan);
	count_generated(plan);
	if (plan->warnings.n) /* for whoever runs the script */
		buf_printf(out, "\ncat >&2 <<'END'\n%sEND\n", plan->warnings.p);
	put_check_of_left_out(out, plan);
	return written;
}

/* ---- manifests ---- */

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

static bool is_plain_default_account(const cJSON *object)
{
	return tree_is(object, "kind", "ServiceAccount") &&
	       tree_is(object, "metadata.name", "default") &&
	       !tree_get(object, "imagePullSecrets") && !tree_get(object, "secrets") &&
	       !tree_get(object, "automountServiceAccountToken") &&
	       !tree_get(object, "metadata.annotations") && !tree_get(object, "metadata.labels");
}

/* For the caller.  NULL: a warning says why the object cannot be decoded in full. */
static cJSON *read_whole_object(struct restore_plan *plan, const struct restore_item *item)
{
	struct buf note = {0};
	struct key_value kv;

	store_read(plan->store, item->value, &kv);
	cJSON *object = object_decode(kv.value, 0, &note);
	if (note.n) {
		buf_puts(&note, "; the object is left out, but undelete without -o may restore it");
		restore_plan_warn(plan, kv.key, note.p);
		cJSON_Delete(object);
		object = NULL;
	}
	buf_free(&note);
	return object;
}

static void warn_of_manifest(struct restore_plan *plan, const struct restore_item *item,
			     const cJSON *object)
{
	if (item->terminating)
		restore_plan_warn(plan, item->last.key, only_terminating);
	if (item->retained)
		warn_of_retained(plan, item);
	if (plan->replaces)
		return;
	if (tree_is(object, "kind", "CustomResourceDefinition"))
		restore_plan_warn(plan, item->last.key,
				  "this CRD must exist before kubectl can create its custom "
				  "resources: apply the file twice");
	if (tree_is(object, "kind", "PersistentVolumeClaim") && tree_get(object, "spec.volumeName"))
		restore_plan_warn(plan, item->last.key,
				  "this claim gets a new UID, so a Released volume binds to it "
				  "only after you remove the volume's spec.claimRef.uid");
}

size_t restore_put_manifests(struct buf *out, struct restore_plan *plan)
{
	size_t written = 0;

	if (plan->store->damaged)
		buf_puts(out, "# Made from a DAMAGED file: values may be old, wrong or missing.\n");
	for (size_t i = 0; i < plan->items.n; i++) {
		const struct restore_item *item = &plan->items.v[i];
		if (name_if_omitted(out, plan, item))
			continue;
		cJSON *object =
		    item->value && !is_automatic(item) ? read_whole_object(plan, item) : NULL;
		if (object || !item->value)
			warn_of_rival(plan, item);
		if (!object || lists_pods(object) || is_plain_default_account(object)) {
			cJSON_Delete(object);
			continue;
		}
		warn_of_manifest(plan, item, object);
		revive_manifest(object);
		if (item->retained)
			revive_retain(object);
		/* An owner that is created again has another UID, and we cannot know that it was not. */
		tree_remove(object, "metadata.ownerReferences");
		buf_puts(out, "---\n");
		put_comment(out, plan, item);
		object_put_yaml(out, object);
		cJSON_Delete(object);
		written++;
	}
	count_generated(plan);
	return written;
}
