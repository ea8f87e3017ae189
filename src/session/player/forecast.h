/* What happens next in free play if only time passes.  Here a script that the user has continued
 * with a command also counts as free play. */
#ifndef SESSION_PLAYER_FORECAST_H
#define SESSION_PLAYER_FORECAST_H

#include "shell/interpreter/shell.h"

struct player;

/* If several happen in one instant, the last in this list is reported.  Keep-alives do not
 * count. */
enum happening {
	HAPPENS_NOTHING,
	HAPPENS_WATCH, /* a watcher gets events, reconnects or is canceled */
	HAPPENS_COMMIT,
	HAPPENS_COMPACTION,
	HAPPENS_CATCH_UP,
	HAPPENS_REPLY,
	HAPPENS_CHANGE, /* a process or a fault begins or ends */
	HAPPENS_STEP_DOWN,
	HAPPENS_EXPIRY,
	HAPPENS_ELECTION
};

/* A minute, and the time that a new leader and the expiry check add to a TTL of 60 s. */
enum { FORECAST_MS = 62000 };

struct forecast {
	enum happening what;
	int64_t in_ms;
};

/* Returns a static noun, such as "election"; NULL for HAPPENS_NOTHING. */
const char *happening_name(enum happening what);
/* Returns what has happened during the shell's latest command. */
enum happening happening_of_command(const struct shell *sh);

/* Returns true if the player is at the end of free play, between two commands, where a `wait` may
 * follow. */
bool player_can_wait(const struct player *p);
/* Returns what happens next and when, by running a copy of the cluster for at most FORECAST_MS.
 * The result is HAPPENS_NOTHING unless player_can_wait. */
struct forecast player_forecast(const struct player *p);
/* Adds a `wait` of that length as a step, and runs it; `stepping on` holds it after its first event.
 * Requires player_can_wait. */
void player_wait(struct player *p, int64_t ms);
/* Appends that command: "wait 2" or "wait 1500ms". */
void put_wait_command(struct buf *out, int64_t ms);

/* Whether the player is at the end of free play, where `stepping on` holds a command between two events. */
bool player_is_held(const struct player *p);
/* Tells whether the records from `first` on, which one event has made, are those sought. */
typedef bool trace_goal(const struct trace *t, uint64_t first);
/* Runs a copy of the cluster as `step command` would, but stops after an event that meets the goal.
 * Returns the number of events that ran, including that one.  If none meets the goal, the copy runs
 * until `step command` ends, or for 65,536 events, so that a long `wait` does not block the screen.
 * The goal may read look_back earlier records. */
uint64_t player_events_until(const struct player *p, trace_goal *is_met, uint64_t look_back);
/* Adds a copy of a `wait` or `step` that nobody has typed as a step, and runs it.  The player must
 * be at the end of free play.  Returns false if the command is rejected. */
bool player_add_step_of_time(struct player *p, struct bytes command);

#endif
