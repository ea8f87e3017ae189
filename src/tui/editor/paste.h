/* Converts pasted text to key presses.  The terminal's editor and the web page's
 * both use it, so it knows nothing of libedit.
 *
 * Each newline enters a line; the text after the last one stays in the editor.  A line that does not
 * fit would be another command when cut, so such a paste is rejected as a whole.
 */
#ifndef TUI_EDITOR_PASTE_H
#define TUI_EDITOR_PASTE_H

#include "tui/editor/line.h"

/* Start with all zeros. */
struct paste {
	wchar_t *rest; /* the pasted text, owned; NULL if no paste is pending */
	/* Its length, and the offset of the next character to hand out. */
	size_t nrest, rest_at;
	wchar_t piece[LINE_LIMIT + 1]; /* what LINE_PASTE inserts */
	bool unused_piece;	       /* LINE_PASTE was handed out, and has not inserted it */
};

/* Replaces any pending paste with a copy of n characters; calls->pasted may rewrite a text that has
 * a newline.  `typed` is the length of the line being edited.  Returns false, and appends the
 * reason to `why`, if the callback rejects the text, or if the text or one of its lines is too
 * long. */
bool paste_begin(struct paste *p, const struct line_calls *calls, const wchar_t *text, size_t n,
		 size_t typed, struct buf *why);
/* Returns LINE_PASTE for the text of the next line, L'\n' for its end, or 0 if nothing is left. */
wchar_t paste_next_key(struct paste *p);
/* Discards and frees the pending text. */
void paste_drop(struct paste *p);
/* Returns the text that a LINE_PASTE key inserts, which p owns.  If it does not fit beside `typed`
 * characters, this drops the paste and returns NULL. */
const wchar_t *paste_take_piece(struct paste *p, size_t typed);

#endif
