/* Finds a known error from a fragment of its text. */
#include <strings.h>

#include "base/blanks.h"
#include "explain/find.h"
#include "explain/patterns.h"

#define OF_SERVER "etcdserver: "

enum { FRAGMENT_BYTES_MIN = 20 };

static bool part_holds(const char *says, struct bytes text, size_t *letters)
{
	bool holds = false;

	*letters = 0;
	while (*says) {
		struct bytes part = pattern_next_part(&says);
		*letters += part.n;
		for (size_t i = 0; !holds && i + text.n <= part.n; i++)
			holds = strncasecmp(part.p + i, text.p, text.n) == 0;
	}
	return holds;
}

/* Without the quotes, colons and blanks around it. */
static struct bytes trimmed(struct bytes s)
{
	return without_outer(s, BYTES(" \"'`:.,()\0"));
}

/* One word says too little, unless it is the name of an alarm. */
static bool is_alarm(struct bytes word)
{
	return bytes_is(word, "NOSPACE") || bytes_is(word, "CORRUPT");
}

/* A short phrase is common to many programs, and so is a small part of a long pattern. */
static bool identifies(struct bytes text, size_t pattern_bytes)
{
	return is_alarm(text) || bytes_starts(text, BYTES("alarm:")) ||
	       (text.n >= FRAGMENT_BYTES_MIN && 2 * text.n >= pattern_bytes);
}

/* A prefix such as "etcdserver: mvcc: " does not count. */
static bool is_most_of(struct bytes text, struct bytes pattern)
{
	const char *colon = bytes_last(pattern, ':');

	return 2 * text.n > (size_t)(pattern.p + pattern.n - colon) - strlen(": ");
}

static const struct known_error *find_fragment(const struct pattern_index *index, struct bytes text)
{
	const struct known_error *e, *best = NULL;
	const char *pattern;
	bool is_ambiguous = false, is_identified = false;
	size_t letters;

	for (size_t i = 0; (pattern = pattern_index_at(index, i, &e)); i++) {
		if (e->rank == RANK_STEP || strlen(pattern) < text.n ||
		    !part_holds(pattern, text, &letters))
			continue;
		bool of_server = bytes_starts(bytes_of(pattern), BYTES(OF_SERVER));
		/* Most people leave out the "etcdserver: " of an error. */
		if (of_server && letters == text.n + strlen(OF_SERVER))
			return e;
		is_ambiguous = is_ambiguous || (best && best != e);
		is_identified = is_identified || identifies(text, letters) ||
				(of_server && is_most_of(text, bytes_of(pattern)));
		best = e;
	}
	return is_identified && !is_ambiguous ? best : NULL;
}

const struct known_error *error_by_part(const struct pattern_index *index, struct bytes text)
{
	text = trimmed(text);
	if (!text.n || !(memchr(text.p, ' ', text.n) || is_alarm(text)))
		return NULL;
	return find_fragment(index, bytes_is(text, "CORRUPT") ? BYTES("alarm:CORRUPT") : text);
}
