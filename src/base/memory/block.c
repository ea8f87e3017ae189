/* Memory for the blocks of heaps.  Large blocks are mapped directly: among the C library's small
 * allocations they would not return to the system when they are freed.
 */
#include <sys/mman.h>

#include "base/memory/private.h"

enum { SMALLEST_MAPPED = 2 << 20 };

static bool is_mapped(size_t size)
{
#ifdef __wasm__
	(void)size;
	return false;
#else
	return size >= SMALLEST_MAPPED && !HAS_ASAN; /* ASan tracks only blocks from malloc */
#endif
}

/* A large block gets its pages at once: faulting them in one by one took a fifth of a long script's
 * time. */
struct heap_block *block_alloc(size_t size, bool huge)
{
	if (!is_mapped(size))
		return xmalloc_unscanned(size);
	void *p = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANON, -1, 0);
	if (p == MAP_FAILED)
		die_out_of_memory();
#ifdef MADV_HUGEPAGE
	if (huge)
		madvise(p, size, MADV_HUGEPAGE);
#else
	(void)huge;
#endif
#ifdef MADV_POPULATE_WRITE
	madvise(p, size, MADV_POPULATE_WRITE);
#endif
	return p;
}

void block_free(struct heap_block *b)
{
	if (!is_mapped(b->size)) {
		free(b);
		return;
	}
	roots_remove(b);
	munmap(b, b->size);
}
