#include "tui/panes/story/event_story.h"

#include "base/minmax.h"
#include "base/text.h"
#include "commands/simulator/rows.h"
#include "shell/interpreter/job.h"
#include "tui/model/caption/caption.h"

/* Goes back from record `end` over the command's records that are not older than that event and time. */
static uint64_t first_record_since(const struct player *p, uint64_t end, uint64_t event, int64_t ms)
{
	const struct trace *t = player_trace(p);
	uint64_t oldest = max_u64(t->first, player_command_mark(p).ntrace), i = end;

	for (; i > oldest; i--)
		if (trace_get(t, i - 1)->event < event || trace_get(t, i - 1)->ms < ms)
			break;
	return i;
}

/* What a command does before its first event is told with that event. */
static uint64_t first_record_of_event(const struct player *p)
{
	uint64_t event = player_world(p)->events;
	bool is_first = event <= player_command_mark(p).events + 1;

	return first_record_since(p, player_trace(p)->end, is_first ? 0 : event, 0);
}

bool event_story_has_passed_stop(const struct player *p)
{
	uint64_t first = player_command_mark(p).ntrace;

	return caption_highest_rank(player_trace(p), first, first_record_of_event(p)) ==
	       CAPTION_STOP;
}

void event_story_write(struct buf *out, const struct player *p)
{
	const struct trace *t = player_trace(p);
	const struct shell *sh = player_shell(p);
	const struct world *w = sh->w;
	struct player_mark mark = player_command_mark(p);
	uint64_t of_instant = first_record_since(p, t->end, 0, w->now_ms);
	uint64_t first = first_record_of_event(p);
	bool tells_time = w->now_ms > mark.ms && first >= of_instant &&
			  caption_highest_rank(t, of_instant, first) < CAPTION_STOP;

	if (tells_time) {
		buf_puts(out, "The clock reaches ");
		time_put_clock(out, w->now_ms);
		buf_puts(out, ". ");
	}
	if (caption_write_event(out, t, first, t->end) != CAPTION_NONE)
		return;
	if (tells_time)
		buf_puts(out, "The timers count down.");
	else if (w->events > mark.events)
		buf_puts(out, "This event is routine, like a timer's tick or a heartbeat.");
	else
		buf_puts(out, "The simulation is stopped before its next event.");
	if (sh->held && sh->fg->row == &cmd_wait && !player_at(p).event)
		buf_puts(out, " `step command` runs to the end of the wait.");
}
