/* Known errors in text from outside: a log line in any form, a message of kubectl, or what somebody
 * remembers of one.
 *
 * Nothing is parsed.  What an error says is cut at its <names>; a line holds the error if these
 * parts stand in it in their order.  So a prefix, a timestamp, JSON around it do not matter.
 */
#ifndef EXPLAIN_FIND_H
#define EXPLAIN_FIND_H

#include "base/buf.h"
#include "explain/patterns.h"

struct found_error {
	const struct known_error *error;
	struct bytes text;     /* the part of the line that told; lives until the next line */
	bool may_be_unrelated; /* nothing in the line points to etcd; only for its first error */
};

enum finder_input {
	FINDER_LOG,    /* may have lines of unrelated programs */
	FINDER_MESSAGE /* a line that the user has picked */
};

struct finder;
/* The index must outlive the finder, which the caller frees. */
struct finder *finder_new(struct pattern_index *index, enum finder_input input);
void finder_free(struct finder *f);

/* The errors that a line speaks of, the most telling first: the longer the text, the more it tells.
 * None if *n is 0.  The result lives until the next line. */
const struct found_error *finder_look(struct finder *f, struct bytes line, size_t *n);

/* Appends the words of the last line that one of its errors matched, and the words of the message
 * that this error does not explain.  With e NULL, no word is explained.
 * Returns whether words of `rest` follow the match. */
bool finder_quote(const struct finder *f, const struct known_error *e, struct buf *matched,
		  struct buf *rest);

/* The last line, as plain_line gives it; valid until the next line. */
struct bytes finder_line(const struct finder *f);
/* Whether any line so far had the name of etcd, or an error that is tied to it. */
bool finder_saw_etcd(const struct finder *f);

/* The error of which the whole text is a part, so that it may be asked for in short ("space
 * exceeded"); NULL: none or several, or the text is too short to tell. */
const struct known_error *error_by_part(const struct pattern_index *index, struct bytes text);

#endif
