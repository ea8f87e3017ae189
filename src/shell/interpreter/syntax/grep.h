/* The built-in grep: grep [-vicaoEF] [-A N] [-B N] [-C N] PATTERN. */
#ifndef CMD_SYNTAX_GREP_H
#define CMD_SYNTAX_GREP_H

#include "base/buf.h"

struct grep_options {
	uint32_t before, after; /* lines of context */
	bool invert, ignore_case, count, only_matching;
	/* -E and -F.  With neither, the pattern is literal, except for a leading ^ and a trailing $. */
	bool extended, fixed;
};

/* Parses the n words after "grep"; *pattern is one of them.  On failure, returns false and appends
 * a message to `err`. */
bool grep_parse(struct grep_options *o, struct bytes *pattern, const struct bytes *words, size_t n,
		struct buf *err);
/* Returns true if the pattern is taken literally, but was probably meant as a regular expression. */
bool grep_ignores_expression(const struct grep_options *o, struct bytes pattern);
/* Appends grep's output for `text`.  The options and the pattern come from grep_parse. */
void grep_run(struct buf *out, const struct grep_options *o, struct bytes pattern,
	      struct bytes text);

#endif
