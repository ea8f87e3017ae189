#include "tui/screen/stops.h"

#include "session/player/forecast.h"
#include "tui/model/caption/caption.h"

enum {
	IDLE_EVENTS_MAX = 1 << 20, /* a `wait` of hours has more stops, so that no key takes long */
	FIRST_SEARCH = 32	   /* events before the present one */
};

static bool has_stop(const struct trace *t, uint64_t first)
{
	return caption_highest_rank(t, first, t->end) == CAPTION_STOP;
}

/* Runs the next event of a command that exists.  Returns true if that leads to a stop. */
static bool run_event(struct player *p)
{
	uint64_t first = player_trace(p)->end;

	player_step_event(p);
	return player_at(p).event % IDLE_EVENTS_MAX == 0 || has_stop(player_trace(p), first);
}

bool stop_next(struct player *p)
{
	if (player_is_held(p))
		return player_step_until(p, has_stop, CAPTION_LOOK_BACK);
	if (!player_at(p).event && !player_next_text(p)[0])
		return false;
	while (!run_event(p))
		continue;
	return true;
}

/* Returns the event of a command's last stop after event `after` and up to `last`; 0 if there is none. */
static uint64_t find_last_stop(struct player *p, uint64_t after, struct player_position last)
{
	uint64_t found = 0;

	player_seek(p, (struct player_position){last.input, after});
	for (uint64_t event = after + 1; event <= last.event; event++)
		if (run_event(p))
			found = event;
	return found;
}

/* The player can only run forward, so this searches ever longer stretches before the present event. */
bool stop_previous(struct player *p)
{
	if (!player_back_event(p))
		return false;
	struct player_position at = player_at(p);
	uint64_t found = 0;

	for (uint64_t length = FIRST_SEARCH; at.event && !found; length *= 2) {
		uint64_t after = at.event > length ? at.event - length : 0;

		found = find_last_stop(p, after, at);
		at.event = after;
	}
	return player_seek(p, (struct player_position){at.input, found});
}
