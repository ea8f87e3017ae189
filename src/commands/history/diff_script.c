#include "commands/history/diff_script.h"

#include <inttypes.h>

#include "base/text.h"
#include "commands/history/change.h"
#include "kube/object/key_path.h"
#include "kube/object/object.h"
#include "kube/object/revive.h"

/* etcdctl 3.4 and 3.5 cannot compare leases, so is_applied reads the lease.  Its get also makes the
 * transaction linearizable. */
static const char script_functions[] =
    "# A truncated script fails: by this trap, or at the open brace of its last key.\n"
    "trap '[ $? != 0 ] || { echo \"The script ended early.\" >&2; exit 1; }' EXIT\n"
    "\n"
    "# txn COMPARE REQUEST ARGUMENT...: succeeds if the compare holds. An error ends the script.\n"
    "txn() {\n"
    "\tinput=$1'\n\n'$2\n"
    "\tshift 2\n"
    "\treply=$(printf '%s\\n\\n\\n' \"$input\" | etcdctl \"$@\" txn -w fields --hex=false) || "
    "exit\n"
    "\tcase $reply in *'\n\"Succeeded\" : true'*) ;; *) false ;; esac\n"
    "}\n"
    "\n"
    "# Succeeds if the key already has the state that the request would give it.\n"
    "is_applied() {\n"
    "\tcase $request in del*) txn \"mod($key) = \\\"0\\\"\" \"get -- $key\" \"$@\"; return ;; "
    "esac\n"
    "\ttxn \"value($key) = ${request#*-- \"$key\" }\" \"get -- $key\" \"$@\" &&\n"
    "\t\tprintf '%s\\n' \"$reply\" | grep -x \"\\\"Lease\\\" : $lease\" >/dev/null\n"
    "}\n"
    "\n"
    "# A cluster that was restored from a backup reuses revisions, so the value is compared too.\n"
    "write_if_unchanged() {\n"
    "\tsame_revision=\"mod($key) = \\\"$revision\\\"\"\n"
    "\tcompares=$same_revision\n"
    "\t[ -z \"$old\" ] || compares=$compares'\n'\"value($key) = $old\"\n"
    "\tif [ ${#old} -gt 10000 ]; then # both values may not fit into one request\n"
    "\t\ttxn \"$compares\" \"get --keys-only -- $key\" \"$@\" || return\n"
    "\t\tcompares=$same_revision\n"
    "\tfi\n"
    "\ttxn \"$compares\" \"$request\" \"$@\"\n"
    "}\n"
    "\n"
    "# skip REASON: names the key.\n"
    "skip() {\n"
    "\tprintf 'skipped, because %s: %s\\n' \"$1\" \"$key\"\n"
    "\tskipped=$((skipped + 1))\n"
    "}\n"
    "\n"
    "# apply MOD_REVISION LEASE ARGUMENT...: reads a key, its old value and a request.\n"
    "# Runs the request if the key still has that value and mod revision (0: it is absent).\n"
    "# LEASE is the lease that the key keeps. While $blocked has a reason, it only counts.\n"
    "apply() {\n"
    "\trevision=$1 lease=$2\n"
    "\tshift 2\n"
    "\tIFS= read -r key\n"
    "\tIFS= read -r old\n"
    "\trequest=$(cat)\n"
    "\t# A second run begins with applied keys; checking first saves a request for each.\n"
    "\tif [ $written = 0 ] && is_applied \"$@\"; then\n"
    "\t\tapplied=$((applied + 1))\n"
    "\telif [ -z \"$blocked\" ] && write_if_unchanged \"$@\"; then\n"
    "\t\twritten=$((written + 1))\n"
    "\telif [ $written != 0 ] && is_applied \"$@\"; then\n"
    "\t\tapplied=$((applied + 1))\n"
    "\telse\n"
    "\t\tskip \"${blocked:-it has changed}\"\n"
    "\t\tchanged=1\n"
    "\tfi\n"
    "}\n"
    "\n"
    "written=0 applied=0 skipped=0 changed=0 blocked=\n";

/* The group runs twice, and `collect` takes the place of `apply` the first time. */
static const char group_functions[] =
    "\n"
    "# Takes the arguments and the input of apply, and adds them to a transaction.\n"
    "collect() {\n"
    "\tIFS= read -r key\n"
    "\tIFS= read -r old\n"
    "\tcompares=$compares\"mod($key) = \\\"$1\\\"\"'\n'\n"
    "\t[ -z \"$old\" ] || compares=$compares\"value($key) = $old\"'\n'\n"
    "\trequests=$requests$(cat)'\n'\n"
    "\tcount=$((count + 1))\n"
    "}\n"
    "\n"
    "# Writes all objects of `group` in one transaction, or none.\n"
    "apply_group() {\n"
    "\tcompares='' requests='' count=0 step=collect\n"
    "\tgroup \"$@\"\n"
    "\tstep=apply\n"
    "\tif [ $count != 1 ] && txn \"${compares%?}\" \"${requests%?}\" \"$@\"; then\n"
    "\t\twritten=$((written + count))\n"
    "\telse\n"
    "\t\t[ $count = 1 ] || blocked='an object of its transaction has changed'\n"
    "\t\tgroup \"$@\"\n"
    "\t\tblocked=\n"
    "\tfi\n"
    "}\n";

