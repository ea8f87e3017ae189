/* The memory of a family of worlds.
 *
 * A world and all its past states live in one heap.  What is immutable (log entries, rows,
 * requests, nodes of persistent trees) is allocated here; so a past state and the present one may
 * point to the same bytes, and copying a world copies only what can change.  Objects never move.
 * They are freed with the heap, or by the garbage collector (base/memory/README.md).
 *
 * The epoch is what makes trees persistent: a node remembers the epoch in which it was made, and
 * may be changed in place only while that epoch lasts.  heap_freeze() begins a new epoch, so
 * everything that exists becomes immutable at no cost; later writers copy the nodes that they
 * touch.  In a world that keeps no past the epoch never changes and nothing is ever copied.
 */
#ifndef BASE_HEAP_H
#define BASE_HEAP_H

#include <stddef.h>
#include <stdint.h>

#include "base/asan.h"

enum { HEAP_GRANULE = 8, HEAP_GROUP = 64 }; /* bytes in a granule, granules in a group */
enum { HEAP_RED_ZONE = HAS_ASAN ? 32 : 0 }; /* poisoned bytes after each object */

/* How the collector reads an object.  It sets a weak pointer to NULL when nothing but weak pointers
 * leads to the target. */
enum heap_layout {
	HEAP_POINTERS, /* any word may be a pointer */
	HEAP_ONE_WEAK, /* likewise, and the first word is a weak pointer */
	HEAP_TWO_WEAK, /* the first two words are */
	HEAP_BYTES     /* no pointers */
};

/* One bit for each granule of a group. */
struct heap_bits {
	uint64_t start;	    /* an object starts here, and extends to the next start */
	uint64_t layout[2]; /* at a start: the low and the high bit of its enum heap_layout */
	uint64_t marked;    /* during a collection: part of a reachable object */
};

/* A range of bytes in one block. */
struct heap_range {
	char *at, *end;
	char *base;		/* the block's first granule */
	struct heap_bits *bits; /* the block's bitmaps; NULL in an arena */
};

struct heap {
	struct heap_range room; /* free; the next objects go here */
	struct heap_block *blocks;
	struct heap_holes *holes; /* other free ranges; NULL in an arena */
	uint32_t epoch;
	uint32_t sharers; /* worlds that live in it */
	size_t used;	  /* bytes allocated and not collected */
};

/* Returns an arena: its objects live until heap_clear or heap_free. */
struct heap *heap_new(void);
/* Returns a heap whose unreachable objects the collector frees. */
struct heap *heap_new_collected(void);
/* One more world lives in the heap; heap_free gives that up, and the last one frees it. */
struct heap *heap_share(struct heap *h);
void heap_free(struct heap *h);

/* Frees all objects of an arena, and keeps one block for the next ones. */
void heap_clear(struct heap *h);

/* Returns the bytes of a heap that an object of n bytes occupies. */
static inline size_t heap_footprint(size_t n)
{
	return (n + HEAP_RED_ZONE + HEAP_GRANULE - 1) & ~(size_t)(HEAP_GRANULE - 1);
}

/* These two are parts of heap_alloc_as. */
void *heap_alloc_slow(struct heap *h, size_t n, enum heap_layout layout);
static inline void *heap_range_take(struct heap_range *r, size_t n, enum heap_layout layout)
{
	char *p = r->at;

	r->at += n;
	if (r->bits) {
		size_t granule = (size_t)(p - r->base) / HEAP_GRANULE;
		struct heap_bits *bits = &r->bits[granule / HEAP_GROUP];
		uint64_t bit = (uint64_t)1 << granule % HEAP_GROUP;
		bits->start |= bit;
		if (layout & 1)
			bits->layout[0] |= bit;
		if (layout & 2)
			bits->layout[1] |= bit;
	}
	return p;
}

/* Returns n bytes, 8-aligned, not zeroed; never NULL.  Only HEAP_POINTERS allows n == 0. */
static inline void *heap_alloc_as(struct heap *h, size_t n, enum heap_layout layout)
{
	size_t size = heap_footprint(n);

	h->used += size;
	void *p = size >= (size_t)(h->room.end - h->room.at)
		      ? heap_alloc_slow(h, size, layout)
		      : heap_range_take(&h->room, size, layout);
	ASAN_UNPOISON_MEMORY_REGION(p, n);
	return p;
}

static inline void *heap_alloc(struct heap *h, size_t n)
{
	return heap_alloc_as(h, n, HEAP_POINTERS);
}

/* A copy of n bytes, plus a final NUL that is not counted. */
char *heap_dup(struct heap *h, const void *p, size_t n);
/* The same for bytes that contain no pointers, which the collector then skips. */
char *heap_dup_bytes(struct heap *h, const char *p, size_t n);

/* From here on everything allocated so far is immutable for those who look at epochs. */
static inline void heap_freeze(struct heap *h)
{
	h->epoch++;
}

#endif
