/* The state of a `connect` session.  The session's own world only displays an observation. */
#ifndef CONNECT_LIVE_H
#define CONNECT_LIVE_H

#include "modes/connect/commands/bridge.h"
#include "modes/connect/observe/observer.h"
#include "session/interactive/host.h"
#include "session/run/sink.h"

struct live {
	struct remote remote;
	struct bridge bridge;
	struct observer observer;
	struct session *session;
	struct observation past;    /* shown instead of the present while past.held */
	struct sink *console;	    /* NULL: the screen is shown */
	struct app *screen;	    /* valid while it is shown */
	struct buf log;		    /* lines that are still to be printed */
	struct buf unconfirmed;	    /* the command that runs if it is typed again */
	int64_t confirm_by_ms;	    /* later, its count of keys is out of date */
	int64_t announced_keys;	    /* that it would delete; -1: unknown */
	bool question_unread;	    /* the lines that arrive were entered before it was asked */
	struct buf unread_error;    /* likewise for the first error, after which no write is sent */
	const char *failed_command; /* the name of this line's last command, if it failed */
	bool typed_ahead;	    /* input was waiting when the last line ended */
	bool reads_terminal;	    /* unlike isatty, still true after a hangup */
	int64_t drawn_ms;
	int status; /* for the exit, if the commands come from a pipe */
};

/* Waits for the network for a moment, and advances the commands and the observation. */
void live_turn(struct live *lv);
/* The same for a `struct live`.  Returns false if the wait should end (live_is_interrupted). */
bool live_wait(void *live);
/* Waits a few seconds at most for what the STORE pane lacks.  The argument is a `struct live`. */
void live_fetch_shown(void *live);
/* As live_turn, but standard input also ends the wait.  Returns whether it is readable. */
bool live_turn_with_input(struct live *lv, int timeout_ms);
/* Has a signal or a fatal error asked to stop waiting? */
bool live_is_interrupted(const struct live *lv);
/* Puts the present, or the held observation, into the session's world, and returns it. */
const struct observation *live_show(struct live *lv);
/* Sets the CLIENT pane's output, unless it may contain a Secret.  False: it is hidden. */
bool live_set_output(struct live *lv, struct bytes output);

#endif
