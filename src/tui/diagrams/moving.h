/* What stays the same in all frames of an animation.  It is taken from the last one, so that nothing
 * jumps when the animation ends. */
#ifndef TUI_DIAGRAMS_MOVING_H
#define TUI_DIAGRAMS_MOVING_H

#include "tui/diagrams/time_picture.h"

struct moving {
	int columns; /* of the screen */
	struct layout layout;
	struct time_view timeline;
};

#endif
