/* Leaving a command in its middle. */
#ifndef SESSION_PLAYER_INSIDE_H
#define SESSION_PLAYER_INSIDE_H

#include "session/player/player.h"

/* Inserts and runs a valid line that no person has typed. */
void player_retype(struct player *p, struct bytes text);
/* Inside a command: begins a branch in which that command is held at the present event. */
void player_leave_inside(struct player *p);

#endif
