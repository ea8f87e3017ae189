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
void observe_request(struct world *w, struct call *c, unsigned member);
void observe_append(struct world *w, struct member *m);
void observe_fsync(struct world *w, struct member *m);
void observe_message(struct world *w, enum trace_kind kind, unsigned member, unsigned peer,
		     const struct message *m);
void observe_apply(struct world *w, struct member *m, const struct entry *e, int64_t rev_before,
		   size_t leases_before, enum apply_result result);
void observe_install(struct world *w, struct member *m, const struct snapshot *s,
		     int64_t rev_before);
/* Records a line of the server's own log, at the level TRACE_RAFT. */
void observe_log(struct world *w, const struct member *m, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
void observe_reply(struct world *w, struct call *c);
void observe_event(struct world *w, const struct watch_client *c, const struct event *e,
		   bool replayed);
void observe_watch_request(struct world *w, const struct watch_client *c);
void observe_stall(struct world *w, const struct watch_client *c);
void observe_progress(struct world *w, const struct watch_client *c, int64_t rev);
void observe_watch(struct world *w, const struct watch_client *c, enum watch_news news,
		   int64_t rev);
void observe_moved(struct world *w, const struct watch_client *c, unsigned from);
void observe_lease(struct world *w, unsigned member, int64_t id, enum lease_news news,
		   int64_t ttl_s);
/* Records the conflicting entries, if any, that a MsgApp is about to remove from the member's
 * log. */
void observe_truncate(struct world *w, struct member *m, const struct message *msg);
/* Records a fault or a repair.  `member` and `peer` may be 0. */
void observe_fault(struct world *w, unsigned member, unsigned peer, struct trace_fault fault);
/* Records a fault that has only a text, which is static, in the heap, or NULL. */
void observe_fault_text(struct world *w, enum fault_kind kind, unsigned member, const char *text);
/* Records a fault with a text that is formatted only if there is a trace. */
void observe_fault_format(struct world *w, enum fault_kind kind, unsigned member, const char *fmt,
			  ...) __attribute__((format(printf, 4, 5)));
void observe_tick(struct world *w, unsigned member);

#endif
