/* An attempt in words, as `note:` lines for the modes without a screen.  They are no part of a
 * command's output, so recordings do not depend on an exercise's wording. */
#ifndef SESSION_EXERCISE_NOTES_H
#define SESSION_EXERCISE_NOTES_H

#include "session/exercise/search.h"

/* Appends what has changed between two states of the stage's attempt; nothing if none is open now. */
void notes_put_changes(struct buf *out, const struct attempt *before, const struct attempt *now);
/* Appends the numbered lines of a program, with their output. */
void notes_put_program(struct buf *out, const struct attempt *a);
/* Appends the verdict of a search. */
void notes_put_search(struct buf *out, const struct exercise *e, const struct search_result *r);
/* Appends hint number `hint`, from 1; after the last one, the task, or the score of a finished
 * prediction. */
void notes_put_hint(struct buf *out, const struct exercise *e, const struct attempt *a,
		    size_t hint);

/* These phrases have no prefix and no newline. */
/* Appends the title: "Exercise 14  A stale read". */
void exercise_put_title(struct buf *out, const struct exercise *e);
/* Appends a solution's length: "3 commands, par 3". */
void exercise_put_count(struct buf *out, const struct exercise *e, size_t commands);
/* Appends the commands on one line: "put /a 1; get /a". */
void exercise_put_commands(struct buf *out, const struct exercise *e, struct index_range commands);
/* Appends the reference solution on one line, if there is one. */
void exercise_put_solution(struct buf *out, const struct exercise *e);
/* Appends "Holds in all 5,387 schedules: ..." or "fails in 665 of 2,930 schedules". */
void search_put_summary(struct buf *out, const struct exercise *e, const struct search_result *r);
/* Appends a warning if the program uses an unknown variable.  Otherwise appends the effect of its
 * new last line, if that is an assignment or a jump. */
void attempt_put_effect(struct buf *out, const struct attempt *a);
/* The message for ATTEMPT_OVER_LIMIT. */
extern const char attempt_limit_text[];

#endif
