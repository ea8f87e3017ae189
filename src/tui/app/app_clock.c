/* Play mode at the end of free play: the simulated clock follows the real one (player/clock.h). */
#include "base/os/monotonic.h"
#include "session/player/clock.h"
#include "sim/cluster/sim.h"
#include "tui/app/app.h"
#include "tui/panes/story/commentary.h"
#include "tui/screen/whatif_table.h"

enum {
	FRAME_MIN_MS = 50,
	FRAME_MAX_MS = 250,
	LONGEST_STRIDE_MS = 1000, /* of real time; a suspended program does not catch up */
	READING_MS = 6000
};

void app_stop_clock(struct app *a)
{
	if (!player_clock(a->p))
		return;
	player_clock_stop(a->p);
	a->v.said[0] = 0;
	a->panes = PANES_CHANGED;
}

/* STORY keeps the text of `say`, or that about the last command, until that has been read. */
static bool start_stretch(struct app *a)
{
	struct scene s = app_scene(a);
	struct view running = a->v;
	scoped(buf) story = {0};

	running.clock_runs = true;
	s.v = &running;
	if (!s.selection.kind && !a->v.rejected[0])
		commentary_put(&s, &story);
	bool has_started = player_clock_start(a->p);

	if (has_started && player_clock(a->p) == CLOCK_IN_LAST_STEP && !a->v.said[0])
		app_say(a, buf_str(&story));
	a->clock.began_ms = a->clock.real_ms = monotonic_ms();
	a->clock.simulated_ms = player_world(a->p)->now_ms;
	return has_started;
}

static int64_t scaled(int64_t ms, int speed)
{
	return speed >= 0 ? ms * (1 << speed) : ms / (1 << -speed);
}

static void advance(struct app *a)
{
	int64_t now = monotonic_ms(), elapsed = now - a->clock.real_ms;

	a->clock.real_ms = now;
	a->clock.simulated_ms +=
	    scaled(elapsed < LONGEST_STRIDE_MS ? elapsed : LONGEST_STRIDE_MS, a->v.speed);
	player_clock_run(a->p, a->clock.simulated_ms);
	if (player_clock(a->p) != CLOCK_IN_LAST_STEP)
		a->v.rejected[0] = 0;
	if (player_clock(a->p) != CLOCK_IN_LAST_STEP || now - a->clock.began_ms > READING_MS)
		a->v.said[0] = 0;

	int64_t wait = scaled(sim_next_ms(player_world(a->p)) - a->clock.simulated_ms, -a->v.speed);

	a->due_ms = now + clamp_int(wait < FRAME_MAX_MS ? (int)wait : FRAME_MAX_MS, FRAME_MIN_MS,
				    FRAME_MAX_MS);
	a->panes = PANES_CHANGED;
}

bool app_run_clock(struct app *a)
{
	bool is_hidden =
	    a->v.overlay != OVERLAY_NONE || a->v.menu_line || shown_whatif(a->p, &a->v);

	if (a->v.clock_runs &&
	    (is_hidden || session_asks(a->session)[0] || player_is_resting(a->p))) {
		a->clock.real_ms = monotonic_ms();
		a->due_ms = a->clock.real_ms + FRAME_MAX_MS;
	} else if (player_clock(a->p) || start_stretch(a)) {
		a->v.clock_runs = true;
		advance(a);
	} else if (a->v.clock_runs) { /* a command has left the end of free play */
		a->v.playing = a->v.clock_runs = false;
	} else {
		return false;
	}
	return true;
}
