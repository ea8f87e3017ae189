/* The loop of a prompt, shared by `repl` and `open`: reads lines from the line editor or a pipe. */
#ifndef MODES_REPL_PROMPT_LOOP_H
#define MODES_REPL_PROMPT_LOOP_H

#include "modes/repl/terminal.h"
#include "session/run/sink.h"

struct prompt_ops {
	/* Appends the prompt.  True: the line is a password. */
	bool (*prompt)(void *arg, struct buf *text);
	/* Runs a line.  False ends the loop. */
	bool (*run)(void *arg, struct bytes line);
	/* A line was cancelled or too long.  May be NULL. */
	void (*discard)(void *arg);
	/* Ctrl-D, or the end of the input.  False, or NULL, ends the loop. */
	bool (*end_of_input)(void *arg);
};

struct prompt_loop {
	struct terminal *terminal; /* owned; NULL: lines are read as they come */
	struct gathered *piped;	   /* its lines to read again come first; may be NULL */
	struct sink out;
	bool interactive;   /* the input was a terminal at the start */
	bool refused;	    /* a line was rejected, or the input could not be read */
	size_t lines_read;  /* without the editor */
	bool is_misencoded; /* the input was rejected for its encoding */
};

void prompt_loop_init(struct prompt_loop *r, struct terminal *terminal);
/* Returns when an operation, a signal or a failed write ends it. */
void prompt_loop_run(struct prompt_loop *r, const struct prompt_ops *ops, void *arg);
/* Writes a message to standard error, after the output so far. */
void prompt_loop_say(struct prompt_loop *r, struct bytes text);
/* Returns true, and says so, if piped input must end because the session has misread its last line. */
bool prompt_loop_abandons(struct prompt_loop *r, const struct session *s);
/* Returns the exit status that the input and the output give.  Call it after prompt_loop_end. */
int prompt_loop_status(const struct prompt_loop *r);
/* Frees the loop and reports a failed write, whose errno stays in out.error.  Returns the signal
 * that ended it; 0: none. */
int prompt_loop_end(struct prompt_loop *r);

#endif
