/* Runs commands in a shell and evaluates an exercise's checks on what has happened.
 *
 * No history is stored.  A condition is marked when a matching response or trace line appears, and a
 * `then` condition can be marked only after the one before it.  A judge is a plain value: a copy
 * that is made together with the shell's copy continues from the same point.
 */
#ifndef SESSION_ATTEMPT_JUDGE_H
#define SESSION_ATTEMPT_JUDGE_H

#include "session/attempt/exercise.h"
#include "shell/interpreter/shell.h"

/* What has become of a command. */
struct outcome {
	uint32_t command; /* its number in the shell */
	bool ended, failed;
	const struct response *response; /* NULL: there is none */
	struct bytes output;
	int64_t watched_after; /* the revision at which a watch without --rev was created; else 0 */
};

struct judge {
	const struct exercise *exercise;
	uint64_t marked[CONDITIONS_MAX / 64];
	uint64_t next_record;		  /* the number of the next trace record to read */
	uint64_t events;		  /* the events since the set-up; long output counts too */
	struct bytes answer;		  /* for $ANSWER */
	const struct variable *variables; /* the set-up's variables, and $TURNS */
	int64_t revision; /* the revision up to which the `never` checks have been evaluated */
	bool disturbed;	  /* see CONDITION_UNDISTURBED */
	struct outcome request; /* the outcome of the latest etcdctl command */
	/* The number of events that probes have run; the caller may reset it. */
	uint64_t probe_events;
	bool probe_too_long; /* a probe has exceeded RUN_EVENTS_MAX */
};

/* Returns a judge of everything that happens in the shell from now on. */
struct judge judge_new(const struct exercise *e, size_t set_up, const struct shell *sh);

/* Begins a command of LAYER_SHELL.  With `may_reject`, returns false if the command rejects its
 * arguments. */
bool judge_begin(struct judge *j, struct shell *sh, const struct command_line *l, bool may_reject);
/* Runs one event of the command.  Past RUN_EVENTS_MAX, the command is interrupted. */
void judge_step(struct judge *j, struct shell *sh);
/* Runs a valid command to its end. */
void judge_run(struct judge *j, struct shell *sh, struct bytes command);

/* Returns true if a check holds now.  A `never` whose conditions only read keys also holds if it
 * has become true at any revision after j->revision.  Probes run in copies of the shell. */
bool judge_holds(struct judge *j, struct shell *sh, const struct exercise_check *check);
/* Returns true if a check holds once the events that are due at this instant have run.  They run in
 * a copy of the shell. */
bool judge_will_hold(struct judge *j, struct shell *sh, const struct exercise_check *check);
/* Returns the first of n checks that holds, or NULL if none does. */
const struct exercise_check *judge_first(struct judge *j, struct shell *sh,
					 const struct exercise_check *checks, size_t n);
/* Returns true if condition i holds now, ignoring its `not`.  Appends a probe's output to `output`,
 * which may be NULL. */
bool judge_matches(struct judge *j, struct shell *sh, size_t i, struct buf *output);
/* Appends a pattern or a command with the variables of the set-up expanded. */
void judge_put_expanded(struct buf *out, const struct judge *j, struct bytes text);
struct program_memory;
/* Sets the variables that the latest etcdctl command defines, unless it has failed. */
void judge_set_variables(const struct judge *j, struct program_memory *m, struct heap *heap);
/* Advances j->revision to the cluster's newest revision. */
void judge_accept_revisions(struct judge *j, const struct shell *sh);
/* Returns a mask in which bit i is set if goal i holds. */
uint32_t judge_goals(struct judge *j, struct shell *sh);
/* Returns the first goal whose bit is clear in `met`, or NULL if all are met. */
const struct exercise_check *first_unmet_goal(const struct exercise *e, uint32_t met);

#endif
