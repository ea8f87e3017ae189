/* Says why an exercise's checks hold or not.  The judge is a copy, so this work is not counted. */
#ifndef SESSION_EXERCISE_EXPLAIN_H
#define SESSION_EXERCISE_EXPLAIN_H

#include "session/attempt/judge.h"

/* Appends a check, and for each line of its condition the number, whether it matches, and the output
 * if it is a probe. */
void explain_check(struct buf *out, struct judge j, struct shell *sh,
		   const struct exercise_check *check);
/* Calls explain_check for all goals, `never` checks and tips. */
void explain_checks(struct buf *out, struct judge j, struct shell *sh);
/* For an unmet goal or a never that holds, appends the result of the probe that decides it, such as
 * "`get /n` prints /n 7, expected /n 8".  Appends nothing if there is no such probe with a short output. */
void explain_wrong_result(struct buf *out, struct judge j, struct shell *sh,
			  const struct exercise_check *check);

#endif
