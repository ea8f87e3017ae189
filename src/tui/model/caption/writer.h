/* What the files that write captions share. */
#ifndef TUI_MODEL_CAPTION_WRITER_H
#define TUI_MODEL_CAPTION_WRITER_H

#include "tui/model/caption/caption.h"

/* A new kind of record must get a sentence or an explicit CAPTION_NONE. */
#pragma GCC diagnostic error "-Wswitch"

/* The caption that is being written. */
struct caption {
	struct buf *out;
	const struct trace *trace;
	uint64_t number; /* the record's number in the trace */
	const struct trace_record *r;
	const char *rule; /* a static sentence that explains the event, or NULL */
};

/* Tells whether another record is related to r, the record that is being described. */
typedef bool record_test(const struct trace_record *r, const struct trace_record *other);

/* The records of one event that share a caption. */
struct record_group {
	const struct trace_record *first; /* NULL if the group is empty */
	uint64_t first_number;		  /* its number in the trace */
	unsigned peers;			  /* bit i is set if S(i) is the peer of a record */
};

/* Returns the newest earlier record that passes the test; NULL if there is none within
 * CAPTION_LOOK_BACK. */
const struct trace_record *caption_find_earlier(const struct caption *c, record_test *test);
/* Returns the records of the caption's event that pass the test, within CAPTION_LOOK_BACK on
 * either side. */
struct record_group caption_group(const struct caption *c, record_test *test);
/* Returns the static name of the member or endpoint at which the record was made. */
const char *caption_place(const struct caption *c);
/* Appends "entry 2" or "entries 2 to 5". */
void caption_write_entries(struct caption *c, uint64_t first, uint64_t last);

/* Each of these appends the sentence for one kind of record, without its period, and returns its rank. */

/* clients.c */
enum caption_rank caption_request(struct caption *c);
enum caption_rank caption_reply(struct caption *c);
enum caption_rank caption_delivery(struct caption *c);
enum caption_rank caption_watch_request(struct caption *c);
enum caption_rank caption_watch(struct caption *c);
enum caption_rank caption_lease(struct caption *c);
/* members.c */
enum caption_rank caption_append(struct caption *c);
enum caption_rank caption_truncate(struct caption *c);
enum caption_rank caption_fsync(struct caption *c);
enum caption_rank caption_commit(struct caption *c);
enum caption_rank caption_apply(struct caption *c);
enum caption_rank caption_role(struct caption *c);
enum caption_rank caption_log_line(struct caption *c);
/* messages.c */
enum caption_rank caption_send(struct caption *c);
enum caption_rank caption_receipt(struct caption *c);
enum caption_rank caption_loss(struct caption *c);
enum caption_rank caption_read_quorum(struct caption *c);
/* faults.c */
enum caption_rank caption_fault(struct caption *c);

#endif
