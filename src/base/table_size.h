/* Recognises output that is laid out in columns, and so must not be wrapped. */
#ifndef BASE_TABLE_SIZE_H
#define BASE_TABLE_SIZE_H

#include "base/bytes.h"

struct text_size {
	int columns, rows;
};

/* The size of a text, or 0 by 0 if it is no table.  A table has two or more lines, and a border or
 * a run of spaces between words.  Only its first lines are read. */
struct text_size text_table_size(struct bytes text);

#endif
