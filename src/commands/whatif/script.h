/* The commands of a run.  whatif executes these very lines, so they replay it. */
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
/* The same in steps with questions, and with a last step that reads the command's key. */
void whatif_put_steps(struct buf *out, const struct whatif *w, const struct whatif_run *run);
/* Appends "wait 2" or "wait 1500ms", and a newline. */
void whatif_put_wait(struct buf *out, int64_t ms);

#endif
