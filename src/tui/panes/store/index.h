/* The keyIndex in the MVCC STORE pane. */
#ifndef TUI_PANES_STORE_INDEX_H
#define TUI_PANES_STORE_INDEX_H

#include "tui/layout/scene.h"

/* Returns the newest MVCC row with the same key, which the current step's compaction may have
 * removed.  Returns `row` itself if the key is unknown. */
const struct row *store_newest_of_key(const struct scene *s, const struct row *row);
/* Returns true if the MVCC row is in the store, or the current step removed it; false for NULL. */
bool store_index_lists(const struct scene *s, const struct row *row);

/* Draws the revisions of a row's key in the first row of r: "{2 3 4t} {5}".  If they do not all
 * fit, the row's own revision stays.  Those that this step compacted remain, as "×2". */
void draw_generations(const struct scene *s, struct canvas *c, struct rect r,
		      const struct row *row);

#endif
