#include "base/idmap.h"

#include <stdlib.h>
#include <string.h>

#include "base/die.h"

static size_t home_of(const struct idmap *m, uint64_t id)
{
	return (size_t)(id * 0x9e3779b97f4a7c15u >> 32) & (m->cap - 1);
}

/* The id's slot, or the free one where it would go. */
static inline size_t slot_of(const struct idmap *m, uint64_t id)
{
	size_t i = home_of(m, id);

	while (m->slots[i].value != IDMAP_NONE && m->slots[i].id != id)
		i = (i + 1) & (m->cap - 1);
	return i;
}

uint64_t idmap_get(const struct idmap *m, uint64_t id)
{
	return m->n ? m->slots[slot_of(m, id)].value : IDMAP_NONE;
}

/* The copy has room for twice as many, however large the table has been. */
static struct idmap rehashed(const struct idmap *old)
{
	struct idmap m = {.n = old->n, .cap = 8};

	while (m.cap < 4 * m.n)
		m.cap *= 2;
	m.slots = memset(xmalloc(m.cap * sizeof *m.slots), 0xff, m.cap * sizeof *m.slots);
	for (size_t i = 0; i < old->cap; i++)
		if (old->slots[i].value != IDMAP_NONE)
			m.slots[slot_of(&m, old->slots[i].id)] = old->slots[i];
	return m;
}

void idmap_set(struct idmap *m, uint64_t id, uint64_t value)
{
	if (2 * m->n >= m->cap) {
		struct idmap larger = rehashed(m);
		free(m->slots);
		*m = larger;
	}
	struct idmap_slot *slot = &m->slots[slot_of(m, id)];
	m->n += slot->value == IDMAP_NONE;
	*slot = (struct idmap_slot){id, value};
}

uint64_t idmap_take(struct idmap *m, uint64_t id)
{
	if (!m->n)
		return IDMAP_NONE;
	size_t mask = m->cap - 1, hole = slot_of(m, id);
	uint64_t value = m->slots[hole].value;
	if (value == IDMAP_NONE)
		return value;
	/* A search stops at a free slot, so ids that had to pass the hole move into it. */
	for (size_t i = (hole + 1) & mask; m->slots[i].value != IDMAP_NONE; i = (i + 1) & mask)
		if (((i - home_of(m, m->slots[i].id)) & mask) >= ((i - hole) & mask)) {
			m->slots[hole] = m->slots[i];
			hole = i;
		}
	m->slots[hole].value = IDMAP_NONE;
	m->n--;
	return value;
}

void idmap_copy(struct idmap *dst, const struct idmap *src)
{
	if (!src->n) {
		*dst = (struct idmap){0};
	} else if (src->cap > 8 * src->n) {
		*dst = rehashed(src);
	} else {
		size_t size = src->cap * sizeof *src->slots;
		*dst = (struct idmap){memcpy(xmalloc(size), src->slots, size), src->n, src->cap};
	}
}

void idmap_free(struct idmap *m)
{
	free(m->slots);
	*m = (struct idmap){0};
}
