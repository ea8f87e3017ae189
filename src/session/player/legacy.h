/* Which typed lines the releases up to 0.2.0 left out of the history.  A journal gives positions as
 * numbers of inputs, so theirs are restored by their rule (player_use_legacy_history). */
#ifndef SESSION_PLAYER_LEGACY_H
#define SESSION_PLAYER_LEGACY_H

#include "session/script/stage.h"

/* These begin a line like shell_try and stage_try, and return false or STAGE_REJECTED if it is left
 * out of the history.  Such a line may still have changed the simulation. */
bool legacy_shell_try(struct shell *sh, const struct command_line *l);
enum stage_result legacy_stage_try(struct stage *d, const struct command_line *l, struct buf *err);

#endif
