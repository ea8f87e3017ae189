/* The state of one pass of moments_read over the trace, shared by the files that read its records. */
#ifndef TUI_DIAGRAMS_MOMENTS_READER_H
#define TUI_DIAGRAMS_MOMENTS_READER_H

#include "tui/diagrams/moments.h"

/* A message that has left and not arrived. */
struct sent_message {
	struct trace_msg msg;
	uint8_t from, to;
	size_t moment;	/* the index of its moment, or NO_MOMENT if it is not shown */
	size_t answers; /* of a read's ack: the moment of its heartbeat; else NO_MOMENT */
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
	/* By member: 1 + the moment of the last heartbeat for a read that it has received; 0: none. */
	size_t read_heartbeat[LANES_MAX];
	/* By leader: the event that has sent the heartbeats of its newest read; 0: none has yet. */
	uint64_t read_event[LANES_MAX];
	bool leads[LANES_MAX];
	bool saw_cut; /* a record that cuts or heals links has been read */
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

/* Notes the messages that are in flight before record `first`.  Otherwise the arrival of one would be
 * taken for that of a later, equal message. */
void moments_read_earlier_flights(struct moment_reader *a, uint64_t first);
/* Returns what a record makes of its member's line. */
enum lifeline moments_line_after(const struct trace_record *r);

/* Returns true for a heartbeat, or its response, that confirms no read.  The trace has no end for
 * one that is lost or changes nothing. */
bool moments_is_periodic_heartbeat(const struct trace_msg *m);
/* Stops waiting for those that may have been due by the current record.  Otherwise an equal one that
 * arrives after a repair would be taken for one that the fault has dropped. */
void moments_forget_overdue_heartbeats(struct moment_reader *a);

#endif
