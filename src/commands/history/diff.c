/* diff: the keys that differ between two revisions, or two stores. */
#include <inttypes.h>

#include "commands/history/change.h"
#include "commands/history/history.h"
#include "base/text.h"
#include "datadir/member/entry_text.h"
#include "datadir/member/leased_keys.h"
#include "kube/object/object.h"
#include "shell/output/report.h"

enum { OLD, NEW, SIDES };
enum { KEY_ARGUMENT = 2 };

/* Merges two lists that are sorted by key. */
struct merge {
	const struct store *stores[SIDES];
	int64_t revisions[SIDES];
	change_list lists[SIDES];
	size_t next[SIDES];
	/* The current difference; a side that lacks the key is NULL. */
	struct bytes key;
	const struct change *at[SIDES];
};

/* An observed store may lack keys.  If a key's first change does not create it, the key existed
 * before; that later change then represents it in the list. */
static void list_side(struct diff_side side, struct key_range range, change_list *list)
{
	const struct store *s = side.store;
	struct change_cursor cursor = {.from = side.revision};
	struct key_value kv;

	s->ops->list(s, range, side.revision, list);
	if (!s->observed)
		return;
	size_t loaded = list->n;
	for (const struct change *c; (c = s->ops->next(s, &cursor));)
		if (s->ops->fetch(s, c, &kv) && kv.rev.main > side.revision &&
		    (kv.deleted || kv.create < kv.rev.main) && key_range_has(range, kv.key) &&
		    !s->ops->newest(s, kv.key, kv.rev.main - 1))
			vec_push(list, c);
	if (list->n > loaded)
		store_sort_by_key(s, list);
}

/* The current change of a side; NULL if the key is absent or its value was not loaded. */
static const struct change *loaded_at(const struct merge *m, int side)
{
	const struct store *s = m->stores[side];
	const struct change *c = m->at[side];

	return c && s->observed && s->ops->head(s, c).rev.main > m->revisions[side] ? NULL : c;
}

static struct merge merge_begin(struct diff_side from, struct diff_side to, struct key_range range)
{
	struct merge m = {.stores = {from.store, to.store},
			  .revisions = {from.revision, to.revision}};

	list_side(from, range, &m.lists[OLD]);
	list_side(to, range, &m.lists[NEW]);
	return m;
}

static void merge_end(struct merge *m)
{
	vec_free(&m->lists[OLD]);
	vec_free(&m->lists[NEW]);
}

/* Two stores may number their revisions differently, so only the values count there. */
static bool differs(const struct merge *m)
{
	const struct store *a = m->stores[OLD], *b = m->stores[NEW];
	struct key_value old, new;

	if (a->data == b->data)
		return m->at[OLD] != m->at[NEW] || loaded_at(m, OLD) != loaded_at(m, NEW);
	return !m->at[OLD] || !m->at[NEW] || !a->ops->fetch(a, m->at[OLD], &old) ||
	       !b->ops->fetch(b, m->at[NEW], &new) || !bytes_eq(old.value, new.value);
}

static bool merge_next(struct merge *m)
{
	while (m->next[OLD] < m->lists[OLD].n || m->next[NEW] < m->lists[NEW].n) {
		struct bytes keys[SIDES] = {{0}};
		for (int i = 0; i < SIDES; i++) {
			m->at[i] = m->next[i] < m->lists[i].n ? m->lists[i].v[m->next[i]] : NULL;
			if (m->at[i])
				keys[i] = m->stores[i]->ops->head(m->stores[i], m->at[i]).key;
		}
		int order = m->at[OLD] && m->at[NEW] ? bytes_cmp(keys[OLD], keys[NEW]) : 0;
		if (order)
			m->at[order < 0 ? NEW : OLD] = NULL;
		m->key = keys[m->at[OLD] ? OLD : NEW];
		m->next[OLD] += m->at[OLD] != NULL;
		m->next[NEW] += m->at[NEW] != NULL;
		if (differs(m))
			return true;
	}
	return false;
}

struct diff_counts history_count_differences(struct diff_side from, struct diff_side to)
{
	struct merge m = merge_begin(from, to, (struct key_range){BYTES("\0"), BYTES("\0")});
	struct diff_counts counts = {0};

