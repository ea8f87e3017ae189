/* The built-in filters behind a |. */
#ifndef CMD_PIPES_H
#define CMD_PIPES_H

#include "shell/interpreter/syntax/words.h"
#include "shell/output/output_parts.h"

/* Puts the text of b from `from` on through the filters. */
void pipes_apply(struct buf *b, size_t from, const struct pipe *pipes, size_t n);
/* The same for a whole text with parts.  A line that passes unchanged keeps its kind. */
void pipes_filter(struct buf *b, struct output_parts *parts, const struct pipe *pipes, size_t n);
/* If a grep takes a probable regular expression literally, appends a warning with buf_put_on_new_line. */
void pipes_warn(const struct pipe *pipes, size_t n, struct buf *out);

#endif
