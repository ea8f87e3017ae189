/* Finds the end of a command whose lines arrive one by one, in time linear in its length. */
#ifndef SHELL_PASTE_END_H
#define SHELL_PASTE_END_H

#include <stdint.h>

#include "base/bytes.h"

/* Zero it before a command's first line.  The fields are private to end.c. */
struct pasted_scan {
	struct bytes s;
	size_t at;
	size_t mark_at, mark_length; /* the delimiter of an unfinished here-document */
	size_t commands;	     /* that have begun, including filters */
	int depth;		     /* the nesting of compound commands, such as if ... fi */
	char quote;		     /* the open quote, or 0 */
	bool escapes;		     /* a backslash escapes inside that quote */
	bool own;		     /* script syntax applies, not shell syntax */
	bool provisional; /* the open quote may still change that: kubectl exec ... "etcdctl ..." */
	bool prompted, in_here_document;
	bool chained;		  /* the last word was &&, || or | */
	bool continued;		  /* the last word was a backslash */
	bool at_word, at_command; /* a word or a command may start here */
};

/* Returns the length of the first command, and sets *open if it needs more lines, as pasted_line
 * does.  The text may have moved and gained whole lines since the last call. */
size_t pasted_line_resume(struct pasted_scan *c, struct bytes text, bool *open);

enum pasted_phase { PASTED_FIRST_QUOTE, PASTED_COMMAND, PASTED_HERE_DOCUMENT, PASTED_ENDED };

/* Scans with equal states after the same line read the rest of their phase in the same way. */
struct pasted_state {
	enum pasted_phase phase;
	unsigned code; /* the scan's flags, in 16 bits; 0: not comparable */
	int depth;
	bool depends_on_depth;	 /* at depth 0 the phase might end here */
	bool only_continued;	 /* the command is complete, except for a final backslash */
	uint64_t delimiter_hash; /* of a here-document; 0: its command may continue */
};

/* Returns the state after pasted_line_resume, whose text must not have moved. */
struct pasted_state pasted_scan_state(const struct pasted_scan *c);
/* Returns the part of a line that is compared with a here-document's delimiter: without leading
 * tabs, and if `prompted` without "> ". */
struct bytes pasted_delimiter(struct bytes line, bool prompted);

#endif
