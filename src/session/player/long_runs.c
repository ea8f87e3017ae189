#include "session/player/long_runs.h"

#include "session/player/state.h"

void player_batch_progress(struct player *p, bool on)
{
	if (!p->batches)
		p->shown_events = 0;
	p->batches += on ? 1 : -1;
}

void player_poll_interrupt(struct player *p)
{
	if (!p->interrupt || !*p->interrupt)
		return;
	*p->interrupt = 0;
	p->interrupts++;
}

bool player_is_in_set_up(const struct player *p)
{
	return position_cmp(p->at, player_floor(p)) < 0;
}

void player_interrupt_set_up(struct player *p, struct player_position at)
{
	p->stop_set_up = at;
}
