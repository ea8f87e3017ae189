#include "shell/interpreter/syntax/grep.h"

#include <ctype.h>
#include <regex.h>

#include "base/go/number.h"
#include "base/vec.h"

/* regcomp and regexec can take exponential time for intervals, back-references and nested repeats. */
enum { REGEX_BYTES_MAX = 256, REPEATS_MAX = 8 };

static bool is_cheap(struct bytes pattern)
{
	size_t repeats = 0;

	for (size_t i = 0; i < pattern.n; i++) {
		repeats += pattern.p[i] == '+' || pattern.p[i] == '*' || pattern.p[i] == '?';
		if (pattern.p[i] == '{')
			return false;
		if (pattern.p[i] != '\\')
			continue;
		i++;
		if (i < pattern.n && strchr("123456789", pattern.p[i]))
			return false;
	}
	return pattern.n <= REGEX_BYTES_MAX && repeats <= REPEATS_MAX;
}

/* Returns a copy of the text in `room`, fit for matching.  For regexec it becomes ASCII without NUL,
 * so that the result does not depend on the locale. */
static struct bytes normalized(struct buf *room, struct bytes text, const struct grep_options *o)
{
	buf_clear(room);
	for (size_t i = 0; i < text.n; i++) {
		char c = text.p[i];
		if (o->extended && (c == 0 || c & 0x80))
			c = '\1';
		else if (!o->extended && o->ignore_case && c >= 'A' && c <= 'Z')
			c = (char)(c - 'A' + 'a');
		buf_putc(room, c);
	}
	return (struct bytes){buf_str(room), room->n};
}

/* The web page's C library, musl, cannot begin a search in the middle of a string. */
#ifndef REG_STARTEND
#define REG_STARTEND 0
#endif

struct expression {
	regex_t regex;
	regex_t continuation; /* ".(PATTERN)", for the later matches of -o without REG_STARTEND */
	bool has_continuation;
};

/* If it returns true, free *e with expression_free. */
static bool compile(struct expression *e, struct bytes pattern, const struct grep_options *o)
{
	int flags =
	    REG_EXTENDED | (o->only_matching ? 0 : REG_NOSUB) | (o->ignore_case ? REG_ICASE : 0);
	struct buf room = {0};
	bool valid = is_cheap(pattern) && bytes_eq(normalized(&room, pattern, o), pattern) &&
		     regcomp(&e->regex, buf_str(&room), flags) == 0;

	e->has_continuation = valid && o->only_matching && REG_STARTEND == 0;
	if (e->has_continuation) {
		buf_clear(&room);
		buf_printf(&room, ".(%.*s)", (int)pattern.n, pattern.p);
		valid = regcomp(&e->continuation, buf_str(&room), flags) == 0;
		if (!valid)
			regfree(&e->regex);
	}
	buf_free(&room);
	return valid;
}

static void expression_free(struct expression *e)
{
	regfree(&e->regex);
	if (e->has_continuation)
		regfree(&e->continuation);
}

static bool parse_context(struct grep_options *o, char flag, struct bytes number)
{
	uint64_t lines;

	if (!go_parse_uint(number, 10, &lines, NULL) || lines > INT32_MAX)
		return false;
	if (flag != 'B')
		o->after = (uint32_t)lines;
	if (flag != 'A')
		o->before = (uint32_t)lines;
	return true;
}

/* Returns the number of words that the flags in words[0] take, or 0 if they are invalid. */
static size_t parse_flag_word(struct grep_options *o, const struct bytes *words, size_t n)
{
	for (size_t i = 1; i < words->n; i++) {
		char flag = words->p[i];
		struct bytes rest = {words->p + i + 1, words->n - i - 1};

		if (!flag || !strchr("vicaoEFABC", flag))
			return 0;
		if (strchr("ABC", flag) && rest.n)
			return parse_context(o, flag, rest) ? 1 : 0;
		if (strchr("ABC", flag))
			return n > 1 && parse_context(o, flag, words[1]) ? 2 : 0;
		o->invert |= flag == 'v';
		o->ignore_case |= flag == 'i';
		o->count |= flag == 'c';
		o->only_matching |= flag == 'o';
		o->extended |= flag == 'E';
		o->fixed |= flag == 'F';
	}
	return 1;
}

bool grep_parse(struct grep_options *o, struct bytes *pattern, const struct bytes *words, size_t n,
		struct buf *err)
{
	size_t patterns = 0, used = 1;
	struct expression regex;

	for (size_t i = 0; i < n && used; i += used) {
		/* The last word is the pattern if there is no other, even if it starts with a dash. */
		bool is_flag = bytes_starts(words[i], BYTES("-")) && (patterns || i + 1 < n);
		used = is_flag ? parse_flag_word(o, words + i, n - i) : 1;
		if (!is_flag) {
			*pattern = words[i];
			patterns++;
		}
	}
	if (!used || patterns != 1) {
		buf_puts(
		    err,
		    "usage of the built-in grep: grep [-vicaoEF] [-A N] [-B N] [-C N] PATTERN, "
		    "where N is 0 to 2147483647");
		return false;
	}
	if (!o->extended)
		return true;
	if (o->fixed) {
		buf_puts(err, "grep: -E and -F conflict: expected only one of them");
		return false;
	}
	if (!compile(&regex, *pattern, o)) {
		buf_printf(err,
			   "grep -E: expected a valid expression of at most %d ASCII characters "
			   "and %d repeats, without {} or back-references",
			   REGEX_BYTES_MAX, REPEATS_MAX);
		return false;
	}
	expression_free(&regex);
	return true;
}

