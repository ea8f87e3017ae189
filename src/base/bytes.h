/* A slice of bytes that somebody else owns: keys, values, words of a command. */
#ifndef BASE_BYTES_H
#define BASE_BYTES_H

#include <stddef.h>
#include <string.h>

#include "base/die.h"

struct bytes {
	const char *p;
	size_t n;
};

#define BYTES(literal) ((struct bytes){(literal), sizeof(literal) - 1})

static inline struct bytes bytes_of(const char *s)
{
	return (struct bytes){s, strlen(s)};
}

/* Returns s without its first n bytes.  Aborts if s has fewer. */
static inline struct bytes bytes_from(struct bytes s, size_t n)
{
	check_that(n <= s.n);
	return n ? (struct bytes){s.p + n, s.n - n} : s; /* an empty slice may be NULL */
}

/* Returns the bytes from `first` up to, but not including, `end`.  Aborts if end precedes first. */
static inline struct bytes bytes_between(const char *first, const char *end)
{
	check_that(first <= end);
	return (struct bytes){first, (size_t)(end - first)};
}

/* Byte order, the order of keys in etcd. */
static inline int bytes_cmp(struct bytes a, struct bytes b)
{
	size_t n = a.n < b.n ? a.n : b.n;
	int c = n ? memcmp(a.p, b.p, n) : 0;

	return c ? c : (a.n > b.n) - (a.n < b.n);
}

static inline bool bytes_eq(struct bytes a, struct bytes b)
{
	return a.n == b.n && (a.n == 0 || memcmp(a.p, b.p, a.n) == 0);
}

static inline bool bytes_is(struct bytes a, const char *s)
{
	return bytes_eq(a, bytes_of(s));
}

static inline bool bytes_starts(struct bytes a, struct bytes prefix)
{
	return a.n >= prefix.n && (prefix.n == 0 || memcmp(a.p, prefix.p, prefix.n) == 0);
}

static inline bool bytes_ends(struct bytes a, struct bytes suffix)
{
	return a.n >= suffix.n &&
	       (suffix.n == 0 || memcmp(a.p + a.n - suffix.n, suffix.p, suffix.n) == 0);
}

/* As bytes_is, but ignores the case of ASCII letters. */
bool bytes_is_ignoring_case(struct bytes a, const char *s);
/* Where `what` stands first in s; an empty one stands at its start.  NULL: nowhere.  (memmem() is
 * not the same everywhere.) */
const char *bytes_find(struct bytes s, struct bytes what);
/* Where c stands last; NULL: nowhere. */
const char *bytes_last(struct bytes s, char c);

/* The first element that is not below the key, of n sorted ones, each of `size` bytes with its own
 * key at the beginning; n: all are below. */
static inline size_t bytes_place(const void *v, size_t n, size_t size, struct bytes key)
{
	size_t lo = 0;

	while (lo < n) {
		size_t mid = (lo + n) / 2;
		if (bytes_cmp(*(const struct bytes *)(const void *)((const char *)v + mid * size),
			      key) < 0)
			lo = mid + 1;
		else
			n = mid;
	}
	return lo;
}

#endif
