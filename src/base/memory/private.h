/* Internal structures of the allocator and the garbage collector.  None of them is a root. */
#ifndef BASE_MEMORY_PRIVATE_H
#define BASE_MEMORY_PRIVATE_H

#include <string.h>

#include "base/die.h"
#include "base/heap.h"

enum { GROUP_BYTES = HEAP_GROUP * HEAP_GRANULE };

/* Long strings get blocks of their own.  The objects that the collector scans are then close together,
 * and short-lived ones leave no small holes between the strings. */
enum pool { POOL_OBJECTS, POOL_STRINGS, POOLS };

/* One allocation from the system: this header, the bitmaps, then the objects. */
struct heap_block {
	struct heap_block *next;
	size_t size; /* the bytes of the whole allocation */
	/* The objects' area, a multiple of GROUP_BYTES; a start bit follows its end. */
	struct heap_range whole;
	enum pool pool;
};

/* A growing array.  A VEC would be a root, and keep alive what it lists. */
struct range_list {
	struct heap_range *v;
	size_t n, cap;
};

/* Appends an uninitialised element. */
static inline struct heap_range *range_list_add(struct range_list *l)
{
	if (l->n == l->cap) {
		l->cap = l->cap ? 2 * l->cap : 16;
		l->v = xrealloc_unscanned(l->v, l->cap * sizeof *l->v);
	}
	return &l->v[l->n++];
}

static inline void range_list_push(struct range_list *l, struct heap_range r)
{
	*range_list_add(l) = r;
}

static inline size_t range_size(struct heap_range r)
{
	return (size_t)(r.end - r.at);
}

/* Overwrites n bytes that belong to no object, and leaves them poisoned for AddressSanitizer. */
static inline void fill_unused(char *p, int byte, size_t n)
{
	ASAN_UNPOISON_MEMORY_REGION(p, n);
	memset(p, byte, n);
	ASAN_POISON_MEMORY_REGION(p, n);
}

enum { SMALLEST_HOLE = 64, HOLE_CLASSES = 64 };

/* The free memory of one pool. */
struct holes {
	struct hole *by_size[HOLE_CLASSES]; /* four classes for each power of two */
	uint64_t classes;		    /* bit k: class k is not empty */
	const struct heap_block *unswept;   /* from here on, the pool's blocks still have marks */
	size_t claimed; /* bytes taken from holes since a block was last swept */
};

/* What a collected heap has and an arena does not. */
struct heap_holes {
	struct holes pools[POOLS];
	struct heap *next; /* in the list of collected heaps */
};

/* ---- heap.c ---- */

/* Returns the head of the list of collected heaps, or NULL if there is none. */
struct heap *heap_first_collected(void);
/* Arranges for collector_is_due to be set after `bytes` more have been allocated in collected
 * heaps. */
void heap_set_allowance(size_t bytes);
/* Turns the heap's room into a hole, so that the newest object has an end. */
void heap_leave_room(struct heap *h);

/* ---- block.c ---- */

/* Returns uninitialised memory for a block; `huge` asks for huge pages.  Set its size before
 * block_free, which also removes it from the roots. */
struct heap_block *block_alloc(size_t size, bool huge);
void block_free(struct heap_block *b);

/* ---- holes.c ---- */

/* Records a free range.  Ranges below SMALLEST_HOLE stay unused until the next sweep. */
void holes_add(struct holes *holes, struct heap_range r);
/* Removes one of the smallest holes of at least n bytes.  Returns false if there is none. */
bool holes_take(struct holes *holes, size_t n, struct heap_range *hole);

/* ---- mark.c ---- */

/* Marks all objects that are reachable from the roots, and clears weak pointers to the others. */
void mark_from(const struct range_list *roots);

/* ---- sweep.c ---- */

/* Forgets all holes, frees the blocks without a mark, and sets h->used.  The other blocks are left
 * for sweep_next.  `poison` overwrites the unmarked objects at once, as AddressSanitizer's build
 * always does. */
void sweep_begin(struct heap *h, bool poison);
/* Turns the unmarked objects of the pool's next block into holes and clears its marks.  Returns
 * false if no block was left. */
bool sweep_next(struct heap *h, enum pool pool);
/* Sweeps all blocks that are left. */
void sweep_finish(struct heap *h);

/* ---- roots.c ---- */

/* Registers a root, until it is passed to free or roots_remove. */
void roots_add(void *p, size_t n);
void roots_remove(const void *p);
/* Appends all registered blocks. */
void roots_list(struct range_list *out);
/* Returns true once a collection has run.  From then on memory is zeroed before it is reused, since
 * a stale pointer in an uninitialised word would keep garbage alive. */
bool roots_were_listed(void);

/* Ends the program.  Lack of memory is not a bug, so the message names no source file. */
[[noreturn]] static inline void die_out_of_memory(void)
{
	die_at(NULL, 0, "out of memory; `etcdscope --restore` recovers an interactive session");
}

#endif
