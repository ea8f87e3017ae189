/* What a session needs of a player to branch off, rebuild and print lessons. */
#ifndef SESSION_PLAYER_LESSONS_H
#define SESSION_PLAYER_LESSONS_H

#include "session/player/player.h"

#define STEPPING_OFF "stepping off"

/* If on, STEPPING_OFF precedes a typed command that leaves a lesson, or another command's middle, unless
 * the user has turned stepping on.  `stepping` itself then leaves a lesson too.  It is off by default. */
void player_reset_stepping(struct player *p, bool on);
/* Returns true if the command would inherit the `stepping on` of a lesson that has ended. */
bool player_has_leftover_stepping(const struct player *p, const struct command_line *l);

/* Returns true if the branch is the whole loaded script, and no command follows the position. */
bool player_has_ended_script(const struct player *p);

/* Returns true if only added commands, all undone, lie between the position and a script's unplayed
 * steps. */
bool player_has_undone_additions(const struct player *p);
/* If on, a command at such a position joins the script, and the undone ones move to a new branch.  By
 * default, the command begins a branch that lacks the unplayed steps. */
void player_keep_unplayed(struct player *p, bool on);
/* Returns that setting. */
bool player_keeps_unplayed(const struct player *p);

/* Call it before beginning a branch that must be a new one.  An empty current branch is then never
 * reused, so a return to it does not bring back what was undone. */
void player_keep_branch(struct player *p);
/* While this is on, that call has no effect, as in the journals of 1.0.21, which name the branches. */
void player_reuse_empty_branches(struct player *p, bool on);

/* Runs a command of a stored branch.  The first one begins the branch at the current position; no
 * other begins one.  A command that an exercise rejects is kept, and does not run.  Returns false,
 * with a message in err, for any other malformed command. */
bool player_replay_in_branch(struct player *p, const struct command_line *l, bool first,
			     struct buf *err);

/* Calls `read` while the player looks as if a command that rests had not begun: a typed one is not in
 * the branch.  `read` must not move or change the player. */
void player_without_resting(struct player *p, void (*read)(struct player *p));

/* By this title, a stored lesson is known to be free play. */
#define TITLE_OF_FREE_PLAY "free play"

/* Turns the script that has just been loaded into the free play from which it was written, without
 * running it: each command counts as typed, and the lines that chose the cluster are set-up.  Does
 * nothing unless the script consists of commands that free play records. */
void player_resume_free_play(struct player *p);
/* In free play, runs the set-up if the position is before its end. */
void player_pass_set_up(struct player *p);
/* Returns the number of inputs from the end of a lesson's set-up to the end of the current branch. */
size_t player_inputs_after_set_up(const struct player *p);
/* Returns the title of the loaded script, even in a branch that has left it; else player_title. */
const char *player_lesson_title(const struct player *p);

/* Returns whether the session began with an exercise that `new` has closed. */
bool player_has_left_exercise(const struct player *p);
/* If so, goes back to the position before that `new`.  The later commands stay in the history. */
void player_return_to_exercise(struct player *p);

/* annotate.c.  A place in a branch is given by `left`, the number of its inputs that follow. */

/* Returns true if a typed `#=` line would follow neither the question that is shown as the next, nor a
 * typed one. */
bool player_answers_past_question(const struct player *p);
/* Returns the number of inputs that a branch does not share with its parent. */
size_t player_own_inputs(const struct player *p, size_t branch);
/* Returns the lines of player_annotate that the branch owns at a place; the player keeps them.
 * `left` is less than player_own_inputs; in main it may equal that. */
struct bytes player_annotations(const struct player *p, size_t branch, size_t left);
/* Adds such lines to the current branch, at the nearest place that it owns.  Returns false, and adds
 * nothing, unless each is a `#`, `#?` or `#=` line with its newline. */
bool player_restore_annotations(struct player *p, size_t left, struct bytes lines);

/* Appends the arguments of a `say` or `ask` as one line of safe text (look.c). */
void player_put_said(struct buf *out, struct bytes command);
/* Returns a new player at the start of the script that `save` writes, with p's title and interrupt
 * flag.  Each `say` is narration in it.  Free it with player_free.  Returns NULL if the branch is empty. */
struct player *player_copy_script(const struct player *p);

#endif
