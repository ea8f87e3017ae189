/* Verifies the JSON of a whatif line against a recording. */
#ifndef COMMANDS_WHATIF_RECORDED_H
#define COMMANDS_WHATIF_RECORDED_H

#include "base/bytes.h"

/* Whether both texts are arrays of runs, and each run that both have has the same responses and effects.
 * A run is identified by its script, because releases may add runs and change how long a fault lasts. */
bool whatif_runs_agree(struct bytes recorded, struct bytes actual);

#endif
