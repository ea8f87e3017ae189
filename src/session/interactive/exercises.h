/* The exercises of a session: which there are, and which the user has solved. */
#ifndef SESSION_INTERACTIVE_EXERCISES_H
#define SESSION_INTERACTIVE_EXERCISES_H

#include "session/interactive/session.h"

/* The exercises that these functions return belong to the session. */

/* Returns the exercise at index i, or NULL after the last.  The built-in ones come first, in the
 * order of their numbers. */
const struct exercise *session_exercise(struct session *s, size_t i);
/* Returns the exercise with this name or number ("14" or "e14"), or NULL if there is none. */
const struct exercise *session_exercise_named(struct session *s, const char *which);
/* Returns true if the user has a kept solution that passes the exercise.  The program of a safe
 * exercise passes here if its lines are allowed: the search for a counterexample is not
 * repeated. */
bool exercise_is_solved(const struct exercise *e);

/* Returns true if the open attempt is solved, but `save --solutions` has no solution of its exercise. */
bool session_lacks_solution(const struct session *s);
/* Notes whether the attempt is solved, and writes no solution. */
void session_note_solved(struct session *s);
/* Writes the solution if the attempt has just been solved, unless a shorter one is there.  Keeps an
 * unfinished program (unfinished.h).  A failure becomes a warning of the session. */
void session_keep_solution(struct session *s);
/* Writes the solution of a solved attempt that has just been opened, if none is stored.  With
 * `replaces_failing` it also replaces one that fails the exercise, but never one that passes.  The
 * result becomes a warning of the session. */
void session_keep_opened_solution(struct session *s, bool replaces_failing);

enum restore_result {
	RESTORE_KEPT,
	RESTORE_UNNEEDED, /* the user's solution is at least as short */
	RESTORE_FAILS	  /* it does not pass, or cannot be written */
};

/* Keeps a solution from a file if it passes, and is shorter than the user's. */
enum restore_result session_restore_solution(struct session *s, const struct exercise *e,
					     struct bytes text);

#endif
