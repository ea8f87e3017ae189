/* Runs the interpreter's commands on a real cluster, in real time.
 *
 * The bridge owns a shell whose endpoint only queues requests; bridge_turn sends them.  No player
 * ever holds this shell, so it is never copied and no command runs twice.
 */
#ifndef CONNECT_BRIDGE_H
#define CONNECT_BRIDGE_H

#include "modes/connect/client/watch.h"
#include "shell/interpreter/shell.h"

struct bridged_call {
	uint64_t id;
	struct remote_call call;
};

struct bridged_watch {
	uint64_t stream;
	uint32_t watcher, session;
	struct remote_watch watch;
	int64_t create_by_ms;
};

/* The result of a line's own --user. */
struct user_token {
	struct bytes user;
	const char *token;
};

struct bridge {
	struct remote *remote;
	struct shell *shell; /* output is in shell->out */
	int64_t epoch_ms;    /* the real time at which the shell's clock was 0 */
	int64_t stop_ms;     /* which the shell's clock must not pass */
	VEC(struct bridged_call) calls;
	VEC(struct bridged_watch) watches;
	VEC(struct user_token) tokens;
	struct buf notes;
	int64_t last_event_ms;
	int64_t newest_revision; /* in a response */
	bool saw_secret;	 /* in a response; the owner clears it */

	/* For scripts. */
	bool lost_request;  /* a write has no known outcome, or no member could take a request */
	bool failed_write;  /* the response to a write was an error */
	int64_t next_lease; /* the ID that the next grant asks for; 0: the cluster chooses */
	void (*rewrite)(const struct world *w, struct response *response); /* may be NULL */
};

/* b must not move until bridge_free. */
void bridge_init(struct bridge *b, struct remote *r);
void bridge_free(struct bridge *b);
/* Begins a command of LAYER_SHELL.  It runs while shell_busy(b->shell). */
void bridge_begin(struct bridge *b, const struct command_line *l);
/* Exchanges requests and responses, and advances the shell to now.  Call it after remote_turn. */
void bridge_turn(struct bridge *b);
/* Moves the output so far to `out`.  A running command's filter would miss it. */
void bridge_take_output(struct bridge *b, struct buf *out);
/* The same, with the parts of out. */
void bridge_take_parts(struct bridge *b, struct buf *out, struct output_parts *parts);

#endif
