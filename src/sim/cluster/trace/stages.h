/* Keeps each call's record of progress (call_progress.h).  A world without a trace notes only the append. */
#ifndef SIM_TRACE_STAGES_H
#define SIM_TRACE_STAGES_H

#include "sim/cluster/world.h"

/* Notes that the call, which must exist, has reached a member.  The progress of an earlier try is
 * discarded unless that has a log entry. */
void stages_note_arrival(struct world *w, uint64_t call, bool at_leader);
/* Notes that the leader's lessor has responded to the call. */
void stages_note_lessor(struct world *w, uint64_t call);
/* These two concern the entries of the member's Ready. */
void stages_note_append(struct world *w, const struct member *m, bool leads);
void stages_note_fsync(struct world *w, const struct member *m);
/* These advance the calls whose entries or reads a Raft message concerns.  `from` is the sender's
 * number. */
void stages_note_send(struct world *w, const struct member *sender, const struct message *msg);
void stages_note_receipt(struct world *w, const struct member *receiver, unsigned from,
			 const struct message *msg);
/* Notes the commit of the entries after index `before`.  Bit i of `voters` is set if S(i) has
 * stored them. */
void stages_note_commit(struct world *w, const struct member *leader, uint64_t before,
			uint16_t voters);
/* Notes that the member has applied an entry, and sets apply->command. */
void stages_note_apply(struct world *w, const struct member *m, struct trace_apply *apply,
		       enum apply_result result);
/* These note the read index and the response of one waiting request without an entry, and of all
 * linearizable reads and transfers of the leadership after an event that has set m->reads_moved. */
void stages_note_read(struct world *w, const struct waiting *waiting);
void stages_note_reads(struct world *w, struct member *m);
/* Notes that a watcher has received an event of this revision, if a recent call or the latest
 * expiry has created it. */
void stages_note_watch_event(struct world *w, int64_t revision);
/* Resets w->expiry, the record of progress for revoking an expired lease. */
void stages_note_expiry(struct world *w);
/* Keeps a finished call in w->past_writes if it is a write whose success no user saw.  Call it
 * before the call is discarded. */
void stages_note_forgotten(struct world *w, const struct call *c);

#endif
