/* Partitions and cut links, as the panes name them. */
#ifndef TUI_MODEL_PARTITION_H
#define TUI_MODEL_PARTITION_H

#include "sim/cluster/sides.h"

/* Returns true if the network is partitioned, and the member's side has fewer voters than a quorum.
 * Members count from 1. */
bool member_is_in_minority(const struct world *w, unsigned member);
/* Appends the name of a cut link: "S1-S2", or "S2→S1" if only that direction is cut.  An end may be
 * LINK_CLIENT. */
void cut_put(struct buf *out, enum cut_direction direction, unsigned a, unsigned b);

#endif
