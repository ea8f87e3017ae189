/* The running clock of free play.
 *
 * While it runs, the last input is a long `wait` that advances only as far as its caller says.  When it
 * stops, that input becomes a `wait` for the time that has passed, and runs again.  So a stretch of any
 * length is one line of a recording, and the recording leads to the same cluster.
 *
 * Until something happens in a stretch, it belongs to the step before it, whose result stays in view.
 */
#ifndef SESSION_PLAYER_CLOCK_H
#define SESSION_PLAYER_CLOCK_H

#include "session/player/view.h"

/* Begins a stretch.  Returns false while stepping, or unless player_can_wait.
 * Call player_clock_stop before any other function that moves the player. */
bool player_clock_start(struct player *p);
/* Runs all instants up to that simulated time.  In an exercise the stretch ends when something happens. */
void player_clock_run(struct player *p, int64_t until_ms);
/* Ends the stretch, if there is one.  A stretch in which no time has passed leaves no input. */
void player_clock_stop(struct player *p);

#endif
