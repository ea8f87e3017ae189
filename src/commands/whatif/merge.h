/* Makes the rows and columns of a table from its runs. */
#ifndef COMMANDS_WHATIF_MERGE_H
#define COMMANDS_WHATIF_MERGE_H

#include "commands/whatif/whatif.h"

/* Also numbers them, and sets w->unchanged.  `start` gives the members' roles.  Bit i of `endpoints`:
 * S(i) serves one of the commands. */
void whatif_merge(struct whatif *w, const struct world *start, uint16_t endpoints);

#endif
