/* Words and their stems, for searches in English text.  Case is ignored for ASCII letters. */
#ifndef BASE_STEMS_H
#define BASE_STEMS_H

#include "base/bytes.h"

/* Removes the next word from *text and returns it; it is empty at the end.  A word consists of
 * letters, digits and points between digits, as in 3.5.  Bytes above ASCII count as letters. */
struct bytes stems_next_word(struct bytes *text);
/* Returns the start of a word, without an ending such as -s, -ed or -ation. */
struct bytes stem_of_word(struct bytes word);

/* Does the word begin with the prefix? */
bool stems_begins(struct bytes word, struct bytes prefix);

enum stem_match {
	STEM_DIFFERENT,
	STEM_PREFIX, /* the stem has four letters or more, and begins the word */
	STEM_SAME
};
enum stem_match stem_compare(struct bytes stem, struct bytes word);

enum { STEMS_SHORTEST_MISSPELLING = 4 };
/* Can `typed` be a misspelling of the word?  Both must begin with the same letter. */
bool stems_is_misspelling(struct bytes typed, struct bytes word);

static inline char stems_lower(char c)
{
	return c >= 'A' && c <= 'Z' ? (char)(c - 'A' + 'a') : c;
}

#endif
