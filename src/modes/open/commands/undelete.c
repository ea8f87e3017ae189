/* undelete: selects the keys to put back, and delivers the script or the manifests.
 *
 * A key may have been deleted before the file was saved, or afterwards: then the file still has it.
 */

#include "base/os/new_file.h"
#include "base/path.h"
#include "commands/history/change.h"
#include "commands/history/history.h"
#include "datadir/member/leased_keys.h"
#include "kube/object/key_path.h"
#include "kube/object/object.h"
#include "modes/open/commands/query.h"
#include "modes/open/commands/restore_write.h"

struct undelete {
	struct store store, target; /* target: the later file of --missing-in, else the same */
	struct selection selection;
	int64_t rev; /* not 0: the keys that existed then; else those that are deleted at: */
	int64_t now;
	int64_t since; /* deletions before it do not count */
	bool as_yaml;
	struct leased_keys leased;
	const char *path; /* of the file to write; NULL: standard output */
	struct restore_plan plan;
	size_t written, lost;
	size_t earlier; /* deleted before the accident, and so left out */
	const struct change
	    *accident; /* the deletion of a namespace or of many keys; may be NULL */
	bool is_namespace;
	bool exists_again; /* a deleted key is left out for that reason */
	size_t unsearched; /* their values are compacted, so --contains cannot decide */
};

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
	u->as_yaml = output.set;
	return read_revisions(q, u);
}

/* ---- selecting ---- */

/* Did the key have a lease?  The path decides for the Kubernetes keys whose value is compacted.
 * `value` may be NULL. */
static bool is_expiring(const struct store *s, struct bytes key, const struct change *value)
{
	struct key_path path = key_path_of(key);
	struct key_value kv;

	return (value && s->ops->fetch(s, value, &kv) && (kv.lease || kv.inherits_lease)) ||
	       (bytes_is(path.root, "/registry/") &&
		key_path_is_kind(&path, BYTES("events,masterleases,peerserverleases")));
}

static void add_if_matching(struct undelete *u, const struct change *c)
{
	const struct store *s = &u->store;
	struct change_head head = s->ops->head(s, c);
	const struct change *value = head.deleted ? s->ops->before(s, c) : c;

	if (value && !selection_has_value(&u->selection, s, value))
		return;
	/* The script cannot grant a lease.  If the cluster still has it, its holder may have deleted the
	 * key to release a lock, and would keep the restored key alive. */
	if (is_expiring(s, head.key, value) &&
	    leased_keys_decide(&u->leased, head.key, false) == LEASED_KEY_LEFT_OUT)
		return;
	if (!value && u->selection.contained.n)
		u->unsearched++;
	else
		restore_plan_add(&u->plan, c);
}

static void warn_of_assumed_deletion(struct undelete *u, struct bytes key)
{
	const struct store *s = &u->store;
	struct change_head last = s->ops->head(s, s->ops->newest(s, key, u->rev));
	struct buf text = {0};

	if (!last.deleted || !last.assumed || u->rev <= s->revision)
		return;
	change_put_origin(&text, "it is included, although it is deleted in ", &last);
	restore_plan_warn(&u->plan, key, text.p);
	buf_free(&text);
}

static void select_existing(struct undelete *u)
{
	const struct store *s = &u->store;
	change_list live = {0};

	s->ops->list(s, u->selection.range, u->rev, &live);
	for (size_t i = 0; i < live.n; i++) {
		struct bytes key = s->ops->head(s, live.v[i]).key;
		size_t selected = u->plan.items.n;
		if (selection_has(&u->selection, key) &&
		    (u->target.data == s->data || !store_has_key(&u->target, key)))
			add_if_matching(u, live.v[i]);
		if (u->plan.items.n > selected)
			warn_of_assumed_deletion(u, key);
	}
	vec_free(&live);
}

static bool was_expiring(const struct store *s, const struct change *deletion)
{
	return is_expiring(s, s->ops->head(s, deletion).key, s->ops->before(s, deletion));
}

/* Would `--since=1` restore the deleted key? */
static bool is_restorable(const struct undelete *u, const struct change *deletion)
{
	return (u->leased.requested || !was_expiring(&u->store, deletion)) &&
	       selection_has_value(&u->selection, &u->store, deletion);
}

/* The first of the most deletions that share a revision, unless all those keys had leases.  NULL:
 * each key was deleted alone, or it would leave out at least as many keys as it has. */
static const struct change *find_largest_deletion(const struct undelete *u, const change_list *list)
{
	const struct store *s = &u->store;
	const struct change *largest = NULL;
	size_t most = 2, earlier = 0, left_out = 0;

	for (size_t first = 0, end = 0; first < list->n; first = end) {
		bool all_expire = true;
		for (; end < list->n && !restore_precedes(s, list->v[first], list->v[end]); end++)
			all_expire = all_expire && was_expiring(s, list->v[end]);
		if (!all_expire && end - first >= most) {
			most = end - first;
			largest = list->v[first];
			left_out = earlier;
		}
		for (size_t i = first; i < end; i++)
			earlier += file_store_may_be_last(s, list->v[i], u->now) &&
				   is_restorable(u, list->v[i]);
	}
	return most > left_out ? largest : NULL;
}

/* Without --since, keys that were gone before the accident stay deleted, also if its own keys exist
 * again. */
