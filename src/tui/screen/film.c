#include "tui/screen/film.h"

#include "session/player/live.h"
#include "session/player/long_runs.h"
#include "tui/model/observation.h"
#include "tui/screen/animation.h"
#include "tui/screen/free_play_claims.h"
#include "tui/screen/screen.h"

enum { ANIMATED_STEPS_MAX = 50 };

static void show_still(const struct film *f)
{
	struct scene s;

	canvas_reset(f->c, f->c->columns, f->c->rows);
	scene_init(&s, f->p, f->v, NULL);
	scene_draw(&s, f->c);
	hold_rows(&f->v->held, &s);
	f->frame(f->arg, f->c, s.l.prompt, reading_time_ms(f->p));
}

static void show_animation(const struct film *f, const struct animation_start *start)
{
	struct animation a;
	struct scene end;

	scene_init(&end, f->p, f->v, NULL);
	scene_arrange(&end, f->c->columns, f->c->rows);
	if (!animation_begin(&a, f->p, start, &end, f->c, f->v))
		return;
	do {
		animation_draw(&a, f->p, NULL, f->c);
		f->frame(f->arg, f->c, a.moving.layout.prompt, FRAME_MS);
	} while (animation_advance(&a));
}

static bool is_before(struct player_position a, struct player_position b)
{
	return a.input != b.input ? a.input < b.input : a.event < b.event;
}

/* In free play each command is a step. */
static bool run_step(struct player *p, size_t step, struct player_position here)
{
	bool moved = player_steps(p) ? player_goto(p, step, 0) : player_step_command(p);

	if (is_before(here, player_at(p)))
		player_seek(p, here);
	return moved;
}

void film_play(const struct film *f)
{
	struct player *p = f->p;
	struct player_position here = player_at(p);
	size_t steps = player_steps(p) ? player_step_number(p) : here.input;
	bool animated = steps <= ANIMATED_STEPS_MAX && !observation_of(player_world(p));
	uint64_t interrupts = player_interrupts(p);
	struct view last = *f->v;

	/* These belong to the present step only. */
	f->v->said[0] = f->v->asked[0] = 0;
	f->v->asks = f->v->reveal = false;
	f->v->held = (struct held_rows){0};
	player_batch_progress(p, true);
	player_goto(p, 0, UINT64_MAX);
	for (size_t step = 1; is_before(player_at(p), here); step++) {
		player_show_progress(p);
		player_poll_interrupt(p);
		if (player_interrupts(p) != interrupts)
			break;
		show_still(f);
		struct animation_start start = animation_start_here(p);
		uint32_t worlds = player_worlds(p);
		if (!run_step(p, step, here))
			break;
		if (player_worlds(p) != worlds)
			f->v->held = (struct held_rows){0};
		if (animated)
			show_animation(f, &start);
	}
	player_seek(p, here);
	player_batch_progress(p, false);
	last.held = f->v->held;
	*f->v = last;
	show_still(f);
}
