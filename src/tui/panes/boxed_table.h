/* Divides a table of `etcdctl -w table` at the borders of its columns:
 *
 *     +----+------+-------+        +----+------+     +-------+
 *     | ID | NAME | STATE |   ->   | ID | NAME | and | STATE |
 *     +----+------+-------+        +----+------+     +-------+
 *
 * The borders can also be box-drawing characters.  Positions are columns of the screen, from 0.
 */
#ifndef TUI_PANES_BOXED_TABLE_H
#define TUI_PANES_BOXED_TABLE_H

#include "shell/output/output_parts.h"

struct boxed_table {
	struct output lines; /* all of them; empty: there is no table */
	struct bytes rule;   /* the first one */
	size_t columns;	     /* of the rule */
};

/* Returns the table with which the text begins. */
struct boxed_table boxed_table_at(struct output text);
/* Returns the border that ends the widest part that begins at border `left` and fits in `width`
 * columns.  A part has at least one of the table's columns, even if that does not fit. */
size_t boxed_table_right_border(const struct boxed_table *t, size_t left, int width);
/* Returns the whole characters of one of its lines from border `left` to border `right`, with both.
 * The last part takes all that remains, so nothing is lost of a line that is not aligned. */
struct output boxed_table_part(const struct boxed_table *t, struct output line, size_t left,
			       size_t right);

#endif
