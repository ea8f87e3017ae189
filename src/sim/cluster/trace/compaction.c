#include "sim/cluster/trace/compaction.h"

struct compaction_sample *observe_before_compaction(struct world *w, const struct member *m)
{
	if (!trace_wants(w->trace, TRACE_STORY) || m->apply_head >= m->to_apply.n)
		return NULL;
	const struct proposal *next = m->to_apply.v[m->apply_head]->payload;
	if (!next || next->req->kind != REQ_COMPACTION)
		return NULL;
	int64_t revision = next->req->compaction.revision;
	if (revision <= m->store.compact_rev || revision > m->store.current_rev)
		return NULL;

	uint64_t end = mvcc_row_at_or_after(&m->store, (struct revision){.main = revision + 1});
	size_t n = end < COMPACTION_SAMPLE ? (size_t)end : COMPACTION_SAMPLE;
	struct compaction_sample *sample =
	    heap_alloc(w->heap, sizeof *sample + n * sizeof *sample->rows);

	sample->revision = revision;
	sample->previous_revision = m->store.compact_rev;
	sample->proposal = next;
	sample->rows_before = mvcc_row_count(&m->store);
	sample->n = n;
	for (size_t i = 0; i < n; i++)
		sample->rows[i] = mvcc_row(&m->store, end - 1 - i);
	return sample;
}
