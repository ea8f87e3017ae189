/* Gives each moment of the sequence diagram its row.
 *
 * The moments are read once, in the order of the trace.  Each takes the first row that has room for it
 * and is not above what came before it on its lines, so independent things share a row.
 *
 * 1. A Raft message gets its row when it ends.  It takes along the copies of its broadcast that end in
 *    that instant, if nothing precedes them on their receivers' lines.  A lost copy waits for one that
 *    arrives.  A message that is still in flight comes last in the instant of its sending.
 * 2. Before a member crashes, pauses or changes its role, all that it has sent gets a row.  If something
 *    precedes such a message on its receiver's line, it is drawn twice: its start here, and its end later.
 */
#ifndef TUI_DIAGRAMS_SEQUENCE_PLACE_H
#define TUI_DIAGRAMS_SEQUENCE_PLACE_H

#include "tui/diagrams/sequence.h"
#include "tui/diagrams/sequence_rank.h"

enum sequence_detail {
	DETAIL_ALL,	    /* of the current step; earlier ones never have their minor moments */
	DETAIL_NO_LATE_ACK, /* no acks beyond the quorum */
	DETAIL_NO_MINOR,    /* nor commit notices, nor a follower's apply */
	DETAIL_NO_ROUTINE,  /* nor pre-votes, heartbeats beside an election, or most disk writes */
};

struct placement {
	enum sequence_detail detail;
	bool has_headings;	       /* each step begins with a row for its number */
	bool has_election;	       /* in the current step */
	const enum moment_rank *ranks; /* by moment */
};

/* Replaces q's items and rows with those of its moments from q->first on.  Returns the number of
 * rows that belong to the current step. */
int sequence_place(struct sequence *q, struct placement how);

#endif
