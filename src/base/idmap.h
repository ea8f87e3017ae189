/* A hash table from 64-bit IDs to 64-bit values, such as indexes of an array.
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
	} *slots;
	size_t n, cap; /* the numbers of used and of all slots; `cap` is 0 or a power of two */
};

/* Returns the ID's value, or IDMAP_NONE if the ID is absent. */
uint64_t idmap_get(const struct idmap *m, uint64_t id);
/* Adds the id or changes its value, which must not be IDMAP_NONE. */
void idmap_set(struct idmap *m, uint64_t id, uint64_t value);
/* Removes the id; returns the value that it had, or IDMAP_NONE. */
uint64_t idmap_take(struct idmap *m, uint64_t id);
/* Makes `dst` an independent copy, without freeing what it held. */
void idmap_copy(struct idmap *dst, const struct idmap *src);
/* Frees the table's memory, and leaves it empty and usable. */
void idmap_free(struct idmap *m);

#endif
