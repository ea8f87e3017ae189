/* Tells the author of a typed lesson which looks are not saved (session/player/typed_steps.h). */
#ifndef SESSION_INTERACTIVE_LOOK_NOTES_H
#define SESSION_INTERACTIVE_LOOK_NOTES_H

#include "session/interactive/session.h"

/* Call it after a line has run without an error.  `before` is the number of inputs that had begun. */
void look_notes_after_line(struct session *s, const struct command_line *l, size_t before);
/* Call it before a key lets time pass. */
void look_notes_before_wait(struct session *s);

#endif
