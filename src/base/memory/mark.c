/* Marking: every aligned word that holds an address inside an object keeps the whole object alive.
 *
 * Most of the time goes to cache misses.  So words are collected in batches while their bitmaps are
 * prefetched, and objects are scanned in batches after they were prefetched.
 */
#include "base/memory/private.h"

enum {
	CACHE_SLOTS = 4096,
	CACHE_SHIFT = 18,
	BATCH = 64,
	LOOKAHEAD = 12, /* objects that are prefetched whole; a full batch at once is slower */
	CACHE_LINE = 64,
	PREFETCHED = 5 * CACHE_LINE
};

typedef uintptr_t __attribute__((may_alias)) word;

/* What a word points at. */
struct target {
	const struct heap_range *block;
	size_t granule;
};

struct marker {
	struct target found[BATCH]; /* not visited yet */
	size_t nfound;
	struct range_list blocks;    /* by address */
	uintptr_t lowest, extent;    /* of all blocks */
	uint32_t cache[CACHE_SLOTS]; /* by address: the block that was found there last */
	struct range_list pending;   /* marked objects that are not scanned yet */
	struct range_list weak;	     /* the weak pointers of marked objects */
};

/* ---- from an address to its block ---- */

static int by_address(const void *a, const void *b)
{
	uintptr_t x = (uintptr_t)((const struct heap_range *)a)->at;
	uintptr_t y = (uintptr_t)((const struct heap_range *)b)->at;

	return (x > y) - (x < y);
}

static void list_blocks(struct marker *m)
{
	for (const struct heap *h = heap_first_collected(); h; h = h->holes->next)
		for (const struct heap_block *b = h->blocks; b; b = b->next)
			range_list_push(&m->blocks, b->whole);
	if (!m->blocks.n)
		return;
	qsort(m->blocks.v, m->blocks.n, sizeof *m->blocks.v, by_address);
	m->lowest = (uintptr_t)m->blocks.v[0].at;
	m->extent = (uintptr_t)m->blocks.v[m->blocks.n - 1].end - m->lowest;
}

static inline bool contains(const struct heap_range *r, uintptr_t address)
{
	return address >= (uintptr_t)r->at && address < (uintptr_t)r->end;
}

/* Returns NULL if the address is in no collected heap. */
static inline const struct heap_range *block_of(struct marker *m, uintptr_t address)
{
	uint32_t *cached = &m->cache[(address >> CACHE_SHIFT) % CACHE_SLOTS];
	const struct heap_range *b = m->blocks.v;

	if (contains(&b[*cached], address))
		return &b[*cached];
	for (size_t n = m->blocks.n; n > 1; n -= n / 2)
		b += (uintptr_t)b[n / 2].at <= address ? n / 2 : 0;
	if (!contains(b, address))
		return NULL;
	*cached = (uint32_t)(b - m->blocks.v);
	return b;
}

/* ---- bitmaps; positions are granules of a block ---- */

static inline size_t granule_of(const struct heap_range *block, uintptr_t address)
{
	return (address - (uintptr_t)block->base) / HEAP_GRANULE;
}

static inline bool is_marked(const struct heap_bits *bits, size_t at)
{
	return bits[at / HEAP_GROUP].marked >> at % HEAP_GROUP & 1;
}

/* The bits of a group up to and including the position. */
static inline uint64_t up_to(size_t at)
{
	return ((uint64_t)2 << at % HEAP_GROUP) - 1;
}

static inline size_t object_start(const struct heap_bits *bits, size_t at)
{
	size_t group = at / HEAP_GROUP;
	uint64_t starts = bits[group].start & up_to(at);

	while (!starts)
		starts = bits[--group].start;
	return group * HEAP_GROUP + 63 - (size_t)__builtin_clzll(starts);
}

/* Marks all granules of the object, and returns its end. */
static inline size_t mark_object(struct heap_bits *bits, size_t start)
{
	size_t group = start / HEAP_GROUP;
	uint64_t later = bits[group].start & ~up_to(start), own = UINT64_MAX << start % HEAP_GROUP;

	for (; !later; later = bits[++group].start, own = UINT64_MAX)
		bits[group].marked |= own;
	bits[group].marked |= own & (later - 1) & ~later;
	return group * HEAP_GROUP + (size_t)__builtin_ctzll(later);
}

