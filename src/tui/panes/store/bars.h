/* The store over the revisions.  A value is a bar from the column of the entry that wrote it to the
 * column of the next write.  A read is a marker, and a compaction is a line.
 *
 *      v1░░░░░░░░░░░░░░░░┃ v2        v3       ┊      ►
 *           ◄ reads fail ┃ compacted 5        ▲ get
 */
#ifndef TUI_PANES_STORE_BARS_H
#define TUI_PANES_STORE_BARS_H

#include "tui/layout/scene.h"

/* Draws the values of a key in row y, given its newest row.  is_thin: a bar without the accent is a line
 * after its text, so that bars in neighbouring rows stay apart.  Returns true if the current value has a lease for which its bar has no room. */
bool draw_value_bars(const struct scene *s, struct canvas *c, int y, const struct row *newest,
		     bool is_thin);
/* Returns true if there is a read or a compaction for draw_store_markers to label. */
bool store_has_marker(const struct scene *s);
/* Draws the step's read and the last compaction across the bars in `keys`, without covering their
 * text, and labels them in row label_y unless that is -1. */
void draw_store_markers(const struct scene *s, struct canvas *c, struct rect keys, int label_y);

#endif