	while (merge_next(&m)) {
		counts.added += !m.at[OLD];
		counts.deleted += !m.at[NEW];
		counts.changed += m.at[OLD] && m.at[NEW];
	}
	merge_end(&m);
	return counts;
}

/* Fills *kv with a side's key; if the side lacks it, with a deletion at revision 0.  Returns false
 * if its bytes are gone or were not loaded. */
static bool fetch_side(const struct merge *m, int side, struct key_value *kv)
{
	const struct store *s = m->stores[side];

	*kv = (struct key_value){.key = m->key, .deleted = true};
	return !m->at[side] || (loaded_at(m, side) && s->ops->fetch(s, m->at[side], kv));
}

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
    "\t\tprintf 'skipped, because it has changed: %s\\n' \"$key\"\n"
    "\t\tskipped=$((skipped + 1))\n"
    "\tfi\n"
    "}\n"
    "\n"
    "written=0 applied=0 skipped=0\n";

static const char script_end[] =
    "\n"
    "trap - EXIT\n"
    "echo \"written: $written, already applied: $applied, skipped: $skipped\"\n"
    "[ $skipped = 0 ] && exit\n"
    "echo 'To overwrite the skipped keys, make a new script from a new snapshot.' >&2\n"
    "exit 1\n";

static void put_transaction(struct buf *out, const struct key_value *old,
			    const struct key_value *kv, bool keeps_lease)
{
	buf_putc(out, '\n');
	if (!keeps_lease)
		change_put_lease_comment(out, kv);
	buf_printf(out, "{ apply %" PRId64 " %" PRId64 " \"$@\" <<'END'\n", old->rev.main,
		   keeps_lease ? kv->lease : 0);
	text_quote(out, kv->key);
	buf_putc(out, '\n');
	if (!old->deleted)
		text_quote(out, old->value);
	buf_putc(out, '\n');
	change_put_request(out, kv, keeps_lease);
	buf_puts(out, "END\n}\n");
}

/* What the user must be told about a script. */
struct script_risks {
	struct leased_keys leased;
	bool adds_objects; /* of Kubernetes; those with a lease, such as Events, have no owner */
};

/* etcdctl cannot grant a lease with a given ID, so a key can keep only the lease that it still has. */
static bool put_script(const struct history_call *call, const struct merge *m,
		       struct script_risks *risks)
{
	struct key_value old, kv;
	struct buf old_value = {0}; /* the second fetch invalidates the bytes of the first */
	bool has_old = fetch_side(m, OLD, &old);

	buf_put_bytes(&old_value, has_old ? old.value : BYTES(""));
	old.value = buf_bytes(&old_value);
	if (!has_old || !fetch_side(m, NEW, &kv)) {
		buf_free(&old_value);
		buf_puts(call->message, error_text(ERR_COMPACTED));
		return false;
	}
	enum leased_key_fate fate =
	    kv.lease ? leased_keys_decide(&risks->leased, kv.key, kv.lease == old.lease)
		     : LEASED_KEY_PERMANENT;
	if (fate != LEASED_KEY_LEFT_OUT)
		put_transaction(call->out, &old, &kv, fate == LEASED_KEY_KEEPS_LEASE);
	if (!m->at[OLD] && !kv.lease && object_head(kv.value).form != OBJECT_NONE)
		risks->adds_objects = true;
	buf_free(&old_value);
	return true;
}

static void report_risks(const struct history_call *call, const struct script_risks *risks)
{
	if (call->warnings && risks->adds_objects)
		buf_puts(call->warnings,
			 "Kubernetes deletes an object that this script adds before its owner: "
			 "stop kube-controller-manager first, or use `undelete` of "
			 "etcdscope-open(1)\n");
	leased_keys_put_comments(&risks->leased, call->out);
	leased_keys_report(&risks->leased, HOW_TO_SELECT_LEASED, call->message);
	if (call->warnings) /* the script has its own comment at each such key */
		leased_keys_report_permanent(risks->leased.permanent, call->warnings);
}

