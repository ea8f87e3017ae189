#include "modes/open/commands/entry.h"

#include <inttypes.h>

#include "datadir/member/entry_text.h"
#include "shell/output/report.h"

/* Members that hold the same entry at an index, or held it. */
struct variant {
	size_t first; /* one of them */
	const struct log_entry *of[SOURCES_MAX];
};
typedef VEC(struct variant) variants;

static void add_holder(variants *list, size_t source, const struct log_entry *e)
{
	size_t i = 0;

	for (; i < list->n; i++) {
		const struct log_entry *other = list->v[i].of[list->v[i].first];
		if (other->term == e->term && other->crc == e->crc)
			break;
	}
	if (i == list->n)
		vec_push(list, (struct variant){.first = source});
	list->v[i].of[source] = e;
}

/* Lists the entries at an index, lost ones first.  The caller frees the list. */
static variants variants_at(const struct inspector *in, uint64_t index)
{
	variants list = {0};

	for (size_t i = 0; i < 2 * in->n; i++) {
		const struct disk_log *l = &in->sources[i % in->n]->log;
		const log_entries *entries = i < in->n ? &l->lost : &l->kept;
		for (size_t k = log_entries_from(entries, index);
		     k < entries->n && entries->v[k].index == index; k++)
			add_holder(&list, i % in->n, &entries->v[k]);
	}
	return list;
}

/* "applied", "committed", "appended", "overwritten" or "superseded". */
static const char *entry_standing(const struct source *s, const struct log_entry *e)
{
	if (e->fate != FATE_KEPT)
		return e->fate == FATE_SUPERSEDED ? "superseded" : "overwritten";
	if (!s->replayed.n && e->index <= source_applied(s))
		return "applied";
	return e->index <= source_commit(s) ? "committed" : "appended";
}

/* Appends the request of an entry; `whole` as in entry_put_text. */
static void entry_put_request(struct buf *out, struct source *s, const struct log_entry *e,
			      bool whole)
{
	struct log_fields f = disk_log_fields(&s->log, e->record);

	entry_put_text(out, f.number[0], f.payload, whole);
}

static void lower_to_next(const log_entries *list, uint64_t index, uint64_t *next)
{
	size_t i = log_entries_from(list, index);

	if (i < list->n && (!*next || list->v[i].index < *next))
		*next = list->v[i].index;
}

uint64_t entries_next(const struct inspector *in, uint64_t index)
{
	uint64_t next = 0;

	for (size_t i = 0; i < in->n; i++) {
		lower_to_next(&in->sources[i]->log.kept, index, &next);
		lower_to_next(&in->sources[i]->log.lost, index, &next);
	}
	return next;
}

void entries_put_lines(struct buf *out, const struct inspector *in, uint64_t index,
		       const int *widths)
{
	variants list = variants_at(in, index);

	for (size_t k = 0; k < list.n; k++) {
		const struct variant *v = &list.v[k];
		buf_printf(out, "%8" PRIu64 " %5" PRIu64 "  ", index, v->of[v->first]->term);
		for (size_t i = 0; i < in->n; i++)
			buf_printf(out, "%-*s ", widths[i],
				   v->of[i] ? entry_standing(in->sources[i], v->of[i]) : "-");
		entry_put_request(out, in->sources[v->first], v->of[v->first], false);
		buf_putc(out, '\n');
	}
	vec_free(&list);
}

static void put_holder(struct buf *out, const struct inspector *in, size_t source,
		       const struct log_entry *e)
{
	struct log_state then = disk_log_state_at(&in->sources[source]->log, e);

	buf_puts(out, "  ");
	inspector_put_name(out, in, source);
	buf_printf(out, ": %s; written in term %" PRIu64 " at commit %" PRIu64 ", voted for ",
		   entry_standing(in->sources[source], e), then.term, then.commit);
	inspector_put_member(out, in, then.vote);
	buf_putc(out, '\n');
}

