/* Gathers the lines of a command from input that comes a line at a time: a prompt or a pipe.
 *
 * A command ends where it does in a script (extent.h).  As in etcdctl, the empty line after the third
 * part of a transaction also ends it.
 *
 * In a piped transcript, a line whose quote or loop never closes stands alone (unclosed.h), a
 * watch -i may lack its `end` (open_watch.h), and a password may be missing (password_lines.h).  The
 * caller then takes the lines after it from gather_reread, before any new ones.
 */
#ifndef SESSION_SCRIPT_GATHER_H
#define SESSION_SCRIPT_GATHER_H

#include "session/script/extent.h"
#include "session/script/line_reader.h"
#include "session/script/unclosed.h"

/* Starts zeroed. */
struct gathered {
	struct buf text;      /* the lines so far; the caller clears it after the command has run */
	struct extent extent; /* of text */
	bool may_end;	      /* a transaction has just ended: the `end` of a script may follow */

	bool may_stand_alone, is_prose; /* both describe the first line of `text` */
	size_t first_line, line;	/* the numbers of that line and of the last one */
	size_t after_watch; /* the line before which a watch -i ends if it has no `end`; 0: none */
	struct unclosed_lines unclosed;
	struct buf unread;  /* a stack of lines, with a newline before each */
	size_t unread_line; /* the number of its top one */
};

void gather_free(struct gathered *g);

enum gather_result {
	GATHER_SKIPPED, /* no command: a comment, a recorded line or pasted output */
	GATHER_MORE,
	GATHER_COMPLETE /* give the text to line_reader_read */
};

/* Removes the CR of a CR LF.  A line with further CRs keeps it, so that line_reader_read rejects it. */
struct bytes gather_without_cr(struct bytes line);
/* Takes the next line, without its line ending. */
enum gather_result gather_line(struct gathered *g, struct line_reader *reader, struct bytes line);
/* Call it at the end of the input.  Returns true if it has shortened `text` to a complete command;
 * gather_reread then yields the other lines. */
bool gather_give_up(struct gathered *g);
/* Appends the next line that must be read again.  Returns false if there is none. */
bool gather_reread(struct gathered *g, struct buf *line);

#endif
