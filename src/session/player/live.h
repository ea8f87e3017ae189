/* Support for a player that real clients feed (`etcdscope serve`).  It has one branch, which grows
 * at its end and is discarded at its beginning.  The end is the live state. */
#ifndef SESSION_PLAYER_LIVE_H
#define SESSION_PLAYER_LIVE_H

#include "session/player/player.h"

bool player_is_at_end(const struct player *p);
/* Leaves requests unnumbered until player_ask, as in a script with questions.  Call it before the
 * first input. */
void player_expect_questions(struct player *p);
/* Returns how often `new` or a setting has replaced the simulation. */
uint32_t player_worlds(const struct player *p);
/* Returns the text of input i, a command. */
struct bytes player_input_text(const struct player *p, size_t i);
/* Returns the memory, in bytes, of the inputs from index i on, with their texts and output. */
size_t player_input_bytes(const struct player *p, size_t i);

/* Returns the number of checkpoints that the current branch keeps. */
size_t player_checkpoints(const struct player *p);
/* Returns true if the command changes nothing, whatever the simulation's state. */
bool player_only_looks(const struct command_line *l);

/* Discards the inputs up to the first checkpoint after input n, and returns how many; it never
 * discards all.  Positions and steps then count from there.  Input n must exist, and the player
 * must be at its end. */
size_t player_forget_past(struct player *p, size_t n);
/* Discards the inputs after the current position, and the running command if there is one. */
void player_forget_future(struct player *p);

/* Ctrl-C can take a command back, and run a shorter form of it.  `discarded` (NULL: nothing) is
 * called between the two runs.  What the shell's hooks reported during the command has then not
 * happened, and its memory may have been freed. */
void player_on_discard(struct player *p, void (*discarded)(void *arg), void *arg);

/* Sets what player_line_status returns, for a command that the player does not run itself. */
void player_set_line_status(struct player *p, int status);
/* Returns true if the last typed command has failed with an error in etcdscope's own words. */
bool player_line_is_usage_error(const struct player *p);
/* Sets the status that `show exit` reports until the next command, for a line that could not run. */
void player_reject_line(struct player *p, int status);

#endif
