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

/* A side is a group of members that no message can enter or leave, so a one-way cut makes none.
 * Sets of members have bit i for S(i). */
struct sides {
	unsigned count; /* 1: there is no partition */
	/* By member number: the side, from 0, in order of the sides' first members. */
	unsigned of[MEMBERS_MAX + 1];
	uint16_t members[MEMBERS_MAX]; /* by side */
	/* By member number or LINK_CLIENT: the members whose link with it is cut in any direction. */
	uint16_t cut_off[LINK_ENDS];
	uint8_t cut[LINK_ENDS][LINK_ENDS]; /* enum cut_direction, by first and second end */
};

struct sides network_sides(const struct world *w);
/* Appends "S1 S2 | S3 S4 S5". */
void sides_put(struct buf *out, const struct sides *sides, unsigned members);

#endif
