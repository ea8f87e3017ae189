#include "session/attempt/pattern.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <strings.h>

#include "base/blanks.h"
#include "base/decimal.h"
#include "base/text.h"
#include "shell/interpreter/spelling.h"

static bool is_space(char c)
{
	return c == ' ' || (c >= '\t' && c <= '\r');
}

struct bytes pattern_next_word(struct bytes *text)
{
	size_t from = 0, end;

	if (!text->n)
		return *text;
	while (from < text->n && is_space(text->p[from]))
		from++;
	for (end = from; end < text->n && !is_space(text->p[end]);)
		end++;
	struct bytes word = {text->p + from, end - from};
	*text = bytes_from(*text, end);
	return word;
}

struct bytes pattern_flag_name(struct bytes word)
{
	const char *equals = memchr(word.p, '=', word.n);

	return (struct bytes){word.p, equals ? (size_t)(equals - word.p) : word.n};
}

struct bytes pattern_literal_start(struct bytes word)
{
	size_t n = 0;

	while (n < word.n && !strchr("*?[\\$", word.p[n]))
		n++;
	return (struct bytes){word.p, n};
}

void pattern_put_words(struct buf *out, struct bytes text)
{
	enum { SHOWN_MAX = 200 }; /* bytes */
	struct bytes rest = {text.p, text.n < SHOWN_MAX ? text.n : SHOWN_MAX};
	const char *space = "";

	for (struct bytes word; (word = pattern_next_word(&rest)).n; space = " ") {
		buf_puts(out, space);
		text_safe(out, word, false);
	}
	buf_puts(out, text.n > SHOWN_MAX ? "..." : "");
}

static bool has_wildcard(struct bytes pattern)
{
	for (size_t i = 0; i < pattern.n; i++)
		if (strchr("*?[\\", pattern.p[i]))
			return true;
	return false;
}

static bool glob_matches(struct bytes pattern, struct bytes word)
{
	scoped(buf) both = {0};

	buf_put_bytes(&both, pattern);
	buf_putc(&both, 0);
	buf_put_bytes(&both, word);
	return fnmatch(both.p, both.p + pattern.n + 1, 0) == 0;
}

static bool equal_in_any_case(struct bytes a, struct bytes b)
{
	return a.n == b.n && (!a.n || strncasecmp(a.p, b.p, a.n) == 0);
}

/* Returns 3 for "three", or -1 if the word names no number. */
static int number_named(struct bytes word)
{
	static const char *const names[] = {"zero", "one",   "two",   "three", "four", "five",
					    "six",  "seven", "eight", "nine",  "ten"};

	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		if (equal_in_any_case(word, bytes_of(names[i])))
			return (int)i;
	return -1;
}

static bool spells(struct bytes word, struct bytes answer)
{
	struct decimal number;

	if (number_named(answer) >= 0 && decimal_read(word, &number))
		return number.value == number_named(answer);
	return equal_in_any_case(word, answer);
}

/* The student may have ended the answer as a sentence. */
static struct bytes without_full_stop(struct bytes answer)
{
	bool is_sentence = answer.n > 1 && strchr(".!", answer.p[answer.n - 1]);

	return (struct bytes){answer.p, answer.n - is_sentence};
}

static bool is_answer(struct bytes word, struct bytes answer)
{
	return spells(word, answer) || spells(word, without_full_stop(answer));
}

bool pattern_answer_is_number(struct bytes answer)
{
	struct bytes word = without_full_stop(answer);
	struct decimal number;

	return number_named(word) >= 0 || decimal_read(word, &number);
}

bool pattern_is_literal(struct bytes pattern)
{
	for (struct bytes word; (word = pattern_next_word(&pattern)).n;)
		if (has_wildcard(word) || bytes_starts(word, BYTES(">=")))
			return false;
	return true;
}

static bool word_matches(struct bytes pattern, struct bytes word, struct bytes answer)
{
	struct decimal least, number;

	if (bytes_is(pattern, "$ANSWER"))
		return is_answer(word, answer);
	if (bytes_starts(pattern, BYTES(">=")) && decimal_read(bytes_from(pattern, 2), &least))
		return decimal_read(word, &number) && number.value >= least.value;
	return has_wildcard(pattern) ? glob_matches(pattern, word) : bytes_eq(pattern, word);
}

/* After a mismatch, the latest `*` takes one more word.  No earlier one ever has to. */
bool pattern_matches(struct bytes pattern, struct bytes text, struct bytes answer)
{
	struct bytes after_star = {0}, star_end = {0};

	for (;;) {
		struct bytes wanted = pattern_next_word(&pattern);

		if (bytes_is(wanted, "*")) {
			if (!without_outer_whitespace(pattern).n)
				return true;
			after_star = pattern;
			star_end = text;
			continue;
		}
		struct bytes word = pattern_next_word(&text);
		if (!wanted.n && !word.n)
			return true;
		if (wanted.n && word.n && word_matches(wanted, word, answer))
			continue;
		if (!after_star.n || !pattern_next_word(&star_end).n)
			return false;
		pattern = after_star;
		text = star_end;
	}
}

static bool matches_a_form(struct bytes pattern, const struct spelling *s, struct bytes answer)
{
	for (size_t i = 0; i < s->nforms; i++)
		if (pattern_matches(pattern, s->forms[i], answer))
			return true;
	return false;
}

bool pattern_matches_command(struct bytes pattern, const struct spelling *s, struct bytes answer)
{
	scoped(buf) normal = {0};
	bool is_client = false;

	if (matches_a_form(pattern, s, answer))
		return true;
	for (struct bytes word; (word = pattern_next_word(&pattern)).n;) {
		if (pattern_is_literal(word) && !is_client) {
			spelling_put_normal(&normal, s->row, word);
		} else {
			buf_putc(&normal, ' ');
			buf_put_bytes(&normal, word);
		}
		is_client = bytes_is(word, "as");
	}
	return matches_a_form(buf_bytes(&normal), s, answer);
}
