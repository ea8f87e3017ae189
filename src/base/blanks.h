/* Trims a text without copying it.  A blank is a space or a tab, as in isblank(3). */
#ifndef BASE_BLANKS_H
#define BASE_BLANKS_H

#include "base/bytes.h"

static inline struct bytes without_leading_blanks(struct bytes s)
{
	while (s.n && (s.p[0] == ' ' || s.p[0] == '\t'))
		s = (struct bytes){s.p + 1, s.n - 1};
	return s;
}

static inline size_t count_leading_blanks(struct bytes s)
{
	return s.n - without_leading_blanks(s).n;
}

static inline struct bytes without_trailing_blanks(struct bytes s)
{
	while (s.n && (s.p[s.n - 1] == ' ' || s.p[s.n - 1] == '\t'))
		s.n--;
	return s;
}

static inline struct bytes without_outer_blanks(struct bytes s)
{
	return without_leading_blanks(without_trailing_blanks(s));
}

/* Returns `s` without the bytes of `set` at either end. */
static inline struct bytes without_outer(struct bytes s, struct bytes set)
{
	while (s.n && memchr(set.p, s.p[0], set.n))
		s = (struct bytes){s.p + 1, s.n - 1};
	while (s.n && memchr(set.p, s.p[s.n - 1], set.n))
		s.n--;
	return s;
}

static inline struct bytes without_outer_whitespace(struct bytes s)
{
	return without_outer(s, BYTES(" \t\n\v\f\r"));
}

#endif
