#include "shell/interpreter/syntax/grep.h"

#include <ctype.h>
#include <stdlib.h>

#include "base/go/number.h"
#include "base/regexp.h"
#include "base/split.h"

#define BASIC_SPECIALS "\\.[*^$"
#define USAGE "grep [-vicaoEF] [-A N] [-B N] [-C N] [-e | --] PATTERN"

struct matcher {
	struct bytes literal;
	struct regexp *regexp; /* owned; NULL: the pattern is `literal` */
};

static bool is_literal(const struct grep *g, struct bytes pattern)
{
	const char *specials = g->extended ? BASIC_SPECIALS "+?{()|" : BASIC_SPECIALS;

	for (; *specials && !g->fixed; specials++)
		if (memchr(pattern.p, *specials, pattern.n))
			return false;
	return !g->ignore_case || !pattern.n;
}

/* On failure, returns false and appends a message to `err`. */
static bool matcher_init(struct matcher *m, const struct grep *g, struct bytes pattern,
			 struct buf *err)
{
	enum regexp_syntax syntax = g->fixed	  ? REGEXP_FIXED
				    : g->extended ? REGEXP_EXTENDED
						  : REGEXP_BASIC;
	scoped(buf) reason = {0};

	*m = (struct matcher){.literal = pattern.n ? pattern : BYTES("")};
	if (memchr(m->literal.p, '\n', pattern.n))
		buf_puts(&reason, "the pattern has a newline: expected one line");
	else if (!is_literal(g, m->literal))
		m->regexp = regexp_new(pattern, syntax, g->ignore_case, &reason);
	bool is_valid = reason.n == 0;

	if (!is_valid)
		buf_printf(err, "grep: %s%s", reason.p, g->fixed ? "" : "; -F takes literal text");
	return is_valid;
}

static bool parse_context(struct grep *g, char flag, struct bytes number)
{
	uint64_t lines;

	if (!go_parse_uint(number, 10, &lines, NULL) || lines > INT32_MAX)
		return false;
	*(flag == 'A' ? &g->after : flag == 'B' ? &g->before : &g->context) = (int32_t)lines;
	return true;
}

/* Returns the number of words that the flags in words[0] take, or 0 if they are invalid.  An unsupported
 * flag is named in err.  The pattern after -e counts as a second word. */
static size_t parse_flag_word(struct grep *g, const struct bytes *words, size_t n, struct buf *err)
{
	for (size_t i = 1; i < words->n; i++) {
		char flag = words->p[i];
		struct bytes rest = {words->p + i + 1, words->n - i - 1};

		if (flag == 'e')
			return !rest.n && n > 1 ? 2 : 0;
		if (!flag || !strchr("vicaoEFABC", flag)) {
			struct bytes name = isalpha((unsigned char)flag) ? (struct bytes){&flag, 1}
									 : bytes_from(*words, 1);

			buf_printf(err, "grep: -%.*s is not supported: expected " USAGE,
				   (int)name.n, name.p);
			return 0;
		}
		if (strchr("ABC", flag) && rest.n)
			return parse_context(g, flag, rest) ? 1 : 0;
		if (strchr("ABC", flag))
			return n > 1 && parse_context(g, flag, words[1]) ? 2 : 0;
		g->invert |= flag == 'v';
		g->ignore_case |= flag == 'i';
		g->count |= flag == 'c';
		g->only_matching |= flag == 'o';
		g->extended |= flag == 'E';
		g->fixed |= flag == 'F';
	}
	return 1;
}

/* A last word such as --rev is the pattern, if there is no other. */
static bool parse_words(struct grep *g, struct bytes *pattern, const struct bytes *words, size_t n,
			struct buf *err)
{
	size_t patterns = 0;
	bool takes_flags = true;

