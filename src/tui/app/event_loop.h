/* The event loop of a full screen, shared by the simulator and `open`.
 *
 * It runs inside libedit's request for a character: it draws, waits for a key and passes it to the
 * owner, until the owner hands a key back to the editor.  While nothing happens nothing is drawn.
 */
#ifndef TUI_APP_EVENT_LOOP_H
#define TUI_APP_EVENT_LOOP_H

#include "tui/editor/line.h"
#include "tui/terminal/tty.h"

/* The owner's callbacks.  Each receives the `arg` of event_loop_open. */
struct event_ops {
	/* Draws a frame and passes it to event_loop_show. */
	void (*draw)(void *arg);
	/* Called instead of draw when a frame is skipped.  May be NULL. */
	void (*skip_frame)(void *arg);
	/* Waits for a key like tty_key.  It may do background work, and may return 0 early. */
	uint32_t (*wait)(void *arg, int timeout_ms);
	/* Handles a key; 0: the wait ended without one. */
	void (*key)(void *arg, uint32_t key);
	/* Pasted text is about to be typed, so the command line must be open. */
	void (*paste_continues)(void *arg);
	/* Handles the result of line_read. */
	void (*line)(void *arg, enum line_result result, const char *text);
	void (*notice)(void *arg, const char *text);
	/* These complete a word and rewrite pasted text, as in struct line_calls. */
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
	unsigned head, tail;	     /* the numbers of keys taken from the queue and added to it */
	int64_t drawn_ms;	     /* time of the last frame */
	bool test_mode;		     /* F12 requests a barrier (tty_barrier) */
	unsigned barriers;	     /* the number of barriers sent */
	bool is_polled;		     /* event_loop_poll drives the loop */
	bool quit;		     /* the owner sets it to end the loop */
};

/* Initializes the loop and takes over the terminal.  If the terminal cannot show a full screen, it
 * prints the reason and returns false. */
bool event_loop_open(struct event_loop *l, const struct event_ops *ops, void *arg,
		     struct tty_colors colors);
/* Runs until `quit`, a signal or a hangup, then restores the terminal.  Returns 0 or 128 + signal. */
int event_loop_run(struct event_loop *l);
/* Runs one iteration without blocking or drawing, for the web page.  It passes queued and pasted
 * keys to the editor.  It then handles the line if that is complete, or else the next key. */
void event_loop_poll(struct event_loop *l);
/* Writes the frame to the terminal, and records the time to limit the frame rate. */
void event_loop_show(struct event_loop *l, const struct canvas *frame);
/* Hands a key to the line editor. */
void event_loop_edit(struct event_loop *l, uint32_t key);
/* Passes the text of the last K_PASTE key to the line editor.  If the editor rejects it, this
 * beeps, reports the reason through ops->notice, and returns false. */
bool event_loop_paste(struct event_loop *l);

#endif
