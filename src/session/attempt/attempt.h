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
	ATTEMPT_OVER_LIMIT, /* it has exceeded RUN_EVENTS_MAX or ATTEMPT_COMMANDS_MAX */
};

struct attempt {
	const struct exercise *exercise; /* NULL: none is open */
	unsigned etcd_version;		 /* unless the set-up names one */
	struct judge judge;
	enum attempt_state state;
	uint32_t goals_met;		      /* bit i is set if goal i is met */
	const struct exercise_check *message; /* the `never` or the tip that holds; NULL: none */
	/* The commands that count towards par; in a prediction, the answers given. */
	size_t commands;
	size_t judged;	 /* all commands that have run, and the checks within each `step N` */
	bool is_running; /* the typed command has begun, and has not ended or paused */
	/* The shell's number of the latest command that was not a `step`. */
	uint32_t latest_command;
	bool is_unjudged; /* stepping has paused that command, or the events that it made due */

	/* The state of a prediction. */
	struct index_range pending; /* commands of the answered task that have not begun */
	struct output echo;	    /* the commands that have begun, with their output */

	/* Of a safe exercise: the program, and its first run while it is typed. */
	struct bytes lines[PROGRAM_LINES_MAX], outputs[PROGRAM_LINES_MAX];
	size_t nlines;
	size_t edits;	     /* the number of edit, insert and remove commands so far */
	size_t changed_line; /* the line typed or edited last, from 1; 0: one was removed */
	struct program_memory memory;
	enum program_effect effect; /* the effect of the last line */

	/* The command that runs for the typed one, without `as NAME`; NULL unless they differ. */
	const struct command_row *row;
	const char *command;
};

/* Returns a new attempt in a shell that has run the set-up with this index. */
struct attempt attempt_new(const struct exercise *e, size_t set_up, struct shell *sh);

/* Returns true if the attempt accepts a line.  If not, err says what it expects. */
bool attempt_accepts(const struct attempt *a, const struct shell *sh, const struct command_line *l,
		     struct buf *err);
/* Begins an accepted line of LAYER_SHELL, or one without a command.  With `may_reject`, returns
 * false if the command rejects its arguments, and the attempt is unchanged. */
bool attempt_begin(struct attempt *a, struct shell *sh, const struct command_line *l,
		   bool may_reject);
/* Runs one event of the command, and checks the goals when it ends.  Call it while shell_busy. */
void attempt_step(struct attempt *a, struct shell *sh);
/* Checks the goals now if stepping has left a command unfinished.  Steps only continue a command, so
 * they add no checks; any other command cuts it short, and calls this first. */
void attempt_judge_unfinished(struct attempt *a, struct shell *sh);

/* Appends a safe exercise's program as a script. */
void attempt_put_script(struct buf *out, const struct attempt *a);

/* Returns true if typed lines become lines of a safe exercise's program. */
bool attempt_takes_program(const struct attempt *a);
/* Returns true if a prediction has a question that is not answered yet. */
bool attempt_awaits_answer(const struct attempt *a);
/* Returns true if `wait`, `step` and `stepping` may be typed. */
bool attempt_lets_time_pass(const struct attempt *a);
/* Returns true if a condition examines this command's response, so that it counts although it
 * changes nothing. */
bool attempt_observes(const struct attempt *a, const struct command_row *row);

#endif
