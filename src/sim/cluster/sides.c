#include "sim/cluster/sides.h"

enum cut_direction link_cut_direction(const struct world *w, unsigned first, unsigned second)
{
	if (w->cut[first][second])
		return w->cut[second][first] ? CUT_BOTH : CUT_FORWARD;
	return w->cut[second][first] ? CUT_BACKWARD : CUT_NEITHER;
}

unsigned members_cut_off_from(const struct world *w, unsigned end)
{
	unsigned members = 0;

	for (unsigned i = 1; i <= w->nmembers; i++)
		members |= link_cut_direction(w, end, i) == CUT_BOTH ? 1U << i : 0;
	return members;
}

static void join_newest_side(struct sides *sides, const struct world *w, unsigned member)
{
	sides->of[member] = sides->count;
	for (unsigned peer = 1; peer <= w->nmembers; peer++)
		if (!sides->of[peer] && link_cut_direction(w, member, peer) != CUT_BOTH)
			join_newest_side(sides, w, peer);
}

struct sides network_sides(const struct world *w)
{
	struct sides sides = {0};

	for (unsigned i = 1; i <= w->nmembers; i++)
		if (!sides.of[i]) {
			sides.count++;
			join_newest_side(&sides, w, i);
		}
	return sides;
}

void sides_put(struct buf *out, const struct sides *sides, unsigned members)
{
	const char *separator = "";

	for (unsigned side = 1; side <= sides->count; side++, separator = " | ")
		for (unsigned i = 1; i <= members; i++)
			if (sides->of[i] == side) {
				buf_printf(out, "%sS%u", separator, i);
				separator = " ";
			}
}
