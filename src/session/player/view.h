/* Read-only access to a player (player.h): its simulation, its position and its inputs.  The models,
 * diagrams and panes of the terminal UI include only this header, so they cannot move the player.
 *
 * Returned pointers belong to the player and are valid until it moves or runs a command.
 */
#ifndef SESSION_PLAYER_VIEW_H
#define SESSION_PLAYER_VIEW_H

#include "session/script/heading.h"
#include "shell/interpreter/shell.h"
#include "session/exercise/search.h"
#include "session/player/facts.h"
#include "session/player/recent.h"
#include "session/script/scope.h"

struct player;

struct player_position {
	size_t input;	/* inputs that have run completely */
	uint64_t event; /* events of the running input */
};

/* Returns -1 if a is earlier than b, 0 if they are equal, and 1 if a is later. */
int position_cmp(struct player_position a, struct player_position b);

/* The simulation's counters at the start of the current step (in free play: of the command).  The
 * screen marks what is newer. */
struct player_mark {
	uint64_t events;			/* w->events */
	uint64_t ntrace;			/* number of the next trace record */
	int64_t rev;				/* highest store revision of any member */
	uint64_t term, log, committed, applied; /* as the header showed them */
	unsigned leader;
	uint32_t commands; /* the number of commands that the shell had begun */
	int64_t ms;	   /* simulated time */
};

/* --- the simulation */

const struct shell *player_shell(const struct player *p);
const struct world *player_world(const struct player *p);
const struct trace *player_trace(const struct player *p);
/* Returns a summary of the recent trace, including earlier steps.  The call brings it up to
 * date. */
const struct recent *player_recent(struct player *p);
/* Returns true if the last `step` has finished a command, and no event is due.  Always false in a
 * script with questions, whose author has chosen what each step covers. */
bool player_has_finished_stepping(const struct player *p);
/* Returns the current step's mark; if player_has_finished_stepping, that of the whole command. */
struct player_mark player_mark(const struct player *p);
/* Returns the counters at the start of the step's newest command; player_mark if it has begun none. */
struct player_mark player_command_mark(const struct player *p);

/* --- position and steps */

struct player_position player_at(const struct player *p);
/* Returns the position after the last input of the current branch. */
struct player_position player_end(const struct player *p);
size_t player_step_number(const struct player *p); /* 0: before the first step */
size_t player_steps(const struct player *p);	   /* 0: free play */
/* Returns how many of those steps only main has, because a command after a step back began this branch. */
size_t player_missing_steps(const struct player *p);
enum { STEPS_TRACED_MAX = 256 };
/* The trace holds the records of the current step and of some before it: back to every 32nd step, or to
 * the command that this step continues, or to the start of the cluster.  Returns the first of these steps. */
size_t player_first_traced(const struct player *p);
/* Returns the number of the first trace record of step k. */
uint64_t player_step_record(const struct player *p, size_t k);
/* True for a script whose steps are marked by its author, such as a demo. */
bool player_is_lesson(const struct player *p);
/* Returns true if a step of the branch begins with a `#?` that has no text. */
bool player_has_bare_question(const struct player *p);
/* Returns the heading with which the branch begins, or one of HEADING_NONE.  It points into the player. */
struct heading player_heading(const struct player *p);
/* Whether the latest command is one that the user has added to a script without questions.  Such a
 * command stays in the script's branch and step. */
bool player_continues_script(const struct player *p);
/* The same for any script: in `repl`, commands also join one that has questions. */
bool player_is_after_addition(const struct player *p);
/* True between two events of a command, and before a further command of a lesson's step.  False while
 * the clock runs in real time. */
bool player_is_inside_step(const struct player *p);
/* True in a lesson if no command of the current step has begun.  The set-up does not count. */
bool player_step_has_run_nothing(const struct player *p);
/* True in a branch of free play that left a script. */
bool player_left_script(const struct player *p);
/* The same, but a run that `whatif` opened in free play does not count as a script. */
bool player_left_lesson(const struct player *p);
/* Returns the name of that script's branch; NULL unless player_left_lesson. */
const char *player_lesson_branch(const struct player *p);

