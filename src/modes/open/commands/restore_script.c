/* The plain keys of a restore plan as a shell script for etcdctl.  It only names Kubernetes objects. */
#include "modes/open/commands/restore_write.h"

#include "base/text.h"
#include "commands/history/change.h"

/* etcd's default limits are 128 operations and 1.5 MiB; the rest is for the request's framing. */
enum { TRANSACTION_KEYS_MAX = 128, TRANSACTION_BYTES_MAX = 1 << 20 };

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
    "\tprintf '%s\\n' \"$1\" | sed -E \"s/^put -- ($quoted) .*/\\\\1/\"\n"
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
    "# skip KEYS\n"
    "skip() {\n"
    "\twhile IFS= read -r name; do\n"
    "\t\tprintf 'skipped, because it exists: %s\\n' \"$name\"\n"
    "\t\tskipped=$((skipped + 1))\n"
    "\tdone <<KEYS\n"
    "$1\n"
    "KEYS\n"
    "}\n"
    "\n"
    "# Runs the puts on standard input in one transaction, or one by one if that fails.\n"
    "restore() {\n"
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

struct transaction {
	struct buf lines; /* the puts, each after its comments */
	size_t keys, bytes;
};

static void end_transaction(struct buf *out, struct transaction *t)
{
	if (t->lines.n)
		buf_printf(out, "\nrestore \"$@\" <<'END'\n%sEND\n", t->lines.p);
	buf_free(&t->lines);
	*t = (struct transaction){0};
}

/* False: the value is compacted. */
static bool add_item(struct buf *out, struct transaction *t, struct restore_plan *plan,
		     struct restore_item *item)
{
	const struct store *s = plan->store;
	struct key_value kv = {0};

	if (item->value && !s->ops->fetch(s, item->value, &kv))
		item->value = NULL;
	size_t bytes = 2 * kv.key.n + kv.value.n;
	if (t->keys == TRANSACTION_KEYS_MAX || t->bytes + bytes > TRANSACTION_BYTES_MAX)
		end_transaction(out, t);
	restore_plan_put_comment(&t->lines, plan, item);
	/* The comment may have read another value. */
	if (!item->value || !s->ops->fetch(s, item->value, &kv))
		return false;
	t->keys++;
	t->bytes += bytes;
	plan->leased += kv.lease || kv.inherits_lease;
	change_put_lease_comment(&t->lines, &kv);
	change_put_request(&t->lines, &kv, false);
	return true;
}

static void name_objects(struct buf *out, const struct restore_plan *plan)
{
	buf_puts(out, "\ncat <<'END'\n");
	for (size_t i = 0; i < plan->other_keys.n; i++) {
		buf_puts(out, "not written, because it is a Kubernetes object: ");
		text_quote(out, plan->other_keys.v[i]);
		buf_putc(out, '\n');
	}
	buf_puts(out, "END\n");
}

size_t restore_put_script(struct buf *out, struct restore_plan *plan)
{
	struct transaction t = {0};
	scoped(buf) body = {0};
	size_t written = 0;

	change_begin_script(out, plan->store,
			    "Restores keys. A key that exists is named and left unchanged.\n"
			    "# etcdctl cannot prompt for a password here: give "
			    "--user=NAME:PASSWORD, or set ETCDCTL_USER.");
	for (size_t i = 0; i < plan->items.n; i++)
		written += add_item(&body, &t, plan, &plan->items.v[i]);
	end_transaction(&body, &t);
	buf_printf(out, "total=%zu\n\nrestore_all() {", written);
	buf_put_bytes(out, buf_bytes(&body));
	buf_printf(out, "}\n%s", script_functions);
	change_put_connection_test(out);
	buf_puts(out, script_main);
	if (plan->other_keys.n)
		name_objects(out, plan);
	if (plan->warnings.n) /* for whoever runs the script */
		buf_printf(out, "\ncat >&2 <<'END'\n%sEND\n", plan->warnings.p);
	buf_puts(out, plan->other_keys.n ? "exit 1\n" : "");
	return written;
}
