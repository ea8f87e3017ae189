/* A priority queue of IDs, ordered by the time at which each is due, and then by ID.
 *
 * A binary heap, and a table that finds an id in it.  A zeroed struct is an empty agenda.
 */
#ifndef BASE_AGENDA_H
#define BASE_AGENDA_H

#include "base/idmap.h"
#include "base/vec.h"

struct agenda_item {
	int64_t at;
	uint64_t id;
};

struct agenda {
	VEC(struct agenda_item) heap;
	/* ID to index in `heap`; omits the first item, so that a single item needs no table. */
	struct idmap places;
};

/* Returns the earliest item.  If the agenda is empty, the result's time is INT64_MAX. */
static inline struct agenda_item agenda_first(const struct agenda *a)
{
	return a->heap.n ? a->heap.v[0] : (struct agenda_item){.at = INT64_MAX};
}

/* Adds the id, or moves it to another time. */
void agenda_set(struct agenda *a, uint64_t id, int64_t at);
/* Removes the id if it is there. */
void agenda_remove(struct agenda *a, uint64_t id);
/* Makes `dst` an independent copy, without freeing what it held. */
void agenda_copy(struct agenda *dst, const struct agenda *src);
/* Frees the agenda's memory, and leaves it empty and usable. */
void agenda_free(struct agenda *a);

#endif
