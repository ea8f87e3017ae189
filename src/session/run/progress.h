/* Progress of a long command on standard error, for the modes that have no screen.
 *
 * A terminal gets a line after two seconds, and then at growing intervals.  Anything else gets one
 * each minute.  Lines are only appended, which suits screen readers and logs.
 */
#ifndef SESSION_RUN_PROGRESS_H
#define SESSION_RUN_PROGRESS_H

#include "session/player/player.h"

struct progress_report {
	const struct player *player; /* the player of progress_follow, or NULL */
	/* The times of the start and of the next report, on the monotonic clock. */
	int64_t begin_s, due_s;
	int64_t sample_s, sample_ms; /* that clock and the cluster's at a command's first tick */
	bool spans_commands;	     /* the time counts from the first tick of all */
};

/* Prints a line of progress if one is due.  Call it every few thousand events, with `first` set the
 * first time in each command. */
void progress_tick(struct progress_report *r, const struct shell *sh, bool first);
/* Makes the player call progress_tick with r during long commands.  It sets only r->player, so
 * initialise r first; a zeroed struct is valid.  r must stay valid while the player runs commands,
 * until player_on_the_way replaces the callback. */
void progress_follow(struct progress_report *r, struct player *p);

#endif
