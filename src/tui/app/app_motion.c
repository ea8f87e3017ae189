/* Motion: SPACE shows the events of its step one after another, as if somebody pressed the key for
 * one event quickly.
 *
 * Every frame is a state that one can step to, and the last one is the picture that SPACE leads to
 * without motion.  Any key ends it and is obeyed at once, so nobody ever waits.
 */
#include <stdlib.h>
#include <string.h>

#include "tui/app/app.h"
#include "tui/screen/screen.h"
#include "tui/panes/parts.h"

enum { FRAME_MS = 50, FRAMES_MAX = 12, EVENTS_MAX = 400, FASTEST = 1, SLOW_MS = 100 };

/* Not where somebody follows a demo fast, reads a pane, or has a slow line. */
static bool is_wanted(const struct app *a)
{
	const char *own = session_setting(a->session, "motion"), *env = getenv("ETCDSCOPE_MOTION");

	if (a->motion_option)
		env = a->motion_option;
	own = env && *env ? env : own ? own : "auto";
	if (strcmp(own, "off") == 0 || (strcmp(own, "auto") == 0 && (a->loop.test_mode || a->slow)))
		return false;
	return tty_is_quick(a->loop.tty) && a->v.speed <= FASTEST && !a->v.quiz && !a->v.typing &&
	       a->v.overlay == OVERLAY_NONE && (!a->v.zoom || a->v.focus == PANE_MEMBERS);
}

void app_begin_motion(struct app *a, struct player_position from)
{
	struct motion *m = &a->motion;
	uint64_t n = is_wanted(a) ? player_events_since(a->p, from) : 0;

	if (n < 2 || n > EVENTS_MAX)
		return;
	*m = (struct motion){.p = a->p,
			     .end = player_at(a->p),
			     .events = (unsigned)(n + FRAMES_MAX - 1) / FRAMES_MAX,
			     .left = (unsigned)n,
			     .due_ms = app_clock_ms()};
	scene_init(&a->scene, a->p, &a->v, a->session);
	scene_arrange(&a->scene, a->canvas.columns, a->canvas.rows);
	player_seek(a->p, from);
	app_move_on(a);
}

void app_play_example(struct app *a)
{
	struct player *p = a->example.p;

	if (!p || !is_wanted(a))
		return;
	struct player_position end = player_at(p);
	uint64_t events = player_events_since(p, (struct player_position){0});
	player_goto(p, 1, 0);
	events -= player_events_since(p, (struct player_position){0});
	a->motion = (struct motion){.p = p,
				    .end = end,
				    .events = 1,
				    .left = (unsigned)events,
				    .due_ms = app_clock_ms() + FRAME_MS};
}

void app_end_motion(struct app *a)
{
	struct motion *m = &a->motion;

	if (!m->events)
		return;
	player_seek(m->p, m->end);
	m->events = 0;
	a->panes = PANES_CHANGED;
}

void app_move_on(struct app *a)
{
	struct motion *m = &a->motion;
	int64_t now = app_clock_ms();

	if (!m->events || now < m->due_ms)
		return;
	bool late = now > m->due_ms + SLOW_MS;
	a->slow = a->slow || late;
	for (unsigned i = 0; i < m->events && m->left; i++, m->left--)
		player_step_event(m->p);
	if (late || !m->left)
		app_end_motion(a);
	m->due_ms = now + FRAME_MS;
	a->panes = PANES_CHANGED;
}
