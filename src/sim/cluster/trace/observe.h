/* Adds trace records for the simulation's events, and advances the calls' records of progress.
 * Without a trace, no record is added. */
#ifndef SIM_TRACE_OBSERVE_H
#define SIM_TRACE_OBSERVE_H

#include "sim/cluster/world.h"

struct observed {
	struct raft_view raft;
	uint32_t life;
};

/* Returns the member's state before an event, for observe_after. */
static inline struct observed observe_before(const struct member *m)
{
	return (struct observed){.raft = raft_view(m->raft), .life = m->life};
}

/* Records the changes of the member's Raft state since `before`.  Returns true if its role, term or
 * leader has changed. */
bool observe_after(struct world *w, struct member *m, const struct observed *before);
/* Records that the call has reached a member, or its endpoint if `member` is 0. */
void observe_request(struct world *w, struct call *c, unsigned member);
/* These record that the member has appended, or fsynced, the entries of its current Ready. */
void observe_append(struct world *w, struct member *m);
void observe_wal_write(struct world *w, const struct member *m);
void observe_fsync(struct world *w, struct member *m);
/* Records a Raft message.  `member` is the receiver for TRACE_RECV, and the sender for TRACE_SEND
 * and TRACE_LOST; `peer` is the other end. */
void observe_message(struct world *w, enum trace_kind kind, unsigned member, unsigned peer,
		     const struct message *m);
/* Records that the member has applied an entry.  `rev_before` and `leases_before` are its store's
 * revision and its number of leases before that. */
void observe_apply(struct world *w, struct member *m, const struct entry *e, int64_t rev_before,
		   size_t leases_before, enum apply_result result);
/* Records that the member has installed a snapshot.  Its store was at `rev_before`. */
void observe_install(struct world *w, struct member *m, const struct snapshot *s,
		     int64_t rev_before);
/* Records a line of the server's own log, at the level TRACE_RAFT. */
void observe_log(struct world *w, const struct member *m, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* Records how the call has ended, with or without a response. */
void observe_reply(struct world *w, struct call *c);
/* Records that a watch event has reached its client.  `replayed` says that it was read from the
 * store's history. */
void observe_event(struct world *w, const struct watch_client *c, const struct event *e,
		   bool replayed);
/* Records that the client requests a watch from revision c->from. */
void observe_watch_request(struct world *w, const struct watch_client *c);
/* Records that the client has stopped or resumed reading, according to c->stalled. */
void observe_stall(struct world *w, const struct watch_client *c);
/* Records that the client has received a progress notification for that revision. */
void observe_progress(struct world *w, const struct watch_client *c, int64_t rev);
/* Records a change of the watch's state.  `rev` is the start revision of a created or resumed
 * watch, the last one seen by a cut watch, or the compaction that has canceled it; otherwise 0. */
void observe_watch(struct world *w, const struct watch_client *c, enum watch_news news,
		   int64_t rev);
/* Records that the watch has moved away from the address `from`. */
void observe_moved(struct world *w, const struct watch_client *c, unsigned from);
/* Records a change of a lease at a member.  `id` is 0 for LEASE_PROMOTED, which concerns all
 * leases.  `ttl_s` is 0 except for a grant or a renewal. */
void observe_lease(struct world *w, unsigned member, int64_t id, enum lease_news news,
		   int64_t ttl_s);
/* Records the conflicting entries, if any, that a MsgApp is about to remove from the member's
 * log. */
void observe_truncate(struct world *w, struct member *m, const struct message *msg);
/* Records that a message from `peer` has confirmed a ReadIndex, if the member leads and now has fewer
 * than `reads_before` unconfirmed ones. */
void observe_read_quorum(struct world *w, const struct member *m, unsigned peer,
			 size_t reads_before);
/* Records what, if anything, keeps the member from starting an election now. */
void observe_campaign_obstacle(struct world *w, const struct member *m);
/* Records a fault or a repair.  `member` and `peer` may be 0. */
void observe_fault(struct world *w, unsigned member, unsigned peer, struct trace_fault fault);
/* Records a fault that has only a text, which is static, in the heap, or NULL. */
void observe_fault_text(struct world *w, enum fault_kind kind, unsigned member, const char *text);
/* Records a fault with a text that is formatted only if there is a trace. */
void observe_fault_format(struct world *w, enum fault_kind kind, unsigned member, const char *fmt,
			  ...) __attribute__((format(printf, 4, 5)));
void observe_tick(struct world *w, unsigned member);

#endif
