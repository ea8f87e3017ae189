/* Notices a transcript that uses a lease ID from its author's cluster. */
#ifndef SESSION_SCRIPT_UNKNOWN_LEASE_H
#define SESSION_SCRIPT_UNKNOWN_LEASE_H

#include "session/script/line_reader.h"

struct shell;

/* Call it after the reader's command has run in the simulated shell.  If that command has a prompt or
 * etcdctl, and named a lease that never existed, the transcript's note says how to get that ID. */
void unknown_lease_note(struct line_reader *r, const struct shell *sh);

#endif
