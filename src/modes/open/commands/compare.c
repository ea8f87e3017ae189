/* compare: the post-mortem of a cluster.  Where each member stood, who voted for whom, and where
 * logs and stores first differ. */
#include "base/wrap.h"
#include "commands/history/change.h"
#include "modes/open/commands/entry.h"
#include "modes/open/commands/query.h"
#include "explain/divergence.h"
#include "explain/topic.h"
#include "commands/history/history.h"

static const char *const parting_names[] = {[PARTING_NONE] = "equal",
					    [PARTING_SHORTER] = "shorter",
					    [PARTING_CONFLICT] = "conflict",
					    [PARTING_APART] = "nothing in common"};

/* ---- tables ---- */

struct table {
	struct query *q;
	VEC(struct bytes) cells;
	struct buf cell; /* that is being written */
};

static void end_cell(struct table *t)
{
	vec_push(&t->cells,
		 (struct bytes){heap_dup(t->q->heap, buf_str(&t->cell), t->cell.n), t->cell.n});
	buf_clear(&t->cell);
}

static void add_number(struct table *t, bool known, uint64_t n)
{
	if (known)
		buf_put_u64(&t->cell, n);
	end_cell(t);
}

static void add_vote(struct table *t, const struct log_state *state)
{
	if (state)
		inspector_put_member(&t->cell, t->q->in, state->vote);
	end_cell(t);
}

static void end_table(struct table *t, size_t columns)
{
	print_table(t->q->out, TABLE_ASCII, t->cells.v, t->cells.n, columns);
	vec_free(&t->cells);
	buf_free(&t->cell);
}

/* After a crash, a member's database can be older than a backup although the member is newer. */
static void warn_of_unapplied(struct query *q, size_t source)
{
	struct source *s = q->in->sources[source];

	if (!s->has_store || !source_log_may_raise_revision(s))
		return;
	buf_puts(q->out, "WARNING: ");
	inspector_put_name(q->out, q->in, source);
	buf_puts(q->out, " may be newer than REVISION shows: its WAL has unapplied requests.\n");
}

static void put_members(struct query *q)
{
	static const char *const titles[] = {"MEMBER", "TERM",	  "VOTE",    "LAST",
					     "COMMIT", "APPLIED", "REVISION"};
	struct table t = {.q = q};

	for (size_t i = 0; i < sizeof titles / sizeof *titles; i++)
		vec_push(&t.cells, bytes_of(titles[i]));
	for (size_t i = 0; i < q->in->n; i++) {
		const struct source *s = q->in->sources[i];
		inspector_put_name(&t.cell, q->in, i);
		end_cell(&t);
		add_number(&t, source_has_log(s), s->log.state.term);
		add_vote(&t, source_has_log(s) ? &s->log.state : NULL);
		add_number(&t, source_has_log(s), disk_log_last(&s->log));
		add_number(&t, source_has_log(s), s->log.state.commit);
		add_number(&t, s->has_store, source_applied(s));
		add_number(&t, s->has_store, (uint64_t)s->index.revision);
	}
	end_table(&t, sizeof titles / sizeof *titles);
	for (size_t i = 0; i < q->in->n; i++)
		warn_of_unapplied(q, i);
}

/* The newest term below `limit` that a member has lived through; states[i] is what member i wrote
 * in it.  0: there is none. */
static uint64_t term_below(const struct inspector *in, uint64_t limit,
			   const struct log_state **states)
{
	uint64_t term = 0;

	for (size_t i = 0; i < in->n; i++) {
		const struct disk_log *l = &in->sources[i]->log;
		size_t k = l->votes.n;
		while (k && l->votes.v[k - 1].term >= limit)
			k--;
		states[i] = k ? &l->votes.v[k - 1] : NULL;
		term = k && states[i]->term > term ? states[i]->term : term;
	}
	for (size_t i = 0; i < in->n; i++)
		if (states[i] && states[i]->term != term)
			states[i] = NULL;
	return term;
}

static void put_votes(struct query *q)
{
	enum { TERMS = 12 };
	const struct log_state *states[SOURCES_MAX];
	struct table t = {.q = q};
	uint64_t term = term_below(q->in, UINT64_MAX, states);

	buf_puts(
	    q->out,
	    "\nVotes, newest term first (an empty cell: the member has no record of that term):\n");
	vec_push(&t.cells, BYTES("TERM"));
	for (size_t i = 0; i < q->in->n; i++) {
		inspector_put_name(&t.cell, q->in, i);
		end_cell(&t);
	}
	for (size_t n = 0; term && n < TERMS; n++, term = term_below(q->in, term, states)) {
		add_number(&t, true, term);
		for (size_t i = 0; i < q->in->n; i++)
			add_vote(&t, states[i]);
	}
	end_table(&t, q->in->n + 1);
	buf_puts(q->out, term ? "`compare -w json` also lists the older terms.\n" : "");
}

