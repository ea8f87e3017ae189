#include "base/bytes_list.h"

#include <string.h>

void bytes_list_reserve(struct bytes_list *l, struct heap *h, size_t want)
{
	const struct bytes *old = l->v;

	if (want <= l->cap && l->epoch == h->epoch)
		return;
	if (want > l->cap)
		l->cap = want > 2 * l->cap ? want : 2 * l->cap;
	l->v = heap_alloc(h, l->cap * sizeof *l->v);
	l->epoch = h->epoch;
	if (l->n)
		memcpy(l->v, old, l->n * sizeof *l->v);
}

void bytes_list_insert(struct bytes_list *l, struct heap *h, size_t i, struct bytes s)
{
	bytes_list_reserve(l, h, l->n + 1);
	memmove(l->v + i + 1, l->v + i, (l->n++ - i) * sizeof *l->v);
	l->v[i] = s;
}

void bytes_list_remove(struct bytes_list *l, struct heap *h, size_t i)
{
	bytes_list_reserve(l, h, l->n);
	memmove(l->v + i, l->v + i + 1, (--l->n - i) * sizeof *l->v);
}
