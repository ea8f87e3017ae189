/* Reads a timeline from the drawn cells.  It learns the trace record of a label as a click on it would. */
#ifndef TESTS_UI_DRAWN_TIMELINE_H
#define TESTS_UI_DRAWN_TIMELINE_H

#include "support.h"
#include "tui/diagrams/moments.h"

enum sight_kind : uint8_t { SIGHT_WORD, SIGHT_ARRIVAL, SIGHT_REPLY, SIGHT_SEND };
enum drawn_line : uint8_t { LINE_PLAIN, LINE_LEADER, LINE_STOPPED };

/* Something that is drawn on a member's line. */
struct sight {
	enum sight_kind kind;
	unsigned member;
	uint64_t record;
	int y;
	enum drawn_line line; /* in that row */
	bool is_marked;	      /* an ellipsis stands between it and the line */
};

struct timeline {
	struct rig *rig;
	const struct trace *trace;
	uint64_t step_record; /* the first of the step that it is about */
	struct spots spots;
	unsigned members;
	int line_x[LANES_MAX];
	VEC(struct sight) sights;
};

/* Draws the screen on the rig's canvas, and reads the timeline of MEMBERS, which may have no sights. */
struct timeline timeline_of_screen(struct rig *r, int columns, int rows);
/* The same for the whole diagram of the key t. */
struct timeline timeline_of_trace(struct rig *r, int columns);
/* Reads the sights again, after the cells and spots have been changed. */
void timeline_read(struct timeline *t);
void timeline_free(struct timeline *t);

#endif
