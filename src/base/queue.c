#include "base/queue.h"

#include "base/die.h"

/* Moves the elements into a new block, with room for as many again behind them. */
static char *move_out(struct queue_block *b, const char *v, size_t used, size_t size)
{
	size_t bytes = 2 * used + 8 * size;
	char *block = xmalloc(bytes);

	if (v)
		memcpy(block, v, used);
	free(b->begin);
	*b = (struct queue_block){block, block + bytes};
	return block;
}

void *queue_open_gap(struct queue_block *b, void *v, size_t used, size_t at, size_t size)
{
	char *p = v;

	if (p != b->begin && at <= used / 2)
		return memmove(p - size, p, at);
	if (!p || p + used == b->end)
		p = move_out(b, p, used, size);
	memmove(p + at + size, p + at, used - at);
	return p;
}

void *queue_close_gap(void *v, size_t used, size_t at, size_t size)
{
	char *p = v;

	check_that(at < used && size <= used - at);
	if (at < used / 2)
		return memmove(p + size, p, at);
	memmove(p + at, p + at + size, used - at - size);
	return p;
}

void *queue_duplicate(struct queue_block *b, const void *v, size_t used)
{
	*b = (struct queue_block){0};
	if (!used)
		return NULL;
	b->begin = memcpy(xmalloc(used), v, used);
	b->end = b->begin + used;
	return b->begin;
}
