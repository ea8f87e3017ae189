/* Reads a log in the form in which it is stored: UTF-8 or UTF-16, compressed, or in an archive. */
#ifndef SHELL_EXPLAIN_LOG_FILE_H
#define SHELL_EXPLAIN_LOG_FILE_H

#include <stdio.h>

#include "base/buf.h"
#include "explain/patterns.h"

/* Reads a file or pipe to its end, and appends a report for each log in it to out.  Returns whether
 * an error was explained.  err must be empty, and gets the reason if the input cannot be read. */
bool log_file_explain(struct pattern_index *index, FILE *in, struct buf *out, struct buf *err);
/* Appends the line that precedes the report of one of several logs. */
void log_file_heading(struct buf *out, const char *name);

#endif