static const char script_end[] =
    "\n"
    "trap - EXIT\n"
    "echo \"written: $written, already applied: $applied, skipped: $skipped\"\n"
    "[ $skipped = 0 ] && exit\n"
    "[ $changed = 0 ] || echo 'For the changed keys, make a new script from a new snapshot.' >&2\n"
    "exit 1\n";

/* Both states of a key.  A side that lacks the key has a deletion at revision 0. */
struct difference {
	struct key_value old, new;
	struct buf copy; /* of the old value, which the next fetch would invalidate */
};

/* Returns false if a value is gone.  In either case, the caller frees d->copy. */
static bool fetch_difference(const struct diff_script *script, const struct change *old,
			     const struct change *new, struct difference *d)
{
	const struct store *from = script->target, *to = script->plan.store;
	struct bytes key = old ? from->ops->head(from, old).key : to->ops->head(to, new).key;

	d->old = d->new = (struct key_value){.key = key, .deleted = true};
	if (old && !from->ops->fetch(from, old, &d->old))
		return false;
	buf_put_bytes(&d->copy, d->old.value);
	d->old.value = buf_bytes(&d->copy);
	return !new || to->ops->fetch(to, new, &d->new);
}

/* `function` is the shell function that takes the key. */
static void put_step(struct buf *out, const char *function, const struct difference *d,
		     bool keeps_lease)
{
	buf_putc(out, '\n');
	if (!keeps_lease)
		change_put_lease_comment(out, &d->new);
	buf_printf(out, "{ %s %" PRId64 " %" PRId64 " \"$@\" <<'END'\n", function, d->old.rev.main,
		   keeps_lease ? d->new.lease : 0);
	text_quote(out, d->new.key);
	buf_putc(out, '\n');
	if (!d->old.deleted)
		text_quote(out, d->old.value);
	buf_putc(out, '\n');
	change_put_request(out, &d->new, keeps_lease);
	buf_puts(out, "END\n}\n");
}

/* `reason` has no single quote. */
static void put_skip(struct buf *out, struct bytes key, const char *reason)
{
	buf_puts(out, "\nIFS= read -r key <<'END'\n");
	text_quote(out, key);
	buf_printf(out, "\nEND\nskip '%s'\n", reason);
}

void diff_script_begin(struct buf *out)
{
	buf_puts(out, script_functions);
	change_put_connection_test(out);
}

/* etcdctl cannot grant a lease with a given ID, so a key can keep only the lease that it still has.
 * A key that is permanent already is written, and stays so. */
static void put_key(struct diff_script *script, const struct difference *d)
{
	enum leased_key_fate fate = LEASED_KEY_PERMANENT;

	if (d->new.lease && (d->old.deleted || d->old.lease))
		fate =
		    leased_keys_decide(&script->leased, d->new.key, d->new.lease == d->old.lease);
	else
		script->leased.permanent += d->new.lease != 0;
	if (fate != LEASED_KEY_LEFT_OUT)
		put_step(script->call->out, "apply", d, fate == LEASED_KEY_KEEPS_LEASE);
}

/* The last version before a corrupt value, which is the one that the controllers know.  NULL: there is
 * none, or an opaque value may be a valid later one.  The caller frees it. */
static cJSON *read_before_corruption(const struct store *s, const struct change *c)
{
	struct key_value kv;
	cJSON *object = NULL;

	while (!object && c && s->ops->fetch(s, c, &kv) && !object_is_opaque(kv.value)) {
		c = s->ops->before(s, c);
		object = restore_read_object(s, c);
	}
	return object;
}

static bool is_generated(struct bytes key, const cJSON *object)
{
	struct key_path path = key_path_of(key);

	tree_each (owner, object, "metadata.ownerReferences")
		if (tree_bool(owner, "controller"))
			return key_path_is_kind(&path, GENERATED_KINDS);
	return false;
}

static bool differ_in(const cJSON *a, const cJSON *b, const char *path)
{
	return !tree_equal(tree_get(a, path), tree_get(b, path));
}

/* Returns why the script must not make the change, or NULL.  An absent or unreadable object is NULL. */
static const char *find_obstacle(const struct difference *d, const cJSON *live, const cJSON *wanted)
{
	if (d->new.deleted || tree_get(wanted, "metadata.deletionTimestamp"))
		return "the script deletes no Kubernetes object";
	if (d->old.deleted)
		return NULL;
	if (!live || !wanted)
		return "one of its values is encrypted or cannot be decoded";
	if (differ_in(live, wanted, "metadata.uid"))
		return "its UID would change";
	if (differ_in(live, wanted, "metadata.ownerReferences"))
		return "its owners would change";
	if (differ_in(live, wanted, "spec.claimRef.uid"))
		return "its claim would change";
	if (differ_in(live, wanted, RECLAIM_POLICY) && tree_is(live, RECLAIM_POLICY, "Retain"))
		return "its volume would no longer be retained";
	if (tree_is(wanted, CLAIM_POLICY "whenScaled", "Delete") &&
	    (tree_int(wanted, "spec.replicas") < tree_int(live, "spec.replicas") ||
	     differ_in(live, wanted, "spec.ordinals.start")))
		return "it would scale down, and delete claims";
	return NULL;
}

