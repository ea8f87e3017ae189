/* A student's attempt at an exercise: checks each command before it runs, and the goals after it.
 *
 * An attempt is a plain value whose pointers lead into the exercise and the world's heap.  It is part
 * of the stage, so stepping back also takes back goals and failures.
 */
#ifndef SESSION_ATTEMPT_ATTEMPT_H
#define SESSION_ATTEMPT_ATTEMPT_H

#include "session/attempt/judge.h"
#include "session/attempt/program.h"

enum attempt_state {
	ATTEMPT_OPEN,
	ATTEMPT_SOLVED,	    /* a safe program never is: the search decides */
	ATTEMPT_FAILED,	    /* a `never` has held, or a prediction is over and has a wrong answer */
	ATTEMPT_OVER_LIMIT, /* of events */
};

struct attempt {
	const struct exercise *exercise; /* NULL: none is open */
	struct judge judge;
	enum attempt_state state;
	uint32_t goals_met;		      /* as bits */
	const struct exercise_check *message; /* the `never` or the tip that holds; NULL: none */
	size_t commands;		      /* as par counts them; of a prediction: its answers */
	bool is_running;		      /* a command has begun, and is yet to be judged */

	/* Of a prediction. */
	struct index_range pending; /* commands of the answered task that have not begun */
	struct output echo;	    /* those that have, with their output */

	/* Of a safe exercise: the program, and its first run while it is typed. */
	struct bytes lines[PROGRAM_LINES_MAX], outputs[PROGRAM_LINES_MAX];
	size_t nlines;
	size_t edits;	     /* see edit.c */
	size_t changed_line; /* that was typed or edited last, from 1; 0: one was removed */
	struct program_memory memory;
	enum program_effect effect; /* of the last line */

	/* The command that runs for the typed one, without `as NAME`; NULL unless they differ. */
	const struct command_row *row;
	const char *command;
};

/* Begins an attempt in a shell that has run that set-up. */
struct attempt attempt_new(const struct exercise *e, size_t set_up, struct shell *sh);

/* Whether the attempt accepts a line.  If not, err says what it expects. */
bool attempt_accepts(const struct attempt *a, struct world *w, const struct command_line *l,
		     struct buf *err);
/* Begins an accepted line of LAYER_SHELL, or one without a row.  With may_reject, returns false like
 * shell_try, and the attempt is unchanged. */
bool attempt_begin(struct attempt *a, struct shell *sh, const struct command_line *l,
		   bool may_reject);
/* Runs one event of it, while shell_busy. */
void attempt_step(struct attempt *a, struct shell *sh);

/* Appends a safe exercise's program as a script. */
void attempt_put_script(struct buf *out, const struct attempt *a);

/* Whether typed lines are lines of a program, which program_read reads instead of pasted_read. */
bool attempt_takes_program(const struct attempt *a);
/* Whether a prediction has a question that is not answered yet. */
bool attempt_awaits_answer(const struct attempt *a);
/* Whether `wait`, `step` and `stepping` may be typed. */
bool attempt_lets_time_pass(const struct attempt *a);
/* Whether a condition looks for this command's response, so that it counts although it only looks. */
bool attempt_observes(const struct attempt *a, const struct command_row *row);

#endif