/* The bytes of UTF-8 beyond ASCII count as letters. */
static bool is_letter_or_digit(char c)
{
	return c & 0x80 || isalnum((unsigned char)c);
}

/* A dot in a name, such as 10.0.0.1 or k8s.io, usually means itself. */
static bool is_in_name(struct bytes pattern, size_t i)
{
	return (i > 0 && is_letter_or_digit(pattern.p[i - 1])) ||
	       (i + 1 < pattern.n && is_letter_or_digit(pattern.p[i + 1]));
}

bool grep_ignores_expression(const struct grep_options *o, struct bytes pattern)
{
	if (o->extended || o->fixed)
		return false;
	for (size_t i = 0; i < pattern.n; i++) {
		char c = pattern.p[i];

		if (c == '[' || c == '*' || c == '\\' || (c == '.' && !is_in_name(pattern, i)))
			return true;
	}
	return bytes_is(pattern, "^") || bytes_is(pattern, "$");
}

/* The first match in `line` at or after offset `from`; its p is NULL if there is none. */
static struct bytes find_literal(struct bytes line, size_t from, struct bytes text,
				 const struct grep_options *o)
{
	bool may_anchor = !o->fixed && text.n > 1;
	bool front = may_anchor && text.p[0] == '^', back = may_anchor && text.p[text.n - 1] == '$';
	struct bytes rest = {line.p + from, line.n - from};

	text = (struct bytes){text.p + front, text.n - front - back};
	if (rest.n < text.n || (front && (from || (back && rest.n > text.n))))
		return (struct bytes){0};
	if (front || back)
		rest = (struct bytes){front ? rest.p : rest.p + rest.n - text.n, text.n};
	return (struct bytes){bytes_find(rest, text), text.n};
}

/* The same for an expression; `line` ends with a NUL.  A word boundary depends on the character
 * before `from`, so regexec must see it. */
static struct bytes find_regex(struct bytes line, size_t from, const struct expression *e)
{
	regmatch_t m = {.rm_so = (regoff_t)from, .rm_eo = (regoff_t)line.n};

	if (from && e->has_continuation) {
		if (regexec(&e->continuation, line.p + from - 1, 1, &m, REG_NOTBOL) != 0)
			return (struct bytes){0};
		return (struct bytes){line.p + from + m.rm_so, (size_t)(m.rm_eo - m.rm_so - 1)};
	}
	if (regexec(&e->regex, line.p, 1, &m, REG_STARTEND | (from ? REG_NOTBOL : 0)) != 0)
		return (struct bytes){0};
	return (struct bytes){line.p + m.rm_so, (size_t)(m.rm_eo - m.rm_so)};
}

/* For -o.  `line` is the normalized form of `original`; `regex` is NULL for a literal pattern. */
static void put_matches(struct buf *out, const char *original, struct bytes line,
			struct bytes pattern, const struct expression *regex,
			const struct grep_options *o)
{
	for (size_t from = 0; from < line.n;) {
		struct bytes match =
		    regex ? find_regex(line, from, regex) : find_literal(line, from, pattern, o);

		if (!match.p)
			return;
		if (match.n) {
			buf_add(out, original + (match.p - line.p), match.n);
			buf_putc(out, '\n');
		}
		from = (size_t)(match.p - line.p) + (match.n ? match.n : 1);
	}
}

struct line {
	struct bytes text; /* with its newline */
	bool selected;
};
typedef VEC(struct line) line_list;

/* Appends the matching parts to `parts`, unless it is NULL. */
static line_list select_lines(struct buf *parts, const struct grep_options *o, struct bytes pattern,
			      struct bytes text)
{
	struct buf pattern_room = {0}, room = {0};
	line_list lines = {0};
	struct expression regex;
	bool compiled = o->extended && compile(&regex, pattern, o);

	pattern = normalized(&pattern_room, pattern, o);
	while (text.n) {
		const char *newline = memchr(text.p, '\n', text.n);
		size_t n = newline ? (size_t)(newline - text.p) + 1 : text.n;
		struct bytes line = {text.p, n - (newline != NULL)};
		if (compiled || o->ignore_case)
			line = normalized(&room, line, o);
		bool matches = compiled ? regexec(&regex.regex, line.p, 0, NULL, 0) == 0
					: find_literal(line, 0, pattern, o).p != NULL;

		if (matches && parts && !o->invert)
			put_matches(parts, text.p, line, pattern, compiled ? &regex : NULL, o);
		vec_push(&lines, (struct line){{text.p, n}, matches != o->invert});
		text = (struct bytes){text.p + n, text.n - n};
	}
	if (compiled)
		expression_free(&regex);
	buf_free(&pattern_room);
	buf_free(&room);
	return lines;
}

void grep_run(struct buf *out, const struct grep_options *o, struct bytes pattern,
	      struct bytes text)
{
	bool only_parts = o->only_matching && !o->count;
	line_list lines = select_lines(only_parts ? out : NULL, o, pattern, text);
	size_t next = 0, selected = 0;

	for (size_t i = 0; i < lines.n && !only_parts; i++) {
		selected += lines.v[i].selected;
		if (!lines.v[i].selected || o->count)
			continue;
		if (i > next + o->before) {
			if (next && (o->before || o->after))
				buf_puts(out, "--\n");
			next = i - o->before;
		}
		for (; next <= i + o->after && next < lines.n; next++)
			buf_put_bytes(out, lines.v[next].text);
	}
	if (o->count)
		buf_printf(out, "%zu\n", selected);
	vec_free(&lines);
}
