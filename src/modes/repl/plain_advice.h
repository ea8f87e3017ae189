/* What --plain says in place of the screen's key bar: the command with which a lesson continues.
 * Only a user at a terminal is advised; the functions append nothing for a pipe. */
#ifndef MODES_REPL_PLAIN_ADVICE_H
#define MODES_REPL_PLAIN_ADVICE_H

#include "tui/screen/plain_words.h"

/* Where the user is, as far as it decides the next command. */
enum lesson_place {
	PLACE_FREE_PLAY,
	PLACE_STEPS,	 /* of a script, before its end */
	PLACE_DEMO_END,	 /* in the main branch */
	PLACE_LEFT_DEMO, /* in free play that began in a demo */
	PLACE_QUESTION,	 /* of a prediction */
	PLACE_GOALS,	 /* of an exercise that is solved with commands */
	PLACE_FAILED,
	PLACE_PROGRAM,
	PLACE_COUNTEREXAMPLE,
	PLACE_LEFT_COUNTEREXAMPLE,
	PLACE_WRONG_PREDICTION, /* all questions are answered */
	PLACE_SOLVED
};

/* What the user has been told.  It starts zeroed, and owns nothing. */
struct advice {
	enum lesson_place place;
	unsigned loads;	 /* session_loads in that place */
	size_t branches; /* player_branches in that place */
	bool has_named_show;
};

/* Appends what the text of a lesson expects to be on the screen.  Call it before that text. */
void advice_introduce_lesson(struct advice *a, struct plain *t);
/* Appends the command that continues from here, if the user's place has changed or `repeats` is set. */
void advice_tell(struct advice *a, struct plain *t, bool repeats);

#endif
