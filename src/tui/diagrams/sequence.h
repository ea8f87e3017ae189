/* The sequence diagram.  A line hangs from the clients and from each member, and time runs down.
 *
 *      clients     ▲S1 LEADER        ○S2 follower      ○S3 follower
 *         ├───── put ──────►║ append 2, fsync │                 │
 *         │                 ║──── MsgApp 2 ──►┼────────────────►│ append 2, fsync
 *         │        commit 2 ║◄──── ack 2 ─────┤ append 2, fsync │
 *
 * The moments (moments.h) get their rows from sequence_place.h.  At every size:
 *
 * - On a member's line, arrivals, words and replies have the order of the trace.
 * - A message starts above the row in which its sender crashes, pauses or changes its role.
 * - A commit, an election, a ReadIndex response or a reply is drawn with what it needed.
 *
 * Where one of the last two is impossible, an ellipsis stands next to the line (sequence_causes.h).
 */
#ifndef TUI_DIAGRAMS_SEQUENCE_H
#define TUI_DIAGRAMS_SEQUENCE_H

#include "tui/diagrams/moments.h"
#include "tui/layout/scene.h"

/* The progress of a message in flight while the simulation stands still.  Its head is then in the gap
 * before its receiver. */
enum { RESTING_PERCENT = 35 };

/* A message may be drawn in two rows if its sender's line changes while it travels. */
enum arrow_part : uint8_t { ARROW_WHOLE, ARROW_START, ARROW_END };

/* The position of one moment in the diagram. */
struct sequence_item {
	size_t moment;	/* an index into the sequence's m.list */
	int row;	/* an index into the sequence's rows */
	int x;		/* the screen column of a MOMENT_WORD */
	bool joined;	/* a word that continues the one before it, without repeating its index */
	bool has_label; /* a broadcast has one label for each direction */
	bool is_marked; /* an ellipsis stands between it and the line of its member or sender */
	enum arrow_part part;
};

struct sequence_row {
	int64_t ms;
	size_t step;
	uint64_t record;  /* the trace record of its first item */
	unsigned gaps;	  /* bit i: the space to the right of line i is taken */
	unsigned marks;	  /* bit i: a word on line i is marked */
	int rank;	  /* rows of a low rank are the first to be left out */
	bool begins_step; /* it is only a heading */
	bool is_current, has_loss;
	int y; /* among the rows that are shown; -1: it is left out */
};

enum { CLIENT_LINES_MAX = 4 };

struct client_line {
	char *name;	     /* a copy, because an animation's sequence can outlive the world */
	enum lifeline first; /* its look before the first moment */
};

struct sequence {
	struct moments m;
	uint64_t step_record; /* the first trace record of the current step */
	size_t first;	      /* the index of the first moment that may be placed */
	unsigned members;
	/* The diagram's width, the columns of the first and the last client's line, and the columns
	 * from one lane to the next. */
	int columns, margin, left, pitch;
	struct client_line clients[1 + CLIENT_LINES_MAX]; /* from 1 on, sorted by name */
	unsigned nclients;
	int client_pitch;
	VEC(struct sequence_item) items;
	VEC(struct sequence_row) rows;
	bool is_stepping;  /* messages in flight count as part of the current step */
	bool is_all_minor; /* the current step has only minor moments */
	int shown;	   /* the number of rows that are shown */
	bool omits_rows;   /* of the current step */
};

/* Returns true if a diagram of that many members fits in that width. */
bool sequence_fits(unsigned members, int columns);
/* Builds in q the diagram of the scene's step (timeline_span) for `rows` rows, not counting the
 * members' names.  Spare rows show earlier steps, and surplus ones are left out by rank
 * (sequence_rank.h).  Free it with sequence_free. */
void sequence_of_step(struct sequence *q, const struct scene *s, int columns, int rows);
/* Builds in q the diagram of the trace's recent records, with a heading for each step and no row
 * left out.  Free it with sequence_free. */
void sequence_of_trace(struct sequence *q, const struct scene *s, int columns);
void sequence_free(struct sequence *q);

/* Returns the screen column of a lane's line.  Lane 0 is the clients', and lane 1 is S1's. */
static inline int sequence_x(const struct sequence *q, unsigned lane)
{
	return q->left + (int)lane * q->pitch;
}

/* Returns the screen column of a client's line.  Line 0 is the shared one. */
static inline int sequence_client_x(const struct sequence *q, unsigned line)
{
	return q->margin + (int)line * q->client_pitch;
}

static inline const struct moment *sequence_moment(const struct sequence *q,
						   const struct sequence_item *item)
{
	return &q->m.list.v[item->moment];
}

/* Appends the text of a MOMENT_WORD as it is drawn: "fsync 2", or ", fsync" if it is joined. */
void sequence_put_word(struct buf *out, const struct sequence *q, const struct sequence_item *item);
/* Returns the static name that lane 0 has with Kubernetes, shorter than `columns` if possible. */
const char *sequence_api_server_name(const struct scene *s, int columns);
/* Draws the names of the clients' lines in row y.  Returns false, and draws nothing, if all clients
 * share one line. */
bool draw_client_names(struct canvas *c, int y, const struct sequence *q, enum style style);
/* Draws the names of the lines in row y, for a diagram that spans changes of role. */
void draw_sequence_names(const struct scene *s, struct canvas *c, int y, const struct sequence *q);
/* Draws the diagram in r, scrolled down by `top` rows.  An animation leaves out what has not
 * happened yet, except for its tokens.  If `dims` is set, earlier steps are dimmed. */
void sequence_draw(const struct sequence *q, const struct scene *s, struct canvas *c, struct rect r,
		   int top, bool dims);

#endif
