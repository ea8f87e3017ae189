/* What a table says of all its runs.  It states only what they recorded. */
#ifndef COMMANDS_WHATIF_CONCLUSION_H
#define COMMANDS_WHATIF_CONCLUSION_H

#include "commands/whatif/outcome.h"

/* Sets the subject and the conclusion.  `outcomes` has an element for each run. */
void whatif_conclude(struct whatif *w, const struct outcome *outcomes, const struct comparison *c);

#endif
