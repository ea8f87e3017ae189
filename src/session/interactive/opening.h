/* Loads a long script incrementally.  The player gets its first lines at once, and the rest is read
 * and checked in short slices, between which the screen stays responsive.  Finally the whole script
 * replaces its beginning.  Until then the caller may inspect and step, but must not run a
 * command. */
#ifndef SESSION_OPENING_H
#define SESSION_OPENING_H

#include "session/interactive/session.h"

struct opening;

/* Loads the beginning of a script, and returns the state for opening_go_on.  Returns NULL, and
 * changes nothing, if the file is short or invalid; use session_load_file then. */
struct opening *opening_begin(struct session *s, const char *path);

enum opening_state { OPENING_GOES_ON, OPENING_DONE, OPENING_FAILED };
/* Runs the next slice.  `err` gets the script's error, or a warning. */
enum opening_state opening_go_on(struct opening *o, struct buf *err);
/* Frees `o`, which may be NULL. */
void opening_free(struct opening *o);

#endif
