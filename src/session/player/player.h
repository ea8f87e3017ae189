/* A script or a session that can be moved through: forward, back, and off into branches.
 *
 * What is to be done is a list of inputs (commands, narration, questions); a position is how many
 * of them have run, and how many events of the one that is under way.  Every position can be
 * reached again, bit for bit: the player keeps sparse checkpoints (copies that share what does not
 * change) and runs again from the nearest one.
 *
 * Steps: a step begins at a `#?` line; in a script without any each command is a
 * step, and so is each command that was typed.  What stands before the first step is set-up.  A
 * position lies in the step that has begun before it: after step 3 has run, and until step 4
 * begins, it lies in step 3.
 */
#ifndef SESSION_PLAYER_PLAYER_H
#define SESSION_PLAYER_PLAYER_H

#include <signal.h>

#include "session/player/view.h"

struct stage; /* session/script/stage.h */

struct player *player_new(const struct config *cfg);
/* Discards the history of a player that has loaded no script; its hooks stay. */
void player_reset(struct player *p);
/* A player whose past begins with a shell that has run already: shell and trace are the player's
 * from now on. */
struct player *player_adopt(const struct stage *d);
void player_free(struct player *p);
/* A player that has no past and may only be looked at, around a stage that stays the caller's (a
 * picture of a script that is run); free with player_release. */
struct player *player_around(const struct stage *d);
void player_release(struct player *p);

/* A script ready to be stepped through: a new world; lines before the first #? have run.  A line
 * that is wrong, wherever it stands, is told (NAME:LINE: ...), and nothing changes.  The scope's
 * text is copied.  A demo begins with the recorded line `informer /registry/pods/`, which
 * is in the script.  A script that begins with `exercise NAME` runs to its end, as free play. */
bool player_load(struct player *p, const struct scope *s, struct buf *err);
/* The same for a script that a loader has prepared (loader.h). */
void player_load_checked(struct player *p, const struct scope *s);

/* Runs a command at the present position, to its end (or first event with `stepping on`).  If
 * nothing that follows has run yet, it is inserted there, inside the present step, and the rest of
 * a script stays ahead.  If something has run, that future is kept in its branch, and a new one
 * ends behind the command.  In the middle of a command it is a new branch as well.  SHELL_MALFORMED
 * (also for a line that stage_runs rejects): err says why, and nothing has changed. */
enum shell_result player_run(struct player *p, const struct command_line *l, struct buf *err);
/* The same for a text that is not read yet. */
enum shell_result player_type(struct player *p, struct bytes text, struct buf *err);
/* The same for a step of time at the end of free play (player_on_step_of_time). */
enum shell_result player_pass_time(struct player *p, struct bytes text, struct buf *err);
/* The same for a line that a person types; output goes to out.  What changes nothing (show, why,
 * help, `set NAME`, a command that rejects its arguments) is printed and is no input:
 * position, steps, branch and future stay (but see typed_steps.h).  `new` where a script is shown begins a branch of free
 * play with a world of its own. */
enum shell_result player_line(struct player *p, const struct command_line *l, struct buf *out,
			      struct buf *err);
/* Runs a line of LAYER_SHELL to its end on a copy of the shell, as player_line would.  Returns the copy,
 * to free with shell_free; NULL if an exercise rejects the line. */
struct shell *player_rehearse(struct player *p, const struct command_line *l);
/* Returns the exit status of the last line given to player_line, even if it did not become an input.
 * player_set_line_status overrides it. */
int player_line_status(const struct player *p);
/* If that line failed without becoming an input, appends what `why` adds to its error. */
void player_explain_line(struct player *p, struct buf *out);
/* Keeps a `#`, `#?` or `#=` line, without its newline, for the scripts that are written.  It follows
 * the last input that has begun, in all branches that share it.  It is no input itself. */
