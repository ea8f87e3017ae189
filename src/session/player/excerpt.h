/* The part of a player's history that a link or an exported page hands out: the commands that `save`
 * writes, and the rest of a lesson that the user has left.
 *
 * Its first branch is the loaded script, or else free play.  A detour from a lesson, a run of whatif
 * and the commands after a run are further branches, each a child of the one before.  In a
 * counterexample, it is the excerpt of the program.
 */
#ifndef SESSION_PLAYER_EXCERPT_H
#define SESSION_PLAYER_EXCERPT_H

#include "session/player/player.h"

/* Returns a view of p that has only those branches, and is at p's position in the last one.  It can
 * be written, but not moved.  Free it with player_free_excerpt before p changes. */
struct player *player_excerpt(const struct player *p);
void player_free_excerpt(struct player *excerpt);
/* Returns true if `test` is true of the text of a command in p's excerpt. */
bool player_excerpt_has(const struct player *p, bool (*test)(struct bytes command));

#endif
