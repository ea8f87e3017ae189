/* Allocation: objects are placed one after the other in the heap's room, which is part of a new block
 * or a hole that the collector has left.
 */
#include <string.h>

#include "base/memory/collector.h"
#include "base/memory/private.h"

enum { FIRST_BLOCK = 64 << 10, LARGEST_BLOCK = 4 << 20, PAGE = 4 << 10 };

/* Huge pages are dearer to get; they pay only where searches range over much memory. */
enum { HUGE_FROM = 16 << 20 };

enum {
	LARGEST_ROOM = 32 << 10, /* zeroed at once, so it should fit the cache */
	LONG_STRING = 512,
	CLAIMED_PER_SWEEP = 32 << 10,
	BLOCK_HEADER = (sizeof(struct heap_block) + 31) / 32 * 32
};

bool collector_is_due;
static struct heap *collected;
static size_t allowance = COLLECTOR_MIN_ALLOWANCE;

struct heap *heap_first_collected(void)
{
	return collected;
}

void heap_set_allowance(size_t bytes)
{
	allowance = bytes;
	collector_is_due = bytes == 0;
}

/* ---- heaps ---- */

struct heap *heap_new(void)
{
	struct heap *h = xmalloc_unscanned(sizeof *h);

	*h = (struct heap){.epoch = 1, .sharers = 1};
	return h;
}

struct heap *heap_new_collected(void)
{
	struct heap *h = heap_new();

	h->holes = xmalloc_unscanned(sizeof *h->holes);
	*h->holes = (struct heap_holes){.next = collected};
	return collected = h;
}

struct heap *heap_share(struct heap *h)
{
	h->sharers++;
	return h;
}

static void free_blocks(struct heap_block *b)
{
	for (struct heap_block *next; b; b = next) {
		next = b->next;
		block_free(b);
	}
}

static void stop_collecting(struct heap *h)
{
	struct heap **link = &collected;

	while (*link != h)
		link = &(*link)->holes->next;
	*link = h->holes->next;
	free(h->holes);
}

void heap_free(struct heap *h)
{
	if (!h)
		return;
	h->sharers--;
	if (h->sharers > 0)
		return;
	if (h->holes)
		stop_collecting(h);
	free_blocks(h->blocks);
	free(h);
}

void heap_clear(struct heap *h)
{
	struct heap_block *newest = h->blocks;

	check_that(!h->holes);
	h->used = 0;
	if (!newest)
		return;
	free_blocks(newest->next);
	newest->next = NULL;
	h->room = newest->whole;
	ASAN_POISON_MEMORY_REGION(h->room.at, range_size(h->room));
}

/* ---- blocks ---- */

/* A pool's blocks double up to a limit: a small world stays small, a large one asks seldom. */
static size_t next_size(const struct heap *h, enum pool pool, size_t needed)
{
	const struct heap_block *newest = h->blocks;

	while (newest && newest->pool != pool)
		newest = newest->next;
	size_t size = newest ? 2 * newest->size : FIRST_BLOCK;
	if (size > LARGEST_BLOCK)
		size = LARGEST_BLOCK;
	return needed <= size ? size : (needed + PAGE - 1) & ~(size_t)(PAGE - 1);
}

static struct heap_block *add_block(struct heap *h, size_t size)
{
	struct heap_block *b = block_alloc(size, h->used >= HUGE_FROM);

	*b =
	    (struct heap_block){.next = h->blocks,
				.size = size,
				.whole = {.at = (char *)b + BLOCK_HEADER, .end = (char *)b + size}};
	return h->blocks = b;
}

/* Returns a new block's range of at least n bytes. */
static struct heap_range add_collected_block(struct heap *h, enum pool pool, size_t n)
{
	const size_t per_group = GROUP_BYTES + sizeof(struct heap_bits);
	const size_t fixed = BLOCK_HEADER + sizeof(struct heap_bits);
	size_t size = next_size(h, pool, fixed + (n / GROUP_BYTES + 1) * per_group);
	size_t groups = (size - fixed) / per_group;
	struct heap_block *b = add_block(h, size);
	struct heap_range *r = &b->whole;

