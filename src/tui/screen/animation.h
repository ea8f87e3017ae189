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
	uint64_t record;
	int64_t ms;
	uint32_t world, members;
};

struct animation {
	struct player *p; /* NULL: none is running */
	struct view *v;
	struct player_position end;
	struct moving moving;
	struct frames frames;
	size_t frame;
	/* The panes, which are drawn again only when the simulation or the caption has changed. */
	bool panes_are_current;
	struct canvas panes;
};

static inline struct animation_start animation_start_here(struct player *p)
{
	return (struct animation_start){.at = player_at(p),
					.record = player_trace(p)->end,
					.ms = player_world(p)->now_ms,
					.world = player_recent(p)->world,
					.members = player_world(p)->nmembers};
}

/* Goes to the first frame of the way from `start` to the scene `end`, which has been arranged for
 * that screen and is invalid afterwards.  v is its view, and must outlive the animation.
 * Returns false, and changes nothing, if there is nothing to animate or the way is too long. */
bool animation_begin(struct animation *a, struct player *p, const struct animation_start *start,
		     const struct scene *end, const struct canvas *screen, struct view *v);
/* Goes to the next frame, FRAME_MS later.  Returns false if it has ended instead. */
bool animation_advance(struct animation *a);
/* Puts the player at the end of the step and frees the frames.  Does nothing if none is running. */
void animation_end(struct animation *a);
/* Draws the frame on a canvas of the screen's size.  `shown` is the player whose screen it is: the
 * animation's own, except on the start page.  session may be NULL. */
void animation_draw(struct animation *a, struct player *shown, struct session *session,
		    struct canvas *c);

/* How long the present step's narration and the next question take to read, at speed 1. */
int reading_time_ms(const struct player *p);

#endif
