/* Explains who leads and why, and the part that each member has in Raft.  Each function appends whole
 * lines.  The store must have Raft. */
#ifndef COMMANDS_WHY_ELECTION_H
#define COMMANDS_WHY_ELECTION_H

#include "shell/interpreter/shell.h"

/* Answers `why leader`: who leads, since when and why.  Without a leader, it says how the last
 * leadership ended, and the state of each member. */
void why_put_leader(struct buf *out, const struct shell *s);
/* Answers `why S3`: the member's role, term and applied entry, and what holds it. */
void why_put_member_state(struct buf *out, const struct shell *s, unsigned member);

#endif
