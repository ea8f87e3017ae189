#include "explain/patterns.h"

#include <ctype.h>
#include <stdint.h>

#include "base/buf.h"

enum { KEY_BYTES = ERROR_LITERAL_MIN, BUCKET_BITS = 16, SHORT_GAP_BYTES = 40 };

struct pattern {
	const struct known_error *error;
	char *text;	      /* in lower case */
	struct bytes longest; /* literal part of text */
	size_t key_end;	      /* offset in longest */
	size_t tried_line;
	uint16_t next; /* in the bucket, from 1; 0: none */
};

struct pattern_index {
	VEC(struct pattern) patterns;
	size_t line; /* counts from 1 */
	uint16_t buckets[1 << BUCKET_BITS];
};

void ascii_lower(char *text, size_t n)
{
	for (size_t i = 0; i < n; i++)
		text[i] = (char)(text[i] >= 'A' && text[i] <= 'Z' ? text[i] - 'A' + 'a' : text[i]);
}

struct bytes pattern_next_part(const char **pattern)
{
	if (**pattern == '<')
		*pattern += strcspn(*pattern, ">") + 1;
	struct bytes part = {*pattern, strcspn(*pattern, "<")};
	*pattern += part.n;
	return part;
}

/* Shifts a byte into the window, and returns the Fibonacci hash of its last KEY_BYTES. */
static size_t next_bucket(uint64_t *window, char byte)
{
	*window = *window << 8 | (uint8_t)byte;
	uint64_t key = *window & ((UINT64_C(1) << 8 * KEY_BYTES) - 1);
	return (size_t)(key * UINT64_C(0x9e3779b97f4a7c15) >> (64 - BUCKET_BITS));
}

static struct bytes longest_part(const char *pattern)
{
	struct bytes longest = {0};

	while (*pattern) {
		struct bytes part = pattern_next_part(&pattern);
		if (part.n > longest.n)
			longest = part;
	}
	return longest;
}

/* Prefers a key whose bucket is empty, because many patterns share their first or last words. */
static void add_pattern(struct pattern_index *index, const struct known_error *e, const char *text)
{
	struct pattern p = {.error = e, .text = xstrdup(text)};
	uint64_t window = 0;
	size_t bucket;

	ascii_lower(p.text, strlen(p.text));
	p.longest = longest_part(p.text);
	check_that(p.longest.n >= KEY_BYTES && index->patterns.n < UINT16_MAX);
	do
		bucket = next_bucket(&window, p.longest.p[p.key_end++]);
	while (p.key_end < KEY_BYTES || (index->buckets[bucket] && p.key_end < p.longest.n));
	p.next = index->buckets[bucket];
	vec_push(&index->patterns, p);
	index->buckets[bucket] = (uint16_t)index->patterns.n;
}

/* The first "{a|b}"; other braces are literal. */
static const char *find_alternatives(const char *text)
{
	for (const char *open = text; (open = strchr(open, '{')); open++)
		if (open[1 + strcspn(open + 1, "{|}")] == '|' && strchr(open, '}'))
			return open;
	return NULL;
}

static void add_expansions(struct pattern_index *index, const struct known_error *e,
			   const char *text)
{
	const char *open = find_alternatives(text);
	scoped(buf) expansion = {0};

	if (!open) {
		add_pattern(index, e, text);
		return;
	}
	const char *close = strchr(open, '}');
	for (const char *at = open + 1; at <= close; at += strcspn(at, "|}") + 1) {
		buf_clear(&expansion);
		buf_add(&expansion, text, (size_t)(open - text));
		buf_add(&expansion, at, strcspn(at, "|}"));
		buf_puts(&expansion, close + 1);
		add_expansions(index, e, buf_str(&expansion));
	}
}

struct pattern_index *pattern_index_new(void)
{
	struct pattern_index *index = xcalloc(1, sizeof *index);
	const struct known_error *e;

	for (size_t i = 0; (e = error_at(i)); i++)
		for (size_t k = 0; e->patterns[k]; k++)
			add_expansions(index, e, e->patterns[k]);
	return index;
}

void pattern_index_free(struct pattern_index *index)
{
	for (size_t i = 0; i < index->patterns.n; i++)
		free(index->patterns.v[i].text);
	vec_free(&index->patterns);
	free(index);
}

