/* All kept solutions as one script, which `etcdscope run --grade` reads. */
#ifndef SESSION_INTERACTIVE_HAND_IN_H
#define SESSION_INTERACTIVE_HAND_IN_H

#include "session/interactive/session.h"

/* Writes the solutions of solutions.h to a file, and grades it.  The notice says how many it has; a
 * solution that is left out or does not pass gets a warning.  False: err says why nothing was written. */
bool session_hand_in(struct session *s, const char *path, struct buf *err);

#endif
