/* Recomputes a player's history after the results of its commands have changed. */
#ifndef SESSION_PLAYER_RERUN_H
#define SESSION_PLAYER_RERUN_H

#include "session/player/player.h"

/* Runs each branch again as far as it had run, and recomputes its outputs, checkpoints and verdicts.
 * A counterexample keeps its verdict, and the table of a typed whatif is discarded.  Inputs, branches
 * and positions stay, but a position past a command's last event moves to the end of that command. */
void player_rerun(struct player *p);

#endif
