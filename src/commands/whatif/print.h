/* Prints a whatif table as columns, as a list or as JSON. */
#ifndef COMMANDS_WHATIF_PRINT_H
#define COMMANDS_WHATIF_PRINT_H

#include "commands/whatif/whatif.h"

/* Appends the first line of w->commands[index], safe for a terminal and shortened to `bytes`.
 * "..." follows if anything is left out. */
void whatif_put_title(struct buf *out, const struct whatif *w, size_t index, size_t bytes);
/* Appends ROW,COLUMN for --open; row and column are indexes of w->rows and w->columns. */
void whatif_put_address(struct buf *out, const struct whatif *w, size_t row, size_t column);
/* Returns the heading of the rows, such as "the fault comes after". */
const char *whatif_row_heading(const struct whatif *w);
/* Appends the table with numbered rows and columns, in blocks of columns that fit 80 columns. */
void whatif_put_table(struct buf *out, const struct whatif *w);
/* Appends the table as one line for each cell, for a screen reader. */
void whatif_put_list(struct buf *out, const struct whatif *w);
/* Appends an array with an object for each run, and a newline. */
void whatif_put_json(struct buf *out, const struct whatif *w);

#endif
