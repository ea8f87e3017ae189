/* The free ranges of a collected heap, by size.
 *
 * In the bitmaps a hole is an object without pointers.  So it ends the object before it, and a stale
 * pointer into it leads no further.
 */
#include "base/memory/private.h"

/* Stored in the hole itself. */
struct hole {
	struct hole *next;
	struct heap_range range;
};
static_assert(sizeof(struct hole) <= SMALLEST_HOLE, "a hole holds its own record");

static unsigned floor_log2(size_t n)
{
	return 63 - (unsigned)__builtin_clzll(n);
}

/* Returns the class of a hole of n >= SMALLEST_HOLE bytes.  Classes start at 64, 80, 96, 112, 128, 160... */
static unsigned class_of(size_t n)
{
	enum { STEP_BITS = 2, STEPS = 1 << STEP_BITS };
	unsigned step = (unsigned)(n >> (floor_log2(n) - STEP_BITS)) % STEPS;

	return floor_log2(n / SMALLEST_HOLE) * STEPS + step;
}

ASAN_UNCHECKED void holes_add(struct holes *holes, struct heap_range r)
{
	if (r.at == r.end)
		return;
	heap_range_take(&r, 0, HEAP_BYTES);
	if (range_size(r) < SMALLEST_HOLE)
		return;
	unsigned k = class_of(range_size(r));
	if (k >= HOLE_CLASSES)
		k = HOLE_CLASSES - 1;
	struct hole *hole = (void *)r.at;
	*hole = (struct hole){holes->by_size[k], r};
	holes->by_size[k] = hole;
	holes->classes |= (uint64_t)1 << k;
}

static void clear_layout(const struct heap_range *r)
{
	size_t granule = (size_t)(r->at - r->base) / HEAP_GRANULE;
	uint64_t bit = (uint64_t)1 << granule % HEAP_GROUP;

	r->bits[granule / HEAP_GROUP].layout[0] &= ~bit;
	r->bits[granule / HEAP_GROUP].layout[1] &= ~bit;
}

/* Returns the lowest class that can serve n bytes.  Of n's own class only the first hole is tried:
 * that finds the hole left by an object of the same size. */
static ASAN_UNCHECKED unsigned first_fitting_class(const struct holes *holes, size_t n)
{
	unsigned k = n <= SMALLEST_HOLE ? 0 : class_of(n);
	const struct hole *first = k < HOLE_CLASSES ? holes->by_size[k] : NULL;

	return first && range_size(first->range) >= n ? k : k + 1;
}

ASAN_UNCHECKED bool holes_take(struct holes *holes, size_t n, struct heap_range *hole)
{
	unsigned k = first_fitting_class(holes, n);

	if (k >= HOLE_CLASSES || !(holes->classes >> k))
		return false;
	k += (unsigned)__builtin_ctzll(holes->classes >> k);
	*hole = holes->by_size[k]->range;
	holes->by_size[k] = holes->by_size[k]->next;
	__builtin_prefetch(holes->by_size[k]);
	if (!holes->by_size[k])
		holes->classes &= ~((uint64_t)1 << k);
	clear_layout(hole);
	return true;
}
