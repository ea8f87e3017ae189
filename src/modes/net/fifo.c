#include "modes/net/fifo.h"

enum { FIFO_KEPT = 16384 }; /* bytes of memory that an empty queue keeps */

struct bytes fifo_bytes(const struct fifo *f)
{
	return bytes_from(buf_bytes(&f->buf), f->taken);
}

void fifo_take(struct fifo *f, size_t n)
{
	f->taken += n;
	struct bytes left = fifo_bytes(f);
	if (f->taken <= left.n)
		return;
	memmove(f->buf.p, left.p, left.n + 1);
	f->buf.n = left.n;
	f->taken = 0;
	if (left.n == 0 && f->buf.cap > FIFO_KEPT)
		buf_free(&f->buf);
}
