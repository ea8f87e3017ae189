/* Branches off in the middle of a running command. */
#ifndef SESSION_PLAYER_INSIDE_H
#define SESSION_PLAYER_INSIDE_H

#include "session/player/player.h"

/* Inserts and runs a valid line that no person has typed. */
void player_retype(struct player *p, struct bytes text);
/* Begins a branch in which the running command is paused at the current event.  If that is
 * impossible, as after more than 1,000 events, it runs the command to its end instead. */
void player_leave_inside(struct player *p);

#endif
