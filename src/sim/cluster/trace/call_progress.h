/* How far a request has got.  The engine keeps one such record in each call (stages.h), and the path strip,
 * STORY, `why` and `whatif` read it. */
#ifndef SIM_TRACE_CALL_PROGRESS_H
#define SIM_TRACE_CALL_PROGRESS_H

#include <stdint.h>

struct response;

/* A request skips the stages that it does not need, and may pass the others in another order. */
enum call_stage {
	STAGE_ARRIVAL,	/* a member has the request */
	STAGE_FORWARD,	/* a follower sends its leader the proposal, or MsgReadIndex */
	STAGE_APPEND,	/* the leader appends the entry */
	STAGE_FSYNC,	/* the entry is on that leader's disk */
	STAGE_SEND,	/* a leader sends the entry, or the heartbeats that confirm a read */
	STAGE_DELIVERY, /* a follower receives the entry */
	STAGE_ACK,	/* a follower sends its ack of the entry; the leader gets one for a read */
	STAGE_COMMIT,	/* a leader commits the entry */
	STAGE_READ_INDEX, /* the member that has the call gets its confirmed read index */
	STAGE_APPLY,	  /* the first member applies it */
	STAGE_RESULT, /* the member that has the call applies it or reads, or the lessor answers */
	STAGE_WATCH_EVENT, /* a watcher receives an event of the write */
	CALL_STAGE_COUNT
};

/* A client may repeat a write, which then has several entries.  The record follows the newest until one is
 * committed, and after that only a later one that changes something. */
struct call_progress {
	uint64_t
	    events[CALL_STAGE_COUNT]; /* the world's event that passed the stage; 0: none has */
	uint64_t index, term;	      /* the position of its log entry; 0: it has none */
	uint32_t cluster;	      /* in whose log that is */
	uint64_t read_index;	      /* of a linearizable read; 0: it has none */
	/* Of a serializable read: the highest revision of any member when it was served. */
	int64_t cluster_revision;
	/* The member's response to a read, which the client may never get; NULL: it has none. */
	const struct response *result;
	/* Valid from STAGE_APPLY on. */
	int64_t applied_ms, revision_before, revision_after;
	bool has_effect; /* it changed a key or a lease; or, of another kind, it was not rejected */
	/* The fields above may not hold for all members: they come from a bad store, or another member's differ. */
	bool result_is_uncertain;

	uint8_t author;	   /* the leader that has written the entry to its WAL; 0: none has */
	uint8_t committer; /* the leader that has committed it; 0: none is known */
	uint8_t nvoters;   /* how many voters that leader had then */
	bool at_follower;  /* the member that it reached last did not lead */
	bool awaits_ready; /* that member is not ready, and has not looked at the request */
	/* Voters, with bit i for S(i). */
	/* Those that the leader has counted for the entry or the read, perhaps itself. */
	uint16_t acks;
	uint16_t stored_on; /* those that had the entry at its commit */
};

static inline bool stage_is_passed(const struct call_progress *p, enum call_stage stage)
{
	return p->events[stage] != 0;
}

/* Returns the revision that the entry has created; 0 if it has created none. */
static inline int64_t created_revision(const struct call_progress *p)
{
	return p->revision_after > p->revision_before ? p->revision_after : 0;
}

/* Returns true if the entry is known to have had an effect on the members whose stores are
 * sound. */
static inline bool has_certain_effect(const struct call_progress *p)
{
	return p->has_effect && !p->result_is_uncertain;
}

#endif
