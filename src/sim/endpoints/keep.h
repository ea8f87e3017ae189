/* Copies in a world's heap, for endpoints that rewrite immutable requests and responses. */
#ifndef ENDPOINTS_KEEP_H
#define ENDPOINTS_KEEP_H

#include "etcd/api/row.h"

/* Returns a copy of `size` bytes in the heap.  `data` may be NULL if `size` is 0. */
static inline void *keep(struct heap *heap, const void *data, size_t size)
{
	void *copy = heap_alloc(heap, size);

	return size ? memcpy(copy, data, size) : copy;
}

/* Returns a new row in the heap.  Unlike row_copy it shares a long value, which must be in the
 * heap. */
static inline const struct row *keep_row(struct heap *heap, struct row_head head, struct bytes key,
					 struct bytes value)
{
	return row_write(heap_alloc(heap, row_room(&head, key, value)), &head, key, value);
}

#endif
