/* Pasted text as the keys that somebody would have typed.  The terminal's editor and the web page's
 * both use it, so it knows nothing of libedit.
 *
 * Each of its lines is a line; what follows the last newline stays under edit.  A line that does not
 * fit would be another command when cut, so such a paste is rejected as a whole.
 */
#ifndef TUI_EDITOR_PASTE_H
#define TUI_EDITOR_PASTE_H

#include "tui/editor/line.h"

/* Start with all zeros. */
struct paste {
	wchar_t *rest; /* owned; not yet handed out from rest_at on; NULL: no paste is pending */
	size_t nrest, rest_at;
	wchar_t piece[LINE_LIMIT + 1]; /* what LINE_PASTE inserts */
	bool unused_piece;	       /* LINE_PASTE was handed out, and has not inserted it */
};

/* These three implement line_paste, line_pasted_key and line_drop_pasted.  `typed` counts the
 * characters that the line under edit has. */
bool paste_begin(struct paste *p, const struct line_calls *calls, const wchar_t *text, size_t n,
		 size_t typed, struct buf *why);
wchar_t paste_next_key(struct paste *p);
void paste_drop(struct paste *p);
/* The text for a LINE_PASTE key to insert.  NULL: it no longer fits, and the paste is dropped. */
const wchar_t *paste_take_piece(struct paste *p, size_t typed);

#endif
