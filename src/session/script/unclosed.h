/* Lines whose quote, chain, loop or here-document never closes.
 *
 * Such a line is a command by itself: it may be output in a transcript ("it's"), and otherwise running
 * it reports the error.  The lines after it are then read again.  To avoid quadratic time, the states
 * of a failed search are remembered, and a later search stops when it reaches one of them.  That covers
 * only the phase that failed, not a long chain before an unended block, so the total also has a limit.
 */
#ifndef SESSION_SCRIPT_UNCLOSED_H
#define SESSION_SCRIPT_UNCLOSED_H

#include "base/idmap.h"
#include "base/vec.h"
#include "session/script/extent.h"

struct failed_searches {
	size_t last_line;	 /* the last line that any of them has read */
	struct idmap dead_ends;	 /* line and state: the lowest depth that never closes */
	struct idmap delimiters; /* hash of a line: its last line number */
};

/* Starts zeroed. */
struct unclosed_lines {
	size_t first_line; /* the line at which the current search began */
	/* The state after each of its lines; empty: the first cannot stand alone. */
	VEC(struct pasted_state) trail;
	bool may_be_prose; /* its first line may be prose, so that a prompt ends it (open_line.h) */
	struct failed_searches failed[2]; /* indexed by may_be_prose */
	uint64_t bytes_searched;	  /* the bytes that all failed searches have read */
	uint64_t bytes_covered;		  /* like bytes_searched, but each byte counts once */
};

void unclosed_free(struct unclosed_lines *u);
/* Call this whenever extent_wants_more returns true for the command that starts at first_line.
 * Returns true if the search is certain to fail, and the first line can stand alone. */
bool unclosed_is_dead_end(struct unclosed_lines *u, size_t first_line, const struct extent *e);
/* Records that the search has failed; `text` is all the lines that it has read.  Returns false if
 * its first line cannot stand alone, or at the limit. */
bool unclosed_add(struct unclosed_lines *u, struct bytes text);
/* Returns the static error message after unclosed_add has returned false. */
const char *unclosed_error(const struct unclosed_lines *u, const struct extent *e);

#endif
