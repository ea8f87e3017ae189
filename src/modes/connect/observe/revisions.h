/* Finds diverged members: those that have applied the same entries must have the same revision. */
#ifndef CONNECT_REVISIONS_H
#define CONNECT_REVISIONS_H

#include "modes/connect/observe/story.h"

/* How far one member's revision is above another's at the same applied index.  Status reads the two
 * numbers at different moments, so only a difference that repeats replaces the first one. */
struct revision_gap {
	uint64_t ids[2]; /* of the members that were compared; 0: none yet */
	int64_t last, settled;
};

/* Begins zeroed. */
struct revision_check {
	struct revision_gap gaps[MEMBERS_MAX][MEMBERS_MAX]; /* [a][b]: b's revision minus a's */
};

/* Call once a second.  Updates `behind`, `agreed` and `compared_revision` of the members, and reports
 * a new divergence. */
void revision_check_turn(struct revision_check *check, struct observed_member members[MEMBERS_MAX],
			 struct story *story);

#endif
