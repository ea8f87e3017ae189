/* What holds a watcher or a member, and what becomes of a forwarded proposal.  world.h declares
 * call_obstacle and member_obstacle. */
#ifndef SIM_CLIENT_OBSTACLE_H
#define SIM_CLIENT_OBSTACLE_H

#include "sim/cluster/world.h"

/* What keeps a watcher from being created, or from getting events, now. */
struct obstacle watch_obstacle(const struct world *w, const struct watch_client *k);
/* The member that has applied most, and so has the newest membership.  It may be down. */
const struct member *most_applied_member(const struct world *w);
/* Which of the newest configuration's voters a running member reaches.  The counts are valid even if
 * they are a quorum, and the kind is OBSTACLE_NONE. */
struct obstacle quorum_obstacle(const struct world *w, unsigned member);

/* In both, msg is a MSG_PROP from the member `from` to the member `to`. */
void obstacle_note_forward(struct world *w, unsigned from, unsigned to, const struct message *msg,
			   enum forward_state state);
/* The receiver's Raft has dropped the proposal. */
void obstacle_note_drop(struct world *w, unsigned from, unsigned to, const struct message *msg);

#endif
