/* What the trace has told so far.  The checks of a frame (frame.h) take their expected values from
 * here and from the engine, so this shares no code with the screen's model. */
#ifndef TESTS_UI_TRACE_FACTS_H
#define TESTS_UI_TRACE_FACTS_H

#include "sim/cluster/world.h"

enum { FACTS_ENTRIES = 256, FACTS_LEASES = 32 };

/* A member's latest campaign.  Sets of members have bit i for S(i). */
struct campaign_facts {
	uint64_t term;
	bool has_asked_pre_vote, is_candidate, has_won;
	unsigned votes; /* of the present round */
	uint64_t empty_entry;
	bool is_appended, is_acknowledged, is_committed;
	unsigned disks; /* that the winner knows to have its empty entry */
};

/* The latest snapshot that a leader has sent. */
struct snapshot_facts {
	unsigned receiver;
	bool is_received, is_synced, is_restored;
};

struct lease_facts {
	int64_t granted_ms, renewed_ms, expired_ms, revoked_ms;
	bool is_renewed, has_expired;
	bool has_had_keys;

	uint64_t grant_entry;
	uint64_t revoke_entry; /* 0: no member has applied one */
	bool is_revoked_by_client;
	int64_t deleted_at; /* the revision that the revoke created, or 0 */
};

struct received_event {
	uint32_t watcher;
	int64_t revision;
	bool is_delete, is_replayed;
};

/* Starts zeroed; free it with trace_facts_free. */
struct trace_facts {
	uint64_t records;		  /* read so far */
	int64_t revisions[FACTS_ENTRIES]; /* that each entry has created, or 0 */
	int64_t written_ms;		  /* when a member last created a revision */
	uint64_t compaction_event;	  /* the latest in which a member compacted its store */
	struct campaign_facts campaigns[MEMBERS_MAX + 1];
	struct snapshot_facts snapshot;
	struct lease_facts leases[FACTS_LEASES]; /* by ID */
	VEC(struct received_event) events;
};

/* Reads the new records.  The trace must have only grown since the last call, in one cluster. */
void trace_facts_read(struct trace_facts *f, const struct trace *t);
/* Returns the index of the entry that created a revision; 0 if none has. */
uint64_t trace_facts_entry(const struct trace_facts *f, int64_t revision);
void trace_facts_free(struct trace_facts *f);

#endif
