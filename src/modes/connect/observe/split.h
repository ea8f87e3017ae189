/* Finds a split brain: endpoints that have one cluster ID, but do not respond as one cluster.
 *
 * Two endpoints conflict if they are voters that serve reads and name different leaders, or if they
 * have one member ID and give responses that one process cannot give.  An election or a restart can
 * cause that for a moment.  So each poll with a conflict raises a score and each other poll lowers it,
 * and a conflict is reported from a score of SPLIT_POLLS until the score is 0. */
#ifndef CONNECT_SPLIT_H
#define CONNECT_SPLIT_H

#include "modes/connect/client/remote.h"
#include "modes/connect/observe/story.h"

enum { SPLIT_POLLS = 5 };

/* The numbers of a Status response that never decrease while a process runs. */
struct status_counters {
	uint64_t id; /* of the member; 0: there was no response */
	int64_t heard_ms, revision;
	uint64_t commit_index;
};

/* Begins zeroed. */
struct split_check {
	struct status_counters previous[MEMBERS_MAX]; /* by the index in remote->members */
	unsigned score;
};

/* Call before the first turn.  While the responses suggest a conflict, it blocks for up to SPLIT_POLLS
 * more polls, so that the first turn can decide.  A piped session may have no second turn. */
void split_check_begin(struct split_check *check, struct remote *r, struct story *story);

/* Call once a second.  Updates `conflict` and `conflict_facts` of story->now, and reports a new
 * conflict. */
void split_check_turn(struct split_check *check, const struct remote *r, struct story *story);

#endif
