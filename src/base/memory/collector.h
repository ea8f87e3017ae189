/* The garbage collector of all heaps from heap_new_collected.  README.md has the rules for code that
 * holds pointers into them.  The process must have one thread.
 */
#ifndef BASE_MEMORY_COLLECTOR_H
#define BASE_MEMORY_COLLECTOR_H

#include <stddef.h>

/* The fewest bytes that are allocated between two collections. */
enum { COLLECTOR_MIN_ALLOWANCE = 16 << 20 };

/* True once enough has been allocated to justify a collection. */
extern bool collector_is_due;

/* Enables collector_poll.  `stack_end` is above all stack frames that hold pointers, as main's argv
 * is; NULL disables it again. */
void collector_start(const void *stack_end);
/* For tests: collects at every n-th poll, and overwrites what is freed.  0 ends that. */
void collector_stress(unsigned n);
/* Makes a static variable a root. */
void collector_add_root(void *variable, size_t size);

/* Collects now.  Without collector_start the stack is not scanned. */
void collector_run(void);

/* The out-of-line part of collector_poll. */
void collector_poll_slow(void);
/* Collects if that is due.  Call it between events, where no library holds the only pointer to an
 * object. */
static inline void collector_poll(void)
{
	if (collector_is_due)
		collector_poll_slow();
}

#endif
