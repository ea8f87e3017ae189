/* One watcher in WATCH and LEASES: a box with its state and cache, and its connection.
 *
 *     ╭ w1 /registry/pods/ ─╮   web-1 v1  web-1 v2
 *     │ CUT, 1 behind       ├◄══[PUT    ] × cut · · · S1
 *     │ web-1  v1  stale    │             (PUT    )
 *     ╰─────────────────────╯
 */
#ifndef TUI_PANES_WATCHER_BOX_H
#define TUI_PANES_WATCHER_BOX_H

#include "tui/layout/scene.h"

/* Returns the screen rows of the watcher's full box, including an informer's cache. */
int watcher_rows_wanted(const struct scene *s, const struct watch_client *k);
/* Draws the watcher in `rows` rows from y on; without the box if they are too few for it. */
void draw_watcher(const struct scene *s, struct canvas *c, int y, int rows,
		  const struct watch_client *k);

#endif
