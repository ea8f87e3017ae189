/* What is due next: ids, each with a time, the earliest first and of equal times the lowest id.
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
	struct idmap places; /* of all but the first, so that a single item needs no table */
};

/* The first item; that of an empty agenda is due at INT64_MAX. */
static inline struct agenda_item agenda_first(const struct agenda *a)
{
	return a->heap.n ? a->heap.v[0] : (struct agenda_item){.at = INT64_MAX};
}

/* Adds the id, or moves it to another time. */
void agenda_set(struct agenda *a, uint64_t id, int64_t at);
/* Removes the id if it is there. */
void agenda_remove(struct agenda *a, uint64_t id);
/* Overwrites dst with an agenda of its own. */
void agenda_copy(struct agenda *dst, const struct agenda *src);
/* Leaves an empty agenda. */
void agenda_free(struct agenda *a);

#endif
