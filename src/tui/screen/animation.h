/* Replays a step that has run, frame by frame.  The terminal, the web page and the exports all show
 * these frames.
 *
 * The step runs first, at full speed, so the animation cannot change its result.  The player then
 * goes back and moves forward again through states that the user can also step to.
 */
#ifndef TUI_SCREEN_ANIMATION_H
#define TUI_SCREEN_ANIMATION_H

#include "session/player/player.h"
#include "tui/screen/frames.h"

/* Where a player stood before a step. */
struct animation_start {
	struct player_position at;
	uint64_t record; /* the end of the trace */
	int64_t ms;
	uint32_t world, members; /* the world's number, and its number of members */
};

struct animation {
	struct player *p; /* NULL: none is running */
	struct view *v;
	struct player_position end;
	struct moving moving;
	struct frames frames;
	size_t frame; /* the index of the current frame */
	/* The panes, which are drawn again only when the simulation or the caption has changed. */
	bool panes_are_current;
	struct canvas panes;
};

/* Returns the player's current position.  Call it before the step runs. */
static inline struct animation_start animation_start_here(struct player *p)
{
	return (struct animation_start){.at = player_at(p),
					.record = player_trace(p)->end,
					.ms = player_world(p)->now_ms,
					.world = player_recent(p)->world,
					.members = player_world(p)->nmembers};
}

/* Plans the frames from `start` to the scene `end`, and moves the player back to the first one.
 * The scene must be arranged for `screen`, and is invalid afterwards.  v is its view, and must
 * outlive the animation.  Returns false, and changes nothing, if there is nothing to animate or
 * there are too many events. */
bool animation_begin(struct animation *a, struct player *p, const struct animation_start *start,
		     const struct scene *end, const struct canvas *screen, struct view *v);
/* Moves to the next frame; call it every FRAME_MS.  After the last frame it calls animation_end and
 * returns false. */
bool animation_advance(struct animation *a);
/* Puts the player at the end of the step and frees the frames.  Does nothing if none is running. */
void animation_end(struct animation *a);
/* Draws the frame on a canvas of the screen's size.  `shown` is the player whose screen it is: the
 * animation's own, except on the start page.  session may be NULL. */
void animation_draw(struct animation *a, struct player *shown, struct session *session,
		    struct canvas *c);

/* Returns the time to allow for reading the current step's narration and the next question, at
 * speed 1. */
int reading_time_ms(const struct player *p);

#endif
