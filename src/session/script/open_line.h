/* Whether a line's open quote, loop or here-document takes the lines below it.
 *
 * A transcript's prose must not swallow commands, and the inside of an argument must not run.  The
 * first line alone decides, so that a pipe need not wait and every mode agrees.
 */
#ifndef SESSION_SCRIPT_OPEN_LINE_H
#define SESSION_SCRIPT_OPEN_LINE_H

#include "base/bytes.h"

enum open_line {
	OPEN_LINE_COMMAND, /* put b "x, ptu b "x, curl -d': it is read to its end */
	/* Psql db "x, she said "x: read to its end, unless a prompt comes first. */
	OPEN_LINE_DOUBTFUL,
	OPEN_LINE_LOOP, /* for example: doubtful if `do` or `then` follows, else prose */
	OPEN_LINE_PROSE /* It's fine, A 3" disk, Shift << left: it stands alone */
};

/* Judges a first line in which shell syntax is open. */
enum open_line open_line_judge(struct bytes line);
/* Returns true if the line begins with `do` or `then`. */
bool line_begins_loop_body(struct bytes line);

#endif
