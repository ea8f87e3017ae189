/* Captions describe the records of the trace in plain sentences.  Animations, stepping, `show time`
 * and --plain all use them.
 *
 * A caption is in the present tense, and safe for a terminal.  It depends only on the records of its
 * own event and on the CAPTION_LOOK_BACK records before it, so it is the same whenever it is asked for.
 */
#ifndef TUI_MODEL_CAPTION_CAPTION_H
#define TUI_MODEL_CAPTION_CAPTION_H

#include "sim/cluster/trace/trace.h"

enum { CAPTION_LOOK_BACK = 512 };

/* How much a record tells, in ascending order. */
enum caption_rank {
	CAPTION_NONE, /* it is not shown, or an earlier record of its event has the same caption */
	CAPTION_ROUTINE, /* it adds nothing, like a message that is sent again */
	CAPTION_DETAIL,	 /* another caption implies it, as an acknowledgement implies the fsync */
	CAPTION_STOP	 /* the up and down arrows stop at its event */
};

/* Appends the sentence for a record of the trace, and returns its rank.  Appends nothing for a
 * record that is not shown. */
enum caption_rank caption_write(struct buf *out, const struct trace *t, uint64_t record);
/* Returns the highest rank among the records from `first` to before `end` that the trace still has. */
enum caption_rank caption_highest_rank(const struct trace *t, uint64_t first, uint64_t end);
/* Appends the captions of the highest rank among an event's records, from `first` to before `end`,
 * and returns that rank.  Spaces separate them; after three, the rest are only counted.  A single
 * caption may be followed by a sentence of explanation, such as "It is not on disk yet." */
enum caption_rank caption_write_event(struct buf *out, const struct trace *t, uint64_t first,
				      uint64_t end);
/* Returns true if a TRACE_SEND record is of a MsgApp that has no entries and announces no commit.  The
 * leader sends it to learn where a follower's log ends. */
bool caption_is_probe(const struct trace *t, uint64_t record);
/* Returns a static noun for a Raft message, such as "request for a vote". */
const char *caption_message_noun(enum message_type type);

#endif