	for (size_t i = 0, used = 1; i < n; i += used, used = 1) {
		bool is_flag = takes_flags && words[i].n > 1 && words[i].p[0] == '-' &&
			       (patterns || i + 1 < n || words[i].p[1] != '-');

		if (!is_flag) {
			*pattern = words[i];
			patterns++;
		} else if (bytes_is(words[i], "--")) {
			takes_flags = false;
		} else if ((used = parse_flag_word(g, words + i, n - i, err)) == 0) {
			return false;
		} else if (bytes_ends(words[i], BYTES("e"))) {
			*pattern = words[i + 1];
			patterns++;
		}
	}
	if (patterns > 1)
		buf_puts(err, "grep takes one pattern and no file: write two patterns as -E 'a|b'");
	return patterns == 1;
}

bool grep_parse(struct grep *g, struct bytes *pattern, const struct bytes *words, size_t n,
		struct buf *err)
{
	struct matcher m;
	size_t before = err->n;

	*g = (struct grep){
	    .before = -1, .after = -1, .context = -1, .extended = bytes_is(words[0], "egrep")};
	if (!parse_words(g, pattern, words + 1, n - 1, err)) {
		if (err->n == before)
			buf_puts(err, "usage of the built-in grep: " USAGE
				      ", where N is 0 to 2147483647");
		return false;
	}
	if (g->extended && g->fixed) {
		buf_puts(err, "grep: -E and -F conflict: expected only one of them");
		return false;
	}
	if (!matcher_init(&m, g, *pattern, err))
		return false;
	regexp_free(m.regexp);
	g->before = g->before < 0 ? g->context : g->before;
	g->after = g->after < 0 ? g->context : g->after;
	return true;
}

static bool matches(struct matcher *m, struct bytes line)
{
	return m->regexp ? regexp_search(m->regexp, line, NULL)
			 : bytes_find(line, m->literal) != NULL;
}

/* For -o, which omits empty matches. */
static void put_matches(struct buf *out, struct matcher *m, struct bytes line)
{
	size_t *lengths = xcalloc(line.n + 1, sizeof *lengths);

	if (m->regexp)
		regexp_search(m->regexp, line, lengths);
	for (size_t at = 0; at < line.n; at += lengths[at] ? lengths[at] : 1) {
		if (!m->regexp && bytes_starts(bytes_from(line, at), m->literal))
			lengths[at] = m->literal.n;
		if (lengths[at]) {
			buf_add(out, line.p + at, lengths[at]);
			buf_putc(out, '\n');
		}
	}
	free(lengths);
}

static void put_lines(struct buf *out, const struct grep *g, struct matcher *m, struct bytes lines)
{
	for (struct bytes line; !g->count && bytes_split(&lines, '\n', &line);) {
		if (g->only_matching) {
			put_matches(out, m, line);
		} else {
			buf_put_bytes(out, line);
			buf_putc(out, '\n');
		}
	}
}

/* Returns the unprinted lines at the end of the text that -B may still need. */
static struct bytes select_lines(struct buf *out, struct grep *g, struct matcher *m,
				 struct bytes text)
{
	struct bytes kept = {text.p, 0}, line;
	int64_t nkept = 0;

	for (size_t left = text.n; bytes_split(&text, '\n', &line); left = text.n) {
		bool is_selected = matches(m, line) != g->invert;

		kept.n += left - text.n;
		if (is_selected && g->selected++ && g->has_gap && !g->count &&
		    (g->before >= 0 || g->after >= 0))
			buf_puts(out, "--\n");
		if (is_selected || g->after_left > 0) {
			put_lines(out, g, m, kept);
			g->after_left = is_selected ? g->after : g->after_left - 1;
			g->has_gap = false;
			kept = (struct bytes){kept.p + kept.n, 0};
			nkept = 0;
		} else if (++nkept > g->before) {
			bytes_split(&kept, '\n', &line);
			nkept--;
			g->has_gap = true;
		}
	}
	return kept;
}

size_t grep_run(struct buf *out, struct grep *g, struct bytes pattern, struct bytes text, bool ends)
{
	struct matcher m;

	while (!ends && text.n && text.p[text.n - 1] != '\n')
		text.n--;
	if (text.n) {
		check_that(matcher_init(&m, g, pattern, out));
		text.n -= select_lines(out, g, &m, text).n;
		regexp_free(m.regexp);
	}
	if (ends && g->count) {
		buf_put_u64(out, g->selected);
		buf_putc(out, '\n');
	}
	return text.n;
}
