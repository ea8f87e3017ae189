/* The record of one schedule, and the script that replays it.  In an exercise of the kind `safe`,
 * the student's program must withstand a second client, the rival.  A rival line is one `#! rival`
 * line of the exercise, whose commands run without interruption.  A schedule is one order of the
 * program's requests, the rival lines and any faults. */
#ifndef SESSION_EXERCISE_SCHEDULE_H
#define SESSION_EXERCISE_SCHEDULE_H

#include "commands/whatif/injection.h"
#include "session/attempt/judge.h"

#define RIVAL_PREFIX "as B "

enum move_kind {
	MOVE_REQUEST,
	MOVE_RIVAL,	 /* the first command of a rival line */
	MOVE_RIVAL_MORE, /* a further one */
	MOVE_ERROR,	 /* the program starts again after its request has failed */
	MOVE_RETRY,
	MOVE_STOP,
	/* Faults that outlast a request.  The command causes them; fault.member is the follower. */
	MOVE_DELAY,  /* the next request is held between the follower and the leader */
	MOVE_ARRIVE, /* it reaches the leader */
	MOVE_LAG,    /* the follower gets no more entries, and serves the serializable reads */
	MOVE_DEAFEN  /* like MOVE_LAG, but it still forwards the next request to the leader */
};

/* Moves form an immutable list in the world's heap, newest first. */
struct move {
	enum move_kind kind;
	size_t line;	      /* the program's line, from 1 */
	struct bytes command; /* the command with its variables expanded */
	struct injected_fault fault;
	struct bytes output; /* a request's output */
	const struct move *previous;
};

enum row_actor { ROW_PROGRAM, ROW_RIVAL, ROW_FAULT };

/* A move as a row of a table. */
struct schedule_row {
	enum row_actor actor;
	size_t step; /* the step in the replay script, from 1 */
	size_t line; /* the program's line, from 1; 0: none */
	bool failed;
	struct buf text, reply; /* one line each, and safe to show */
};

typedef VEC(struct schedule_row) schedule_rows;

/* Replaces the rows by those of the moves up to `last`; with NULL, frees them. */
void schedule_set_rows(schedule_rows *rows, const struct move *last);

/* Appends a script with the set-up, a step for each request or rival line, and a last step that
 * runs the probes of the violated check, which may be NULL.  `conclusion` is that step's narration.
 * `set_up` is a range of j->exercise->commands. */
void schedule_put_script(struct buf *out, const struct judge *j, struct index_range set_up,
			 const struct move *last, const struct exercise_check *violated,
			 const char *conclusion);

#endif