static void add_object(struct diff_script *script, const struct change *old,
		       const struct change *new, struct difference *d)
{
	const struct store *from = script->target, *to = script->plan.store;
	struct bytes key = old ? from->ops->head(from, old).key : to->ops->head(to, new).key;
	cJSON *live = restore_read_object(from, old), *wanted = restore_read_object(to, new);
	bool generated = is_generated(key, live) || ((live || !old) && is_generated(key, wanted));

	if (!live)
		live = read_before_corruption(from, old);
	const char *obstacle = find_obstacle(d, live, wanted);
	if (generated || d->old.lease) { /* an Event keeps changing, and expires by itself */
		script->generated++;
	} else if (obstacle) {
		put_skip(script->call->out, key, obstacle);
	} else if (!d->new.lease) {
		restore_plan_add_put(&script->plan, new, old);
	} else if (to->ops->fetch(to, new, &d->new)) { /* the reads above have invalidated it */
		put_key(script, d);
	}
	cJSON_Delete(live);
	cJSON_Delete(wanted);
}

static bool is_object(struct bytes value)
{
	return object_head(value).form != OBJECT_NONE || object_is_opaque(value);
}

bool diff_script_add(struct diff_script *script, const struct change *old, const struct change *new)
{
	struct difference d = {0};
	bool fetched = fetch_difference(script, old, new, &d);

	if (fetched && !is_object(d.old.value) && !is_object(d.new.value))
		put_key(script, &d);
	else if (fetched)
		add_object(script, old, new, &d);
	buf_free(&d.copy);
	return fetched;
}

/* Empties `steps`. */
static void put_group(struct buf *out, struct buf *steps)
{
	if (steps->n)
		buf_printf(out, "\ngroup() {%s}\napply_group \"$@\"\n", steps->p);
	buf_clear(steps);
}

/* Appends the item to `steps`, after it has ended a group that the item cannot join. */
static void add_to_group(struct diff_script *script, struct restore_group *group, struct buf *steps,
			 const struct restore_item *item, struct difference d)
{
	size_t bytes = 3 * d.new.key.n + d.old.value.n + d.new.value.n;
	struct buf edited = {0};

	while (!restore_group_add(group, item, item->replaced ? 2 : 1, bytes)) {
		put_group(script->call->out, steps);
		*group = (struct restore_group){0};
	}
	d.new.value = restore_edit_value(item, d.new.value, &edited);
	put_step(steps, "$step", &d, false);
	buf_free(&edited);
}

static bool put_objects(struct diff_script *script)
{
	struct restore_plan *plan = &script->plan;
	struct restore_group group = {0};
	struct buf steps = {0};
	bool fetched = true;

	restore_plan_order(plan, script->target, RESTORE_SCRIPT);
	if (plan->items.n)
		buf_puts(script->call->out, group_functions);
	for (size_t i = 0; i < plan->items.n && fetched && history_proceeds(script->call); i++) {
		const struct restore_item *item = &plan->items.v[i];
		struct difference d = {0};

		if (item->left_out) {
			put_skip(script->call->out, item->last.key, item->left_out);
			continue;
		}
		fetched = fetch_difference(script, item->replaced, item->value, &d);
		if (fetched)
			add_to_group(script, &group, &steps, item, d);
		/* An observed store may lack the owner, or its value. */
		if (item->owner == OWNER_MISSING && !script->target->observed)
			restore_plan_warn(plan, item->last.key,
					  "its owner is gone, so Kubernetes will delete it: select "
					  "the owner too");
		buf_free(&d.copy);
	}
	put_group(script->call->out, &steps);
	buf_free(&steps);
	return fetched;
}

bool diff_script_end(struct diff_script *script)
{
	const struct history_call *call = script->call;

	if (!put_objects(script))
		return false;
	if (script->generated)
		buf_printf(call->out, "\necho 'generated objects left to Kubernetes: %zu'\n",
			   script->generated);
	if (history_proceeds(call))
		buf_puts(call->out, script_end);
	restore_plan_warn_of_unread(&script->plan);
	if (call->warnings)
		buf_put_bytes(call->warnings, buf_bytes(&script->plan.warnings));
	leased_keys_put_comments(&script->leased, call->out);
	leased_keys_report(&script->leased, HOW_TO_SELECT_LEASED, call->message);
	if (call->warnings) /* the script has its own comment at each such key */
		leased_keys_report_permanent(script->leased.permanent, call->warnings);
	return true;
}

void diff_script_free(struct diff_script *script)
{
	restore_plan_free(&script->plan);
	leased_keys_free(&script->leased);
}
