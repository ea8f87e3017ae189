/* Arrays in the order of ids, and a memory of the latest ids. */
#ifndef BASE_IDS_H
#define BASE_IDS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"

typedef VEC(uint64_t) id_list;

/* Sorts the list and keeps each id once. */
void ids_sort(id_list *ids);

/* The first element whose id is not below the given one, of n ascending ones, each of `size` bytes
 * with its uint64_t id at the beginning; n: all are below.  The last one is asked for most. */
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

/* What has changed lately.  Any number of readers follow it without writing to it, each with its
 * own count of what it has read. */
struct latest_ids {
	uint64_t n; /* since the start */
	uint64_t ring[LATEST_IDS];
};

static inline void latest_add(struct latest_ids *l, uint64_t id)
{
	l->ring[l->n++ % LATEST_IDS] = id;
}

/* Replaces `out` with the ids that came after the first *read, sorted, and counts them as read.
 * False: there were too many to remember, and the reader must look at everything. */
bool latest_read(const struct latest_ids *l, uint64_t *read, id_list *out);

#endif