/* ---- logs ---- */

static void put_lost(struct query *q, size_t source, enum entry_fate fate, const char *cause)
{
	const log_entries *lost = &q->in->sources[source]->log.lost;
	uint64_t n = 0, first = 0;

	for (size_t i = 0; i < lost->n; i++)
		if (lost->v[i].fate == fate && !n++)
			first = lost->v[i].index;
	if (!n)
		return;
	inspector_put_name(q->out, q->in, source);
	buf_printf(q->out, " once held %" PRIu64 " %s that %s, from index %" PRIu64 " on.\n", n,
		   n == 1 ? "entry" : "entries", cause, first);
}

static size_t count_logs(const struct inspector *in, bool *one_cluster)
{
	uint64_t cluster = 0;
	size_t n = 0;

	*one_cluster = true;
	for (size_t i = 0; i < in->n; i++) {
		uint64_t own = in->sources[i]->log.cluster;
		n += source_has_log(in->sources[i]);
		*one_cluster = *one_cluster && (!own || !cluster || own == cluster);
		cluster = own ? own : cluster;
	}
	return n;
}

static void compare_logs(struct query *q, bool one_cluster)
{
	struct log_parting p = logs_part(q->in->sources, q->in->n);

	if (q->json) {
		report_open(q->out, "logs", '{');
		report_bool(q->out, "same_cluster", one_cluster);
		report_text(q->out, "result", parting_names[p.kind]);
		report_uint(q->out, "first_difference", p.index);
		report_open(q->out, "entries", '[');
		entries_report(q->out, q->in, p.index);
		buf_puts(q->out, "]}");
		return;
	}
	buf_puts(q->out, one_cluster ? "\n" : "\nThe members have different cluster IDs.\n");
	entries_put_parting(q->out, q->in, p);
	buf_putc(q->out, '\n');
	if (p.index)
		entries_put_details(q->out, q->in, p.index, false);
}

/* ---- stores ---- */

/* Backups of different hours have only their keys to compare. */
static void put_key_differences(struct query *q, const size_t pair[2])
{
	const char *first = q->in->sources[pair[0]]->path, *second = q->in->sources[pair[1]]->path;
	struct store a = inspector_store(q->in, pair[0]), b = inspector_store(q->in, pair[1]);
	struct diff_counts n = history_count_differences((struct diff_side){&a, a.revision},
							 (struct diff_side){&b, b.revision});

	if (q->json) {
		report_uint(q->out, "added", n.added);
		report_uint(q->out, "changed", n.changed);
		report_uint(q->out, "deleted", n.deleted);
		return;
	}
	buf_printf(q->out, "Keys: %zu added, %zu changed, %zu deleted. `diff %s %s` lists them.\n",
		   n.added, n.changed, n.deleted, first, second);
}

static void report_row(struct query *q, const char *name, size_t source,
		       const struct index_row *row)
{
	struct store store = inspector_store(q->in, source);

	change_report(q->out, name, &store, change_of_row(row));
}

static void put_store_parting(struct query *q, const size_t pair[2], const struct store_parting *p)
{
	buf_puts(q->out, "The stores of ");
	inspector_put_name(q->out, q->in, pair[0]);
	buf_puts(q->out, " and ");
	inspector_put_name(q->out, q->in, pair[1]);
	if (p->kind == PARTING_APART)
		buf_puts(q->out, " have no revision in common.\n");
	else if (p->kind != PARTING_CONFLICT)
		buf_printf(q->out, " agree from revision %" PRId64 " to %" PRId64 ", where %s.\n",
			   p->from, p->revision,
			   p->kind == PARTING_NONE ? "both end" : "one of them ends");
	else
		buf_printf(q->out, " first differ at revision %" PRId64 "%s:\n", p->revision,
			   p->revision == p->from ? " or before" : "");
	for (size_t i = 0; p->kind == PARTING_CONFLICT && i < 2; i++) {
		buf_puts(q->out, "  ");
		inspector_put_name(q->out, q->in, pair[i]);
		if (p->rows[i]) {
			struct store store = inspector_store(q->in, pair[i]);
			buf_printf(q->out, " at %" PRId64 ": ", p->rows[i]->main);
			change_put_command(q->out, &store, change_of_row(p->rows[i]));
		}
		buf_puts(q->out, p->rows[i] ? "\n" : ": has no such change\n");
	}
}

/* Leaves the object open. */
static void report_store_parting(struct query *q, const size_t pair[2],
				 const struct store_parting *p)
{
	report_open(q->out, NULL, '{');
	report_text(q->out, "a", q->in->sources[pair[0]]->path);
	report_text(q->out, "b", q->in->sources[pair[1]]->path);
	report_text(q->out, "result", parting_names[p->kind]);
	report_int(q->out, "from", p->from);
	report_int(q->out, "revision", p->revision);
	report_row(q, "row_of_a", pair[0], p->rows[0]);
	report_row(q, "row_of_b", pair[1], p->rows[1]);
}

