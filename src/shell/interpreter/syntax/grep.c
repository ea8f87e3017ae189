#include "shell/interpreter/syntax/grep.h"

#include <ctype.h>
#include <regex.h>
#include <stdlib.h>

#include "base/go/number.h"
#include "base/split.h"
#include "base/text.h"

/* The web page's C library, musl, cannot begin a search in the middle of a string. */
#ifndef REG_STARTEND
#define REG_STARTEND 0
#endif

/* macOS needs it for GNU's operators, such as \| and \w. */
#ifndef REG_ENHANCED
#define REG_ENHANCED 0
#endif

/* In musl, both ends of a line are word boundaries. */
#define ESCAPED_LETTERS (REG_STARTEND != 0 ? "wWsSbB" : "wWsS")
#define BASIC_SPECIALS "\\.[*^$"
#define TOO_LARGE "with its counts expanded, the pattern is above the limit of 1000 characters"
#define USAGE "grep [-vicaoEF] [-A N] [-B N] [-C N] [-e | --] PATTERN"

/* regcomp and regexec can take exponential time for back-references and nested repeats. */
enum { REGEX_BYTES_MAX = 256, REPEATS_MAX = 8, COUNT_MAX = 255, EXPANDED_MAX = 1000 };

struct matcher {
	struct bytes literal; /* p NULL: the pattern is in `regex` */
	regex_t regex;
	regex_t continuation; /* ".(PATTERN)", for the later matches of -o without REG_STARTEND */
	regex_t anchored;     /* "^.*(PATTERN)", for a pattern with *, + or {N,M} */
	bool has_continuation, has_anchored;
	struct buf line; /* for regexec */
};

/* Returns the length of the character, escape or bracket expression at the start of a string. */
static size_t token_length(const char *text)
{
	size_t n = 1;

	if (*text != '[')
		return *text == '\\' && text[1] ? 2 : 1;
	n += text[n] == '^';
	for (n += text[n] == ']'; text[n] && text[n] != ']'; n++)
		if (text[n] == '[' && text[n + 1] == ':' && strstr(text + n + 2, ":]"))
			n = (size_t)(strstr(text + n + 2, ":]") + 1 - text);
	return n + (text[n] == ']');
}

/* The part of a group that has been read. */
struct group {
	size_t size, last_size; /* with counts expanded; the last item is not in `size` yet */
	/* Which can match nothing: an earlier alternative, this one before its last item, that item. */
	bool earlier_is_empty, start_is_empty, last_is_empty;
};

static void add_item(struct group *g, size_t size, bool is_empty)
{
	*g = (struct group){g->size + g->last_size, size, g->earlier_is_empty,
			    g->start_is_empty && g->last_is_empty, is_empty};
}

static bool may_be_empty(const struct group *g)
{
	return g->earlier_is_empty || (g->start_is_empty && g->last_is_empty);
}

/* Applies the count "N,M}" to the last item.  Returns why it is rejected, or NULL. */
static const char *add_count(struct group *g, const char *bounds)
{
	char *end;
	size_t least = strtoul(bounds, &end, 10),
	       most = *end == ',' ? strtoul(end + 1, NULL, 10) : 0;

	if (least > COUNT_MAX || most > COUNT_MAX)
		return "a count is above the limit of 255";
	if (g->last_is_empty)
		return "a count must follow something that cannot be empty";
	g->last_size *= most ? most : least ? least : 1;
	g->last_is_empty = least == 0;
	return g->last_size > EXPANDED_MAX ? TOO_LARGE : NULL;
}

