/* undelete: reads the options, and delivers the script or the manifests, or says why there are none. */
#include "modes/open/commands/undelete.h"

#include "base/os/new_file.h"
#include "base/path.h"
#include "commands/history/history.h"
#include "datadir/member/entry_text.h"
#include "kube/object/key_path.h"
#include "modes/open/commands/query.h"
#include "modes/open/commands/restore_write.h"
#include "shell/interpreter/spelling.h"

static bool as_yaml(const struct undelete *u)
{
	return u->plan.format == RESTORE_MANIFESTS;
}

static bool read_revisions(struct query *q, struct undelete *u)
{
	struct flag_value rev = query_flag(q, "rev"), since = query_flag(q, "since");

	/* The end of a data directory is after the last committed entry of its WAL. */
	u->now =
	    inspector_revision(q->in) < u->store.revision ? inspector_revision(q->in) : INT64_MAX;
	if (rev.set && bytes_is(rev.text, "end"))
		u->rev = INT64_MAX;
	else if (rev.set && !store_parse_revision(&u->store, rev.text, &u->rev, q->message))
		return false;
	else if (!rev.set && query_flag(q, "missing-in").set)
		u->rev = u->now;
	if (since.set && u->rev)
		return query_refuse(
		    q, "--since cannot be combined with --rev or --missing-in: omit --since");
	u->has_since = since.set;
	return !since.set || store_parse_since(&u->store, since.text, &u->since, q->message);
}

static bool read_destination(struct query *q, struct undelete *u)
{
	struct flag_value out = query_flag(q, "out");

	if (!out.set || bytes_is(out.text, "-"))
		return true;
	u->path = heap_dup(q->heap, out.text.p, out.text.n);
	return inspector_may_write(q->in, u->path, q->message);
}

static bool read_options(struct query *q, struct undelete *u)
{
	struct flag_value later = query_flag(q, "missing-in"), output = query_flag(q, "output");
	size_t target = q->in->shown;

	if (!q->p.args.n && !u->selection.ns.n && !u->selection.kinds.n &&
	    !u->selection.contained.n && !later.set)
		return query_refuse(
		    q, "expected a key, -n, --kind, --contains or --missing-in; for example: %s",
		    q->p.row->example);
	if (output.set && !bytes_is(output.text, "yaml"))
		return query_refuse(q, "invalid output \"%.*s\": expected yaml", (int)output.text.n,
				    output.text.p);
	if (later.set && (!inspector_find(q->in, later.text, &target) || target == q->in->shown))
		return query_refuse(
		    q,
		    "invalid --missing-in: expected the second path of `etcdscope open OLD NEW`");
	if (!read_destination(q, u) || !query_read_store(q, target))
		return false;
	u->store = query_store_with_wal(q, q->in->shown);
	u->target = query_store_with_wal(q, target);
	if (!selection_check(&u->selection, &u->store, &u->target, q->message))
		return false;
	u->leased.requested = u->selection.asks_for_leased;
	u->plan.format = output.set ? RESTORE_MANIFESTS : RESTORE_SCRIPT;
	return read_revisions(q, u);
}

/* A terminating namespace has no deletion yet, nor has an object that a finalizer holds, so only a revision
 * selects them all.  False: the command is rejected. */
static bool check_namespace(struct query *q, const struct undelete *u)
{
	const struct store *s = &u->store;

	if (!u->selection.ns.n || query_flag(q, "rev").set)
		return true;
	const struct change *ns = undelete_find_namespace(u);
	if (!restore_is_terminating(s, ns))
		return true;
	const struct change *start = restore_termination_start(s, ns);
	int64_t intact = start ? s->ops->head(s, start).rev.main - 1 : 0;
	query_refuse(
	    q,
	    "the namespace is still terminating in this file, so its deletions are incomplete: ");
	if (start && intact >= s->compacted && intact <= s->revision)
		buf_printf(q->message,
			   "select by --rev=%" PRId64
			   ", and create the objects once the namespace is gone",
			   intact);
	else
		buf_puts(q->message,
			 "give --rev, or open a file from before or after its termination");
	return false;
}

/* ---- replacing ---- */

/* Returns the harm of replacing a live object by the manifest of an earlier version, or NULL.  A claim
 * may lose its owners: that saves it from being deleted with them. */
