/* The path of what the cluster does now: how far the newest request, election, expiry or repair is.
 *
 * It is read from the trace, so it goes back and forward with it, and the world knows nothing of
 * it.
 */
#ifndef SESSION_PLAYER_PATH_H
#define SESSION_PLAYER_PATH_H

#include "sim/cluster/trace/trace.h"

enum path_kind {
	PATH_NONE,
	PATH_WRITE,
	PATH_WRITE_FORWARDED,
	PATH_READ_LINEARIZABLE,
	PATH_READ_SERIALIZABLE,
	PATH_KEEP_ALIVE,
	PATH_EXPIRY,
	PATH_ELECTION,
	PATH_REPAIR,
	PATH_SNAPSHOT, /* repair by a snapshot: the entries that a member lacks are gone */
	PATH_KIND_COUNT
};

struct path {
	enum path_kind kind;
	uint64_t call;		   /* 0: none (election, expiry, repair) */
	const struct request *req; /* of the call */
	bool open;		   /* the call has no reply yet */
	bool may_go_on;		   /* a write whose client has given up can still be applied */
	uint64_t index;		   /* log index it is about */
	uint64_t read_index;	   /* of a linearizable read; 0: not known */
	int64_t revision;	   /* that its entry created; 0: none yet */
	uint64_t event;		   /* of the world, in which it last moved */
	uint64_t reading;	   /* the event of the record in hand */
	uint32_t done;		   /* bit i: stage i has happened */
	int8_t current;		   /* newest stage; -1: none */
	int8_t failed;		   /* stage at which it failed; -1 */
	uint8_t member;		   /* member asked, campaigning, or under repair */
	uint8_t acks, needed;	   /* where a stage counts towards a majority */
	uint16_t acked;		   /* bit i: member i has been counted */
};

/* The next record; a path of all zeros is none. */
void path_read(struct path *p, const struct trace_record *r);
/* Name of a stage, as the strip writes it; NULL behind the last one. */
const char *path_stage_name(enum path_kind k, int stage);
/* Does the stage count acknowledgements? */
bool path_stage_counts(enum path_kind k, int stage);

#endif