const char *pattern_index_at(const struct pattern_index *index, size_t i,
			     const struct known_error **error)
{
	if (i >= index->patterns.n)
		return NULL;
	*error = index->patterns.v[i].error;
	return index->patterns.v[i].text;
}

static bool has_longest_part(const struct pattern *p, struct bytes line, size_t key_end)
{
	if (key_end < p->key_end)
		return false;
	size_t start = key_end - p->key_end;
	return bytes_starts(bytes_from(line, start), p->longest);
}

/* Extends a match over the parts that follow after <~>, and advances *rest. */
static bool match_near_parts(const char **rest, struct bytes line, struct match *m)
{
	while (bytes_starts(bytes_of(*rest), BYTES("<~>"))) {
		struct bytes part = pattern_next_part(rest);
		struct bytes window = {line.p + m->end, line.n - m->end};
		if (window.n > SHORT_GAP_BYTES + part.n)
			window.n = SHORT_GAP_BYTES + part.n;
		const char *at = bytes_find(window, part);
		if (!at || bytes_find(bytes_between(window.p, at), BYTES(": ")))
			return false;
		m->end = (size_t)(at - line.p) + part.n;
		m->literal_bytes += part.n;
	}
	return true;
}

static bool splits_word(struct bytes line, size_t at)
{
	return at > 0 && at < line.n && islower((unsigned char)line.p[at - 1]) &&
	       islower((unsigned char)line.p[at]);
}

/* A wrong match of such a row would reassure, or advise discarding data. */
static bool needs_whole_words(const struct known_error *e)
{
	return e->severity == SEVERITY_HARMLESS || e->topic != TOPIC_NONE;
}

/* Whether a phrase at offset may end the match; advances *rest over a <$>. */
static bool match_bounds(const char **rest, struct bytes line, size_t offset, const struct match *m)
{
	if (needs_whole_words(m->error) && (splits_word(line, offset) || splits_word(line, m->end)))
		return false;
	if (strcmp(*rest, "<$>") != 0)
		return true;
	*rest += strlen(*rest);
	return m->end == line.n || (m->end + 1 == line.n && line.p[m->end] == ' ');
}

/* Extends a match up to the next <name>, at the earliest place that fits, and advances *rest. */
static bool match_phrase(const char **rest, struct bytes line, struct match *m)
{
	bool is_anchored = bytes_starts(bytes_of(*rest), BYTES("<^>"));
	bool skips = bytes_starts(bytes_of(*rest), BYTES("<text>")) &&
		     !memchr(line.p + m->start, ' ', m->end - m->start);
	struct bytes part = pattern_next_part(rest);
	const char *at = line.p + m->end, *end = line.p + line.n;

	if (is_anchored && part.n < line.n)
		end = line.p + part.n;
	for (; (at = bytes_find(bytes_between(at, end), part)); at++) {
		const char *after = *rest;
		size_t offset = (size_t)(at - line.p);
		struct match longer = {.error = m->error,
				       .start = m->literal_bytes ? m->start : offset,
				       .end = offset + part.n,
				       .literal_bytes = m->literal_bytes + part.n,
				       .skipped_start =
					   skips && !m->skipped_end ? m->end : m->skipped_start,
				       .skipped_end = skips ? offset : m->skipped_end};
		if (match_near_parts(&after, line, &longer) &&
		    match_bounds(&after, line, offset, &longer)) {
			*m = longer;
			*rest = after;
			return true;
		}
	}
	return false;
}

static void try_pattern(const struct pattern *p, struct bytes line, match_list *matches)
{
	struct match m = {.error = p->error};

	for (const char *rest = p->text; *rest;)
		if (!match_phrase(&rest, line, &m))
			return;
	vec_push(matches, m);
}

void pattern_index_match(struct pattern_index *index, struct bytes line, match_list *matches)
{
	uint64_t window = 0;

	index->line++;
	for (size_t i = 0; i < line.n; i++)
		for (uint16_t number = index->buckets[next_bucket(&window, line.p[i])]; number;) {
			struct pattern *p = &index->patterns.v[number - 1];
			number = p->next;
			if (p->tried_line == index->line || !has_longest_part(p, line, i + 1))
				continue;
			p->tried_line = index->line;
			try_pattern(p, line, matches);
		}
}
