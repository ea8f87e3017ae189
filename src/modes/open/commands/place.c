/* Commands that change where one looks: the revision, the entry, the member. */
#include <stdio.h>

#include "commands/history/change.h"
#include "modes/open/commands/entry.h"
#include "modes/open/commands/query.h"
#include "etcd/api/version.h"

static void go_to_revision(struct query *q, int64_t rev)
{
	struct index *x = q->index;

	q->in->revision = rev;
	q->in->in_log = false;
	buf_printf(q->out, q->json ? "{\"revision\":%" PRId64 : "revision %" PRId64, rev);
	if (q->json) {
		change_report_date(q->out, &x->dates, rev);
		report_open(q->out, "changes", '[');
	} else if (x->dates.renewals.n) {
		buf_puts(q->out, "  ");
		date_put(q->out, dates_of(&x->dates, rev));
	}
	for (size_t i = index_rows_from(x, rev);
	     i < x->rows.n && x->rows.v[i].main == rev && query_goes_on(q); i++)
		if (q->json) {
			change_report(q->out, NULL, &q->store, change_of_row(&x->rows.v[i]));
		} else {
			buf_puts(q->out, "\n  ");
			change_put_command(q->out, &q->store, change_of_row(&x->rows.v[i]));
		}
	buf_puts(q->out, q->json ? "]}\n" : "\n");
}

static void go_to_entry(struct query *q, uint64_t index, bool whole)
{
	q->in->entry = index;
	q->in->in_log = true;
	if (q->json) {
		buf_puts(q->out, "{\"entries\":[");
		entries_report(q->out, q->in, index);
		buf_puts(q->out, "]}\n");
	} else {
		entries_put_details(q->out, q->in, index, whole);
	}
}

static void run_goto(struct query *q)
{
	int64_t rev;

	if (query_revision(q, q->p.args.v[0], &rev))
		go_to_revision(q, rev);
}

static void run_entry(struct query *q)
{
	int64_t index = (int64_t)inspector_entry(q->in);
	uint64_t first, last;

	inspector_entries(q->in, &first, &last);
	if (q->p.args.n && !query_number(q, q->p.args.v[0], &index))
		return;
	if (first > last)
		query_refuse(q, "the log has no entries: `wal` lists its records");
	else if ((uint64_t)index < first || (uint64_t)index > last)
		query_refuse(
		    q, "there is no entry %" PRId64 ": the logs go from %" PRIu64 " to %" PRIu64,
		    index, first, last);
	else
		go_to_entry(q, (uint64_t)index, true);
}

static void move(struct query *q, int sign)
{
	struct inspector *in = q->in;
	int64_t n = 1;

	if ((q->p.args.n && !query_number(q, q->p.args.v[0], &n)) ||
	    !query_prepare(q, in->in_log ? NEEDS_LOG : NEEDS_INDEX))
		return;
	if (!inspector_move(in, sign * n) && n)
		buf_printf(q->message, "this is the %s %s", sign > 0 ? "last" : "first",
			   in->in_log ? "entry" : "revision");
	else if (in->in_log)
		go_to_entry(q, in->entry, false);
	else
		go_to_revision(q, in->revision);
}

static void run_step(struct query *q)
{
	move(q, 1);
}

static void run_back(struct query *q)
{
	move(q, -1);
}

static void run_use(struct query *q)
{
	struct bytes word = q->p.args.v[0];
	scoped(buf) names = {0};
	bool found = false;

	for (size_t i = 0; !found && i < q->in->n; i++) {
		buf_printf(&names, "%s%zu ", i ? ", " : "", i + 1);
		size_t at = names.n;
		inspector_put_name(&names, q->in, i);
		found = bytes_is(word, names.p + at) || bytes_is(word, q->in->sources[i]->path) ||
			(word.n == 1 && word.p[0] == (char)('1' + i));
		if (found)
			q->in->shown = i;
	}
	if (!found)
		query_refuse(q, "%.*s is not open; expected one of: %s", (int)word.n, word.p,
			     names.p);
}

