/* Where the mouse can press: rectangles with the command that each is short for.
 *
 * Whoever draws a thing says what pressing it does.  They are asked for when somebody presses, and
 * not for each frame.
 */
#ifndef SCENE_SPOTS_H
#define SCENE_SPOTS_H

#include "base/vec.h"
#include "tui/canvas/canvas.h"

enum { SPOT_COMMAND = 48 };

struct spot {
	struct rect r;
	char command[SPOT_COMMAND];
};

/* Places that an animation moves things between. */
enum anchor_kind {
	ANCHOR_CLIENT,	/* the newest row of the transcript; id 0 */
	ANCHOR_MEMBER,	/* id: its number */
	ANCHOR_ROW,	/* in the store pane; id: its revision */
	ANCHOR_WATCHER, /* where its next event will be drawn; id: its number */
	ANCHOR_LEASE	/* its remaining TTL; id: the lease's */
};

struct anchor {
	enum anchor_kind kind;
	uint64_t id;
	int x, y;
};

struct spots {
	VEC(struct spot) v;
	VEC(struct anchor) anchors;
	int origin; /* screen column of the window that is being drawn; added to every x */
};

/* spots may be NULL: nobody asks. */
void spots_add(struct spots *spots, struct rect r, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* The command at a place, "" if there is none; of several the one that was added last. */
const char *spots_at(const struct spots *spots, int x, int y);
/* Records where something is drawn.  spots may be NULL. */
void spots_anchor(struct spots *spots, enum anchor_kind kind, uint64_t id, int x, int y);
/* The anchor that was recorded last; NULL if there is none. */
const struct anchor *spots_find_anchor(const struct spots *spots, enum anchor_kind kind,
				       uint64_t id);
void spots_free(struct spots *spots);

#endif