/* Bit a of element b, where a < b: those two sources have diverged. */
typedef unsigned diverged_pairs[SOURCES_MAX];

/* A member of the cluster joins the first group in which it contradicts nobody. */
static struct divergence find_groups(struct query *q, const diverged_pairs diverged,
				     uint64_t cluster)
{
	unsigned groups[SOURCES_MAX] = {0}; /* a bit for each member */
	struct divergence d = {0};
	scoped(buf) name = {0};

	static_assert((int)SOURCES_MAX <= DIVERGENCE_MEMBERS_MAX, "a divergence holds all sources");
	for (size_t i = 0; i < q->in->n; i++) {
		const struct source *s = q->in->sources[i];
		int64_t group = 0;
		if (!s->has_store || s->log.cluster != cluster)
			continue;
		while (groups[group] & diverged[i])
			group++;
		groups[group] |= 1U << i;
		buf_clear(&name);
		inspector_put_name(&name, q->in, i);
		divergence_add(&d,
			       (struct diverged_member){.name = heap_dup(q->heap, name.p, name.n),
							.revision = s->index.revision,
							.group = group});
	}
	return d;
}

static void print_divergence(struct query *q, const diverged_pairs diverged, uint64_t cluster)
{
	struct divergence d = find_groups(q, diverged, cluster);
	scoped(buf) text = {0};

	buf_puts(q->out, "\nDIVERGED: ");
	divergence_put_groups(q->out, &d);
	buf_putc(q->out, '\n');
	divergence_put_risk(&text, &d);
	buf_puts(&text, " Keep every data directory.");
	say_wrapped(q->out, text.p, 0);
	buf_printf(q->out, "Before a repair, read `etcdscope why %s`\n",
		   topic_name(TOPIC_RECONCILE));
}

/* Returns whether they are members of one cluster that have diverged. */
static bool compare_stores(struct query *q, const size_t pair[2])
{
	struct source *a = q->in->sources[pair[0]], *b = q->in->sources[pair[1]];

	if (!a->has_store || !b->has_store)
		return false;
	struct store_parting p = stores_part(&a->index, &b->index);
	bool diverged = members_have_diverged(a, b, p);
	if (q->json)
		report_store_parting(q, pair, &p);
	else
		put_store_parting(q, pair, &p);
	if (p.kind == PARTING_APART)
		put_key_differences(q, pair);
	if (q->json)
		buf_printf(q->out, ",\"diverged\":%s}", diverged ? "true" : "false");
	else if (p.kind == PARTING_CONFLICT || (diverged && p.kind != PARTING_APART))
		buf_printf(q->out,
			   "`diff %s %s` lists the keys that differ; `verify` checks the files.\n",
			   a->path, b->path);
	return diverged;
}

static void report_members(struct query *q)
{
	buf_puts(q->out, "{\"members\":[");
	for (size_t i = 0; i < q->in->n; i++) {
		const struct source *s = q->in->sources[i];
		report_open(q->out, NULL, '{');
		report_text(q->out, "path", s->path);
		report_uint(q->out, "applied", source_applied(s));
		report_int(q->out, "revision", s->index.revision);
		query_report_log(q, s);
		buf_putc(q->out, '}');
	}
	buf_putc(q->out, ']');
}

static void run_compare(struct query *q)
{
	bool one_cluster;
	uint64_t diverged_cluster = 0;
	diverged_pairs diverged = {0};
	size_t logs = count_logs(q->in, &one_cluster);

	(q->json ? report_members : put_members)(q);
	if (logs > 1)
		compare_logs(q, one_cluster);
	for (size_t i = 0; !q->json && i < q->in->n; i++) {
		put_lost(q, i, FATE_OVERWRITTEN, "a later leader overwrote");
		put_lost(q, i, FATE_DISCARDED, "--force-new-cluster discarded");
	}
	buf_puts(q->out, q->json ? ",\"stores\":[" : q->in->n > 1 ? "\n" : "");
	for (size_t a = 0; a < q->in->n; a++) {
		for (size_t b = a + 1; b < q->in->n; b++)
			diverged[b] |= (unsigned)compare_stores(q, (const size_t[]){a, b}) << a;
		if (diverged[a])
			diverged_cluster = q->in->sources[a]->log.cluster;
	}
	if (diverged_cluster && !q->json)
		print_divergence(q, diverged, diverged_cluster);
	if (q->json)
		buf_puts(q->out, "]}\n");
	else if (logs)
		put_votes(q);
}

const struct reader compare_readers[] = {
    {.own = {.name = "compare",
	     .alias = "show members",
	     .usage = "compare",
	     .summary = "Finds where the members' logs and stores diverge",
	     .example = "compare -w json"},
     .needs = NEEDS_ALL,
     .run = run_compare},
    {0},
};
