/* A detour is the free play that a typed command begins in a lesson.  Each of its commands is a step, but
 * in a script with questions only a `#?` line begins one.  The written script therefore gets bare ones:
 *
 *   #? The lesson's question
 *   put k a
 *   #?                   added
 *   # Typed narration
 *   stepping off         the player inserts this if the lesson has turned stepping on
 *   del k
 *   #?                   added
 *   get k
 */
#ifndef SESSION_PLAYER_DETOUR_H
#define SESSION_PLAYER_DETOUR_H

#include "session/player/view.h"

/* Returns true if a step of a detour begins at input i of the present branch; false beyond its end.
 * Typed questions are not considered. */
bool detour_begins_step(const struct player *p, size_t i);

#endif
