/* Finds what blocks a watcher or a member, and records what becomes of forwarded proposals. world.h
 * declares call_obstacle and member_obstacle. */
#ifndef SIM_CLIENT_OBSTACLE_H
#define SIM_CLIENT_OBSTACLE_H

#include "sim/cluster/world.h"

/* Returns what now keeps a watcher from being created or from getting events.  The kind is
 * OBSTACLE_NONE if nothing does. */
struct obstacle watch_obstacle(const struct world *w, const struct watch_client *k);
/* The same, for a new connection of the watcher, which may go to another member. */
struct obstacle watch_resume_obstacle(const struct world *w, const struct watch_client *k);
/* Returns the member with the highest applied index, which has the newest membership.  It may be
 * down. */
const struct member *most_applied_member(const struct world *w);
/* Returns whether the newest membership has removed m, which m may not know. */
bool cluster_has_removed(const struct world *w, const struct member *m);
/* Returns which voters of the newest configuration a running member cannot reach.  If it reaches a
 * quorum, the kind is OBSTACLE_NONE, but the other fields are still valid. */
struct obstacle quorum_obstacle(const struct world *w, unsigned member);
/* Returns what could keep a follower from hearing from its leader for an election timeout: the leader's
 * process, its removal, their link or its disk.  The kind is OBSTACLE_NONE if nothing could. */
struct obstacle heartbeat_obstacle(const struct world *w, unsigned leader, unsigned follower);
/* Returns what could keep a running member from hearing from a quorum for an election timeout.  The kind
 * is OBSTACLE_NONE if nothing could. */
struct obstacle quorum_check_obstacle(const struct world *w, unsigned member);
/* Returns what keeps the followers from hearing a leader whose process exists: its pause, its disk or its links. */
struct obstacle leader_silence(const struct world *w, unsigned leader);

/* Records the state of a forwarded proposal in its calls.  `msg` is a MSG_PROP from the member
 * `from` to the member `to`. */
void obstacle_note_forward(struct world *w, unsigned from, unsigned to, const struct message *msg,
			   enum forward_state state);
/* Records in the calls of such a MSG_PROP that the receiver's Raft has dropped it, and why. */
void obstacle_note_drop(struct world *w, unsigned from, unsigned to, const struct message *msg);
/* Records that `drop` has removed a forwarded proposal from its link. */
void obstacle_note_link_drop(struct world *w, const struct flight *f);
/* Returns whether the network carries a proposal of the call with that ID.  It may be that of an earlier
 * attempt, whereas the call records only its latest. */
bool forward_is_in_flight(const struct world *w, uint64_t call);

#endif
