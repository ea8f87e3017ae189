#include "modes/connect/commands/mask.h"

#include "modes/connect/client/access.h"

/* A row without a value, as from --keys-only, stays as it is. */
static const struct row *mask(struct heap *heap, const struct row *row)
{
	return row && row_value(row).n ? mask_row(heap, row, true) : row;
}

static const struct row *const *mask_rows(struct heap *heap, const struct row *const *rows,
					  size_t n)
{
	const struct row **masked = heap_alloc(heap, n * sizeof(const struct row *));

	for (size_t i = 0; i < n; i++)
		masked[i] = mask(heap, rows[i]);
	return masked;
}

void mask_response(struct heap *heap, struct response *r)
{
	if (r->kind == REQ_RANGE) {
		r->range.kvs = mask_rows(heap, r->range.kvs, r->range.n);
	} else if (r->kind == REQ_PUT) {
		r->put.prev = mask(heap, r->put.prev);
	} else if (r->kind == REQ_DELETE_RANGE) {
		r->del.prevs = mask_rows(heap, r->del.prevs, r->del.nprevs);
	} else if (r->kind == REQ_TXN) {
		struct response *results = heap_alloc(heap, r->txn.n * sizeof *results);
		for (size_t i = 0; i < r->txn.n; i++) {
			results[i] = r->txn.responses[i];
			mask_response(heap, &results[i]);
		}
		r->txn.responses = results;
	}
}

const struct event *mask_events(struct heap *heap, const struct event *events, size_t n)
{
	struct event *masked = heap_alloc(heap, n * sizeof *masked);

	for (size_t i = 0; i < n; i++)
		masked[i] = (struct event){mask(heap, events[i].row), mask(heap, events[i].prev)};
	return masked;
}
