/* What a player does for exercises: it tests programs, opens counterexamples and gives hints. */
#ifndef SESSION_PLAYER_EXERCISES_H
#define SESSION_PLAYER_EXERCISES_H

#include "session/exercise/catalog.h"
#include "session/player/player.h"

/* Sets where `exercise NAME` looks.  Call it before the first input; the catalog must outlive p. */
void player_set_catalog(struct player *p, struct catalog *c);

/* Returns the exercise that the session's first command opens, or NULL if that is another
 * command. */
const struct exercise *player_first_exercise(const struct player *p);
/* Returns true if there is such an exercise, and the present branch or one that leads to it has a
 * further command, undone or not.  Settings do not count, and the commands of the loaded script count
 * only with `counts_loaded`. */
bool player_has_attempt(const struct player *p, bool counts_loaded);
/* Returns the number of the first branch's inputs that follow the loaded file; SIZE_MAX if that has
 * at most one line, such as `exercise NAME`. */
size_t player_inputs_after_loaded(const struct player *p);
/* Makes the first branch's last n inputs, or all if it has fewer, count as an attempt. */
void player_mark_restored(struct player *p, size_t n);

/* Searches the schedules of the program that has been typed; player_submission has the result.  A
 * counterexample becomes a branch, which a player that keeps lessons also switches to.  The search
 * shows its progress and may rest like a long command.  Returns false if Ctrl-C has stopped it. */
bool player_submit(struct player *p);
/* Switches from a counterexample back to the program's branch.  Returns false if none is shown. */
bool player_leave_counterexample(struct player *p);
/* Returns true if branch i is a counterexample, or has left one. */
bool player_is_in_counterexample(const struct player *p, size_t i);
/* Returns true if a command was typed in branch i, after it left its parent. */
bool player_has_typed_in(const struct player *p, size_t i);

/* Moves to the next hint; the task follows the last one.  player_hint returns it. */
void player_next_hint(struct player *p);

/* Appends the inputs before the present position as a script. */
void player_write_so_far(const struct player *p, struct buf *out, bool with_output);
/* Appends the lines of the loaded script, without anything that was typed, and returns their
 * number. */
size_t player_write_loaded(const struct player *p, struct buf *out);

#endif
