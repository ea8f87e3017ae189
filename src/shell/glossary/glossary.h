/* The glossary of the technical terms that the program prints. */
#ifndef EXPLAIN_GLOSSARY_H
#define EXPLAIN_GLOSSARY_H

#include "base/buf.h"

/* The first two are also pages of the key help, which has room for 21 terms each. */
enum word_page {
	WORDS_OF_CLUSTER,
	WORDS_OF_STORE,
	WORDS_OF_CLIENTS,
	WORDS_OF_OPERATIONS,
	WORDS_OF_KUBERNETES,
	WORDS_OF_SIMULATOR,
	WORDS_OF_INVARIANTS,
	WORD_PAGES
};

enum { WORD_NAMES = 12 };

struct word {
	const char *names[WORD_NAMES]; /* the heading, then its aliases */
	const char *brief;	       /* for a list: one line beside the name */
	const char *meaning;	       /* whole sentences */
	unsigned char demo;	       /* a demo that illustrates it, or 0 */
};

struct glossary_section {
	const char *title;
	const struct word *words;
	size_t count;
};

extern const struct glossary_section *const glossary[WORD_PAGES];

/* Returns the word with this name or alias, ignoring case and endings such as -s and -ed, or NULL
 * if there is none. */
const struct word *word_find(struct bytes name);
/* Appends what a word means. */
void word_explain(struct buf *out, const struct word *w);
/* Appends all words with their briefs. */
void words_list(struct buf *out);

#endif
