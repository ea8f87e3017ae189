/* The text of `show store`.  Recorded scripts compare it, so its format is stable, and it depends
 * neither on the panes nor on the step. */
#ifndef COMMANDS_SIMULATOR_STORE_VIEW_H
#define COMMANDS_SIMULATOR_STORE_VIEW_H

#include "sim/cluster/world.h"

/* Appends the key index and the newest bbolt rows of the store that `set view` selects, in at most
 * `rows` lines.  Long keys and values make the lines wider than `columns`. */
void print_store_view(struct buf *out, const struct world *w, int columns, int rows);
/* Appends "revision 4   keys 1   rows 3 ...", or a shorter form that fits in the columns. */
void store_put_numbers(struct buf *out, const struct mvcc *m, int columns);

#endif