static const char *find_harm_of_replacing(struct bytes key, const cJSON *live)
{
	if (tree_first(live, "metadata.ownerReferences") && !restore_is_claim(key))
		return "the object would lose its owners";
	if (tree_get(live, "spec.claimRef"))
		return "the volume would lose its claim";
	if (bytes_is(key_path_of(key).resource, "services/endpoints"))
		return "the Endpoints would get the addresses of earlier Pods";
	return NULL;
}

/* `undelete KEY --rev=N -o yaml` is how an edit is rolled back.  Any open file may be the one that has
 * the live object.  False: the command is rejected. */
static bool check_replacement(struct query *q, struct undelete *u)
{
	struct bytes key = u->selection.range.key;

	if (!as_yaml(u) || u->selection.range.end.n || !u->rev || u->target.data != u->store.data)
		return true;
	for (size_t i = 0; i < q->in->n; i++) {
		if (!query_read_store(q, i))
			return false;
		struct store s = query_store_with_wal(q, i);
		if (!store_has_key(&s, key))
			continue;
		cJSON *live = restore_read_object(&s, s.ops->newest(&s, key, INT64_MAX));
		const char *harm = find_harm_of_replacing(key, live);
		cJSON_Delete(live);
		if (harm)
			return query_refuse(
			    q,
			    "cannot roll back with this manifest, because %s: use `kubectl edit`; "
			    "`get KEY --rev=N -o yaml` shows the old version. If the object was "
			    "deleted after the file was saved, omit --rev",
			    harm);
		u->plan.replaces = true;
	}
	return true;
}

/* ---- reporting ---- */

static void tell_command(struct buf *message, const struct undelete *u)
{
	if (u->plan.replaces) {
		buf_puts(message, "`kubectl replace -f ");
		path_put_for_shell(message, u->path);
		buf_puts(message, "` rolls the object back; if it is deleted, omit --rev\n");
		return;
	}
	buf_puts(message, as_yaml(u) ? "`kubectl create -f " : "`sh ");
	path_put_for_shell(message, u->path);
	buf_printf(message, "%s` puts %zu %s%s back\n", as_yaml(u) ? "" : " --endpoints=...",
		   u->written, as_yaml(u) ? "object" : "key", u->written == 1 ? "" : "s");
}

/* Appends a line with the command that prints manifests for the same selection. */
static void advise_manifests(struct buf *out, const struct query *q)
{
	static const char *const selecting[] = {"namespace", "kind", "exclude",	  "contains",
						"since",     "rev",  "missing-in"};

	buf_puts(out, query_flag(q, "prefix").number ? "`undelete --prefix" : "`undelete");
	for (size_t i = 0; i < sizeof selecting / sizeof *selecting; i++) {
		struct flag_value flag = query_flag(q, selecting[i]);
		if (!flag.set)
			continue;
		buf_printf(out, " --%s=", selecting[i]);
		spelling_put_word(out, flag.text);
	}
	buf_puts(out, " -o yaml");
	if (q->p.args.n) {
		buf_puts(out, bytes_starts(q->p.args.v[0], BYTES("-")) ? " -- " : " ");
		spelling_put_word(out, q->p.args.v[0]);
	}
	buf_puts(out, "` prints their manifests for kubectl\n");
}

static void deliver(struct query *q, const struct undelete *u, const struct buf *text)
{
	const char *path = u->path;

	if (path && !new_file(path, buf_bytes(text), q->message)) {
		query_refuse(q, "\n");
	} else if (q->json) {
		report_open(q->out, NULL, '{');
		report_uint(q->out, "keys", u->written);
		report_uint(q->out, "compacted", u->lost);
		report_text(q->out,
			    path	 ? "file"
			    : as_yaml(u) ? "yaml"
					 : "script",
			    path ? path : buf_str(text));
		buf_puts(q->out, "}\n");
	} else if (path) {
		tell_command(q->message, u);
	} else {
		buf_put_bytes(q->out, buf_bytes(text));
	}
}

static void tell_of_several_deletions(struct query *q, const struct undelete *u)
{
	int64_t first = INT64_MAX, last = 0;

	if (u->rev || u->is_namespace || u->has_since)
		return;
	for (size_t i = 0; i < u->plan.items.n; i++) {
		int64_t revision = u->plan.items.v[i].last.rev.main;
		if (u->plan.items.v[i].generated)
			continue;
		first = revision < first ? revision : first;
		last = revision > last ? revision : last;
	}
	if (first < last)
		buf_printf(q->message,
			   "the keys were deleted at several revisions, %" PRId64 " to %" PRId64
			   ", some perhaps on purpose: `deleted` lists them, and --since=%" PRId64
			   " selects the last deletion\n",
			   first, last, last);
}

