/* xmalloc and free (base/die.h), which keep a table of the live blocks for the collector.
 *
 * The table is a hash table with linear probing.  Blocks have no header, so sanitizers see their true
 * bounds, and free also accepts what a library has allocated.
 */
#include <string.h>

#include "base/memory/private.h"

enum { FIRST_SLOTS = 512 };

struct root {
	uintptr_t key; /* the address, inverted to hide it from leak checkers; 0: an empty slot */
	size_t size;
};

static struct root first_slots[FIRST_SLOTS];
static struct {
	struct root *slots;
	size_t mask, count;
	bool listed;
} table = {.slots = first_slots, .mask = FIRST_SLOTS - 1};

static void *or_die(void *p)
{
	if (!p)
		die_out_of_memory();
	return p;
}

static inline size_t home_of(uintptr_t key)
{
	return (size_t)(key * UINT64_C(0x9e3779b97f4a7c15) >> 36) & table.mask;
}

/* Returns the key's slot, or the empty one where it belongs. */
static inline size_t find(uintptr_t key)
{
	size_t i = home_of(key);

	while (table.slots[i].key && table.slots[i].key != key)
		i = (i + 1) & table.mask;
	return i;
}

static __attribute__((noinline)) void grow(void)
{
	struct root *old = table.slots;
	size_t n = table.mask + 1;

	table.slots = or_die(calloc(2 * n, sizeof *old));
	table.mask = 2 * n - 1;
	for (size_t i = 0; i < n; i++)
		if (old[i].key)
			table.slots[find(old[i].key)] = old[i];
	if (old != first_slots)
		(free)(old);
}

void roots_add(void *p, size_t n)
{
	table.slots[find(~(uintptr_t)p)] = (struct root){~(uintptr_t)p, n};
	if (++table.count > table.mask / 2)
		grow();
}

/* Returns the block's size, or 0 if it is not a root.  Later entries move into the gap (Knuth, TAOCP
 * 6.4, algorithm R). */
static inline size_t remove_root(const void *p)
{
	size_t gap = find(~(uintptr_t)p), size = table.slots[gap].size;

	if (!table.slots[gap].key)
		return 0;
	for (size_t i = (gap + 1) & table.mask; table.slots[i].key; i = (i + 1) & table.mask) {
		if (((i - home_of(table.slots[i].key)) & table.mask) < ((i - gap) & table.mask))
			continue;
		table.slots[gap] = table.slots[i];
		gap = i;
	}
	table.slots[gap].key = 0;
	table.count--;
	return size;
}

void roots_remove(const void *p)
{
	remove_root(p);
}

void roots_list(struct range_list *out)
{
	table.listed = true;
	for (size_t i = 0; i <= table.mask; i++) {
		char *p = (char *)~table.slots[i].key;
		if (table.slots[i].key)
			range_list_push(
			    out, (struct heap_range){.at = p, .end = p + table.slots[i].size});
	}
}

bool roots_were_listed(void)
{
	return table.listed;
}

/* ---- allocation ---- */

void *xmalloc_unscanned(size_t n)
{
	return or_die(malloc(n ? n : 1));
}

void *xrealloc_unscanned(void *p, size_t n)
{
	return or_die(realloc(p, n ? n : 1));
}

/* Registers a block of n bytes, of which the first `kept` are initialised. */
static inline void *as_root(char *p, size_t kept, size_t n)
{
	if (table.listed && n > kept)
		memset(p + kept, 0, n - kept);
	roots_add(p, n);
	return p;
}

void *xmalloc(size_t n)
{
	return as_root(xmalloc_unscanned(n), 0, n);
}

void *xcalloc(size_t n, size_t size)
{
	return as_root(or_die(calloc(n ? n : 1, size ? size : 1)), n * size, n * size);
}

void *xrealloc(void *p, size_t n)
{
	if (!p)
		return xmalloc(n);
	size_t old = remove_root(p);
	return as_root(xrealloc_unscanned(p, n), old ? old : n, n);
}

char *xstrdup(const char *s)
{
	return or_die(strdup(s));
}

void xfree(void *p)
{
	if (!p)
		return;
	remove_root(p);
	(free)(p);
}
