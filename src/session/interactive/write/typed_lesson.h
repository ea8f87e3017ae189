/* A lesson whose questions were typed, as `save FILE` and then `demo FILE` would open it. */
#ifndef SESSION_INTERACTIVE_WRITE_TYPED_LESSON_H
#define SESSION_INTERACTIVE_WRITE_TYPED_LESSON_H

#include "session/player/player.h"

/* Returns true if the current branch has typed questions, and no part of a loaded lesson or an exercise. */
bool typed_lesson_exists(const struct player *p);
/* Returns a new player at the start of that lesson, to free with player_free.  Without a title of its
 * own, it is named after the script that `path` would have.  Returns NULL after an interrupt. */
[[nodiscard]] struct player *typed_lesson_open(const struct player *p, const char *path);

#endif
