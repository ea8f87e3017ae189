#include "commands/history/diff_script.h"

#include <inttypes.h>

#include "base/text.h"
#include "commands/history/change.h"
#include "kube/object/key_path.h"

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
    "# LEASE is the lease that the key keeps.\n"
    "apply() {\n"
    "\trevision=$1 lease=$2\n"
    "\tshift 2\n"
    "\tIFS= read -r key\n"
    "\tIFS= read -r old\n"
    "\trequest=$(cat)\n"
    "\t# A second run begins with applied keys; checking first saves a request for each.\n"
    "\tif [ $written = 0 ] && is_applied \"$@\"; then\n"
    "\t\tapplied=$((applied + 1))\n"
    "\telif write_if_unchanged \"$@\"; then\n"
    "\t\twritten=$((written + 1))\n"
    "\telif [ $written != 0 ] && is_applied \"$@\"; then\n"
    "\t\tapplied=$((applied + 1))\n"
    "\telse\n"
    "\t\tskip 'it has changed'\n"
    "\t\tchanged=1\n"
    "\tfi\n"
    "}\n"
    "\n"
    "written=0 applied=0 skipped=0 changed=0\n";

static const char script_end[] =
    "\n"
    "trap - EXIT\n"
    "echo \"written: $written, already applied: $applied, skipped: $skipped\"\n"
    "[ $skipped = 0 ] && exit\n"
    "[ $changed = 0 ] || echo 'For the changed keys, make a new script from a new snapshot.' >&2\n";

/* Both states of a key.  A side that lacks the key has a deletion at revision 0. */
struct difference {
	struct key_value old, new;
	struct buf copy; /* of the old value, which the next fetch would invalidate */
};

/* Returns false if a value is gone.  In either case, the caller frees d->copy. */
static bool fetch_difference(const struct diff_script *script, const struct change *old,
			     const struct change *new, struct difference *d)
{
	const struct store *from = script->from.store, *to = script->to.store;
	struct bytes key = old ? from->ops->head(from, old).key : to->ops->head(to, new).key;

	d->old = d->new = (struct key_value){.key = key, .deleted = true};
	if (old && !from->ops->fetch(from, old, &d->old))
		return false;
	buf_put_bytes(&d->copy, d->old.value);
	d->old.value = buf_bytes(&d->copy);
	return !new || to->ops->fetch(to, new, &d->new);
}

static void put_step(struct buf *out, const struct difference *d, bool keeps_lease)
{
	buf_putc(out, '\n');
	if (!keeps_lease)
		change_put_lease_comment(out, &d->new);
	buf_printf(out, "{ apply %" PRId64 " %" PRId64 " \"$@\" <<'END'\n", d->old.rev.main,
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
		put_step(script->call->out, d, fate == LEASED_KEY_KEEPS_LEASE);
}

static void name_object(struct diff_script *script, const struct difference *d)
{
	struct key_path path = key_path_of(d->new.key);
	struct buf *out = script->call->out;

	if (d->old.deleted == d->new.deleted && bytes_eq(d->old.value, d->new.value))
		return;
	if (key_path_is_kind(&path, BYTES("events,leases,masterleases,peerserverleases"))) {
		script->ignored++;
	} else if (d->old.deleted) {
		script->absent++;
		put_skip(out, d->new.key, "it is an absent Kubernetes object");
	} else if (d->new.deleted) {
		script->surplus++;
		put_skip(out, d->new.key, "it is a surplus Kubernetes object");
	} else {
		script->changed++;
		put_skip(out, d->new.key, "it is a changed Kubernetes object");
	}
}

bool diff_script_add(struct diff_script *script, const struct change *old, const struct change *new)
{
	bool is_object =
	    store_is_object(script->from.store, old) || store_is_object(script->to.store, new);
	struct difference d = {0};
	bool fetched = fetch_difference(script, old, new, &d);

	if (fetched && is_object)
		name_object(script, &d);
	else if (fetched)
		put_key(script, &d);
	buf_free(&d.copy);
	return fetched;
}

/* With two files, the commands open both, so that `undelete` can check the live objects.  A pipe
 * would hide a rejection: `kubectl replace` succeeds on empty input. */
static void put_advice(struct buf *out, const struct diff_script *script)
{
	bool two_files = script->from.store->data != script->to.store->data;
	const char *files = two_files ? "WANTED CURRENT" : "SNAPSHOT";
	size_t named = script->absent + script->changed + script->surplus;

	if (named)
		buf_printf(out,
			   "WARNING: Kubernetes objects that differ, which the script names but "
			   "does not write: %zu\n",
			   named);
	if (script->absent)
		buf_printf(out,
			   "to create the absent ones, run `etcdscope open %s "
			   "undelete -n NAMESPACE --rev=%" PRId64
			   "%s -o yaml --out=NEW_FILE && kubectl create -f NEW_FILE`; a key can "
			   "replace -n NAMESPACE\n",
			   files, script->to.revision, two_files ? " --missing-in=CURRENT" : "");
	if (script->changed)
		buf_printf(
		    out,
		    "to roll back an edit, run `etcdscope open %s undelete KEY --rev=%" PRId64
		    " -o yaml --out=NEW_FILE && kubectl replace -f NEW_FILE`\n",
		    files, script->to.revision);
}

void diff_script_end(struct diff_script *script)
{
	const struct history_call *call = script->call;
	scoped(buf) advice = {0};

	put_advice(&advice, script);
	if (script->ignored)
		buf_printf(call->out,
			   "\necho 'Events and Leases that differ, and are ignored: %zu'\n",
			   script->ignored);
	buf_puts(call->out, script_end);
	if (advice.n)
		buf_printf(call->out, "cat >&2 <<'END'\n%sEND\n", advice.p);
	buf_puts(call->out, "exit 1\n");
	leased_keys_put_comments(&script->leased, call->out);
	leased_keys_report(&script->leased, HOW_TO_SELECT_LEASED, call->message);
	if (call->warnings) { /* the script has its own text for these */
		buf_put_bytes(call->warnings, buf_bytes(&advice));
		leased_keys_report_permanent(script->leased.permanent, call->warnings);
	}
}

void diff_script_free(struct diff_script *script)
{
	leased_keys_free(&script->leased);
}
