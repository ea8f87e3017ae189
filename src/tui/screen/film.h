/* The frames of a session from its start to the present position, as play mode shows them. */
#ifndef TUI_SCREEN_FILM_H
#define TUI_SCREEN_FILM_H

#include "session/player/player.h"
#include "tui/layout/scene.h"

struct film {
	struct player *p;
	struct view *v;
	struct canvas *c; /* the canvas on which each frame is drawn; it sets the size */
	/* Receives each frame, which is shown for `ms`.  Its prompt is in row `prompt_row`. */
	void (*frame)(void *arg, const struct canvas *c, int prompt_row, int ms);
	void *arg;
};

/* Replays the steps up to the current position, passes each frame to f->frame, and restores the
 * position.  A long session gets one frame for each step.  Ctrl-C skips to the last frame. */
void film_play(const struct film *f);

#endif
