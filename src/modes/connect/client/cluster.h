/* Connects to a cluster and keeps its member list, their Status and the login current. */
#ifndef CONNECT_CLUSTER_H
#define CONNECT_CLUSTER_H

#include "modes/connect/client/remote.h"

/* Blocks until the endpoints have responded or failed.  Returns 0 if one is usable; else the exit
 * status, with the cause in err.  Call remote_close either way; r must not move until then. */
int remote_open(struct remote *r, const struct connect_options *o, struct buf *err);
void remote_close(struct remote *r);
/* Waits for the network for at most timeout_ms, and handles what has arrived. */
void remote_turn(struct remote *r, int timeout_ms);
/* Makes every later turn probe the voters (probe.h).  Blocks until their first probes have ended, which
 * takes at most PROBE_TIMEOUT_MS. */
void remote_begin_probes(struct remote *r);
/* Returns why --user has no token: the last login's error, or the member that has not responded to it.
 * Returns `otherwise` if there is a token, or neither is known.  The text is constant or in the heap. */
const char *remote_why_no_login(const struct remote *r, const char *otherwise);
/* remote_open does not wait for the login of --user, so that a lost quorum can be seen.  Call this
 * before reporting success: it waits for an attempt in flight, and sets `fatal` unless a login has
 * succeeded.  wait(arg) must call remote_turn, and returns false to give up. */
void remote_require_login(struct remote *r, bool (*wait)(void *arg), void *arg);
/* Returns the number, from 1, of the member with this ID, URL or unique name; 0 if none. */
unsigned remote_member_named(const struct remote *r, struct bytes name);
/* Returns the URL of that member, in the heap, if it was given as an endpoint or, with `discovered`,
 * is any dialed member; else NULL. */
const char *remote_member_url(const struct remote *r, unsigned member, bool discovered);

#endif
