/* Generates the command lines of a run. whatif executes exactly these lines, so they also replay
 * it. */
#ifndef COMMANDS_WHATIF_SCRIPT_H
#define COMMANDS_WHATIF_SCRIPT_H

#include "commands/whatif/whatif.h"

/* Appends `cut` commands for all links that are cut. */
void whatif_put_cuts(struct buf *out, const struct world *w);
/* Append the lines from the run's moment to its repair, and those from there to its end. */
void whatif_put_fault(struct buf *out, const struct whatif *w, const struct whatif_run *run);
void whatif_put_repair(struct buf *out, const struct whatif *w, const struct whatif_run *run);
/* Appends all lines of a run, from the state in which whatif began. */
void whatif_put_script(struct buf *out, const struct whatif *w, const struct whatif_run *run);
/* Appends the same lines as a demo, with a question before each step, and a final `get` of w->key
 * if there is one. */
void whatif_put_steps(struct buf *out, const struct whatif *w, const struct whatif_run *run);
/* Appends "wait 2" or "wait 1500ms", and a newline. */
void whatif_put_wait(struct buf *out, int64_t ms);

#endif
