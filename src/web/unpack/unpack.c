/* A program of its own, of a few kilobytes: it unpacks the large one when the page opens.  Browsers
 * unpack gzip by themselves, but LZMA makes the page a sixth smaller. */
#include <stdlib.h>

#include <lzma/LzmaDec.h>

enum { HEADER = LZMA_PROPS_SIZE + 8 }; /* of a .lzma file: the properties, then a size */

static void *take(ISzAllocPtr from, size_t n)
{
	(void)from;
	return malloc(n);
}

static void give_back(ISzAllocPtr to, void *p)
{
	(void)to;
	free(p);
}

/* The `size` bytes that a .lzma file of n bytes holds, in memory of malloc; NULL: it is damaged. */
void *unpack(const Byte *file, size_t n, size_t size)
{
	const ISzAlloc memory = {take, give_back};
	Byte *out = n > HEADER ? malloc(size) : NULL;
	size_t read = n - HEADER, written = size;
	ELzmaStatus status;

	if (out &&
	    LzmaDecode(out, &written, file + HEADER, &read, file, LZMA_PROPS_SIZE, LZMA_FINISH_END,
		       &status, &memory) == SZ_OK &&
	    written == size)
		return out;
	free(out);
	return NULL;
}
