/* The frames of an animation, planned from the trace of a step that has run.
 *
 * A frame is a state of the simulation, and the tokens that are drawn over it.  A token is something
 * on its way: a Raft message, a request, a watch event.  The simulator delivers messages one at a
 * time, but those that are in flight together move together, and then wait at their receivers.
 */
#ifndef TUI_SCREEN_FRAMES_H
#define TUI_SCREEN_FRAMES_H

#include "tui/diagrams/moments.h"
#include "tui/layout/spots.h"

enum { FRAME_MS = 40, FRAMES_MAX = 160 };

struct token_end {
	enum anchor_kind kind;
	uint64_t id;
};

struct token {
	struct token_end from, to;
	char text[MOMENT_TEXT];
	int lane;    /* differs between tokens that are shown together */
	int percent; /* of its way; a lost message's way ends where it is lost */
	bool lost, minor, response;
};

/* The simulation runs until it has reached all three. */
struct frame_state {
	uint64_t events, records;
	int64_t ms;
};

struct frame {
	struct frame_state state;
	size_t first_token, ntokens;
};

struct frames {
	VEC(struct frame) list;
	VEC(struct token) tokens;
};

struct frames_source {
	const struct trace *trace;
	const struct moments *moments; /* with a lane for clients, and not summarised */
	uint64_t first_record;	       /* of the step */
	int64_t start_ms, end_ms;
};

/* Plans at most FRAMES_MAX frames; a busy step is played faster.  Free them with frames_free. */
void frames_plan(struct frames *f, const struct frames_source *source);
void frames_free(struct frames *f);

#endif
