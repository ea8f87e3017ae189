/* The frames of a session from its start to the present position, as play mode shows them. */
#ifndef TUI_SCREEN_FILM_H
#define TUI_SCREEN_FILM_H

#include "session/player/player.h"
#include "tui/layout/scene.h"

struct film {
	struct player *p;
	struct view *v;
	struct canvas *c; /* of the frames' size */
	/* Receives each frame, which is shown for `ms`.  Its prompt is in row `prompt_row`. */
	void (*frame)(void *arg, const struct canvas *c, int prompt_row, int ms);
	void *arg;
};

/* Moves the player through all steps, and puts it back.  A long session gets one frame for each
 * step.  Ctrl-C skips to the last frame. */
void film_play(const struct film *f);

#endif