static void tell_what_is_missing(struct query *q, const struct undelete *u)
{
	if (u->earlier && !u->is_namespace)
		buf_printf(q->message,
			   "keys left out because they were deleted before the largest deletion, "
			   "at revision %" PRId64 ": %zu; --since=1 includes them\n",
			   u->store.ops->head(&u->store, u->accident).rev.main, u->earlier);
	else if (u->earlier)
		buf_printf(q->message,
			   "keys left out because they were deleted before the namespace: %zu; "
			   "--since=1 includes them\n",
			   u->earlier);
	if (u->lost)
		buf_printf(q->message,
			   "WARNING: keys whose last value is compacted: %zu; `deleted` names "
			   "them, and an older backup may have them\n",
			   u->lost);
	else if (u->selection.range.end.n && !u->rev && u->store.compacted > 0 &&
		 u->since <= u->store.compacted && !source_has_log(q->source))
		buf_printf(q->message,
			   "keys deleted up to revision %" PRId64
			   " are compacted, and not included; a member's data directory may have "
			   "them in its WAL\n",
			   u->store.compacted);
}

static void tell_what_is_skipped(struct query *q, const struct undelete *u)
{
	leased_keys_report(&u->leased, HOW_TO_SELECT_LEASED, q->message);
	if (q->result == INSPECT_OK)
		leased_keys_report_permanent(u->plan.leased, q->message);
	if (u->exists_again)
		buf_puts(q->message, "deleted keys that exist again are left out: `deleted` marks "
				     "them, and `history KEY` shows their values\n");
	if (u->unsearched)
		buf_printf(
		    q->message,
		    "WARNING: keys that --contains cannot search, because their last value is "
		    "compacted: %zu; `deleted` names them\n",
		    u->unsearched);
}

static const char *why_nothing(const struct query *q, const struct undelete *u)
{
	struct span keys = index_range(q->index, u->selection.range);

	if (u->lost)
		return "a compaction has removed the last value: open an older backup";
	if (u->plan.other_keys.n && !u->plan.items.n)
		return "the selection has no Kubernetes object: omit -o yaml";
	if (u->plan.items.n && !u->rev && u->selection.range.end.n && !u->exists_again)
		return "all selected keys are left out; if others were deleted after the file was "
		       "saved, --rev=end restores their saved values";
	if (u->plan.items.n)
		return "all selected keys are left out";
	if (leased_keys_left_out(&u->leased) || u->unsearched || u->earlier || u->exists_again)
		return "no key is left to restore";
	if (u->target.data != u->store.data)
		return "none of the selected keys is missing from the later file";
	if (u->rev)
		return "the file has no such key at that revision: `deleted` lists what can be "
		       "restored";
	if (keys.first == keys.end)
		return "the file has no such key: `deleted` lists what can be restored";
	return "the file has no such deletion; if the keys were deleted after it was saved, "
	       "--rev=end restores their saved values";
}

static void report_nothing_found(struct query *q, const struct undelete *u)
{
	bool is_empty = !u->plan.items.n && !u->plan.other_keys.n;

	query_refuse(q, "%s", why_nothing(q, u));
	if (is_empty && !u->selection.range.end.n)
		buf_puts(q->message, PREFIX_HINT);
	if (is_empty && !u->rev && u->store.compacted > 0 && u->since <= u->store.compacted)
		buf_printf(q->message,
			   "\ndeletions up to revision %" PRId64
			   " are compacted: try %san older backup",
			   u->store.compacted,
			   source_has_log(q->source) ? "" : "a member's data directory or ");
	buf_putc(q->message, '\n');
}

static size_t count_lost(const struct restore_plan *plan)
{
	size_t lost = 0;

	for (size_t i = 0; i < plan->items.n; i++)
		lost += !plan->items.v[i].value;
	return lost;
}

static int by_deletion(const void *a, const void *b)
{
	const struct change_head *x = &((const struct restore_item *)a)->last,
				 *y = &((const struct restore_item *)b)->last;

	if (x->rev.main != y->rev.main)
		return x->rev.main < y->rev.main ? -1 : 1;
	return bytes_cmp(x->key, y->key);
}