void player_annotate(struct player *p, struct bytes line);
/* Deletes the last such line at the position, and appends it to `removed`.  Returns false if there is none. */
bool player_remove_annotation(struct player *p, struct buf *removed);
/* on: in a script with questions (a lesson) such a line begins a branch of free play. */
void player_keep_lessons(struct player *p, bool on);
/* From a branch of free play back to the script that it left, where it was left.  False: there is
 * none. */
bool player_back_to_script(struct player *p);
/* The same for what is there before the first step: it begins none. */
enum shell_result player_set_up(struct player *p, struct bytes text, struct buf *err);
/* A `#?` line of a script that is read line by line: begins a step. */
void player_ask(struct player *p, struct bytes text);

/* A command that runs while *flag is set is interrupted, as by Ctrl-C, and the flag cleared.  NULL:
 * none. */
void player_interrupt_on(struct player *p, volatile sig_atomic_t *flag);
/* Told when one is: the input that it was, and how many events of it had run; typed: it was typed
 * just now.  Handed over again, the same happens again. */
void player_on_interrupt(struct player *p,
			 void (*told)(void *arg, bool typed, struct player_position at), void *arg);
void player_interrupt_typed(struct player *p, uint64_t events); /* the command typed next */
bool player_interrupt_at(struct player *p, struct player_position at);
/* How many were: what runs several of them stops when there is one more. */
uint64_t player_interrupts(const struct player *p);

/* For a caller that has other things to do as well: a step or a typed command that has run for a
 * while stops between two events when rest() says so, and goes on with player_go_on.  Until then
 * the player stands inside a command; any other move is one from there. */
void player_rest_when(struct player *p, bool (*rest)(void *arg), void *arg);
bool player_is_resting(const struct player *p);
bool player_go_on(struct player *p); /* true: it rests again */
/* During a long step, jump or typed command the player calls show() every few milliseconds, between
 * two events, and `first` says that a way has begun.  It may look, but not move. */
void player_on_the_way(struct player *p, void (*show)(void *arg, bool first), void *arg);

/* A step at the end of free play is a command (`wait 100ms`) that nobody has typed: told before it
 * runs. */
void player_on_step_of_time(struct player *p, void (*told)(void *arg, struct bytes command),
			    void *arg);

/* Called before the player goes back or changes its branch.  How far it had run decides whether the
 * next command begins a branch. */
void player_on_leave(struct player *p, void (*leave)(void *arg), void *arg);

/* Moving; each returns false if there is nothing in that direction. */
bool player_step(struct player *p); /* to the end of the next step; free play: next instant */
/* If only text and empty lines remain of the current step, goes to its end, so that player_step runs
 * the next one.  Returns true if it has moved. */
bool player_skip_trailing_text(struct player *p);
bool player_step_event(struct player *p);
/* Enters the next command, unless one is running, and stops before its first event.  The command must
 * have run before.  An animation starts here. */
void player_begin_command(struct player *p);
bool player_step_command(struct player *p);
bool player_back(struct player *p); /* to the beginning of this step, or of the one before */
bool player_back_event(struct player *p);
bool player_back_command(struct player *p);
/* To the end of a step, or to its first, second ... event; step 0: the start, event UINT64_MAX: its
 * beginning. */
bool player_goto(struct player *p, size_t step, uint64_t event);
bool player_seek(struct player *p, struct player_position at);

/* How many calls of player_step_event lead from an earlier position to the present one. */
uint64_t player_events_since(const struct player *p, struct player_position from);

/* Sets the bytes that a branch's checkpoints may hold (default 24 MiB).  With fewer, a long jump runs
 * more inputs again. */
void player_limit_memory(struct player *p, size_t bytes);

/* The present stage; valid until the player moves. */
const struct stage *player_stage(const struct player *p);
/* Returns the etcd version of the clusters for which no command names one. */
unsigned player_default_version(const struct player *p);
/* The shell, for a host that feeds it directly.  Each move back replaces it. */
struct shell *player_mutable_shell(struct player *p);
void player_set_title(struct player *p, const char *title);

/* True while nothing but settings has run in the current cluster. */
bool player_is_fresh(const struct player *p);