static void select_deleted(struct undelete *u, bool has_since)
{
	const struct store *s = &u->store;
	struct change_cursor cursor = {.from = u->since};
	change_list deletions = {0};

	for (const struct change *c; (c = s->ops->next(s, &cursor));) {
		struct change_head head = s->ops->head(s, c);
		if (!head.deleted || !selection_has(&u->selection, head.key) ||
		    head.rev.main > u->now)
			continue;
		vec_push(&deletions, c);
		if (!has_since && u->selection.ns.n && file_store_may_be_last(s, c, u->now) &&
		    bytes_is(key_path_of(head.key).resource, "namespaces"))
			u->accident = restore_termination_start(s, c);
	}
	u->is_namespace = u->accident != NULL;
	if (!has_since && !u->selection.ns.n && !u->selection.contained.n)
		u->accident = find_largest_deletion(u, &deletions);
	for (size_t i = 0; i < deletions.n; i++) {
		const struct change *c = deletions.v[i];
		bool is_earlier = u->accident && restore_precedes(s, c, u->accident);
		if (!file_store_may_be_last(s, c, u->now))
			u->exists_again =
			    u->exists_again ||
			    (!is_earlier && store_has_key(s, s->ops->head(s, c).key) &&
			     is_restorable(u, c));
		else if (is_earlier)
			u->earlier += is_restorable(u, c);
		else
			add_if_matching(u, c);
	}
	vec_free(&deletions);
}

static void select_keys(struct query *q, struct undelete *u)
{
	const struct store *s = &u->store;
	struct key_range range = u->selection.range;
	const struct change *named = range.end.n ? NULL : s->ops->newest(s, range.key, u->now);

	u->plan.store = s;
	if (u->rev)
		select_existing(u);
	else if (named && !s->ops->head(s, named).deleted)
		add_if_matching(u, named);
	else
		select_deleted(u, query_flag(q, "since").set);
	restore_plan_order(&u->plan, &u->target, u->as_yaml ? RESTORE_MANIFESTS : RESTORE_SCRIPT);
	restore_plan_check(&u->plan, &u->target);
}

/* ---- reporting ---- */

static void tell_command(struct buf *message, const struct undelete *u)
{
	buf_puts(message, u->as_yaml ? "`kubectl apply -f " : "`sh ");
	path_put_for_shell(message, u->path);
	buf_printf(message, "%s` puts %zu %s%s back\n", u->as_yaml ? "" : " --endpoints=...",
		   u->written, u->as_yaml ? "object" : "key", u->written == 1 ? "" : "s");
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
			    : u->as_yaml ? "yaml"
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

	if (u->rev || u->is_namespace || query_flag(q, "since").set)
		return;
	for (size_t i = 0; i < u->plan.items.n; i++) {
		int64_t revision = u->plan.items.v[i].last.rev.main;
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
	tell_of_several_deletions(q, u);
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
			   " are compacted, and not in the script; a member's data directory may "
			   "have them in its WAL\n",
			   u->store.compacted);
}

static void tell_what_is_skipped(struct query *q, const struct undelete *u)
{
	leased_keys_report(&u->leased, HOW_TO_SELECT_LEASED, q->message);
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
	query_refuse(q, "%s", why_nothing(q, u));
	if (!u->selection.range.end.n && !u->plan.items.n)
		buf_puts(q->message, PREFIX_HINT);
	if (!u->plan.items.n && !u->rev && u->store.compacted > 0 && u->since <= u->store.compacted)
		buf_printf(q->message,
			   "\ndeletions up to revision %" PRId64
			   " are compacted: try %san older backup",
			   u->store.compacted,
			   source_has_log(q->source) ? "" : "a member's data directory or ");
	buf_putc(q->message, '\n');
}

static void run_undelete(struct query *q)
{
	struct undelete u = {.selection = selection_read(q->shell, &q->p, 0)};
	struct buf text = {0};

	if (!read_options(q, &u)) {
		q->result = INSPECT_REFUSED;
		return;
	}
	select_keys(q, &u);
	if (!u.rev)
		file_store_warn_of_untraced(&u.store, u.selection.range, u.since, &u.plan.warnings);
	query_warn_of_undecodable(q, &u.plan.warnings); /* the script repeats these warnings */
	u.written = (u.as_yaml ? restore_put_manifests : restore_put_script)(&text, &u.plan);
	leased_keys_put_comments(&u.leased, &text);
	for (size_t i = 0; i < u.plan.items.n; i++)
		u.lost += !u.plan.items.v[i].value;
	buf_put_bytes(q->message, buf_bytes(&u.plan.warnings));
	if (u.written)
		deliver(q, &u, &text);
	else
		report_nothing_found(q, &u);
	if (q->result == INSPECT_OK || u.earlier)
		tell_what_is_missing(q, &u);
	tell_what_is_skipped(q, &u);
	leased_keys_free(&u.leased);
	restore_plan_free(&u.plan);
	buf_free(&text);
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
     .help = "with -o yaml, print manifests for kubectl apply instead of a script"},
    {.name = "out", .type = FLAG_STRING, .help = "write to this new file"},
};

const struct reader undelete_readers[] = {
    {.own = {.name = "undelete",
	     .usage = "undelete [key] [options]",
	     .summary = "Prints a script or manifests that restore deleted keys",
	     .example = "undelete -n shop --out=undelete.sh",
	     FLAGS(flags)},
     .most = 1,
     .needs = NEEDS_INDEX,
     .run = run_undelete},
    {0},
};