static inline enum heap_layout layout_of(const struct heap_bits *bits, size_t start)
{
	const uint64_t *layout = bits[start / HEAP_GROUP].layout;
	size_t i = start % HEAP_GROUP;

	return (enum heap_layout)((layout[0] >> i & 1) | (layout[1] >> i & 1) << 1);
}

/* ---- tracing ---- */

static inline void push(struct range_list *l, char *at, char *end)
{
	struct heap_range *r = range_list_add(l);

	r->at = at;
	r->end = end;
}

static inline void visit(struct marker *m, struct target t)
{
	const struct heap_range *b = t.block;

	if (is_marked(b->bits, t.granule))
		return;
	size_t start = object_start(b->bits, t.granule);
	char *end = b->base + mark_object(b->bits, start) * HEAP_GRANULE;
	enum heap_layout layout = layout_of(b->bits, start);
	if (layout == HEAP_BYTES)
		return;
	char *object = b->base + start * HEAP_GRANULE, *strong = object + layout * sizeof(word);
	if (layout != HEAP_POINTERS)
		push(&m->weak, object, strong);
	push(&m->pending, strong, end);
}

static void visit_found(struct marker *m)
{
	for (size_t i = 0, n = m->nfound; i < n; i++)
		visit(m, m->found[i]);
	m->nfound = 0;
}

static inline ASAN_UNCHECKED void scan(struct marker *m, const struct heap_range *r)
{
	const word *words = (const void *)r->at;
	uintptr_t lowest = m->lowest, extent = m->extent;

	for (size_t i = 0, n = range_size(*r) / sizeof(word); i < n; i++) {
		const struct heap_range *b =
		    words[i] - lowest < extent ? block_of(m, words[i]) : NULL;
		if (!b)
			continue;
		size_t granule = granule_of(b, words[i]);
		__builtin_prefetch(&b->bits[granule / HEAP_GROUP]);
		m->found[m->nfound++] = (struct target){b, granule};
		if (m->nfound == BATCH)
			visit_found(m);
	}
}

static inline __attribute__((always_inline)) void prefetch(const struct heap_range *r)
{
	for (size_t i = 0; i < range_size(*r) && i < PREFETCHED; i += CACHE_LINE)
		__builtin_prefetch(r->at + i);
	__builtin_prefetch(r->end);
}

static void scan_pending(struct marker *m)
{
	struct heap_range batch[BATCH];

	while (m->pending.n || m->nfound) {
		size_t n = m->pending.n < BATCH ? m->pending.n : BATCH;
		for (size_t i = 0; i < n; i++) {
			batch[i] = m->pending.v[--m->pending.n];
			if (i < LOOKAHEAD)
				prefetch(&batch[i]);
			else
				__builtin_prefetch(batch[i].at);
		}
		visit_found(m);
		for (size_t i = 0; i < n; i++) {
			if (i + LOOKAHEAD < n)
				prefetch(&batch[i + LOOKAHEAD]);
			scan(m, &batch[i]);
		}
	}
}

static void clear_weak(struct marker *m, struct heap_range r)
{
	for (word *p = (void *)r.at; (char *)p < r.end; p++) {
		const struct heap_range *b = *p ? block_of(m, *p) : NULL;
		if (b && !is_marked(b->bits, granule_of(b, *p)))
			*p = 0;
	}
}

void mark_from(const struct range_list *roots)
{
	struct marker m = {0};

	list_blocks(&m);
	for (size_t i = 0; i < roots->n; i++)
		range_list_push(&m.pending, roots->v[i]);
	scan_pending(&m);
	for (size_t i = 0; i < m.weak.n; i++) {
		if (i + BATCH < m.weak.n)
			__builtin_prefetch(m.weak.v[i + BATCH].at);
		clear_weak(&m, m.weak.v[i]);
	}
	free(m.blocks.v);
	free(m.pending.v);
	free(m.weak.v);
}
