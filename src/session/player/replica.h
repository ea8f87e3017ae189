/* A second simulation, which repeats a script's commands as if they had been typed in free play.
 *
 * `show screen` and `show story` need a history, and would picture a demo's title and steps.  In a
 * script they picture its replica instead, so that they print the same in every mode.
 */
#ifndef SESSION_PLAYER_REPLICA_H
#define SESSION_PLAYER_REPLICA_H

#include "session/script/stage.h"

struct player;

/* Returns a replica at the start of the stage's script.  With `numbering` its requests are numbered
 * from the start; otherwise it begins with a set-up, in which they are not.  Free it with
 * player_free. */
struct player *replica_new(const struct stage *stage, bool numbering);
/* Repeats a command.  An empty text stands for a question. */
void replica_repeat(struct player *replica, struct bytes text);
/* Returns false if the simulations have diverged, as they may after `back`, which counts other
 * steps. */
bool replica_agrees(const struct player *replica, const struct stage *stage);

/* Returns true if the command that p is beginning is a line of a script, whose output `save`
 * records. */
bool player_begins_script_line(const struct player *p);
/* Returns the player that this command pictures: p's replica for a line of a script, else p.  It
 * belongs to p, and is valid until p moves. */
struct player *player_pictured(struct player *p);

#endif
