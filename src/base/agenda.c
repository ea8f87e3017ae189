#include "base/agenda.h"

static bool is_before(struct agenda_item a, struct agenda_item b)
{
	return a.at != b.at ? a.at < b.at : a.id < b.id;
}

static void put(struct agenda *a, size_t i, struct agenda_item item)
{
	a->heap.v[i] = item;
	if (i)
		idmap_set(&a->places, item.id, i);
	else if (a->places.n)
		idmap_take(&a->places, item.id);
}

/* Moves the hole at i up or down to where the item belongs, and fills it. */
static void sift(struct agenda *a, size_t i, struct agenda_item item)
{
	const struct agenda_item *v = a->heap.v;

	for (; i > 0 && is_before(item, v[(i - 1) / 2]); i = (i - 1) / 2)
		put(a, i, v[(i - 1) / 2]);
	for (size_t child; (child = 2 * i + 1) < a->heap.n; i = child) {
		child += child + 1 < a->heap.n && is_before(v[child + 1], v[child]);
		if (!is_before(v[child], item))
			break;
		put(a, i, v[child]);
	}
	put(a, i, item);
}

static bool is_first(const struct agenda *a, uint64_t id)
{
	return a->heap.n && a->heap.v[0].id == id;
}

void agenda_set(struct agenda *a, uint64_t id, int64_t at)
{
	struct agenda_item item = {at, id};
	uint64_t i = is_first(a, id) ? 0 : idmap_get(&a->places, id);

	if (i == IDMAP_NONE) {
		i = a->heap.n;
		vec_push(&a->heap, item);
	}
	sift(a, (size_t)i, item);
}

void agenda_remove(struct agenda *a, uint64_t id)
{
	uint64_t i = is_first(a, id) ? 0 : idmap_take(&a->places, id);

	if (i == IDMAP_NONE)
		return;
	a->heap.n--;
	if (i < a->heap.n)
		sift(a, (size_t)i, a->heap.v[a->heap.n]);
}

void agenda_copy(struct agenda *dst, const struct agenda *src)
{
	vec_copy(&dst->heap, &src->heap);
	idmap_copy(&dst->places, &src->places);
}

void agenda_free(struct agenda *a)
{
	vec_free(&a->heap);
	idmap_free(&a->places);
}
