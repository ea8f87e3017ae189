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

static void put_end(struct buf *out, unsigned end)
{
	if (end == LINK_CLIENT)
		buf_puts(out, "client");
	else
		buf_printf(out, "S%u", end);
}

void cut_put(struct buf *out, const struct sides *sides, unsigned a, unsigned b)
{
	enum cut_direction direction = sides->cut[a][b];

	put_end(out, direction == CUT_BACKWARD ? b : a);
	buf_puts(out, direction == CUT_BOTH ? "-" : "→");
	put_end(out, direction == CUT_BACKWARD ? a : b);
}
