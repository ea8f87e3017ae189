/* A line of text whose fields begin at given columns. */
#ifndef SHELL_OUTPUT_TEXT_ROW_H
#define SHELL_OUTPUT_TEXT_ROW_H

#include "base/buf.h"

struct row;

/* These functions write at column x, over what is already there, and return the column after their
 * text. */
int text_row_printf(struct buf *line, int x, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* These escape their bytes.  ".." replaces what does not fit in `columns`: the start of a key, and the
 * end of other text.  A Kubernetes object is written as its kind and size. */
int text_row_key(struct buf *line, int x, int columns, struct bytes key);
int text_row_text(struct buf *line, int x, int columns, struct bytes text);
int text_row_value(struct buf *line, int x, int columns, const struct row *row);

/* Appends the first `columns` of the line and a newline to out, and empties the line. */
void text_row_end(struct buf *line, int columns, struct buf *out);

#endif
