/* An earlier state of the present branch, without moving the player. */
#ifndef SESSION_PLAYER_PAST_H
#define SESSION_PLAYER_PAST_H

#include "session/player/state.h"

/* Returns a shell without a trace, as it was before an input that has begun.  The caller frees it. */
struct shell *player_shell_before(const struct player *p, size_t input);

#endif
