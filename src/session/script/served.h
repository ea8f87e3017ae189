/* A recording of `serve` holds a server's data, so it must replay to the values that the server acknowledged.
 *
 * Before 1.0.21, a fault could lose a write that is now stored, which changes later revisions and txns.
 * The migration selects those rules with the hidden setting `fault-model simple`: a client tries an unreachable endpoint,
 * a watch follows the leader, a slow leader sends late, peers ignore a wiped member, and `wait leader` needs no quorum.
 *
 * Before 1.0.24, a new member joined at once, a client with several endpoints stayed with a learner, and an informer
 * with endpoints gave up after "no leader".  The hidden setting `join-model simple` selects those rules.
 *
 * Before 1.0.25, a stalled watcher or a paused waiter reconnected at once, a stalled watcher never got "no leader", and
 * an informer gave up when its list timed out.  The hidden setting `watch-model simple` selects those rules.
 */
#ifndef SESSION_SCRIPT_SERVED_H
#define SESSION_SCRIPT_SERVED_H

#include "base/buf.h"

/* The first line of every recording.  Since 1.0.21, the line that names the release follows it. */
#define RECORDING_TITLE "# Recorded by etcdscope serve. It holds every value that clients wrote.\n"

/* Returns true if the text is a recording of `serve`, or the start of one, and names no release after 1.0.24. */
bool served_is_old(struct bytes text);
/* In an old recording, selects the rules of its release from the first command that they affect to the end of
 * the file.  It also escapes the NULs and invalid UTF-8 of releases before 1.0.21.  Any other text stays as it is. */
void served_migrate(struct buf *text);

#endif
