/* The groups of members that no message can pass between. */
#ifndef TUI_MODEL_PARTITION_H
#define TUI_MODEL_PARTITION_H

#include "sim/cluster/world.h"

struct sides {
	unsigned count; /* 1: there is no partition */
	/* By member number: the side, from 0, in order of the sides' first members. */
	unsigned of[MEMBERS_MAX + 1];
};

struct sides network_sides(const struct world *w);
/* Does a partition leave the member with fewer voters than a quorum? */
bool member_is_in_minority(const struct world *w, unsigned member);
/* Appends "S1 S2 | S3 S4 S5". */
void sides_put(struct buf *out, const struct sides *sides, unsigned members);

#endif
