/* kubectl's tables.  A column is three spaces wider than its longest cell, and at least six wide.
 * In a watch each row is printed by itself, and a column only ever grows. */
#ifndef PRINTERS_TABLE_H
#define PRINTERS_TABLE_H

#include "base/buf.h"

enum { TABLE_COLUMNS = 64 }; /* further ones are not aligned */

struct table_widths {
	uint32_t of[TABLE_COLUMNS];
};

/* Appends a cell and a tab to `rows`.  The text is cut at its first line break. */
void table_cell(struct buf *rows, const char *text);
void table_end_row(struct buf *rows);
/* Appends the rows aligned, after widening the columns as far as they need. */
void table_put(struct buf *out, struct bytes rows, struct table_widths *widths);

#endif
