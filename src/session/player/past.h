/* An earlier state of the present branch, without moving the player. */
#ifndef SESSION_PLAYER_PAST_H
#define SESSION_PLAYER_PAST_H

#include "session/player/state.h"

/* Returns a stage without a trace, as it was before an input that has begun.  The caller
 * frees it with stage_free. */
struct stage player_stage_before(const struct player *p, size_t input);
/* Runs a script's commands on such a stage.  Returns false if the stage rejects one of them. */
bool past_stage_runs(struct stage *d, const struct scope *script);

#endif
