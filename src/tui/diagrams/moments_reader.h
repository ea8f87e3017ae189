/* The state of one pass of moments_read over the trace, shared by the files that read its records. */
#ifndef TUI_DIAGRAMS_MOMENTS_READER_H
#define TUI_DIAGRAMS_MOMENTS_READER_H

#include "tui/diagrams/moments.h"

/* A message that has left and not arrived. */
struct sent_message {
	struct trace_msg msg;
	uint8_t from, to;
	size_t moment; /* the index of its moment, or NO_MOMENT if it is not shown */
	int64_t ms;
};

struct moment_reader {
	const struct trace_record *unfollowed; /* the last request, if `follow` leaves it out */
	struct moments *m;		       /* the result */
	const struct world *w;
	const struct trace *trace;
	const struct trace_record *r; /* the record that is being read */
	uint64_t record;	      /* its number in the trace */
	size_t step;
	VEC(struct sent_message) flights;
	/* By member, the log index that it has acknowledged and the commit index that it has been
	 * sent in this term. */
	uint64_t acked[LANES_MAX], told[LANES_MAX];
	uint64_t committed;    /* the leader's commit index */
	bool asked[LANES_MAX]; /* the member has yet to answer a shown heartbeat */
	bool leads[LANES_MAX];
	bool saw_cut; /* a record that cuts or heals links has been read */
	/* How many members must confirm the leader for the newest read, and how many have. */
	unsigned quorum, confirmations;
	/* By member, 1 + the index of the append or commit moment that an fsync or apply may
	 * complete; 0 if there is none. */
	size_t first_half[LANES_MAX];
};

/* These append a moment for the current record.  The result is valid until the next one is added. */
struct moment *moment_add(struct moment_reader *a, enum moment_kind kind, unsigned from,
			  unsigned to);
struct moment *moment_add_word(struct moment_reader *a, unsigned lane, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

/* Each of these reads the current record, which must be of its kind; a loss counts as an arrival. */
void moments_read_send(struct moment_reader *a);
void moments_read_arrival(struct moment_reader *a);
void moments_read_request(struct moment_reader *a);
void moments_read_reply(struct moment_reader *a);
void moments_read_event(struct moment_reader *a);
void moments_read_watch(struct moment_reader *a);
void moments_read_client_fault(struct moment_reader *a);

/* Returns true for a heartbeat, or its response, that confirms no read.  The trace has no end for
 * one that is lost or changes nothing. */
bool moments_is_periodic_heartbeat(const struct trace_msg *m);
/* Stops waiting for those that may have been due by the current record.  Otherwise an equal one that
 * arrives after a repair would be taken for one that the fault has dropped. */
void moments_forget_overdue_heartbeats(struct moment_reader *a);

#endif
