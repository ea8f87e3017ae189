/* A hash table from numbers to numbers: where the thing with an id stands in an array.
 *
 * Open addressing with linear probing (Knuth, The Art of Computer Programming 3, 6.4, algorithms L
 * and R).  A zeroed struct is an empty table.
 */
#ifndef BASE_IDMAP_H
#define BASE_IDMAP_H

#include <stddef.h>
#include <stdint.h>

#define IDMAP_NONE UINT64_MAX

struct idmap {
	struct idmap_slot {
		uint64_t id, value; /* IDMAP_NONE as the value: a free slot */
	} * slots;
	size_t n, cap; /* cap: 0 or a power of two */
};

/* The value of the id, or IDMAP_NONE. */
uint64_t idmap_get(const struct idmap *m, uint64_t id);
/* Adds the id or changes its value, which must not be IDMAP_NONE. */
void idmap_set(struct idmap *m, uint64_t id, uint64_t value);
/* Removes the id; returns the value that it had, or IDMAP_NONE. */
uint64_t idmap_take(struct idmap *m, uint64_t id);
/* Overwrites dst with a table of its own. */
void idmap_copy(struct idmap *dst, const struct idmap *src);
/* Leaves an empty table. */
void idmap_free(struct idmap *m);

#endif
