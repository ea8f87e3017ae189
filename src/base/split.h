/* Splits bytes at a separator, without copying. */
#ifndef BASE_SPLIT_H
#define BASE_SPLIT_H

#include "base/bytes.h"

/* Sets *part to the bytes before the first separator, or to all if there is none, and removes them
 * and the separator from *rest.  Returns false if *rest was empty. */
static inline bool bytes_split(struct bytes *rest, char separator, struct bytes *part)
{
	if (rest->n == 0)
		return false;
	const char *end = memchr(rest->p, separator, rest->n);
	size_t n = end ? (size_t)(end - rest->p) : rest->n;

	*part = (struct bytes){rest->p, n};
	n += end != NULL;
	rest->p += n;
	rest->n -= n;
	return true;
}

/* As bytes_split, but returns the part, which is empty if *rest was. */
static inline struct bytes bytes_take(struct bytes *rest, char separator)
{
	struct bytes part = *rest;

	bytes_split(rest, separator, &part);
	return part;
}

#endif