static void run_reload(struct query *q)
{
	for (size_t i = 0; i < q->in->n; i++) {
		const struct source *old = q->in->sources[i];
		if (old->is_unpacked)
			continue;
		struct source *s =
		    old->wal_directory
			? source_open_with_wal(old->path, old->wal_directory, q->message)
			: source_open(old->path, NULL, q->message);
		if (!s) {
			q->result = INSPECT_REFUSED;
			return;
		}
		inspector_invalidate(q->in, i);
		source_free(q->in->sources[i]);
		q->in->sources[i] = s;
		q->in->told[i] = 0;
	}
	q->in->revision = 0;
}

static void run_set_etcd(struct query *q)
{
	unsigned version =
	    etcd_version_named(heap_dup(q->heap, q->p.args.v[0].p, q->p.args.v[0].n));

	if (version)
		q->shell->w->cfg.etcd_version = version;
	else
		query_refuse(q, "invalid version: expected 3.4, 3.5, 3.6 or 3.7");
}

static void run_show(struct query *q)
{
	const char *view = "screen";
	int columns = 80, rows = 24;

	for (size_t i = 0; i < q->p.args.n; i++) {
		const char *word = heap_dup(q->heap, q->p.args.v[i].p, q->p.args.v[i].n);
		if (sscanf(word, "%3dx%3d", &columns, &rows) != 2)
			view = word;
	}
	if (strcmp(view, "lanes") == 0 && !query_prepare(q, NEEDS_LOG))
		return;
	if (!q->in->picture || !q->in->picture(q->in, view, columns, rows, q->out))
		query_refuse(q, "invalid view or size: expected numbers, screen, keys, changes, "
				"deleted or lanes, and at least 40x12");
}

static void run_quit(struct query *q)
{
	q->result = INSPECT_QUIT;
}

const struct reader place_readers[] = {
    {.own = {.name = "goto",
	     .usage = "goto <revision | time | start | end>",
	     .summary = "Selects the revision at which later commands read",
	     .example = "goto 2026-01-31T14:05:00Z"},
     .least = 1,
     .most = 1,
     .needs = NEEDS_INDEX,
     .accepts_corruption = true,
     .run = run_goto},
    {.own = {.name = "entry",
	     .usage = "entry [index]",
	     .summary = "Selects a log entry and prints it in full",
	     .example = "entry 12"},
     .most = 1,
     .needs = NEEDS_LOG,
     .run = run_entry},
    {.own = {.name = "step",
	     .alias = "next",
	     .usage = "step [count]",
	     .summary = "Advances one revision, or one log entry after `entry`",
	     .example = "step 10",
	     .range = "0 or more"},
     .most = 1,
     .run = run_step},
    {.own = {.name = "back",
	     .usage = "back [count]",
	     .summary = "Goes back one revision or log entry",
	     .example = "back",
	     .range = "0 or more"},
     .most = 1,
     .run = run_back},
    {.own = {.name = "use",
	     .usage = "use <member | path | number>",
	     .summary = "Selects the member whose store is read",
	     .example = "use 2"},
     .least = 1,
     .most = 1,
     .needs = NEEDS_ALL,
     .accepts_corruption = true,
     .run = run_use},
    {.own = {.name = "reload",
	     .usage = "reload",
	     .summary = "Opens the files again, to see what was written since",
	     .example = "reload"},
     .run = run_reload},
    {.own = {.name = "set etcd",
	     .usage = "set etcd <3.4 | 3.5 | 3.6 | 3.7>",
	     .summary = "Sets the etcdctl version to imitate (default: the file's)",
	     .example = "set etcd 3.5"},
     .least = 1,
     .most = 1,
     .run = run_set_etcd},
    {.own = {.name = "show",
	     .usage = "show [screen | keys | changes | deleted | lanes] [COLUMNSxROWS]",
	     .summary = "Prints the screen or one of its tabs as text",
	     .example = "show lanes 120x30"},
     .most = 2,
     .needs = NEEDS_ALL,
     .run = run_show},
    {.own = {.name = "quit",
	     .alias = "exit",
	     .usage = "quit",
	     .summary = "Exits the program",
	     .example = "quit"},
     .run = run_quit},
    {0},
};
