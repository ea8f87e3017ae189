/* A watcher's connection to its member, with its events in the columns of the log.
 *
 *       web-1 v1  web-2 v1  web-1 v2  web-2
 *     ◄═[PUT    ]═[PUT    ] × cut · · · · · · · S1
 *       └── sent live ────┘ (PUT    ) (DELETE )
 *                           └─ not received ──┘
 */
#ifndef TUI_DIAGRAMS_WATCH_CELLS_H
#define TUI_DIAGRAMS_WATCH_CELLS_H

#include "tui/diagrams/sheet.h"

/* The canvas row of each part of the drawing, or -1 if the part has none. */
struct stream_rows {
	int captions; /* the events' keys and values */
	int wire;     /* the connection, with the received events */
	int missed;   /* without it, events that were not received are on the wire */
	int spans; /* how the events were delivered; they share the row of the missed ones if need be */
};

/* Draws the connection from column x to the right edge. */
void draw_watch_stream(const struct scene *s, struct canvas *c, int x, struct stream_rows rows,
		       const struct watch_client *k);
/* While an animation moves an event to the watcher, returns that event's revision - 1.  Otherwise
 * it returns 0. */
int64_t watch_revision_in_motion(const struct scene *s, const struct watch_client *k);

#endif
