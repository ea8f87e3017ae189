/* A host runs a session for real clients (src/modes/serve) or on a real cluster
 * (src/modes/connect).  The session and the screen know only this.
 *
 * With a host the cluster runs by itself.  Clients are served at the end of the player's branch;
 * they wait while the user views an earlier position.
 */
#ifndef SESSION_HOST_H
#define SESSION_HOST_H

#include "session/interactive/session.h"

/* What the screen says about the clients.  The texts last until the host is called again. */
struct host_status {
	bool running;
	bool ended;	       /* the screen must close */
	int speed;	       /* the cluster's clock runs at 2^speed times the real one */
	const char *story;     /* what is happening, or which clients wait and for how long */
	const char *notice;    /* a message to show once, or "" */
	struct bytes followed; /* the client or key prefix of `follow`; empty: all */
};

struct session_host {
	void *arg;
	/* Runs every command, typed or bound to a key, usually by calling session_run_here.
	 * `err` is empty.  player_line_status must then return the command's exit status. */
	enum session_result (*run)(void *arg, const struct command_line *l, struct buf *out,
				   struct buf *err);
	/* Is called when a typed line or block has ended.  `error` is NULL unless it was rejected,
	 * interrupted or discarded.  May be NULL. */
	void (*line_ended)(void *arg, const char *error);
	/* Is called before the screen quits.  Returns true to prevent that; the next status says
	 * why.  May be NULL. */
	bool (*holds_quit)(void *arg);
	/* Serves clients until standard input is readable, a signal arrives, or `ms` have passed
	 * (-1: no limit).  Returns true if it stopped because the screen must be redrawn. */
	bool (*serve)(void *arg, int ms);
	struct host_status (*status)(void *arg);
};

/* Sets the session's host, which must stay valid until another is set.  NULL removes it. */
void session_set_host(struct session *s, const struct session_host *host);
/* Returns the host, or NULL if the session has none. */
const struct session_host *session_host(const struct session *s);
/* Runs a command as a session without a host does. */
enum session_result session_run_here(struct session *s, const struct command_line *l,
				     struct buf *out, struct buf *err);

#endif
