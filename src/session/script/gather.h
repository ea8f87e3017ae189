/* Gathers the lines of a command from input that comes a line at a time: a prompt or a pipe.
 *
 * A command ends where it does in a script (extent.h).  As in etcdctl, the empty line after the third
 * part of a transaction also ends it.
 */
#ifndef SESSION_SCRIPT_GATHER_H
#define SESSION_SCRIPT_GATHER_H

#include "session/script/extent.h"
#include "session/script/line_reader.h"

/* Starts zeroed. */
struct gathered {
	struct buf text;      /* the lines so far; the caller clears it after the command has run */
	struct extent extent; /* of text */
	bool may_end;	      /* a transaction has just ended: the `end` of a script may follow */
};

enum gather_result {
	GATHER_SKIPPED, /* no command: a comment, a recorded line or pasted output; see reader->note */
	GATHER_MORE,
	GATHER_COMPLETE /* give the text to line_reader_read */
};

/* Takes the next line, without its line ending. */
enum gather_result gather_line(struct gathered *g, struct line_reader *reader, struct bytes line);

#endif
