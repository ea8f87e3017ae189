/* What the cluster does now: its newest request, election, expiry or repair.
 *
 * It is read from the trace, so it goes back and forward with it.  The stages of a request or an expiry are not
 * here but in the world (sim/cluster/trace/call_progress.h).
 */
#ifndef SESSION_PLAYER_PATH_H
#define SESSION_PLAYER_PATH_H

#include "sim/cluster/trace/trace.h"

enum path_kind {
	PATH_NONE,
	PATH_REQUEST,
	PATH_EXPIRY,
	PATH_ELECTION,
	PATH_REPAIR,
	PATH_SNAPSHOT /* repair by a snapshot: the entries that a member lacks are gone */
};

/* The stages of elections and repairs. */
enum path_stage {
	PATH_TIMEOUT,
	PATH_PRE_VOTE,
	PATH_VOTE,
	PATH_LEADER,
	PATH_TRUNCATE,
	PATH_APPEND,
	PATH_FSYNC,
	PATH_RESTORE,
	PATH_ACK,
	PATH_COMMIT
};

struct path {
	enum path_kind kind;
	uint64_t call;		   /* of PATH_REQUEST; else 0 */
	const struct request *req; /* of the call */
	bool open;		   /* the call has no reply yet */
	uint64_t index;		   /* of a new leader's empty entry, or of what a repair has sent */
	uint64_t term;		   /* of a campaigning member */
	uint64_t event;	  /* of the world, in which it last moved, as far as the trace tells */
	uint16_t passed;  /* bit i: enum path_stage i */
	uint8_t member;	  /* campaigning, or under repair */
	uint16_t counted; /* bit i: S(i) has voted, or has the empty entry */
};

/* Reads the next record; a path of all zeros is none. */
void path_read(struct path *p, const struct trace_record *r);

static inline bool path_has_passed(const struct path *p, enum path_stage stage)
{
	return p->passed >> stage & 1;
}

#endif
