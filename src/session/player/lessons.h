/* What a session needs of a player to branch off, rebuild and print lessons. */
#ifndef SESSION_PLAYER_LESSONS_H
#define SESSION_PLAYER_LESSONS_H

#include "session/player/player.h"

/* When a typed command is preceded by `stepping off`, because the user did not turn stepping on. */
enum stepping_reset {
	RESET_NEVER,	    /* the default */
	RESET_AFTER_LESSON, /* if the command leaves a lesson that turned it on */
	RESET_ALWAYS	    /* also if it only holds a command that was left in its middle */
};
/* Sets that policy for later commands.  It does not turn stepping off itself. */
void player_reset_stepping(struct player *p, enum stepping_reset when);

/* Runs a command of a stored branch.  The first one begins the branch at the current position; no
 * other begins one.  Returns false, with a message in err, for a malformed command. */
bool player_replay_in_branch(struct player *p, const struct command_line *l, bool first,
			     struct buf *err);

/* Returns a new player at the start of the current branch's script, with p's title and interrupt
 * flag.  Free it with player_free.  Returns NULL if the branch is empty. */
struct player *player_copy_script(const struct player *p);

#endif
