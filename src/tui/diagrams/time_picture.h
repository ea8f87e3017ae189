/* The time picture: members are lines, time runs to the right, messages are lines between them.
 *
 *   ▲S1 LEADER   ═fsync 2═╤════╤════════▲═apply 2
 *                         │(2) │        │ack 2
 *   ○S2 follower ─────────▼────┼fsync 2─┴────────
 *                              │(2)
 *   ○S3 follower ──────────────▼─fsync 2─────────
 *
 * The place of everything is chosen from left to right in the order in which it happened, and never
 * again: what stands, stays.  When the width is used up a page turns (time_page).
 */
#ifndef PICTURES_TIME_PICTURE_H
#define PICTURES_TIME_PICTURE_H

#include "tui/diagrams/moments.h"
#include "tui/layout/scene.h"
#include "tui/model/lease_life.h"

/* One thing in its place; columns count from the left edge of the picture. */
struct time_sign {
	size_t moment; /* NO_MOMENT: the clock has moved, to ms */
	int64_t ms;
	int x;
	int turn;    /* message: the column at which it arrives later than it could; 0: straight */
	bool broken; /* another late one is in the way: its line is written in two pieces */
	bool named_again; /* where it arrives, since its line is broken or long */
	uint8_t fate;	  /* enum fate */
};

enum fate { FATE_ARRIVED, FATE_FLYING, FATE_LOST };

/* Where a step begins on the axis. */
struct time_tick {
	int x;
	size_t step;
};

enum {
	TICKS_MAX = 64,
	TIME_LOOK_BACK = 4096 /* records: more than the widest page holds */
};

struct time_page {
	VEC(struct time_sign) signs;
	struct time_tick tick[TICKS_MAX];
	int nticks;
	int width; /* columns used */
};

struct time_shape {
	unsigned members;
	bool clients; /* a line for the clients on top */
	bool tight;   /* no rows between the lines */
	bool dims;    /* earlier steps are dim */
	bool past;    /* nobody stands in it: no step is the present one */
	int columns;
};

/* Rows that a picture takes, and the row of a lane. */
int time_rows(const struct time_shape *s);
int time_lane_row(const struct time_shape *s, unsigned lane);
/* Places the moments first .. limit - 1. */
void time_place(struct time_page *p, const struct time_shape *s, const struct moments *m,
		size_t first, size_t limit);
/* The moment with which the page of the newest one begins.  A step that is wider than the picture
 * loses what matters least (it becomes `covered`), then its beginning. */
size_t time_page_start(const struct time_shape *s, struct moments *m);
/* In the narrow timeline beside the logs, shortens the newest request so that its
 * beginning stays on the page.  Returns the page's new start; if the request cannot fit, `start`,
 * with nothing changed. */
size_t time_page_keep_request(const struct time_shape *s, struct moments *m, size_t start);
/* The moment with which the page before the one at `start` begins. */
size_t time_page_before(const struct time_shape *s, const struct moments *m, size_t start);
void time_page_free(struct time_page *p);

/* What has happened lately, of at most so many records; free with moments_free. */
void time_read(const struct scene *s, int columns, bool clients, uint64_t most, struct moments *m);
/* The line of a member before the moment `start`. */
enum lifeline time_line_at(const struct moments *m, size_t start, unsigned member);
/* Draws one page, of the moments start .. limit - 1. */
void time_draw_page(const struct scene *s, struct canvas *c, struct rect r,
		    const struct time_shape *shape, const struct moments *m, size_t start,
		    size_t limit, int axis);

/* The moments of the MEMBERS pane, and the one with which its page begins. */
struct time_view {
	struct moments m;
	size_t start;
};

/* The end of the moments that have happened: an animation draws its last page all along. */
size_t time_view_limit(const struct time_view *view, const struct trace *t);

#endif
