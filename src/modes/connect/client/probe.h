/* Finds a stalled member: a voter that answers polls and names a leader, but serves no linearizable read.
 *
 * Status does not go through Raft, so a member whose disk hangs still answers it.  A probe is a
 * linearizable count of one key, sent after each poll, with at most one in flight for each member.  It
 * adds no Raft entry.  etcd checks the token and the permission only after Raft has confirmed the read,
 * so a rejection is as good as a result. */
#ifndef CONNECT_PROBE_H
#define CONNECT_PROBE_H

#include "modes/connect/client/remote.h"

enum { PROBE_TIMEOUT_MS = 3000 };

/* Until this is called, probe_turn does nothing. */
void probe_enable(struct remote *r);
/* Sends or advances the member's probe, and updates m->is_stalled.  Call it after the member's poll. */
void probe_turn(struct remote *r, struct remote_member *m);
/* Is a probe in flight that began at or before that time? */
bool probe_is_pending(const struct remote *r, int64_t begun_ms);

#endif
