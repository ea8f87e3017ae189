#include "sim/cluster/sides.h"

static enum cut_direction direction_of(const struct world *w, unsigned first, unsigned second)
{
	if (w->cut[first][second])
		return w->cut[second][first] ? CUT_BOTH : CUT_FORWARD;
	return w->cut[second][first] ? CUT_BACKWARD : CUT_NEITHER;
}

static void join_side(struct sides *sides, unsigned members, unsigned member)
{
	uint16_t *side = &sides->members[sides->count];

	*side |= (uint16_t)(1U << member);
	sides->of[member] = sides->count;
	for (unsigned peer = 1; peer <= members; peer++)
		if (!(*side >> peer & 1) && sides->cut[member][peer] != CUT_BOTH)
			join_side(sides, members, peer);
}

struct sides network_sides(const struct world *w)
{
	struct sides sides = {0};
	unsigned placed = 0;

	for (unsigned a = 0; a <= w->nmembers; a++)
		for (unsigned b = 0; b <= w->nmembers; b++) {
			sides.cut[a][b] = (uint8_t)direction_of(w, a, b);
			if (sides.cut[a][b] != CUT_NEITHER && b != LINK_CLIENT)
				sides.cut_off[a] |= (uint16_t)(1U << b);
		}
	for (unsigned i = 1; i <= w->nmembers; i++) {
		if (placed >> i & 1)
			continue;
		join_side(&sides, w->nmembers, i);
		placed |= sides.members[sides.count++];
	}
	return sides;
}

void sides_put(struct buf *out, const struct sides *sides, unsigned members)
{
	const char *separator = "";

	for (unsigned side = 0; side < sides->count; side++, separator = " | ")
		for (unsigned i = 1; i <= members; i++)
			if (sides->of[i] == side) {
				buf_printf(out, "%sS%u", separator, i);
				separator = " ";
			}
}