/* See clock.h. */
enum clock_state { CLOCK_STOPPED, CLOCK_IN_LAST_STEP, CLOCK_OWN_STEP };
enum clock_state player_clock(const struct player *p);

/* --- the script's text; "" where there is none */

const char *player_title(const struct player *p); /* "Demo 1 Write path", "free play" */
const char *player_question(const struct player *p);
const char *player_narration(const struct player *p);
const char *player_answer(const struct player *p);
const char *player_next_question(const struct player *p);
const char *player_next_answer(const struct player *p);
/* Returns the message at the end of a script: "This is the end of branch b: `branch main` goes
 * back." */
const char *player_end_text(const struct player *p);

/* --- commands */

/* Returns the command that is running or ran last. */
const char *player_command_text(const struct player *p);
/* Returns that command without `as NAME`.  In an exercise, this and player_command_row describe the
 * command that runs for the typed one: an expanded line of a program, or a command of a
 * prediction. */
const char *player_command_alone(const struct player *p);
const struct command_row *player_command_row(const struct player *p); /* NULL: there is none */
/* Returns what that command has printed so far. */
struct bytes player_output(const struct player *p);
/* Returns the next command of the script; "" at the end. */
const char *player_next_text(const struct player *p);
/* Returns the commands of the next step, one per line, without the lines of a password. */
const char *player_next_commands(const struct player *p);
const char *player_next_command(const struct player *p); /* the last of them */

struct player_input {
	const char *text;	       /* NULL: narration, a question or an answer */
	const struct command_row *row; /* NULL: it is not a command */
	uint32_t command; /* once it has begun: the number of the first shell command from it on */
};

/* Returns input i of the current branch; i must be below player_end(p).input. */
struct player_input player_input_at(const struct player *p, size_t i);
/* Returns true if input i was typed, and false if it is a line of a script. */
bool player_input_is_typed(const struct player *p, size_t i);
/* Returns the facts of input i, whether or not it has run, or NULL if player_input_at has no text. */
const struct command_facts *player_input_facts(const struct player *p, size_t i);
/* Returns the number of inputs that have run or are running. */
size_t player_inputs_begun(const struct player *p);
/* Returns the first input of the current step. */
size_t player_step_input(const struct player *p);
/* Returns the first input of step 1; those before it are set-up. */
size_t player_first_step_input(const struct player *p);
/* Appends the inputs from number `first` on, with their output, as a script.  If a bare `#?` must precede
 * the narration that was typed before that input, repeats that narration and returns it; otherwise
 * returns an empty text.  A caller that has never used player_annotate can say so, which saves a
 * search of the earlier inputs. */
struct bytes player_write_from(const struct player *p, size_t first, bool may_be_annotated,
			       struct buf *out);

/* --- exercises */

/* Returns the exercise that is open, or whose counterexample is shown, or NULL if there is none. */
const struct exercise *player_exercise(const struct player *p);
/* Returns the attempt, whose `exercise` is NULL unless one is open. */
const struct attempt *player_attempt(const struct player *p);
/* Returns true if the attempt is solved, or the search of a submitted program has ended with a
 * pass. */
bool player_has_solved(const struct player *p);

/* The search for the program as it stands at this position, or whose counterexample is shown. */
struct player_submission {
	const struct search_result *result; /* NULL: there is none */
	bool is_running, is_counterexample;
};
struct player_submission player_submission(const struct player *p);

/* Returns the name of the branch with the submitted program, if the current branch is its
 * counterexample or has left that, and has no open attempt; otherwise NULL. */
const char *player_program_branch(const struct player *p);

struct player_hint {
	/* The hint that was asked for at this position, from 1; past the last one: the task; 0: none. */
	size_t shown;
	size_t seen; /* the number of hints that have been shown */
};
struct player_hint player_hint(const struct player *p);

#endif
