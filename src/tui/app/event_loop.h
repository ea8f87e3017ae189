/* The event loop of a full screen, shared by the simulator and `open`.
 *
 * It runs inside libedit's request for a character: it draws, waits for a key and passes it to the
 * owner, until the owner hands a key back to the editor.  While nothing happens nothing is drawn.
 */
#ifndef TUI_APP_EVENT_LOOP_H
#define TUI_APP_EVENT_LOOP_H

#include "tui/editor/line.h"
#include "tui/terminal/tty.h"

struct event_ops {
	/* Draws a frame and passes it to event_loop_show. */
	void (*draw)(void *arg);
	/* Called instead of draw when a frame is skipped.  May be NULL. */
	void (*skip_frame)(void *arg);
	/* As tty_key.  It may do background work, and may return 0 early. */
	uint32_t (*wait)(void *arg, int timeout_ms);
	/* Handles a key; 0: the wait ended without one. */
	void (*key)(void *arg, uint32_t key);
	/* Pasted text is about to be typed, so the command line must be open. */
	void (*paste_continues)(void *arg);
	/* Handles the result of line_read. */
	void (*line)(void *arg, enum line_result result, const char *text);
	void (*notice)(void *arg, const char *text);
	/* As in struct line_calls. */
	void (*complete)(void *arg, struct bytes line, size_t cursor, size_t *start,
			 struct buf *out);
	bool (*pasted)(void *arg, struct bytes text, struct buf *out, struct buf *why);
};

enum { EDITOR_QUEUE = 16 };

struct event_loop {
	const struct event_ops *ops;
	void *arg;
	struct tty *tty;
	struct line *line; /* NULL: no pseudo-terminal is available, so nothing can be typed */
	char prefill[256]; /* text for the next line: the editor clears its buffer between lines */
	wchar_t queue[EDITOR_QUEUE]; /* keys for the editor */
	unsigned head, tail;
	int64_t drawn_ms; /* time of the last frame */
	bool test_mode;	  /* F12 requests a barrier (tty_barrier) */
	unsigned barriers;
	bool is_polled; /* by event_loop_poll */
	bool quit;	/* set by the owner */
};

/* Takes over the terminal.  False: it cannot be a screen, and a message has said why. */
bool event_loop_open(struct event_loop *l, const struct event_ops *ops, void *arg,
		     struct tty_colors colors);
/* Runs until `quit`, a signal or a hangup, then restores the terminal.  Returns 0 or 128 + signal. */
int event_loop_run(struct event_loop *l);
/* One turn of the loop for an owner that cannot wait, the web page: it lets the editor take what is
 * queued or pasted, and handles the line if that ends, or else the next key.  It draws nothing. */
void event_loop_poll(struct event_loop *l);
void event_loop_show(struct event_loop *l, const struct canvas *frame);
/* Hands a key to the line editor. */
void event_loop_edit(struct event_loop *l, uint32_t key);
/* Hands the text of K_PASTE to the line editor.  False: it is rejected, and the notice says why. */
bool event_loop_paste(struct event_loop *l);

#endif
