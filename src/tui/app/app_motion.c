/* When the screen shows an animation (tui/screen/animation.h), and its clock.  Any key ends it and
 * is then obeyed, so nobody ever waits. */
#include <stdlib.h>
#include <string.h>

#include "base/os/monotonic.h"
#include "tui/app/app.h"
#include "tui/model/observation.h"
#include "tui/screen/screen.h"

/* A terminal is slow once so many frames in a row have come that late. */
enum { FASTEST_SPEED = 1, LATE_MS = 100, LATE_FRAMES = 4 };

/* Not where somebody follows a demo fast, reads a pane, serves real clients or has a slow line. */
static bool is_wanted(const struct app *a)
{
	const char *own = session_setting(a->session, "motion"), *env = getenv("ETCDSCOPE_MOTION");

	if (a->motion_option)
		env = a->motion_option;
	own = env && *env ? env : own ? own : "auto";
	if (strcmp(own, "off") == 0 || (strcmp(own, "auto") == 0 &&
					(a->loop.test_mode || a->slow || tty_is_slow(a->loop.tty))))
		return false;
	return a->v.speed <= FASTEST_SPEED && !a->v.asks && !a->v.clients && !a->opening &&
	       a->v.overlay == OVERLAY_NONE && (!a->v.zoom || a->v.focus == PANE_MEMBERS);
}

static int frame_interval_ms(const struct app *a)
{
	return a->v.speed >= 0 ? FRAME_MS >> a->v.speed : FRAME_MS << -a->v.speed;
}

static void begin(struct app *a, struct player *p, const struct animation_start *start)
{
	struct scene s, example;
	int columns, rows;

	if (!is_wanted(a) || observation_of(player_world(p)))
		return;
	tty_size(a->loop.tty, &columns, &rows);
	canvas_reset(&a->canvas, columns, rows);
	a->panes = PANES_CHANGED;
	app_update_view(a);
	scene_init(&s, a->p, &a->v, NULL);
	scene_arrange(&s, columns, rows);
	if (p != a->p && !shows_start(&s))
		return;
	if (p != a->p)
		start_scene_init(&example, &s);
	animation_begin(&a->animation, p, start, p == a->p ? &s : &example, &a->canvas, &a->v);
	a->frame_due_ms = monotonic_ms() + frame_interval_ms(a);
	a->late_frames = 0;
}

void app_begin_motion(struct app *a, const struct animation_start *start)
{
	app_end_motion(a);
	app_settle(a); /* the player is at the end of the step only now */
	begin(a, a->p, start);
}

/* Gives the step that has just been shown time to be read. */
static void pause_opening(struct app *a)
{
	enum { PAUSE_MS = 2000 };

	a->opening_plays = true;
	a->frame_due_ms = monotonic_ms() + PAUSE_MS;
}

static void play_opening_step(struct app *a)
{
	struct animation_start start = animation_start_here(a->example.p);

	if (player_step_number(a->example.p) < player_steps(a->example.p)) {
		player_step(a->example.p);
		begin(a, a->example.p, &start);
	}
	if (!a->animation.p)
		app_end_motion(a);
}

void app_play_opening(struct app *a, bool plays)
{
	pause_opening(a);
	if (!plays || !is_wanted(a))
		app_end_motion(a);
}

void app_end_motion(struct app *a)
{
	if (!a->animation.p && !a->opening_plays)
		return;
	animation_end(&a->animation);
	if (a->opening_plays)
		player_goto(a->example.p, OPENING_RESTING_STEP, 0);
	a->opening_plays = false;
	a->panes = PANES_CHANGED;
}

void app_move_on(struct app *a)
{
	int64_t now = monotonic_ms();

	if ((!a->animation.p && !a->opening_plays) || now < a->frame_due_ms)
		return;
	a->panes = PANES_CHANGED;
	if (!a->animation.p) {
		play_opening_step(a);
		return;
	}
	a->late_frames = now > a->frame_due_ms + LATE_MS ? a->late_frames + 1 : 0;
	a->frame_due_ms = now + frame_interval_ms(a);
	if (a->late_frames == LATE_FRAMES) {
		a->slow = !a->v.page; /* a browser slows the timers of a hidden page */
		app_end_motion(a);
	} else if (!animation_advance(&a->animation) && a->opening_plays) {
		pause_opening(a);
	}
}

int app_next_due_ms(const struct app *a)
{
	bool moves = a->animation.p || a->opening_plays;

	if (a->v.clients || (!a->v.playing && !moves))
		return -1;
	int64_t left = (moves ? a->frame_due_ms : a->due_ms) - monotonic_ms();
	return left > 0 ? (int)left : 0;
}
