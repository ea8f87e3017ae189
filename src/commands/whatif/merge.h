/* Makes the rows and columns of a table from its runs. */
#ifndef COMMANDS_WHATIF_MERGE_H
#define COMMANDS_WHATIF_MERGE_H

#include "commands/whatif/whatif.h"

/* Merges equal neighbouring moments into w->rows and equal faults into w->columns, numbers both,
 * and sets w->unchanged.  `start` gives the members' roles.  Bit i of `endpoints` is set if S(i)
 * serves one of the commands. */
void whatif_merge(struct whatif *w, const struct world *start, uint16_t endpoints);

#endif
