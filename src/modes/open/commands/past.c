/* history, diff and deleted (commands/history) on the open files. */
#include "commands/history/history.h"
#include "commands/history/rows.h"
#include "modes/open/commands/query.h"

static bool proceed(void *query)
{
	return query_goes_on(query);
}

static struct history_call call_on(struct query *q, const struct store *store)
{
	return (struct history_call){.store = store,
				     .shell = q->shell,
				     .p = &q->p,
				     .json = q->json,
				     .out = q->out,
				     .message = q->message,
				     .warnings = q->message,
				     .proceed = proceed,
				     .arg = q};
}

static void run_history(struct query *q)
{
	struct store store = query_store_with_wal(q, q->in->shown);
	struct history_call call = call_on(q, &store);

	if (!history_list_changes(&call))
		q->result = INSPECT_REFUSED;
}

static void run_deleted(struct query *q)
{
	struct store store = query_store_with_wal(q, q->in->shown);
	struct history_call call = call_on(q, &store);
	struct flag_value since = query_flag(q, "since");
	scoped(buf) repeated = {0}; /* the listing has already warned of a late time */
	int64_t from = 0;

	if (history_list_deletions(&call) &&
	    (!since.set || store_parse_since(&store, since.text, &from, &repeated)))
		file_store_warn_of_untraced(&store, selection_read(q->shell, &q->p, 0).range, from,
					    q->message);
	else
		q->result = INSPECT_REFUSED;
}

/* The newest state of an open file.  False: the command has failed. */
static bool read_file_side(struct query *q, size_t source, struct store *store, int64_t *revision)
{
	if (!query_read_store(q, source))
		return false;
	*store = inspector_store(q->in, source);
	*revision = store->revision;
	return true;
}

/* A revision of the shown store, or else the end of another one.  False: the command has failed. */
static bool read_side(struct query *q, struct bytes word, struct store *store, int64_t *revision)
{
	scoped(buf) said = {0};
	size_t source;
	bool ok = store_parse_revision(store, word, revision, &said);

	if (ok)
		buf_put_bytes(q->message, buf_bytes(&said));
	else if (inspector_find(q->in, word, &source))
		ok = read_file_side(q, source, store, revision);
	else
		query_refuse(q, "%s%s", buf_str(&said),
			     q->in->n > 1 ? "; the path of an open file is accepted too" : "");
	return ok;
}

static void run_diff(struct query *q)
{
	struct store old = q->store, new = q->store;
	struct diff_side from = {.store = &old}, to = {&new, inspector_revision(q->in)};
	struct history_call call = call_on(q, &q->store);
	bool ok;

	if (q->p.args.n)
		ok = read_side(q, q->p.args.v[0], &old, &from.revision) &&
		     (q->p.args.n < 2 || read_side(q, q->p.args.v[1], &new, &to.revision));
	else if (q->in->n == 2)
		ok = read_file_side(q, 0, &old, &from.revision) &&
		     read_file_side(q, 1, &new, &to.revision);
	else
		ok =
		    query_refuse(q, "usage: %s; for example: %s", cmd_diff.usage, cmd_diff.example);
	if (!ok || !history_diff(&call, from, to))
		q->result = INSPECT_REFUSED;
}

static void run_decrypt(struct query *q)
{
	if (!inspector_load_keys(q->in, heap_dup(q->heap, q->p.args.v[0].p, q->p.args.v[0].n),
				 q->message))
		q->result = INSPECT_REFUSED;
}

const struct reader past_readers[] = {
    {.etcdctl = &cmd_key_history, .most = 1, .needs = NEEDS_INDEX, .run = run_history},
    {.etcdctl = &cmd_diff,
     .own = {.usage = "diff [from [to [key]]] [options]",
	     .summary = "Lists the keys that differ between two revisions or files"},
     .most = 3,
     .needs = NEEDS_INDEX,
     .run = run_diff},
    {.etcdctl = &cmd_deleted, .most = 1, .needs = NEEDS_INDEX, .run = run_deleted},
    {.own = {.name = "decrypt",
	     .usage = "decrypt <file>",
	     .summary = "Decrypts Secrets with an EncryptionConfiguration's keys",
	     .example = "decrypt /etc/kubernetes/enc/enc.yaml"},
     .least = 1,
     .most = 1,
     .run = run_decrypt},
    {0},
};