static void put_difference(const struct history_call *call, const struct merge *m)
{
	const char *change = !m->at[OLD] ? "added" : !m->at[NEW] ? "deleted" : "changed";
	const struct change *old = loaded_at(m, OLD), *new = loaded_at(m, NEW);
	bool loaded = old == m->at[OLD] && new == m->at[NEW];
	struct buf *out = call->out;

	if (call->json) {
		report_open(out, NULL, '{');
		report_bytes(out, "key", m->key);
		report_text(out, "change", change);
		change_report(out, "old", m->stores[OLD], old);
		change_report(out, "new", m->stores[NEW], new);
		buf_putc(out, '}');
		return;
	}
	buf_printf(out, "%-9s%s", change, m->at[NEW] ? "" : "del ");
	if (new)
		change_put_command(out, m->stores[NEW], new);
	else
		word_put_readable(out, m->key);
	if (old)
		change_put_old_value(out, m->stores[OLD], old);
	if (!loaded)
		buf_printf(out, "  # its value at %" PRId64 " was not loaded",
			   m->revisions[old == m->at[OLD] ? NEW : OLD]);
	buf_putc(out, '\n');
	if (loaded && flag_named(call->p, "patch").number)
		change_put_patch(out, m->stores[OLD], m->at[OLD], m->stores[NEW], m->at[NEW]);
}

static bool is_selected(const struct selection *s, const struct merge *m)
{
	return selection_has(s, m->key) && (selection_has_value(s, m->stores[OLD], m->at[OLD]) ||
					    selection_has_value(s, m->stores[NEW], m->at[NEW]));
}

static void explain_no_difference(const struct history_call *call, const struct selection *s,
				  int64_t from, int64_t to)
{
	buf_printf(call->message, "no difference between revisions %" PRId64 " and %" PRId64 "%s",
		   from, to, selection_is_narrowed(s) ? " in the selected objects" : "");
	if (!s->range.end.n && !call->recorded)
		buf_puts(call->message, PREFIX_HINT);
}

bool history_diff(const struct history_call *call, struct diff_side from, struct diff_side to)
{
	struct selection selection = selection_read(call->shell, call->p, KEY_ARGUMENT);
	bool script = flag_named(call->p, "script").number && !call->json, found = false,
	     complete = true;
	struct script_risks risks = {.leased.requested = selection.asks_for_leased};

	if (!selection_check(&selection, from.store, to.store, call->message))
		return false;
	if (script && (from.store->damaged || to.store->damaged)) {
		buf_puts(call->message, "the file is damaged, and the script would delete keys "
					"whose rows are lost: `undelete --rev` only adds keys");
		return false;
	}
	if (call->json)
		buf_printf(call->out, "{\"from\":%" PRId64 ",\"to\":%" PRId64 ",\"changes\":[",
			   from.revision, to.revision);
	if (script)
		change_begin_script(call->out, to.store,
				    "Puts and deletes keys. A key that has changed meanwhile is "
				    "named and skipped.");
	struct merge m = merge_begin(from, to, selection.range);
	while (complete && history_proceeds(call) && merge_next(&m)) {
		if (!is_selected(&selection, &m))
			continue;
		if (script && !found) {
			buf_puts(call->out, script_functions);
			change_put_connection_test(call->out);
		}
		found = true;
		if (script)
			complete = put_script(call, &m, &risks);
		else
			put_difference(call, &m);
	}
	merge_end(&m);
	if (script && found && complete && history_proceeds(call))
		buf_puts(call->out, script_end);
	if (complete)
		report_risks(call, &risks);
	leased_keys_free(&risks.leased);
	if (call->json)
		buf_puts(call->out, "]}\n");
	else if (!found)
		explain_no_difference(call, &selection, from.revision, to.revision);
	return complete;
}

bool history_diff_revisions(const struct history_call *call, int64_t to)
{
	const struct store *s = call->store;
	const struct parsed *p = call->p;
	int64_t from;

	return store_parse_revision(s, p->args.v[0], &from, call->message) &&
	       (p->args.n < 2 || store_parse_revision(s, p->args.v[1], &to, call->message)) &&
	       history_diff(call, (struct diff_side){s, from}, (struct diff_side){s, to});
}
