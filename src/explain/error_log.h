/* The errors of a whole text: a message, a few pasted lines, or a log of gigabytes.  Each error is
 * explained once, the most severe first, with its count and its first and last time.
 */
#ifndef EXPLAIN_ERROR_LOG_H
#define EXPLAIN_ERROR_LOG_H

#include "base/buf.h"

struct error_log;
struct pattern_index;

/* The index must outlive the log, which the caller frees. */
struct error_log *error_log_new(struct pattern_index *index);
void error_log_free(struct error_log *l);

void error_log_line(struct error_log *l, struct bytes line);

/* Appends what the errors of the lines mean, and says so if none is known.  program: as for
 * say_error.  Returns whether one is known and the input points to etcd or Kubernetes. */
bool error_log_explain(const struct error_log *l, struct buf *out, const char *program);

/* The same for a text at once, which may also be a part of an error, or one that was broken into
 * lines by a terminal. */
bool error_text_explain(struct bytes text, struct buf *out, const char *program);
/* The same with the caller's index, which takes longer to build than a text takes to explain. */
bool error_text_explain_with(struct pattern_index *index, struct bytes text, struct buf *out,
			     const char *program);

#endif
