#include "base/bytes.h"

#include <strings.h>

bool bytes_is_ignoring_case(struct bytes a, const char *s)
{
	return a.n == strlen(s) && (a.n == 0 || strncasecmp(a.p, s, a.n) == 0);
}

const char *bytes_find(struct bytes s, struct bytes what)
{
	if (what.n == 0)
		return s.p;
	/* memchr is many times faster than memmem, and most searches find nothing. */
	if (s.n < what.n || !memchr(s.p, what.p[what.n - 1], s.n))
		return NULL;
	return memmem(s.p, s.n, what.p, what.n);
}

const char *bytes_last(struct bytes s, char c)
{
	while (s.n)
		if (s.p[--s.n] == c)
			return s.p + s.n;
	return NULL;
}
