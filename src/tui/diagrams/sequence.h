/* The sequence diagram.  A line hangs from the clients and from each member, and time runs down.
 *
 *      clients     ▲S1 LEADER        ○S2 follower      ○S3 follower
 *         ├───── put ──────►║ append 2, fsync │                 │
 *         │                 ║──── MsgApp 2 ──►┼────────────────►│ append 2, fsync
 *         │        commit 2 ║◄──── ack 2 ─────┤ append 2, fsync │
 *
 * Moments (moments.h) are placed in the order in which they happened.  Each takes the first row that
 * is not above its cause and has room for it, so independent things share a row.
 */
#ifndef TUI_DIAGRAMS_SEQUENCE_H
#define TUI_DIAGRAMS_SEQUENCE_H

#include "tui/diagrams/moments.h"
#include "tui/layout/scene.h"

/* How far along its way a message is drawn while the simulation stands still. */
enum { RESTING_PERCENT = 35 };

/* A moment in its place. */
struct sequence_item {
	size_t moment;
	int row;
	int x;		/* of a word */
	bool joined;	/* a word that continues the one before it, without repeating its index */
	bool has_label; /* a broadcast has one label for each direction */
};

struct sequence_row {
	int64_t ms;
	size_t step;
	uint64_t record;  /* of its first item */
	unsigned gaps;	  /* bit i: the space to the right of line i is taken */
	int rank;	  /* rows of a low rank are the first to be left out */
	bool begins_step; /* it is only a heading */
	bool is_current, has_loss;
	int y; /* among the rows that are shown; -1: it is left out */
};

struct sequence {
	struct moments m;
	uint64_t step_record; /* where the step that it is about begins */
	size_t first;	      /* earlier moments are not placed */
	unsigned members;
	int columns, left, pitch; /* left: the column of the clients' line */
	VEC(struct sequence_item) items;
	VEC(struct sequence_row) rows;
	bool is_all_minor; /* the current step has no other moments */
	int shown;	   /* rows with a y */
	int hidden;	   /* rows of the current step without one */
};

/* Is there room for so many members' lines? */
bool sequence_fits(unsigned members, int columns);
/* The diagram of the scene's step (timeline_span) in `rows` rows, not counting the members' names.  Spare rows show
 * earlier steps, and surplus ones are left out by rank (sequence_rank.h).  Free it with sequence_free. */
void sequence_of_step(struct sequence *q, const struct scene *s, int columns, int rows);
/* The diagram of all that the trace holds, with a heading for each step. */
void sequence_of_trace(struct sequence *q, const struct scene *s, int columns);
void sequence_free(struct sequence *q);

/* The column of a line: 0 is the clients', 1 is S1's. */
static inline int sequence_x(const struct sequence *q, unsigned lane)
{
	return q->left + (int)lane * q->pitch;
}

/* Appends the text of a word as it is drawn. */
void sequence_put_word(struct buf *out, const struct sequence *q, const struct sequence_item *item);
/* Draws the names of the lines in row y, for a diagram that spans changes of role. */
void draw_sequence_names(const struct scene *s, struct canvas *c, int y, const struct sequence *q);
/* Draws the rows from y = `top` on in r.  What has not happened at the scene's position is left out,
 * except for the tokens of its animation.  dims: earlier steps are dim. */
void sequence_draw(const struct sequence *q, const struct scene *s, struct canvas *c, struct rect r,
		   int top, bool dims);

#endif
