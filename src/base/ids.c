#include "base/ids.h"

static int ascending(const void *a, const void *b)
{
	uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;

	return (x > y) - (x < y);
}

void ids_sort(id_list *ids)
{
	size_t n = 1;

	if (ids->n < 2)
		return;
	qsort(ids->v, ids->n, sizeof *ids->v, ascending);
	for (size_t i = 1; i < ids->n; i++)
		if (ids->v[i] != ids->v[n - 1])
			ids->v[n++] = ids->v[i];
	ids->n = n;
}

bool latest_read(const struct latest_ids *l, uint64_t *read, id_list *out)
{
	uint64_t i = *read;

	*read = l->n;
	out->n = 0;
	if (l->n - i > LATEST_IDS)
		return false;
	for (; i < l->n; i++)
		vec_push(out, l->ring[i % LATEST_IDS]);
	ids_sort(out);
	return true;
}
