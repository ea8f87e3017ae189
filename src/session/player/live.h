/* A player that real clients feed (`etcdscope serve`): one branch, which grows at its end and is
 * forgotten at its beginning.  The end is the present; every other position is a look back.
 */
#ifndef SESSION_PLAYER_LIVE_H
#define SESSION_PLAYER_LIVE_H

#include "session/player/player.h"

bool player_is_at_end(const struct player *p);
/* Before the first input: requests take no numbers until player_ask, as in a script with
 * questions. */
void player_expect_questions(struct player *p);
/* How often `new` or a setting has replaced the world. */
uint32_t player_worlds(const struct player *p);
/* The text of input i, a command. */
struct bytes player_input_text(const struct player *p, size_t i);
/* Bytes that the inputs from i on hold, texts and outputs. */
size_t player_input_bytes(const struct player *p, size_t i);

size_t player_checkpoints(const struct player *p);
/* Does the command only look, whatever the world is like? */
bool player_only_looks(const struct command_line *l);

/* Forgets the inputs up to the first checkpoint behind input n, which must exist, and returns how many; never all.  Positions and
 * steps count from there afterwards.  The player stands at its end. */
size_t player_forget_past(struct player *p, size_t n);
/* Makes the position the end; inside a command, the beginning of that command. */
void player_forget_future(struct player *p);

/* Returns etcdctl's exit status for the last command, and resets it to 0. */
int player_take_status(struct player *p);

#endif
