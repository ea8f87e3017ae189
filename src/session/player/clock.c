#include "session/player/clock.h"

#include <inttypes.h>

#include "session/player/insert.h"
#include "sim/cluster/sim.h"

/* The longest stretch.  Stopping replays it, and only then does the journal get it. */
static const char stretch[] = "wait 10m";

static void put_wait(struct buf *out, int64_t ms)
{
	if (ms % 1000)
		buf_printf(out, "wait %" PRId64 "ms", ms);
	else
		buf_printf(out, "wait %" PRId64, ms / 1000);
}

bool player_clock_start(struct player *p)
{
	if (p->b->script || p->under_way || p->at.input < p->b->inputs.n || p->stage.sh->held ||
	    p->stage.sh->w->cfg.stepping || p->stage.attempt.exercise)
		return false;
	struct input *in = input_new(ITEM_COMMAND, BYTES(stretch), 0);
	bool is_first = !p->b->starts.n;

	branch_insert(p->b, p->at.input, in, is_first);
	p->clock = is_first ? CLOCK_OWN_STEP : CLOCK_IN_LAST_STEP;
	player_begin_command(p);
	return true;
}

/* Anything but a keep-alive. */
static bool has_news(const struct shell *sh)
{
	for (enum effect_kind kind = 0; kind < EFFECT_KIND_COUNT; kind++)
		if (kind != EFFECT_RENEWAL && account_effect(&sh->account, kind))
			return true;
	return sh->account.command.background &&
	       sh->account.command.background->req->kind != REQ_LEASE_KEEP_ALIVE;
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

	put_wait(&text, w->now_ms - in->mark.ms);
	input_set_text(in, buf_bytes(&text));
	buf_free(&text);
	if (p->clock == CLOCK_IN_LAST_STEP && has_news(p->stage.sh)) {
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
	struct buf text = {0};

	p->clock = CLOCK_STOPPED;
	player_jump(p, (struct player_position){last, 0}, true);
	branch_remove_last(p->b);
	put_wait(&text, ms);
	if (ms)
		player_add_step_of_time(p, buf_bytes(&text));
	buf_free(&text);
}

enum clock_state player_clock(const struct player *p)
{
	return p->clock;
}
