/* Matches all patterns of the catalogue in one pass over a line.
 *
 * Each pattern is indexed by a few bytes of its longest literal part, and is tried only on lines that
 * contain that part.  Building the index takes time and memory linear in the patterns.
 */
#ifndef SHELL_EXPLAIN_PATTERNS_H
#define SHELL_EXPLAIN_PATTERNS_H

#include "base/bytes.h"
#include "base/vec.h"
#include "explain/errors.h"

struct match {
	const struct known_error *error;
	size_t start, end; /* offsets in the line */
	size_t literal_bytes;
	size_t skipped_start, skipped_end; /* the words that <text> passed over; both 0: none */
};
typedef VEC(struct match) match_list;

struct pattern_index;
/* The caller frees the index with pattern_index_free. */
struct pattern_index *pattern_index_new(void);
void pattern_index_free(struct pattern_index *index);

/* Appends the first match of each pattern that occurs in a line, which must be in lower case. */
void pattern_index_match(struct pattern_index *index, struct bytes line, match_list *matches);

/* Pattern i, from 0, in lower case and with its alternatives expanded; NULL after the last.  The
 * index owns the text.  *error gets its row. */
const char *pattern_index_at(const struct pattern_index *index, size_t i,
			     const struct known_error **error);

/* Returns the next literal part, which is empty after a final <name>, and advances *pattern. */
struct bytes pattern_next_part(const char **pattern);
/* Converts the ASCII letters of n bytes in place. */
void ascii_lower(char *text, size_t n);

#endif
