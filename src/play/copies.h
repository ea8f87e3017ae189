/* show copies: where on the disks a text can still be read. */
#ifndef PLAY_COPIES_H
#define PLAY_COPIES_H

#include "sim/world.h"

/* A line each for the member's store, its WAL and its free pages, and for each snapshot file. */
void copies_put(struct buf *out, const struct world *w, const struct member *m, struct bytes text);

#endif
