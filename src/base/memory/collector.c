/* When to collect, and from which roots. */
#include "base/memory/collector.h"

#include "base/memory/private.h"
#include "base/minmax.h"

/* The collector reads padding and unused capacity, which memcheck would report. */
#if __has_include(<valgrind/memcheck.h>)
#include <valgrind/memcheck.h>
#else
#define VALGRIND_DISABLE_ERROR_REPORTING (void)0
#define VALGRIND_ENABLE_ERROR_REPORTING (void)0
#define VALGRIND_MAKE_MEM_DEFINED(p, n) ((void)(p), (void)(n))
#endif

static struct {
	uintptr_t stack_end;
	size_t highest_limit; /* of next_limit */
	unsigned stress_every, polls;
} collector;

/* That check moves local variables off the stack, where the collector would not find them. */
const char *__asan_default_options(void); /* NOLINT: AddressSanitizer defines the name */
const char *__asan_default_options(void)  /* NOLINT */
{
	return "detect_stack_use_after_return=0";
}

void collector_start(const void *stack_end)
{
	collector.stack_end = (uintptr_t)stack_end;
}

void collector_stress(unsigned n)
{
	collector.stress_every = n;
	heap_set_allowance(n ? 0 : COLLECTOR_MIN_ALLOWANCE);
}

void collector_add_root(void *variable, size_t size)
{
	roots_add(variable, size);
}

/* Returns a copy of the callers' frames, in a root that the caller frees.  AddressSanitizer would check
 * a memcpy; volatile keeps the loop from becoming one. */
static __attribute__((noinline)) ASAN_UNCHECKED void *copy_stack(void)
{
	const volatile uintptr_t *top = __builtin_frame_address(0);
	size_t n = (collector.stack_end - (uintptr_t)top) / sizeof *top;
	uintptr_t *copy = xmalloc(n * sizeof *copy);

	for (size_t i = 0; i < n; i++)
		copy[i] = top[i];
	return copy;
}

/* Marks that follow from uninitialised words count as uninitialised themselves. */
static void define_bitmaps(const struct heap *h)
{
	for (const struct heap_block *b = h->blocks; b; b = b->next)
		(void)VALGRIND_MAKE_MEM_DEFINED(b, b->whole.base - (const char *)b);
}

/* Returns the bytes that are live, in roots and heaps. */
static size_t mark_and_sweep(void)
{
	struct range_list roots = {0};
	size_t live = 0;

	for (struct heap *h = heap_first_collected(); h; h = h->holes->next) {
		heap_leave_room(h);
		sweep_finish(h);
	}
	roots_list(&roots);
	VALGRIND_DISABLE_ERROR_REPORTING;
	mark_from(&roots);
	VALGRIND_ENABLE_ERROR_REPORTING;
	for (struct heap *h = heap_first_collected(); h; h = h->holes->next) {
		define_bitmaps(h);
		sweep_begin(h, collector.stress_every != 0);
		live += h->used;
	}
	for (size_t i = 0; i < roots.n; i++)
		live += range_size(roots.v[i]);
	free(roots.v);
	return live;
}

/* Returns the bytes at which to collect next.  The first 128 MiB, and memory that was needed before, are used up to three
 * times the live bytes, so the peak is steady while a Raft log grows and is cut.  Beyond that the heaps
 * grow by an eighth; large ones grow faster, since each collection reads all of them. */
static size_t next_limit(size_t live)
{
	enum { SMALL = 128 << 20, LARGE = 256 << 20 };
	size_t growth = live / 8 + (max_size(live, LARGE) - LARGE) / 2;
	size_t available = max_size(collector.highest_limit, SMALL);
	size_t reusable = live < available / 3 ? 3 * live : available;

	return max_size(reusable, live + max_size(growth, COLLECTOR_MIN_ALLOWANCE));
}

void collector_run(void)
{
#ifndef __wasm__
	__builtin_unwind_init(); /* saves the callers' registers in this frame */
#endif
	void *stack = collector.stack_end ? copy_stack() : NULL;
	size_t live = mark_and_sweep(), limit = next_limit(live);

	free(stack);
	collector.highest_limit = max_size(collector.highest_limit, limit);
	heap_set_allowance(collector.stress_every ? 0 : limit - live);
}

void collector_poll_slow(void)
{
	if (!collector.stack_end)
		return;
	collector.polls++;
	if (collector.polls >= collector.stress_every) {
		collector.polls = 0;
		collector_run();
	}
}
