/* The tree of a player's branches: creates them, and relates each to its parent. */
#ifndef SESSION_PLAYER_BRANCHES_H
#define SESSION_PLAYER_BRANCHES_H

#include "session/player/state.h"

/* Creates a branch with the current one's inputs up to `at`, which must be between two inputs, and
 * makes it current.  An empty branch is reused, unless it is kept (player_keep_branch). */
void player_fork(struct player *p, struct player_position at);
/* Moves the undone additions to a new branch.  The current branch keeps its position and the script's
 * unplayed inputs.  Requires player_has_undone_additions, and a position between two inputs. */
void player_branch_off_undone(struct player *p);
/* Returns the branch that b has left, which the player owns; NULL for main. */
struct branch *player_parent_of(const struct player *p, const struct branch *b);
/* Returns the script branch that the current one has left for free play; NULL if there is none. */
const struct branch *player_script_ancestor(const struct player *p);
/* Returns the number of inputs that b shares with its parent.  It is less than from_input if
 * player_branch_off_undone has taken some from the parent. */
size_t player_shared_inputs(const struct player *p, const struct branch *b);
/* Returns true if input i of the current branch is the answer or narration of a step that the branch has
 * left before its end. */
bool player_describes_cut_step(const struct player *p, size_t i);

#endif
