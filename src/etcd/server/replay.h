/* Replays the requests of a real member's log on a member without Raft, clock or clients. */
#ifndef SERVER_REPLAY_H
#define SERVER_REPLAY_H

#include "etcd/server/server.h"

/* Returns a new member that holds the image's data. server_replay_end frees it. */
struct member *server_replay_begin(const struct store_image *image, struct heap *h);
/* Applies a request, or silently skips it if the real member rejected it.  The request's bytes must
 * stay valid.  `auth_revision` is the revision of the users and roles with which it was
 * proposed. */
void server_replay(struct member *m, const struct request *req, uint64_t auth_revision);
/* Stores the member's keys, leases, alarms and users in the image, whose membership and term stay.
 * Frees `m`. */
void server_replay_end(struct member *m, struct store_image *image);

#endif
