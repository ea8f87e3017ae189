#include "tui/model/partition.h"

#include "etcd/raft/conf_set.h"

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

void cut_put(struct buf *out, enum cut_direction direction, unsigned a, unsigned b)
{
	bool is_reversed = direction == CUT_BOTH ? b == LINK_CLIENT : direction == CUT_BACKWARD;
	unsigned from = is_reversed ? b : a, to = is_reversed ? a : b;

	buf_printf(out, "%s%s%s", link_end_name(from), direction == CUT_BOTH ? "-" : "→",
		   link_end_name(to));
}