/* Branches. */
const char *player_branch_name(const struct player *p); /* "main", "b", ... */
size_t player_branches(const struct player *p);
const char *player_branch_at(const struct player *p, size_t i); /* its name */
/* For a drawing of them: the branch that it left (SIZE_MAX: none) behind step `left`, its number of
 * steps, and the one in which somebody stands or stood last. */
struct branch_line {
	size_t parent, left, steps, at;
	size_t inputs_ahead; /* of that position, which is `event` events into the first of them */
	uint64_t event;
};
struct branch_line player_branch_line(const struct player *p, size_t i);
/* Where one stands in it, how long it is and where it left its parent, as `branch` prints it. */
void player_branch_describe(const struct player *p, size_t i, struct buf *out);
bool player_switch(struct player *p, const char *branch);
/* Begins a branch without commands at the position, which must be between two inputs. */
void player_begin_empty_branch(struct player *p);
/* Returns true if that has begun the current branch, which still has no input of its own. */
bool player_is_in_empty_branch(const struct player *p);
/* Returns true if the branch has a non-empty line of a loaded script from input `first` on. */
bool player_has_script_from(const struct player *p, size_t first);
/* After a move back, leaves the later commands to another branch, as a typed command would.  Does
 * nothing inside a command. */
void player_drop_later_commands(struct player *p);
/* If the next command is the one that left a script, returns to where it left.  Otherwise
 * returns false. */
bool player_undo_detour(struct player *p);
/* In an empty branch, switches to the same position in its parent. */
void player_leave_empty_branch(struct player *p);
/* Call it before a move forward.  At the end of an empty branch, it returns to the parent's commands. */
void player_prepare_forward(struct player *p);

/* Hooks and output format of every shell from now on. */
void player_set_hooks(struct player *p, struct shell_hooks hooks, const char *format);

/* The inputs of the present branch from the start to its end, as a script (for save and record).
 * Outputs need everything to have run: player_write_all goes ahead for that, and what it ran counts
 * as not run yet. */
void player_write(const struct player *p, struct buf *out, bool with_output);
/* Returns the number of inputs in that script.  It lacks the steps of a whatif run that have not run,
 * once a typed command has changed the run. */
size_t player_written_inputs(const struct player *p);
/* Counts the changes that altered lines of that script, instead of appending to it. */
uint64_t player_rewrites(const struct player *p);
/* The same of branch i alone, without outputs: the inputs since it left its parent.  Returns how
 * many inputs the parent has behind that place.  A branch in a counterexample is written whole, after
 * `new`, so that it can follow the program's end; the result is then 0. */
size_t player_write_own(const struct player *p, size_t i, struct buf *out);
void player_write_all(struct player *p, struct buf *out);
/* The number of commands of the present branch, without those of player_set_up. */
size_t player_commands(const struct player *p);
/* How many commands of branch i a person typed since it left its parent: nobody else can bring them
 * back. */
size_t player_branch_typed(const struct player *p, size_t i);
/* The same of all branches. */
size_t player_typed(const struct player *p);
/* Returns whether player_typed is above 0, usually in constant time. */
bool player_has_typed(const struct player *p);
/* Returns true if player_annotate has added a line to branch i since it left its parent. */
bool player_branch_is_annotated(const struct player *p, size_t i);
/* The typed commands of the present branch, including those that it shares with its parent. */
size_t player_typed_with_shared(const struct player *p);
/* Returns the number of later steps of the loaded script that the present branch lacks.  Unlike
 * player_missing_steps, it also counts them in free play that has left a lesson. */
size_t player_omitted_steps(const struct player *p);
/* Returns the number of typed or played commands after the position.  Steps of time do not count. */
size_t player_undone_commands(const struct player *p);
/* Returns true if a typed command precedes the position.  Undone ones do not count. */
bool player_is_after_typed(const struct player *p);
/* Returns true if branch i has a typed command or narration that it does not share with the present one. */
bool player_lacks_typed_of(const struct player *p, size_t i);

#endif
