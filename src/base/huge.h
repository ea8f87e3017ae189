/* Large arrays on large pages: they take fewer page faults to fill, and fewer misses to search. */
#ifndef BASE_HUGE_H
#define BASE_HUGE_H

#include <stdint.h>
#include <sys/mman.h>

/* Asks for huge pages for a whole malloc block of n bytes.  Does nothing if the block is small or
 * the system has no such advice. */
static inline void prefer_huge_pages(const void *p, size_t n)
{
#ifdef MADV_HUGEPAGE
	enum { PAGE = 4096, WORTH_IT = 4 << 20 };
	size_t before = (uintptr_t)p % PAGE;

	if (n >= WORTH_IT)
		madvise((void *)((uintptr_t)p - before), before + n, MADV_HUGEPAGE);
#else
	(void)p, (void)n;
#endif
}

#endif
