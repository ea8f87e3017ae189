/* The parts of a log line, in the formats of etcd (JSON and text), klog and syslog. */
#ifndef SHELL_EXPLAIN_LOG_LINE_H
#define SHELL_EXPLAIN_LOG_LINE_H

#include "base/buf.h"

enum log_level { LOG_LEVEL_OTHER, LOG_LEVEL_ERROR, LOG_LEVEL_FATAL };

enum log_level log_line_level(struct bytes line);
/* The first date and time in the line, to the second, as written there; empty if it has none. */
struct bytes log_line_time(struct bytes line);

/* The value of the line's "error" or "err" field; empty if it has none.  The line must be plain. */
struct bytes log_line_error(struct bytes line);

/* The "msg" field, or else the line without the logger's prefix and without trailing JSON.  The
 * prefix ends at or before offset `limit`.  The line must be plain. */
struct bytes log_line_message(struct bytes line, size_t limit);

/* Appends a line without what a log or a paste puts between its letters: colours, the backslashes
 * of JSON, blanks in a row, quotes of a word processor. */
void plain_line(struct buf *out, struct bytes line);

#endif
