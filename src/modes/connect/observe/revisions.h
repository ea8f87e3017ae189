/* Finds diverged members: those that have applied the same entries must have the same revision.
 *
 * Status reads the revision and the applied index at different moments, so under writes a single
 * comparison may be wrong in either direction.  Two members have diverged when five comparisons in a
 * row find the same one behind, and until the median of the last five no longer does.  Fewer
 * comparisons raise a doubt.  It expires, because a busy pair may never be compared again. */
#ifndef CONNECT_REVISIONS_H
#define CONNECT_REVISIONS_H

#include "modes/connect/observe/story.h"

enum { GAP_COMPARISONS = 5, GAP_DOUBT_TURNS = 5 };

/* How far one member's revision was above another's when both reported the same applied index. */
struct revision_gap {
	uint64_t ids[2];		      /* of the two members */
	int64_t differences[GAP_COMPARISONS]; /* newest first */
	unsigned n;
	unsigned age;	/* turns since the newest difference */
	bool confirmed; /* the first member has diverged, and is behind the second */
};

/* Begins zeroed. */
struct revision_check {
	struct revision_gap gaps[MEMBERS_MAX][MEMBERS_MAX]; /* [a][b]: b's revision minus a's */
};

/* Call once a second.  Updates `behind`, `may_be_behind` and `compared_revision` of the members, and
 * reports a new divergence. */
void revision_check_turn(struct revision_check *check, struct observed_member members[MEMBERS_MAX],
			 struct story *story);

#endif
