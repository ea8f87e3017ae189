/* Shortens a command or response for one row.  It goes by the fields of the text, so a value is never
 * changed, and a key keeps its own name. */
#ifndef TUI_PANES_CONDENSE_H
#define TUI_PANES_CONDENSE_H

#include "shell/output/output_parts.h"

enum condense_level {
	CONDENSE_JOIN,	  /* lines are joined; a value's own newlines become \n */
	CONDENSE_NUMBERS, /* also: events lose their numbers */
	CONDENSE_PREFIX,  /* also: the keys' common prefix becomes "…/" */
	CONDENSE_QUOTES,  /* also: a transaction's quotes and an error's namespaces go */
	CONDENSE_BARE,	  /* also: "…/" goes */
	CONDENSE_LEVELS
};

/* Returns the lines before the first one that another command has printed: in one row, either would
 * read as part of the other. */
struct output condense_joinable(struct output text);
/* Replaces out, and `parts` unless it is NULL, with the least condensed form of text that takes at most
 * `columns`.  If there is none, returns false and leaves the most condensed one.  The lines of two
 * commands are never joined: the later ones are left out, and the result is false. */
bool condense(struct buf *out, struct output_parts *parts, struct output text, int columns);
/* Does the same for a command line, whose fields it finds itself.  Returns true if it fits. */
bool condense_command(struct buf *out, struct bytes command, int columns);
/* Replaces out with the text at CONDENSE_PREFIX. */
void condense_keys(struct buf *out, struct output text);

#endif
