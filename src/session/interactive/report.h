/* The messages of one action on the screen that runs several commands: a line with `;` or `&&`, a
 * paste, or `source`.
 *
 * The screen shows the last command only, so the session collects the messages of all of them.  It keeps
 * the first rejection, the cluster's first error, the first warning and everything about files, and counts
 * the rest.
 */
#ifndef SESSION_INTERACTIVE_REPORT_H
#define SESSION_INTERACTIVE_REPORT_H

#include "base/buf.h"

enum report_kind {
	REPORT_ERROR,
	REPORT_LISTED_ERROR, /* about a file, or in a session with a host; never left out */
	REPORT_STEP_ERROR,   /* from the cluster; its step shows it until another command follows */
	REPORT_WARNING,
	REPORT_NOTE /* what became of a file, or of the action itself; never left out */
};

/* Starts zeroed. */
struct report {
	struct buf errors, warning, notes; /* one line for each message */
	struct buf step_error;		   /* the first that another command has followed */
	struct buf latest_step_error;	   /* of the latest command */
	size_t more_errors, more_warnings;
};

/* Forgets all messages, and leaves the report zeroed. */
void report_free(struct report *r);
/* Adds a message, unless it is empty.  If `command` is not empty, its start is quoted first. */
void report_add(struct report *r, enum report_kind kind, struct bytes command,
		struct bytes message);
/* Notes that another command follows, which may take the latest one off the screen. */
void report_next_command(struct report *r);
/* Appends the errors, the warning, the notes and the counts, as lines.  They are not escaped. */
void report_put(struct buf *out, const struct report *r);

#endif
