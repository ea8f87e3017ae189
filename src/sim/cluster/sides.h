/* How cut links divide the network. */
#ifndef SIM_CLUSTER_SIDES_H
#define SIM_CLUSTER_SIDES_H

#include "sim/cluster/world.h"

/* The directions in which the link between a first and a second end is cut. */
enum cut_direction {
	CUT_NEITHER,
	CUT_FORWARD,  /* only from the first to the second */
	CUT_BACKWARD, /* only from the second to the first */
	CUT_BOTH
};

/* Returns how the link between two ends is cut.  An end is a member's number or LINK_CLIENT. */
enum cut_direction link_cut_direction(const struct world *w, unsigned first, unsigned second);
/* Returns the members whose link with `end` is cut in both directions, with bit i for S(i). */
unsigned members_cut_off_from(const struct world *w, unsigned end);

/* A side is a group of members that no message can enter or leave, so a one-way cut makes none. */
struct sides {
	unsigned count; /* 1: there is no partition */
	/* By member number: the side, from 1, in order of the sides' first members. */
	unsigned of[MEMBERS_MAX + 1];
};

struct sides network_sides(const struct world *w);
/* Appends the sides, such as "S1 S2 | S3 S4 S5".  `members` is the number of members. */
void sides_put(struct buf *out, const struct sides *sides, unsigned members);

#endif
