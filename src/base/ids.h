/* Arrays that are sorted by ID, and a ring buffer of recently changed IDs. */
#ifndef BASE_IDS_H
#define BASE_IDS_H

#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"

typedef VEC(uint64_t) id_list;

/* Sorts the list and keeps each id once. */
void ids_sort(id_list *ids);

/* Returns the index of an element with this ID, or else the index at which it would be inserted.
 * `v` has n elements of `size` bytes, sorted by the uint64_t ID with which each begins.  The last
 * element is tried first, because it is the usual result. */
static inline size_t ids_place(const void *v, size_t n, size_t size, uint64_t id)
{
	size_t lo = 0;

	for (size_t mid = n - 1; lo < n; mid = (lo + n) / 2) {
		uint64_t there = *(const uint64_t *)(const void *)((const char *)v + mid * size);
		if (there == id)
			return mid;
		if (there < id)
			lo = mid + 1;
		else
			n = mid;
	}
	return lo;
}

enum { LATEST_IDS = 32 };

/* The IDs of the objects that changed most recently.  Any number of readers can follow it without
 * writing to it; each keeps its own count of the IDs that it has read. */
struct latest_ids {
	uint64_t n; /* the number of IDs ever added */
	uint64_t ring[LATEST_IDS];
};

static inline void latest_add(struct latest_ids *l, uint64_t id)
{
	l->ring[l->n++ % LATEST_IDS] = id;
}

/* Replaces `out` with the IDs that were added after the first *read, sorted and without duplicates,
 * and advances *read.  Returns false if some were already overwritten; the reader must then inspect
 * all objects. */
bool latest_read(const struct latest_ids *l, uint64_t *read, id_list *out);

#endif