/* Rejects the command, and lists the deletions from which the user can choose. */
static void ask_for_since(struct query *q, struct undelete *u)
{
	u->lost = count_lost(&u->plan);
	buf_put_bytes(q->message, buf_bytes(&u->plan.warnings));
	tell_what_is_missing(q, u);
	qsort(u->plan.items.v, u->plan.items.n, sizeof *u->plan.items.v, by_deletion);
	for (size_t i = 0; i < u->plan.items.n; i++) {
		const struct restore_item *item = &u->plan.items.v[i];
		struct date date = dates_of(u->store.dates, item->last.rev.main);
		if (item->generated || !item->value)
			continue;
		buf_printf(q->message, "--since=%" PRId64 "  ", item->last.rev.main);
		date_put(q->message, date);
		buf_puts(q->message, date.kind ? "  " : "");
		word_put_readable(q->message, item->last.key);
		buf_putc(q->message, '\n');
	}
	query_refuse(q, "some of these objects may have been deleted on purpose: add the --since "
			"of the accident's first line, or --rev=end if the file is older than the "
			"accident\n");
}

static void write_plan(struct query *q, struct undelete *u)
{
	scoped(buf) text = {0};

	if (!as_yaml(u) && u->plan.other_keys.n) {
		buf_printf(
		    &u->plan.warnings,
		    "WARNING: Kubernetes objects, which the script names but does not write: "
		    "%zu; in `etcdscope open`, ",
		    u->plan.other_keys.n);
		advise_manifests(&u->plan.warnings, q);
	}
	restore_plan_order(&u->plan);
	if (!as_yaml(u) && !u->rev)
		restore_plan_warn_of_earlier_copies(&u->plan, u->since);
	u->written = (as_yaml(u) ? restore_put_manifests : restore_put_script)(&text, &u->plan);
	leased_keys_put_comments(&u->leased, &text);
	u->lost = count_lost(&u->plan);
	buf_put_bytes(q->message, buf_bytes(&u->plan.warnings));
	if (u->written)
		deliver(q, u, &text);
	else
		report_nothing_found(q, u);
	if (q->result == INSPECT_OK || u->earlier) {
		tell_of_several_deletions(q, u);
		tell_what_is_missing(q, u);
	}
	tell_what_is_skipped(q, u);
}

static void run_undelete(struct query *q)
{
	struct undelete u = {.selection = selection_read(q->shell, &q->p, 0)};

	if (!read_options(q, &u) || !check_namespace(q, &u) || !check_replacement(q, &u)) {
		q->result = INSPECT_REFUSED;
		return;
	}
	undelete_select(&u);
	if (!u.rev)
		file_store_warn_of_untraced(&u.store, u.selection.range, u.since, &u.plan.warnings);
	query_warn_of_undecodable(q, &u.plan.warnings); /* the script repeats these warnings */
	if (!as_yaml(&u) && u.plan.other_keys.n && count_lost(&u.plan) == u.plan.items.n) {
		query_refuse(q, "no script writes Kubernetes objects: ");
		advise_manifests(q->message, q);
	} else if (undelete_is_guess(&u)) {
		ask_for_since(q, &u);
	} else {
		write_plan(q, &u);
	}
	leased_keys_free(&u.leased);
	restore_plan_free(&u.plan);
}

static const struct flag_row flags[] = {
    PREFIX_FLAG,
    SELECTION_FLAGS,
    {.name = "since",
     .type = FLAG_STRING,
     .help = "restore only keys deleted since this revision or time"},
    {.name = "rev",
     .type = FLAG_STRING,
     .help = "restore every key as it was at this revision or time"},
    {.name = "missing-in",
     .type = FLAG_STRING,
     .help =
	 "restore the keys that are missing from this file, which must be one of the opened paths"},
    {.name = "output",
     .shorthand = 'o',
     .type = FLAG_STRING,
     .help = "with -o yaml, print manifests of the Kubernetes objects instead of a script"},
    {.name = "out", .type = FLAG_STRING, .help = "write to this new file"},
};

const struct reader undelete_readers[] = {
    {.own = {.name = "undelete",
	     .usage = "undelete [key] [options]",
	     .summary = "Prints a script or manifests that restore deleted keys",
	     .example = "undelete -n shop -o yaml --out=shop.yaml",
	     FLAGS(flags)},
     .most = 1,
     .needs = NEEDS_INDEX,
     .run = run_undelete},
    {0},
};
