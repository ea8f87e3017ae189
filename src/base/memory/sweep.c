/* Sweeping: each run of unmarked granules becomes one hole.  Only the bitmaps are read.  The allocator
 * sweeps one block at a time, which keeps that work out of the collector's pause.
 */
#include <string.h>

#include "base/memory/private.h"

enum { POISON = 0xdb };

static size_t groups_of(struct heap_range block)
{
	return range_size(block) / GROUP_BYTES;
}

static size_t marked_bytes(struct heap_range block)
{
	size_t granules = 0;

	for (size_t group = 0; group < groups_of(block); group++)
		granules += (size_t)__builtin_popcountll(block.bits[group].marked);
	return granules * HEAP_GRANULE;
}

/* Removes a group's unmarked objects and its marks, and returns the marks. */
static uint64_t keep_marked(struct heap_bits *bits)
{
	uint64_t marked = bits->marked;

	bits->start &= marked;
	bits->layout[0] &= marked;
	bits->layout[1] &= marked;
	bits->marked = 0;
	return marked;
}

static void poison_unmarked(struct heap_range block)
{
	for (size_t group = 0; group < groups_of(block); group++) {
		char *first = block.base + group * GROUP_BYTES;
		if (!block.bits[group].marked) {
			fill_unused(first, POISON, GROUP_BYTES);
			continue;
		}
		for (uint64_t dead = ~block.bits[group].marked; dead; dead &= dead - 1)
			fill_unused(first + (size_t)__builtin_ctzll(dead) * HEAP_GRANULE, POISON,
				    HEAP_GRANULE);
	}
}

static void sweep_block(struct holes *holes, struct heap_range block)
{
	struct heap_range hole = block;
	bool in_object = false;

	for (size_t group = 0; group < groups_of(block); group++) {
		uint64_t marked = keep_marked(&block.bits[group]);
		for (uint64_t edges = marked ^ (marked << 1 | in_object); edges;
		     edges &= edges - 1) {
			size_t granule = group * HEAP_GROUP + (size_t)__builtin_ctzll(edges);
			hole.end = block.base + granule * HEAP_GRANULE;
			if (!in_object)
				holes_add(holes, hole);
			hole.at = hole.end;
			in_object = !in_object;
		}
	}
	hole.end = block.end;
	if (!in_object)
		holes_add(holes, hole);
}

/* With poison, empty blocks are kept: the C library would hand them out again. */
void sweep_begin(struct heap *h, bool poison)
{
	memset(h->holes->pools, 0, sizeof h->holes->pools);
	h->used = 0;
	for (struct heap_block **link = &h->blocks, *b; (b = *link);) {
		size_t live = marked_bytes(b->whole);
		h->used += live;
		if (poison || HAS_ASAN)
			poison_unmarked(b->whole);
		if (live || poison) {
			link = &b->next;
		} else {
			*link = b->next;
			block_free(b);
		}
	}
	for (enum pool pool = 0; pool < POOLS; pool++)
		h->holes->pools[pool].unswept = h->blocks;
}

bool sweep_next(struct heap *h, enum pool pool)
{
	struct holes *holes = &h->holes->pools[pool];

	holes->claimed = 0;
	while (holes->unswept && holes->unswept->pool != pool)
		holes->unswept = holes->unswept->next;
	if (!holes->unswept)
		return false;
	sweep_block(holes, holes->unswept->whole);
	holes->unswept = holes->unswept->next;
	return true;
}

void sweep_finish(struct heap *h)
{
	for (enum pool pool = 0; pool < POOLS; pool++)
		while (h->holes->pools[pool].unswept)
			sweep_next(h, pool);
}
