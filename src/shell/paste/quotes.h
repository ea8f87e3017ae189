/* Tells the quote that opens an argument from an apostrophe or an inch mark. */
#ifndef SHELL_PASTE_QUOTES_H
#define SHELL_PASTE_QUOTES_H

#include "base/buf.h"

struct line_quotes {
	char open;	 /* the quote of an argument that the line does not close; 0: none */
	bool is_bare;	 /* that quote is the whole last word */
	bool has_option; /* a word before it is an option or an assignment */
};

/* Appends the line without the quotes that belong to words of prose: it's, 3" disk, '90s.  Returns
 * which quote stays open. */
struct line_quotes pasted_drop_apostrophes(struct bytes line, struct buf *out);

#endif