	b->pool = pool;
	r->bits = memset(r->at, 0, (groups + 1) * sizeof *r->bits);
	r->bits[groups].start = 1;
	r->at = r->base = (char *)&r->bits[groups + 1];
	r->end = r->at + groups * GROUP_BYTES;
	ASAN_POISON_MEMORY_REGION(r->at, range_size(*r));
	return *r;
}

/* ---- objects ---- */

/* A large value gets a block of its own, so that the rest of the room is not lost. */
static void *alloc_in_arena(struct heap *h, size_t n)
{
	bool alone = range_size(h->room) >= FIRST_BLOCK;
	size_t exact = (BLOCK_HEADER + n + PAGE - 1) & ~(size_t)(PAGE - 1);
	struct heap_block *b = add_block(h, alone ? exact : next_size(h, POOL_OBJECTS, exact));

	roots_add(b, b->size);
	if (roots_were_listed())
		memset(b->whole.at, 0, range_size(b->whole));
	ASAN_POISON_MEMORY_REGION(b->whole.at, range_size(b->whole));
	if (alone)
		return b->whole.at;
	h->room = b->whole;
	return heap_range_take(&h->room, n, HEAP_POINTERS);
}

/* Returns a free range of at least n bytes.  Sweeping runs far ahead of allocation, so that small
 * objects find the small holes of all blocks before they split the large ones. */
static struct heap_range find_range(struct heap *h, enum pool pool, size_t n)
{
	struct heap_range r;

	if (h->holes->pools[pool].claimed >= CLAIMED_PER_SWEEP)
		sweep_next(h, pool);
	while (!holes_take(&h->holes->pools[pool], n, &r))
		if (!sweep_next(h, pool))
			return add_collected_block(h, pool, n);
	return r;
}

/* Returns a free range of `least` to `most` bytes. */
static struct heap_range claim(struct heap *h, enum pool pool, size_t least, size_t most)
{
	struct heap_range r = find_range(h, pool, least);

	if (range_size(r) > most) {
		struct heap_range rest = r;
		rest.at = r.end = r.at + most;
		holes_add(&h->holes->pools[pool], rest);
	}
	if (pool == POOL_OBJECTS && roots_were_listed())
		fill_unused(r.at, 0, range_size(r));
	h->holes->pools[pool].claimed += range_size(r);
	heap_set_allowance(allowance > range_size(r) ? allowance - range_size(r) : 0);
	return r;
}

void heap_leave_room(struct heap *h)
{
	holes_add(&h->holes->pools[POOL_OBJECTS], h->room);
	h->room = (struct heap_range){0};
}

/* Once a collection has left holes, only small objects change the room.  Otherwise it would always be
 * in a large hole, and the small holes would stay empty. */
void *heap_alloc_slow(struct heap *h, size_t n, enum heap_layout layout)
{
	if (!h->holes)
		return alloc_in_arena(h, n);
	if (n > (roots_were_listed() ? (size_t)SMALLEST_HOLE : (size_t)LARGEST_ROOM)) {
		struct heap_range own = claim(h, POOL_OBJECTS, n, n);
		return heap_range_take(&own, n, layout);
	}
	heap_leave_room(h);
	h->room = claim(h, POOL_OBJECTS, n, LARGEST_ROOM);
	return heap_range_take(&h->room, n, layout);
}

static inline char *copy_with_nul(char *copy, const void *p, size_t n)
{
	copy[n] = 0;
	return n ? memcpy(copy, p, n) : copy;
}

char *heap_dup(struct heap *h, const void *p, size_t n)
{
	return copy_with_nul(heap_alloc(h, n + 1), p, n);
}

static char *alloc_long_string(struct heap *h, size_t n)
{
	size_t size = heap_footprint(n);
	struct heap_range own = claim(h, POOL_STRINGS, size, size);

	h->used += size;
	ASAN_UNPOISON_MEMORY_REGION(own.at, n);
	return heap_range_take(&own, size, HEAP_BYTES);
}

char *heap_dup_bytes(struct heap *h, const char *p, size_t n)
{
	if (n >= LONG_STRING && h->holes)
		return copy_with_nul(alloc_long_string(h, n + 1), p, n);
	return copy_with_nul(heap_alloc_as(h, n + 1, HEAP_BYTES), p, n);
}
