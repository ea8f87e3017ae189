/* Makes one mistake with an object in a heap, for tests/fuzz/heap-mistakes.
 *
 * usage: heap-mistake arena|collected object|string BYTES MISTAKE
 *
 * It prints "ready" just before the mistake, so that a report of a valid access fails the test. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/die.h"
#include "base/heap.h"
#include "base/memory/collector.h"

static char *allocate(struct heap *heap, const char *kind, size_t bytes)
{
	char *text = xcalloc(bytes, 1);
	char *p = strcmp(kind, "string") == 0 ? heap_dup_bytes(heap, text, bytes - 1)
					      : heap_alloc(heap, bytes);

	free(text);
	return memset(p, 'x', bytes);
}

/* The stack is not a root here, so only the neighbour survives a collection. */
int main(int argc, char **argv)
{
	static char *neighbour;

	check_that(argc == 5);
	struct heap *heap = strcmp(argv[1], "arena") == 0 ? heap_new() : heap_new_collected();
	size_t bytes = strtoul(argv[3], NULL, 10);
	const char *mistake = argv[4];
	volatile char *object = allocate(heap, argv[2], bytes);

	neighbour = allocate(heap, argv[2], bytes);
	collector_add_root(&neighbour, sizeof neighbour);
	if (strcmp(mistake, "past-reused") == 0 || strcmp(mistake, "after-collection") == 0)
		collector_run();
	if (strcmp(mistake, "past-reused") == 0)
		object = allocate(heap, argv[2], bytes);
	memset(neighbour, 'y', bytes);
	if (strcmp(mistake, "after-clear") == 0)
		heap_clear(heap);
	if (strcmp(mistake, "after-free") == 0)
		heap_free(heap);
	fputs("ready\n", stderr);
	object[strncmp(mistake, "past", strlen("past")) == 0 ? bytes : 0] = 0;
	_Exit(0); /* without the check for leaks */
}
