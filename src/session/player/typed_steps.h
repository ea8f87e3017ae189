/* The steps of a lesson whose questions are typed.
 *
 * A "look" is a command such as `show`, `why` or `whatif`, which only displays the cluster.  A typed look
 * is usually no input.  It becomes one with --keep, or as the first command after a typed question.
 * Without --keep, a command that acts and follows it directly "displaces" it: the input stays, so that no
 * position moves, but scripts omit it.
 */
#ifndef SESSION_PLAYER_TYPED_STEPS_H
#define SESSION_PLAYER_TYPED_STEPS_H

#include "session/player/player.h"

/* Returns true for a look without --keep.  `help` and a line with --help are no looks. */
bool line_is_plain_look(const struct command_line *l);
/* Returns true if the line, typed at the current position, is such a look that becomes an input. */
bool player_look_becomes_step(const struct player *p, const struct command_line *l);
/* While this is on, only a look with --keep becomes an input, as in the journals of 1.0.24. */
void player_require_keep(struct player *p, bool on);
/* Returns the text of input i if a command that acts would displace it; else NULL.  The player owns it. */
const char *player_displaceable_look(const struct player *p, size_t i);
/* Returns true if the next input has displaced input i. */
bool player_is_displaced(const struct player *p, size_t i);

/* Returns the number of questions that were typed in the current branch. */
size_t player_typed_questions(const struct player *p);
/* Returns true if the current branch has a typed question, and the session began with no exercise. */
bool player_has_typed_question(const struct player *p);
/* Returns the first line that was typed before the first command of free play; the player owns it. */
struct bytes player_first_annotation(const struct player *p);

struct lost_question {
	const char *branch; /* that has it; NULL: no question is lost */
	struct bytes line;  /* with its `#?` */
};
/* If an ancestor of the current branch has more typed questions than that branch, returns one that the
 * branch lacks.  The result is valid until the player changes. */
struct lost_question player_lost_question(const struct player *p);

#endif
