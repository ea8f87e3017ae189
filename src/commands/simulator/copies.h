/* show copies: where on the disks a text can still be read. */
#ifndef PLAY_COPIES_H
#define PLAY_COPIES_H

#include "sim/cluster/world.h"

/* Searches the values in each member's store and WAL, and in each snapshot file, for `text`.
 * Appends a line for each, and says what could not be searched. */
void copies_put(struct buf *out, const struct world *w, struct bytes text);

#endif
