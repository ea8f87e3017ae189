/* One line of input with editing, history and completion, by libedit.  The only folder that knows
 * libedit.
 *
 * The editor works on a private pseudo-terminal and asks its caller for every key, so it never
 * touches the real terminal and the caller's event loop stays in charge (the screen draws while it
 * waits for a key).
 */
#ifndef LINE_LINE_H
#define LINE_LINE_H

#include <stddef.h>
#include <termios.h>
#include <wchar.h>

#include "base/buf.h"

struct line;

enum { LINE_LIMIT = 1000 }; /* characters: libedit loses the end of longer lines on Up and Down */

static inline bool line_is_text(wchar_t c)
{
	return c >= 32 && c != 127 && !(c >= 0x80 && c < 0xa0);
}

/* What the caller does for the editor. */
struct line_calls {
	/* Waits for the next key of the editor: a character, or one of enum line_key.  1: *c is
	 * set; 0: end of input. */
	int (*key)(void *arg, wchar_t *c);
	/* Candidates for completion, one a line, into out; *start: where their word begins. */
	void (*complete)(void *arg, struct bytes line, size_t cursor, size_t *start,
			 struct buf *out);
	/* A character was typed that does not fit any more; first: of this line.  Such a line is
	 * refused when it ends.  May be NULL. */
	void (*full)(void *arg, bool first);
	/* Several lines were pasted: what is to be typed in their place.  False: why says what is
	 * wrong with them.  May be NULL. */
	bool (*pasted)(void *arg, struct bytes text, struct buf *out, struct buf *why);
	void *arg;
};

/* Keys that are not characters; C1 codes: the caller drops those that come from outside. */
enum line_key {
	LINE_UP = 0x81,
	LINE_DOWN,
	LINE_RIGHT,
	LINE_LEFT,
	LINE_HOME,
	LINE_END,
	LINE_DELETE,
	LINE_WORD_LEFT,
	LINE_WORD_RIGHT,
	LINE_PASTE = 0x90, /* from line_pasted_key */
	LINE_CANCEL	   /* Ctrl-C: empties the line */
};

/* NULL if no pseudo-terminal can be had.  user: the real terminal's modes (erase and kill keys);
 * may be NULL. */
struct line *line_open(const struct line_calls *calls, const struct termios *user);
void line_close(struct line *l);

enum line_result {
	LINE_TOO_LONG = -2, /* characters were lost: out says how many fit, in place of the line */
	LINE_CANCELLED,	    /* Ctrl-C */
	LINE_ENDED,	    /* end of input */
	LINE_READ,
	LINE_PENDING /* only in the web page, which cannot wait: the line has not ended yet */
};
/* Reads one line (without newline) into out. */
enum line_result line_read(struct line *l, struct buf *out);

/* Takes pasted text.  From then on line_pasted_key returns the keys that stand for it, ENTER for a
 * newline, and 0 when there are no more; the caller hands them to the editor before it waits for
 * keys.  False: why says that a line, or all of it, is too long; nothing has been taken. */
enum { LINE_PASTE_MAX = 1 << 20 };
bool line_paste(struct line *l, const wchar_t *text, size_t n, struct buf *why);
wchar_t line_pasted_key(struct line *l);
/* Forgets the rest; Ctrl-C (LINE_CANCEL) does so too. */
void line_drop_pasted(struct line *l);
/* Replaces the line under edit (a key that stands for a command fills it in). */
void line_set(struct line *l, const char *text);

/* What the caller draws: prompt (changes while searching), text, cursor in characters, and the list
 * of candidates of the last completion ("" if none). */
struct line_view {
	const wchar_t *prompt; /* "" or the search's own */
	const wchar_t *text;
	size_t length, cursor;
	const char *candidates;
};
struct line_view line_look(struct line *l);

/* Do ESC, kind (`]` or `P`) and first begin a terminal's answer to an earlier program
 * ("11;rgb:...")?  What is typed with Alt is followed by other things. */
bool line_begins_answer(int kind, int first);
/* Does the editor itself need a lone ESC now?  (a search under way; vi's command mode) */
bool line_wants_escape(struct line *l);

/* History across runs; entries are unique, a line that starts with a space is not kept.  From
 * line_history_load on, each line that is added goes into that file too, which other sessions may
 * use at the same time.  Where it cannot be written, the lines last as long as the session. */
void line_history_load(struct line *l, const char *path);
void line_history_add(struct line *l, const char *text);

#endif
