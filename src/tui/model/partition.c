#include "tui/model/partition.h"

#include "etcd/raft/conf_set.h"

static void join_side(const struct world *w, struct sides *sides, bool *seen, unsigned member)
{
	seen[member] = true;
	sides->of[member] = sides->count;
	for (unsigned peer = 1; peer <= w->nmembers; peer++)
		if (!seen[peer] && !(w->cut[member][peer] && w->cut[peer][member]))
			join_side(w, sides, seen, peer);
}

struct sides network_sides(const struct world *w)
{
	bool seen[MEMBERS_MAX + 1] = {false};
	struct sides sides = {0};

	for (unsigned i = 1; i <= w->nmembers; i++) {
		if (seen[i])
			continue;
		join_side(w, &sides, seen, i);
		sides.count++;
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

bool member_is_in_minority(const struct world *w, unsigned member)
{
	if (!w->faulty)
		return false;
	struct sides sides = network_sides(w);
	unsigned together = 0;

	for (unsigned i = 1; i <= w->nmembers; i++)
		together += sides.of[i] == sides.of[member] &&
			    conf_is_voter(world_conf(w), world_member(w, i)->id);
	return sides.count > 1 && together < world_quorum(w);
}