static void put_absence(struct buf *out, const struct inspector *in, size_t source, uint64_t index)
{
	const struct disk_log *l = &in->sources[source]->log;

	if (!source_has_log(in->sources[source]) || log_entries_at(&l->kept, index))
		return;
	inspector_put_name(out, in, source);
	if (index > disk_log_last(l))
		buf_printf(out, ": its log ends at entry %" PRIu64 "\n", disk_log_last(l));
	else if (index <= l->snapshot_index)
		buf_puts(out, ": this entry was compacted into a Raft snapshot\n");
	else
		buf_puts(out, ": this entry is missing from its WAL files\n");
}

/* Two such entries may read alike, and differ only in a request's id or deep in a value. */
static bool shares_term(const variants *list, const struct variant *v)
{
	for (const struct variant *other = list->v; other < list->v + list->n; other++)
		if (other != v && other->of[other->first]->term == v->of[v->first]->term)
			return true;
	return false;
}

void entries_put_details(struct buf *out, const struct inspector *in, uint64_t index, bool whole)
{
	variants list = variants_at(in, index);

	for (size_t k = 0; k < list.n; k++) {
		const struct variant *v = &list.v[k];
		buf_printf(out, "entry %" PRIu64 " of term %" PRIu64 ": ", index,
			   v->of[v->first]->term);
		entry_put_request(out, in->sources[v->first], v->of[v->first], whole);
		buf_putc(out, '\n');
		if (shares_term(&list, v))
			buf_printf(out,
				   "  the entry's data, which includes the request ID, has the "
				   "CRC-32C %08" PRIx32 "\n",
				   v->of[v->first]->crc);
		for (size_t i = 0; i < in->n; i++)
			if (v->of[i])
				put_holder(out, in, i, v->of[i]);
	}
	for (size_t i = 0; i < in->n; i++)
		put_absence(out, in, i, index);
	vec_free(&list);
}

void entries_report(struct buf *out, const struct inspector *in, uint64_t index)
{
	variants list = variants_at(in, index);
	scoped(buf) text = {0};

	for (size_t k = 0; k < list.n; k++) {
		const struct variant *v = &list.v[k];
		report_open(out, NULL, '{');
		report_uint(out, "index", index);
		report_uint(out, "term", v->of[v->first]->term);
		buf_clear(&text);
		entry_put_request(&text, in->sources[v->first], v->of[v->first], false);
		report_text(out, "request", buf_str(&text));
		report_open(out, "members", '[');
		for (size_t i = 0; i < in->n; i++)
			report_text(out, NULL,
				    v->of[i] ? entry_standing(in->sources[i], v->of[i]) : NULL);
		buf_puts(out, "]}");
	}
	vec_free(&list);
}

/* How many different entries the members take for committed at an index. */
static size_t committed_variants(const struct inspector *in, uint64_t index)
{
	variants list = {0};

	for (size_t i = 0; i < in->n; i++) {
		const struct log_entry *e = log_entries_at(&in->sources[i]->log.kept, index);
		if (e && index <= source_commit(in->sources[i]))
			add_holder(&list, i, e);
	}
	free(list.v);
	return list.n;
}

static const char *conflict_meaning(const struct inspector *in, uint64_t index)
{
	size_t committed = committed_variants(in, index);

	if (committed > 1)
		return "Different entries are committed at that index: the members did not run as "
		       "one cluster.";
	return committed ? "One entry is committed; a leader would overwrite the other."
			 : "No entry at that index is known to be committed; the next leader's "
			   "entry will replace the others.";
}

void entries_put_parting(struct buf *out, const struct inspector *in, struct log_parting p)
{
	if (p.kind == PARTING_CONFLICT)
		buf_printf(out, "The logs first differ at entry %" PRIu64 ". %s", p.index,
			   conflict_meaning(in, p.index));
	else if (p.kind == PARTING_SHORTER)
		buf_printf(out,
			   "The logs first differ at entry %" PRIu64
			   ", which not all members have. "
			   "No entries conflict.",
			   p.index);
	else
		buf_puts(out, p.kind == PARTING_NONE ? "The logs agree in every entry that they "
						       "share, and end at the same index."
						     : "No two logs have an index in common.");
}
