/* The built-in grep: grep [-vicaoEF] [-A N] [-B N] [-C N] PATTERN.  It reads UTF-8, so LC_CTYPE must be a
 * UTF-8 locale (charset_begin). */
#ifndef CMD_SYNTAX_GREP_H
#define CMD_SYNTAX_GREP_H

#include "base/buf.h"

struct grep {
	int32_t before, after, context; /* -B, -A and -C, in lines; -1: not given */
	bool invert, ignore_case, count, only_matching, extended, fixed;
	/* The state between two pieces of input. */
	bool has_gap; /* a line was omitted after the last one printed */
	int32_t after_left;
	uint64_t selected;
};

/* Initializes *g from n words, the first of which is grep or egrep; *pattern is one of them.  On failure, returns false and
 * appends a message to `err`. */
bool grep_parse(struct grep *g, struct bytes *pattern, const struct bytes *words, size_t n,
		struct buf *err);
/* Appends grep's output for the next piece of its input, which is the last one if `ends` is set.  Returns
 * the number of bytes consumed; the next piece must begin with the others. */
size_t grep_run(struct buf *out, struct grep *g, struct bytes pattern, struct bytes text,
		bool ends);

#endif
