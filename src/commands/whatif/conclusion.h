/* Summarises all runs of a table in a sentence, using only what the runs recorded. */
#ifndef COMMANDS_WHATIF_CONCLUSION_H
#define COMMANDS_WHATIF_CONCLUSION_H

#include "commands/whatif/outcome.h"

/* Sets w->subject and w->conclusion.  `outcomes` has an element for each run. */
void whatif_conclude(struct whatif *w, const struct outcome *outcomes, const struct comparison *c);

#endif
