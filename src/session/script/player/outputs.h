/* What the commands of the player's current branch print. */
#ifndef SCRIPT_PLAYER_OUTPUTS_H
#define SCRIPT_PLAYER_OUTPUTS_H

#include "base/bytes.h"

struct player;

/* What input i has printed so far; i must have begun.  Valid until the player changes. */
struct bytes player_input_output(const struct player *p, size_t i);

#endif
