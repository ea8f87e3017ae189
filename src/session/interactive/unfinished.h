/* Keeps the program of an unsolved safe exercise from one visit to the next, as a script in
 * $XDG_STATE_HOME/etcdscope/unfinished.  Piped input always starts with an empty program.
 * A file that the open program does not continue is copied before it is replaced (replaced.h). */
#ifndef SESSION_INTERACTIVE_UNFINISHED_H
#define SESSION_INTERACTIVE_UNFINISHED_H

#include "session/interactive/session.h"

/* Call between commands.  Types the kept program into an exercise that has just been opened, and
 * afterwards writes each change.  Failures become warnings of the session. */
void session_keep_unfinished(struct session *s);
/* Call with the lines of a paste before they run.  An exercise that they open and then type a program
 * into starts empty. */
void session_expect_programs(struct session *s, struct bytes lines);

#endif