/* Returns why the pattern is rejected, or NULL.  C libraries disagree on escapes such as \d and \t. */
static const char *find_obstacle(const char *pattern, bool extended, bool *varies)
{
	const struct group fresh = {.start_is_empty = true, .last_is_empty = true};
	struct group groups[REGEX_BYTES_MAX + 1] = {fresh}, *g = groups;
	const char *obstacle = NULL;
	size_t repeats = 0;

	for (size_t n; *pattern && !obstacle; pattern += n) {
		n = token_length(pattern);
		bool escaped = *pattern == '\\' && n == 2;
		const char *c = pattern + escaped;
		int sign = (*c == '*' ? !escaped : escaped != extended) ? *c : 'x';

		repeats += strchr("*+?{", sign) != NULL;
		*varies |= strchr("*+", sign) || (sign == '{' && c[strcspn(c, ",}")] == ',');
		if (escaped && isalnum((unsigned char)*c) && !strchr(ESCAPED_LETTERS, *c))
			return "unsupported escape: write [0-9] for \\d, and \\< or \\> for \\b; "
			       "\\1 is not available";
		if (n > 4 && c[1] == ':' && c[n - 2] == ':')
			return "a class needs two pairs of brackets, as in [[:alpha:]]";
		if (sign == '{') {
			obstacle = add_count(g, c + 1);
			n += strcspn(c + 1, "}") + (strchr(c, '}') != NULL);
		} else if (strchr("*+?", sign)) {
			g->last_is_empty |= sign != '+';
		} else if (sign == '(') {
			*++g = fresh;
		} else if (sign == ')' && g > groups) {
			add_item(g - 1, g->size + g->last_size, may_be_empty(g));
			g--;
		} else if (sign == '|') {
			*g = (struct group){g->size, g->last_size, may_be_empty(g), true, true};
		} else {
			add_item(g, 1, g > groups && strchr(escaped ? "<>bB`'" : "^$", *c));
		}
	}
	if (repeats > REPEATS_MAX)
		return "the pattern is above the limit of 8 repeats";
	return !obstacle && g->size + g->last_size > EXPANDED_MAX ? TOO_LARGE : obstacle;
}

/* Writes {,N} as {0,N}, which every C library reads as GNU grep does. */
static void put_portable(struct buf *out, const char *pattern, bool extended)
{
	const char *interval = extended ? "{," : "\\{,";

	for (size_t n; *pattern; pattern += n) {
		n = token_length(pattern);
		buf_add(out, pattern, n);
		buf_puts(out, bytes_starts(bytes_of(pattern), bytes_of(interval)) ? "0" : "");
	}
}

/* Copies text to `room`.  NUL and invalid UTF-8 would end a search, so they become \1. */
static const char *for_regexec(struct buf *room, struct bytes text)
{
	uint32_t code;

	buf_clear(room);
	buf_put_bytes(room, text);
	for (size_t i = 0; i < text.n;) {
		int length = text.p[i] ? utf8_decode(text.p + i, text.n - i, &code) : 0;

		if (!length)
			room->p[i] = '\1';
		i += length ? (size_t)length : 1;
	}
	return buf_str(room);
}

static bool is_literal(const struct grep *g, struct bytes pattern)
{
	const char *specials = g->extended ? BASIC_SPECIALS "+?{()|" : BASIC_SPECIALS;

	for (; *specials && !g->fixed; specials++)
		if (memchr(pattern.p, *specials, pattern.n))
			return false;
	return !g->ignore_case || !pattern.n;
}

/* An unmatched ) would close the group that compile_after adds. */
static bool can_be_grouped(const char *pattern)
{
	int depth = 0;

	for (const char *c = pattern; *c && depth >= 0; c += token_length(c))
		depth += (*c == '(') - (*c == ')');
	return depth >= 0;
}

/* Compiles "PREFIX(EXPRESSION)". */
static bool compile_after(regex_t *regex, const char *prefix, const char *expression, int flags)
{
	struct buf text = {0};

	buf_printf(&text, flags & REG_EXTENDED ? "%s(%s)" : "%s\\(%s\\)", prefix, expression);
	bool is_compiled = regcomp(regex, text.p, flags) == 0;
	buf_free(&text);
	return is_compiled;
}

static bool compile(struct matcher *m, const struct grep *g, const char *expression, bool varies)
{
	int flags = (g->extended ? REG_EXTENDED : 0) | (g->only_matching ? 0 : REG_NOSUB) |
		    (g->ignore_case ? REG_ICASE : 0) | REG_ENHANCED;

	if (regcomp(&m->regex, expression, flags) != 0)
		return false;
	if (g->only_matching && REG_STARTEND == 0) {
		m->has_continuation = compile_after(&m->continuation, ".", expression, flags);
		if (!m->has_continuation) {
			regfree(&m->regex);
			return false;
		}
	}
	/* glibc searches from each position of a line in turn, which takes quadratic time for `a.*b`.
	 * For an exact count, as in `a.{64}b`, the anchored form would be the slower one. */
	m->has_anchored = varies && (!g->extended || can_be_grouped(expression)) &&
			  compile_after(&m->anchored, "^.*", expression, flags | REG_NOSUB);
	return true;
}

