#include "tui/screen/stops.h"

#include <inttypes.h>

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
	uint64_t event = player_at(p).event;

	return !player_is_inside_step(p) || (event && event % IDLE_EVENTS_MAX == 0) ||
	       has_stop(player_trace(p), first);
}

void stop_write_step(struct buf *out, const struct player *p)
{
	uint64_t events = player_events_until(p, has_stop, CAPTION_LOOK_BACK);

	buf_puts(out, "step");
	if (events > 1)
		buf_printf(out, " %" PRIu64, events);
}

static bool step_held_command(struct player *p)
{
	scoped(buf) command = {0};

	stop_write_step(&command, p);
	return player_add_step_of_time(p, buf_bytes(&command));
}

void stop_wait(struct player *p, int64_t ms)
{
	uint64_t first = player_trace(p)->end;

	player_wait(p, ms);
	if (player_is_held(p) && !has_stop(player_trace(p), first))
		step_held_command(p);
}

static bool precedes_step_without_command(const struct player *p)
{
	return player_is_lesson(p) && !player_is_inside_step(p) && !player_next_command(p)[0];
}

bool stop_next(struct player *p)
{
	if (player_is_held(p))
		return step_held_command(p);
	if (precedes_step_without_command(p))
		return player_goto(p, player_step_number(p) + 1, 0);
	if (!player_at(p).event && !player_next_text(p)[0])
		return false;
	while (!run_event(p))
		continue;
	if (player_is_lesson(p))
		player_skip_trailing_text(p);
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

/* Goes to the command's last stop that is not after the present event.  Returns false, at the command's
 * start, if there is none.  The player can only run forward, so this searches ever longer stretches. */
static bool seek_in_command(struct player *p)
{
	struct player_position at = player_at(p);
	uint64_t found = 0;

	for (uint64_t length = FIRST_SEARCH; at.event && !found; length *= 2) {
		uint64_t after = at.event > length ? at.event - length : 0;

		found = find_last_stop(p, after, at);
		at.event = after;
	}
	player_seek(p, (struct player_position){at.input, found});
	return found > 0;
}

bool stop_previous(struct player *p)
{
	if (player_step_has_run_nothing(p))
		return player_back(p);
	if (!player_back_event(p))
		return false;
	while (!seek_in_command(p) && player_is_inside_step(p)) {
		if (player_step_has_run_nothing(p) || !player_back_event(p))
			return player_back(p);
		if (run_event(p)) /* the last event of the command before */
			break;
		player_back_event(p);
	}
	return true;
}
