/* Recognises output that is laid out in columns, and so must not be wrapped. */
#ifndef BASE_TABLE_SIZE_H
#define BASE_TABLE_SIZE_H

#include "base/bytes.h"

struct text_size {
	int columns, rows;
};

/* Returns the size of a table, or 0 by 0 if the text is not one.  A table has two or more lines,
 * and a border or a run of spaces between words.  Only the first 100 lines are measured. */
struct text_size text_table_size(struct bytes text);

#endif
