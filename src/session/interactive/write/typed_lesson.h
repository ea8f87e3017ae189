/* A lesson whose questions were typed, as `save FILE` and then `demo FILE` would open it. */
#ifndef SESSION_INTERACTIVE_WRITE_TYPED_LESSON_H
#define SESSION_INTERACTIVE_WRITE_TYPED_LESSON_H

#include "session/player/player.h"

/* Returns true if the current branch has typed questions.  The result is false in an exercise, in a run of
 * whatif, and in a branch that has left a loaded script before its end. */
bool typed_lesson_exists(const struct player *p);
/* Returns true if it has typed questions after an exercise that `new` has closed.  A page or a link of such
 * a branch has the exercise, but not those questions. */
bool typed_lesson_follows_exercise(const struct player *p);
/* Returns a new player at the start of that lesson, to free with player_free.  Without a title of its
 * own, it is named after the script that `path` would have.  Returns NULL after an interrupt. */
[[nodiscard]] struct player *typed_lesson_open(const struct player *p, const char *path);
/* Appends the title that was typed before the first command of free play; nothing if there is none. */
void typed_lesson_put_title(struct buf *out, const struct player *p);
/* Appends "SUBJECT lacks `#? ...`, to which `branch b` returns", and returns true, if going back has cut
 * the lesson short (player_lost_question). */
bool typed_lesson_put_loss(struct buf *out, const struct player *p, const char *subject);

#endif
