/* The frames of an animation, planned from the trace of a step that has run.
 *
 * A frame is a state of the simulation, what moves in it (diagrams/motion.h), and a caption.  Whatever
 * moves arrives before the simulation runs the event that receives it, so no effect precedes its
 * cause.  The simulator delivers messages one at a time, but those in flight together move together.
 */
#ifndef TUI_SCREEN_FRAMES_H
#define TUI_SCREEN_FRAMES_H

#include "tui/diagrams/motion.h"

enum { FRAME_MS = 40, FRAMES_MAX = 160 };

/* The simulation's event count, trace record count and time.  For a frame, the simulation runs
 * until it has reached all three. */
struct frame_state {
	uint64_t events, records;
	int64_t ms;
};

struct frame {
	struct frame_state state;
	uint64_t told; /* the sequence diagram shows the trace records before this one */
	/* The frame shows a request in transit, so the next command must have begun. */
	bool begins_command;
	struct beat beat;
	size_t first_token, ntokens; /* the frame's slice of frames.tokens */
	size_t caption;		     /* offset in the captions */
};

struct frames {
	VEC(struct frame) list;
	VEC(struct token) tokens;
	struct buf captions; /* each ends with a NUL */
};

/* Fills f with the frames from trace record first_record and time start_ms to the scene `end`,
 * whose diagram is q.  There are at most FRAMES_MAX; a busy step is played faster.  Free them with
 * frames_free. */
void frames_plan(struct frames *f, const struct scene *end, const struct sequence *q,
		 uint64_t first_record, int64_t start_ms);
void frames_free(struct frames *f);

#endif
