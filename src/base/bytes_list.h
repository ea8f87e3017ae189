/* A list of byte strings in a heap.  Copying the struct copies the list, once heap_freeze() was
 * called.  A zeroed struct is an empty list; nothing is to be freed. */
#ifndef BASE_BYTES_LIST_H
#define BASE_BYTES_LIST_H

#include "base/bytes.h"
#include "base/heap.h"

struct bytes_list {
	struct bytes *v;
	size_t n, cap;
	uint32_t epoch; /* the heap's epoch when `v` was allocated */
};

/* Makes room for `want` elements.  Until the next heap_freeze the caller may change v in place. */
void bytes_list_reserve(struct bytes_list *l, struct heap *h, size_t want);
/* Inserts `s` at index i, without copying its bytes. */
void bytes_list_insert(struct bytes_list *l, struct heap *h, size_t i, struct bytes s);
void bytes_list_remove(struct bytes_list *l, struct heap *h, size_t i);

#endif
