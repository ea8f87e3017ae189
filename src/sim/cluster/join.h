/* How a member without a WAL joins a cluster that exists.
 *
 * From etcd 3.5 on, it first asks its peers, one after another, whether a downgrade is enabled.  A peer needs a
 * linearizable read to respond, so it times out if it has no quorum without the new member (etcd issue 18385).
 * Until a peer has responded or all have timed out, the member takes no part in Raft and has no peer connection.
 */
#ifndef SIM_CLUSTER_JOIN_H
#define SIM_CLUSTER_JOIN_H

#include "sim/cluster/world.h"

/* Whether the member's process exists, and still waits for its peers. */
static inline bool member_is_joining(const struct member *m)
{
	return m->must_join && m->raft;
}

/* Returns the member whose late join ends last, or has ended last; NULL if no running process was late. */
const struct member *join_latest(const struct world *w);
/* Whether the member's present process was joining late at some time in that interval. */
bool join_overlaps(const struct member *m, int64_t from_ms, int64_t to_ms);

/* Call it when a process has started, before it connects to its peers.  Requires m->must_join to be up to date. */
void join_begin(struct world *w, struct member *m);
/* Runs a tick of a member that is joining. */
void join_tick(struct world *w, struct member *m);

#endif
