#include "session/player/clock.h"

#include "session/player/forecast.h"
#include "session/player/insert.h"
#include "sim/cluster/sim.h"

/* The longest stretch.  Stopping replays it, and only then does the journal get it. */
static const char stretch[] = "wait 10m";

bool player_clock_start(struct player *p)
{
	if (!player_can_wait(p) || p->stage.sh->w->cfg.stepping)
		return false;
	struct input *in = input_new(ITEM_COMMAND, BYTES(stretch), 0);
	bool is_first = !p->b->script && !p->b->starts.n;

	branch_insert(p->b, p->at.input, in, is_first);
	p->clock = is_first ? CLOCK_OWN_STEP : CLOCK_IN_LAST_STEP;
	player_begin_command(p);
	return true;
}

void player_clock_run(struct player *p, int64_t until_ms)
{
	const struct world *w = p->stage.sh->w;
	struct buf text = {0};
	volatile sig_atomic_t *interrupt = p->interrupt;

	p->interrupt = NULL; /* the caller stops the clock */
	while (p->under_way && (sim_pending(w) || sim_next_ms(w) <= until_ms))
		player_advance(p);
	p->interrupt = interrupt;
	if (!p->under_way) { /* the stretch has ended by itself */
		player_clock_stop(p);
		return;
	}
	struct input *in = p->b->inputs.v[p->at.input];

	put_wait_command(&text, w->now_ms - in->mark.ms);
	input_set_text(in, buf_bytes(&text));
	buf_free(&text);
	if (!happening_of_command(p->stage.sh))
		return;
	if (p->stage.attempt.exercise) { /* its goals are checked when a command ends */
		player_clock_stop(p);
	} else if (p->clock == CLOCK_IN_LAST_STEP) {
		if (!p->b->script) /* its steps keep their numbers */
			vec_push(&p->b->starts, p->at.input);
		p->clock = CLOCK_OWN_STEP;
	}
}

void player_clock_stop(struct player *p)
{
	if (!p->clock)
		return;
	size_t last = p->b->inputs.n - 1;
	int64_t ms = p->stage.sh->w->now_ms - p->b->inputs.v[last]->mark.ms;

	p->clock = CLOCK_STOPPED;
	player_jump(p, (struct player_position){last, 0}, true);
	branch_remove_last(p->b);
	if (ms)
		player_wait(p, ms);
}

enum clock_state player_clock(const struct player *p)
{
	return p->clock;
}
