/* Interns byte strings, such as the keys of a large store, and numbers them from 0 in order of
 * insertion.  A name costs its own bytes and about sixteen more. */
#ifndef BASE_NAMES_H
#define BASE_NAMES_H

#include "base/buf.h"
#include "base/sum/hash.h"
#include "base/vec.h"

/* The limit on the total length of a set's names. */
#define NAMES_MAX_BYTES UINT32_MAX

/* A zeroed struct is an empty set. */
struct names {
	struct buf text;    /* all names, concatenated */
	VEC(uint32_t) ends; /* each name's end offset in `text`; ends.n is the number of names */
	struct name_slot {
		uint32_t hash, number; /* `number` is the name's number + 1; 0: the slot is empty */
	} *slots;
	size_t nslots;
};

void names_free(struct names *s);
/* Returns the name's number, and adds a copy of the name if it is new.  `hash` must be
 * bytes_hash(name). */
uint32_t names_add(struct names *s, struct bytes name, uint64_t hash);
/* Sets *number to the name's number.  Returns false if the name is absent.  The set must not be
 * sealed. */
bool names_find(const struct names *s, struct bytes name, uint32_t *number);
/* Prefetches the slot that names_add will read for this hash. */
void names_prefetch(const struct names *s, uint64_t hash);
/* Frees the hash table; nothing may be added afterwards. */
void names_seal(struct names *s);

/* Returns the name with this number.  Its bytes are valid until the next names_add. */
static inline struct bytes names_at(const struct names *s, uint32_t number)
{
	uint32_t start = number ? s->ends.v[number - 1] : 0;

	return (struct bytes){s->text.p + start, s->ends.v[number] - start};
}

/* Begins a sort that runs in steps of a few milliseconds, so that the screen stays responsive.
 * names_sort_end frees it. */
struct names_sort *names_sort_begin(const struct names *s);
/* Runs one step.  Returns true if more steps are needed. */
bool names_sort_step(struct names_sort *sort);
/* Frees the sort, and returns the numbers in byte order of their names; the caller frees them. */
uint32_t *names_sort_end(struct names_sort *sort);

#endif