/* Returns why the pattern is rejected, or NULL; then free *m with matcher_free. */
static const char *matcher_init(struct matcher *m, const struct grep *g, struct bytes pattern)
{
	struct buf expression = {0}, portable = {0};
	bool varies = false;

	*m = (struct matcher){.literal = pattern.n ? pattern : BYTES("")};
	if (memchr(m->literal.p, '\n', pattern.n))
		return "the pattern has a newline: expected one line";
	if (is_literal(g, m->literal))
		return NULL;
	if (pattern.n > REGEX_BYTES_MAX)
		return "the pattern is above the limit of 256 bytes";
	if (!utf8_valid(pattern) || memchr(pattern.p, 0, pattern.n))
		return "the pattern has a NUL byte or invalid UTF-8";
	m->literal.p = NULL;
	for (size_t i = 0; i < pattern.n; i++) {
		if (g->fixed && strchr(BASIC_SPECIALS, pattern.p[i]))
			buf_putc(&expression, '\\');
		buf_putc(&expression, pattern.p[i]);
	}
	const char *obstacle = find_obstacle(expression.p, g->extended, &varies);

	put_portable(&portable, expression.p, g->extended);
	if (!obstacle && !compile(m, g, portable.p, varies))
		obstacle =
		    "invalid pattern: close each [ ( and {, and put a character before each repeat";
	buf_free(&expression);
	buf_free(&portable);
	return obstacle;
}

static void matcher_free(struct matcher *m)
{
	if (!m->literal.p)
		regfree(&m->regex);
	if (m->has_continuation)
		regfree(&m->continuation);
	if (m->has_anchored)
		regfree(&m->anchored);
	buf_free(&m->line);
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
			struct bytes name = isalpha((unsigned char)flag)
						? (struct bytes){&flag, 1}
						: (struct bytes){words->p + 1, words->n - 1};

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
	const char *obstacle = matcher_init(&m, g, *pattern);

	if (obstacle) {
		buf_printf(err, "grep: %s%s", obstacle, g->fixed ? "" : "; -F takes literal text");
		return false;
	}
	matcher_free(&m);
	g->before = g->before < 0 ? g->context : g->before;
	g->after = g->after < 0 ? g->context : g->after;
	return true;
}

static bool is_inside_character(const char *c)
{
	return (*c & 0xc0) == 0x80;
}

/* Returns the first match in `line` at or after offset `from`; its p is NULL if there is none.  The first
 * call for a line has offset 0.  A word boundary depends on the character before `from`. */
static struct bytes find(struct matcher *m, struct bytes line, size_t from)
{
	if (m->literal.p)
		return (struct bytes){
		    bytes_find((struct bytes){line.p + from, line.n - from}, m->literal),
		    m->literal.n};
	const char *text = from ? m->line.p : for_regexec(&m->line, line);
	regmatch_t match = {.rm_so = (regoff_t)from, .rm_eo = (regoff_t)line.n};
	bool continues = from && m->has_continuation;
	size_t base = continues ? from - 1 : 0;

	while (is_inside_character(text + base))
		base--;
	if (regexec(continues ? &m->continuation : &m->regex, text + base, 1, &match,
		    REG_STARTEND | (from ? REG_NOTBOL : 0)) != 0)
		return (struct bytes){0};
	size_t begin = base + (size_t)match.rm_so + continues;

	while (is_inside_character(text + begin))
		begin++;
	return (struct bytes){line.p + begin, base + (size_t)match.rm_eo - begin};
}

static bool matches(struct matcher *m, struct bytes line)
{
	if (m->has_anchored)
		return regexec(&m->anchored, for_regexec(&m->line, line), 0, NULL, 0) == 0;
	return find(m, line, 0).p != NULL;
}

/* For -o. */
static void put_matches(struct buf *out, struct matcher *m, struct bytes line)
{
	for (size_t from = 0; from < line.n;) {
		struct bytes match = find(m, line, from);

		if (!match.p)
			return;
		if (match.n) {
			buf_put_bytes(out, match);
			buf_putc(out, '\n');
		}
		from = (size_t)(match.p - line.p) + (match.n ? match.n : 1);
		while (from < m->line.n && is_inside_character(m->line.p + from))
			from++;
	}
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
		check_that(!matcher_init(&m, g, pattern));
		text.n -= select_lines(out, g, &m, text).n;
		matcher_free(&m);
	}
	if (ends && g->count) {
		buf_put_u64(out, g->selected);
		buf_putc(out, '\n');
	}
	return text.n;
}
