/* Progress and interrupts beyond a single command: scripts that are sourced, loaded or restored. */
#ifndef SESSION_PLAYER_LONG_RUNS_H
#define SESSION_PLAYER_LONG_RUNS_H

#include "session/player/player.h"

/* While on, all that the player runs counts as one long command for player_on_the_way.  Calls nest. */
void player_batch_progress(struct player *p, bool on);
/* Shows the progress of a batch between two commands, which may have had no events. */
void player_show_progress(struct player *p);
/* Counts a Ctrl-C that came during a command without events, and clears its flag. */
void player_poll_interrupt(struct player *p);
/* Returns true if the commands before a script's first question are running. */
bool player_is_in_set_up(const struct player *p);
/* Interrupts the set-up of the next script that is loaded, at this position: inside a command, or,
 * with event 0, before it. */
void player_interrupt_set_up(struct player *p, struct player_position at);

#endif
