#include "shell/interpreter/syntax/words.h"

#include <stdint.h>
#include <stdlib.h>

#include "base/blanks.h"
#include "base/go/number.h"
#include "base/go/hex.h"
#include "base/text.h"
#include "shell/interpreter/screen_setting.h"
#include "shell/interpreter/syntax/filter_words.h"

/* A limit, so that a typing mistake does not take all memory. */
#define REPEAT_MAX (64u << 20)
enum { COMMAND_EXPANSION_MAX = 256 << 20 };

struct cutter {
	struct words *l;
	struct bytes s; /* what is left of the line */
	struct buf *err;
	bool is_in_filter;
};

void words_free(struct words *l)
{
	vec_free(&l->words);
	vec_free(&l->owned);
	buf_free(&l->text);
	buf_free(&l->piped);
}

static bool is_blank(char c)
{
	return c == ' ' || c == '\t' || c == '\n';
}

static void skip(struct cutter *c, size_t n)
{
	c->s.p += n;
	c->s.n -= n;
}

/* @repeat(N,TEXT) at the beginning of s, whose first ) is at `close`: its length, and N and TEXT; 0:
 * there is none. */
static size_t repeat_until(struct bytes s, const char *close, uint64_t *n, struct bytes *text)
{
	struct bytes mark = BYTES("@repeat(");

	if (!bytes_starts(s, mark))
		return 0;
	const char *from = s.p + mark.n, *comma = from;
	while (*comma >= '0' && *comma <= '9')
		comma++;
	if (*comma != ',' ||
	    !go_parse_uint((struct bytes){from, (size_t)(comma - from)}, 10, n, NULL))
		return 0;
	*text = (struct bytes){comma + 1, (size_t)(close - comma - 1)};
	if (text->n && *n > REPEAT_MAX / text->n)
		return 0;
	return (size_t)(close + 1 - s.p);
}

static size_t repeat_at(struct bytes s, uint64_t *n, struct bytes *text)
{
	const char *close = bytes_starts(s, BYTES("@repeat(")) ? memchr(s.p, ')', s.n) : NULL;

	return close ? repeat_until(s, close, n, text) : 0;
}

static void put_repeated(struct buf *out, uint64_t n, struct bytes text)
{
	size_t from = out->n, size = n * text.n;

	buf_reserve(out, size);
	buf_add(out, text.p, size ? text.n : 0);
	for (size_t done = out->n - from; done < size; done = out->n - from)
		buf_add(out, out->p + from, done < size - done ? done : size - done);
}

size_t words_expanded_size(struct bytes s)
{
	const char *close = s.p;
	uint64_t size = s.n, n;
	struct bytes text;

	for (const char *at; s.n && size < UINT32_MAX && (at = memchr(s.p, '@', s.n));) {
		s = (struct bytes){at, (size_t)(s.p + s.n - at)};
		if (close <= at && !(close = memchr(at, ')', s.n)))
			break;
		size_t used = repeat_until(s, close, &n, &text);
		size += used ? n * text.n : 0;
		used += !used;
		s = (struct bytes){s.p + used, s.n - used};
	}
	return size < UINT32_MAX ? (size_t)size : UINT32_MAX;
}

void words_expand(struct buf *out, struct bytes s)
{
	while (s.n) {
		const char *at = memchr(s.p, '@', s.n);
		size_t plain = at ? (size_t)(at - s.p) : s.n, used;
		uint64_t n;
		struct bytes text;

		buf_add(out, s.p, plain);
		s = (struct bytes){s.p + plain, s.n - plain};
		if (s.n == 0)
			break;
		used = repeat_at(s, &n, &text);
		if (used)
			put_repeated(out, n, text);
		else
			buf_add(out, s.p, used = 1);
		s = (struct bytes){s.p + used, s.n - used};
	}
}

static bool fits_command(uint64_t expanded_bytes, struct buf *err)
{
	if (expanded_bytes > COMMAND_EXPANSION_MAX)
		buf_printf(err, "the command is too large: expected at most %d MiB after expansion",
			   COMMAND_EXPANSION_MAX >> 20);
	return expanded_bytes <= COMMAND_EXPANSION_MAX;
}

/* At the beginning of s, or behind a blank. */
static bool bad_repeat(struct bytes s)
{
	struct bytes mark = BYTES("@repeat("), text;
	uint64_t n;

	for (size_t i = 0; i + mark.n <= s.n; i++) {
		struct bytes rest = {s.p + i, s.n - i};
		if (bytes_starts(rest, mark) && (i == 0 || strchr(" \t\n", s.p[i - 1])) &&
		    !repeat_at(rest, &n, &text))
			return true;
	}
	return false;
}

bool words_can_repeat(const struct words *l, struct bytes block, struct buf *err)
{
	bool bad = block.p && memchr(block.p, '@', block.n) && bad_repeat(block);

	for (size_t i = 0; i < l->words.n && !bad; i++)
		bad = !l->owned.v[i] && l->words.v[i].n && l->words.v[i].p[0] == '@' &&
		      bad_repeat(l->words.v[i]);
	if (bad)
		buf_printf(err,
			   "invalid @repeat(N,TEXT): expected a count and text without spaces, at "
			   "most %u bytes in total; quote the word to use it literally",
			   REPEAT_MAX);
	return !bad && (!block.p || fits_command(words_expanded_size(block) - block.n, err));
}

/* The escape behind a backslash between double quotes. */
static bool cut_escape(struct cutter *c)
{
	static const char names[] = "\"\\$`ntr", values[] = "\"\\$`\n\t\r";
	char e = 0;

	if (c->s.n)
		e = c->s.p[0];
	const char *known = e ? strchr(names, e) : NULL;
	if (known) {
		buf_putc(&c->l->text, values[known - names]);
		return skip(c, 1), true;
	}
	if (e == 'x' && c->s.n >= 3 && hex_digit(c->s.p[1]) >= 0 && hex_digit(c->s.p[2]) >= 0) {
		buf_putc(&c->l->text, (char)(hex_digit(c->s.p[1]) * 16 + hex_digit(c->s.p[2])));
		return skip(c, 3), true;
	}
	if (e && c->is_in_filter) { /* as in a shell, for patterns such as "a\|b" */
		buf_putc(&c->l->text, '\\');
		return true;
	}
	if (e == 'x')
		buf_puts(c->err,
			 "invalid escape \\x: expected two hexadecimal digits, as in \\x0a");
	else if (e)
		buf_printf(c->err,
			   "unknown escape \\%c: expected \\\" \\\\ \\$ \\` \\n \\t \\r or \\xHH",
			   e);
	else
		buf_puts(c->err, "unterminated quote: expected a closing \"");
	return false;
}

static bool cut_double(struct cutter *c)
{
	for (skip(c, 1); c->s.n;) {
		size_t n = 0;

		while (n < c->s.n && c->s.p[n] != '"' && c->s.p[n] != '\\')
			n++;
		buf_add(&c->l->text, c->s.p, n);
		skip(c, n);
		if (c->s.n == 0)
			break;
		bool end = c->s.p[0] == '"';
		skip(c, 1);
		if (end)
			return true;
		if (!cut_escape(c))
			return false;
	}
	buf_puts(c->err, "unterminated quote: expected a closing \"");
	return false;
}

static bool cut_single(struct cutter *c)
{
	const char *end = memchr(c->s.p + 1, '\'', c->s.n - 1);

	if (!end) {
		buf_puts(c->err, "unterminated quote: expected a closing '");
		return false;
	}
	size_t n = (size_t)(end - c->s.p);
	buf_add(&c->l->text, c->s.p + 1, n - 1);
	skip(c, n + 1);
	return true;
}

size_t words_quoted_length(struct bytes s)
{
	for (size_t i = 1; i < s.n; i++) {
		if (s.p[i] == s.p[0])
			return i + 1;
		i += s.p[0] == '"' && s.p[i] == '\\';
	}
	return s.n;
}

size_t words_raw_length(struct bytes s)
{
	size_t n = 0;

	while (n < s.n && !is_blank(s.p[n]))
		n += s.p[n] == '"' || s.p[n] == '\''
			 ? words_quoted_length((struct bytes){s.p + n, s.n - n})
			 : 1;
	return n ? n : 1;
}

void words_put_quoted(struct buf *out, struct bytes word)
{
	struct buf quoted = {0};

	text_quote(&quoted, word);
	for (size_t i = 0; i < quoted.n; i++) {
		if (quoted.p[i] == '$' || quoted.p[i] == '`')
			buf_putc(out, '\\');
		buf_putc(out, quoted.p[i]);
	}
	buf_free(&quoted);
}

/* What ends a run of plain bytes. */
static const bool ends_plain[256] = {
    [' '] = true, ['\t'] = true, ['\n'] = true, ['"'] = true, ['\''] = true};

static size_t plain_length(struct bytes s)
{
	size_t n = 0;

	while (n < s.n && !ends_plain[(unsigned char)s.p[n]])
		n++;
	return n;
}

static void add_word(struct words *l, struct bytes w, bool owned)
{
	vec_push(&l->words, w);
	vec_push(&l->owned, owned);
}

/* A word that begins at c->s, which is not blank. */
static bool cut_word(struct cutter *c)
{
	struct words *l = c->l;
	size_t n = plain_length(c->s);
	uint64_t times = 0;
	struct bytes text = {0};

	if (n == c->s.n || is_blank(c->s.p[n])) {
		bool repeated = c->s.p[0] == '@' && !l->keeps_repeats &&
				repeat_at((struct bytes){c->s.p, n}, &times, &text) == n;
		size_t at = l->text.n;
		if (repeated && !fits_command(at + times * text.n, c->err))
			return false;
		if (repeated)
			put_repeated(&l->text, times, text);
		/* An owned word holds its offset until the text moves no more. */
		add_word(l,
			 repeated ? (struct bytes){(const char *)(uintptr_t)at, l->text.n - at}
				  : (struct bytes){c->s.p, n},
			 repeated);
		return skip(c, n), true;
	}
	size_t at = l->text.n;
	while (c->s.n && !is_blank(c->s.p[0])) {
		n = plain_length(c->s);
		buf_add(&l->text, c->s.p, n);
		skip(c, n);
		if (c->s.n == 0 || is_blank(c->s.p[0]))
			break;
		if (c->s.p[0] == '"' ? !cut_double(c) : !cut_single(c))
			return false;
	}
	add_word(l, (struct bytes){(const char *)(uintptr_t)at, l->text.n - at}, true);
	return true;
}

static void settle_words(struct words *l)
{
	for (size_t i = 0; i < l->words.n; i++)
		if (l->owned.v[i])
			l->words.v[i].p = buf_str(&l->text) + (uintptr_t)l->words.v[i].p;
}

bool words_unquote(struct buf *out, struct bytes word)
{
	struct words l = {0};
	struct buf ignored = {0};
	bool ok = word.n && word.p[0] != '|' &&
		  cut_word(&(struct cutter){.l = &l, .s = word, .err = &ignored});

	settle_words(&l);
	if (ok)
		buf_put_bytes(out, l.words.v[0]);
	words_free(&l);
	buf_free(&ignored);
	return ok;
}

/* Takes the words from the first | on off the command and reads them as filters. */
static bool read_pipes(struct words *l, size_t from, const size_t *bars, size_t nbars,
		       struct buf *err)
{
	for (size_t i = 0; i < nbars; i++) {
		size_t begin = bars[i], end = i + 1 < nbars ? bars[i + 1] : l->words.n;
		if (!filter_words_read(l, begin < end ? &l->words.v[begin] : NULL, end - begin,
				       err))
			return false;
	}
	if (nbars)
		l->words.n = from;
	return true;
}

static bool is_assignment(struct bytes w)
{
	size_t i = 0;

	while (i < w.n &&
	       (w.p[i] == '_' || (w.p[i] >= 'A' && w.p[i] <= 'Z') ||
		(w.p[i] >= 'a' && w.p[i] <= 'z') || (i > 0 && w.p[i] >= '0' && w.p[i] <= '9')))
		i++;
	return i > 0 && i < w.n && w.p[i] == '=';
}

/* What a shell would have taken: $, NAME=VALUE, etcdctl. */
static void drop_paste(struct words *l)
{
	size_t n = 0;

	if (l->words.n && bytes_is(l->words.v[0], "$"))
		n++;
	while (n < l->words.n && is_assignment(l->words.v[n]))
		n++;
	if (n < l->words.n && bytes_is(l->words.v[n], "etcdctl"))
		n++;
	if (n == 0)
		return;
	l->words.n -= n;
	memmove(l->words.v, l->words.v + n, l->words.n * sizeof *l->words.v);
}

/* The first line of a text: up to a newline that is not behind a lone backslash. */
static struct bytes first_line(struct bytes text)
{
	size_t from = 0;

	for (;;) {
		const char *nl = from < text.n ? memchr(text.p + from, '\n', text.n - from) : NULL;
		size_t end = nl ? (size_t)(nl - text.p) : text.n;
		if (!nl || !words_continue((struct bytes){text.p + from, end - from}))
			return (struct bytes){text.p, end};
		from = end + 1;
	}
}

bool words_continue(struct bytes line)
{
	while (line.n && (line.p[line.n - 1] == ' ' || line.p[line.n - 1] == '\t' ||
			  line.p[line.n - 1] == '\r'))
		line.n--;
	return line.n >= 1 && line.p[line.n - 1] == '\\' &&
	       (line.n == 1 || line.p[line.n - 2] == ' ' || line.p[line.n - 2] == '\t');
}

/* & as the last word, or a backslash as the last word of one of the line's lines. */
static bool at_mark(const struct cutter *c, char what)
{
	size_t i = 1;

	if (c->s.p[0] != what)
		return false;
	while (i < c->s.n && (c->s.p[i] == ' ' || c->s.p[i] == '\t' || c->s.p[i] == '\r'))
		i++;
	return i == c->s.n || (what == '\\' && c->s.p[i] == '\n');
}

#define WHY_FLAG "--keep"

/* The length of the flag at the start of the text, with the blanks around it; 0 if it is not there. */
static size_t why_flag_length(struct bytes text)
{
	struct bytes word = without_leading_blanks(text);

	if (!bytes_starts(word, BYTES(WHY_FLAG)))
		return 0;
	struct bytes rest = bytes_from(word, strlen(WHY_FLAG));

	if (rest.n && !strchr(" \t;&|", rest.p[0]))
		return 0;
	return text.n - without_leading_blanks(rest).n;
}

size_t words_why_length(struct bytes text)
{
	size_t n = why_flag_length(text);

	n += bytes_starts(bytes_from(text, n), BYTES("lease ")) ? strlen("lease ") : 0;
	while (n < text.n && text.p[n] && strchr("rw0123456789abcdefABCDEF", text.p[n]))
		n++;
	n += why_flag_length(bytes_from(text, n));
	struct bytes rest = without_leading_blanks(bytes_from(text, n));

	return rest.n && rest.p[0] && strchr(";&|", rest.p[0]) ? n : text.n;
}

bool words_have_open_quote(struct bytes s)
{
	char open = 0;

	for (size_t i = 0; i < s.n; i++) {
		if (!open && bytes_starts((struct bytes){s.p + i, s.n - i}, BYTES("\\\"")))
			return true; /* escaped for a quote that began earlier */
		if (s.p[i] == '\\' && open == '"')
			i++;
		else if (open ? s.p[i] == open : s.p[i] == '"' || s.p[i] == '\'')
			open = (char)(open ? 0 : s.p[i]);
	}
	return open != 0;
}

bool words_is_usual_filter(struct bytes name)
{
	return choice_index(
		   "auger|awk|base64|cat|cut|egrep|grep|head|hexdump|jq|less|more|sed|sort|"
		   "tail|tee|tr|uniq|wc|xargs|xxd|yq",
		   name) >= 0;
}

/* Returns the length of the text before the first bar that the name of a filter follows.  Logs and tables
 * put bars before any other word.  If a quote stays open after the bar, the text only quotes a pipeline. */
static size_t length_before_filters(struct bytes text)
{
	for (size_t i = 1; i < text.n; i++) {
		if (text.p[i] != '|' || !is_blank(text.p[i - 1]))
			continue;
		struct bytes rest =
		    without_leading_blanks((struct bytes){text.p + i + 1, text.n - i - 1});
		struct bytes name = {rest.p, rest.n ? words_raw_length(rest) : 0};

		if (words_is_usual_filter(name) ||
		    choice_index("column|fmt|fold|nl|pbcopy|tac|xclip", name) >= 0)
			return words_have_open_quote(rest) ? text.n : i - 1;
	}
	return text.n;
}

/* Returns the text without the flag, if that is its first or last word. */
static struct bytes without_why_flag(struct bytes text)
{
	struct bytes trimmed = without_trailing_blanks(text);
	size_t flag = strlen(" " WHY_FLAG);

	if (trimmed.n > flag && bytes_is(bytes_from(trimmed, trimmed.n - flag), " " WHY_FLAG))
		return (struct bytes){text.p, trimmed.n - flag};
	return bytes_from(text, why_flag_length(text));
}

/* `why TEXT`: a text of others, whose quotes and other bars mean nothing here.  It is one word. */
static void take_text(struct cutter *c)
{
	struct bytes why = BYTES("why "), text = without_leading_blanks(c->s);

	if (!bytes_starts(text, why))
		return;
	text = without_leading_blanks(bytes_from(text, why.n));
	text.n = length_before_filters((struct bytes){text.p, words_why_length(text)});
	struct bytes argument = without_why_flag(text);

	if (!argument.n || bytes_starts(argument, BYTES("--help")))
		return;
	add_word(c->l, BYTES("why"), false);
	if (argument.n < text.n)
		add_word(c->l, BYTES(WHY_FLAG), false);
	add_word(c->l, BYTES("--"), false);
	add_word(c->l, argument, false);
	skip(c, (size_t)(text.p + text.n - c->s.p));
}

/* In `partition S1 | S2 S3`, a bar before a member separates groups and starts no filter. */
static bool separates_groups(const struct cutter *c)
{
	const struct words *l = c->l;
	struct bytes rest = {c->s.p + 1, c->s.n - 1};

	if (l->words.n < 2 || l->owned.v[0] || l->words.v[0].n < strlen("par") ||
	    !bytes_starts(BYTES("partition"), l->words.v[0]))
		return false;
	while (rest.n && is_blank(rest.p[0]))
		rest = (struct bytes){rest.p + 1, rest.n - 1};
	return (rest.n > 1 && strchr("Ss", rest.p[0]) && rest.p[1] >= '0' && rest.p[1] <= '9') ||
	       bytes_starts(rest, BYTES("client")) || bytes_starts(rest, BYTES("leader")) ||
	       bytes_starts(rest, BYTES("follower"));
}

size_t words_error_route_length(struct bytes s)
{
	if (!bytes_starts(s, BYTES("2>")))
		return 0;
	struct bytes rest = without_leading_blanks((struct bytes){s.p + 2, s.n - 2});
	struct bytes target = {rest.p, rest.n ? words_raw_length(rest) : 0};
	bool is_route =
	    bytes_is(target, "/dev/null") || (bytes_is(target, "&1") && rest.p == s.p + 2);

	return is_route ? (size_t)(target.p - s.p) + target.n : 0;
}

/* Skips 2>&1 or 2>/dev/null, and returns its route; ERRORS_SHOWN before any other word. */
static enum error_route take_error_route(struct cutter *c)
{
	size_t n = c->s.p[0] == '2' ? words_error_route_length(c->s) : 0;

	skip(c, n);
	return !n ? ERRORS_SHOWN : c->s.p[-1] == '1' ? ERRORS_PIPED : ERRORS_DROPPED;
}

bool words_cut(struct words *l, struct bytes text, struct buf *err)
{
	struct cutter c = {.l = l, .s = first_line(text), .err = err};
	size_t bars[PIPES_MAX + 1], nbars = 0, from = 0;
	enum error_route errors = ERRORS_SHOWN;

	l->rest = (struct bytes){text.p + c.s.n, text.n - c.s.n};
	l->words.n = l->owned.n = l->npipes = 0;
	l->background = false;
	buf_clear(&l->text);
	take_text(&c);
	for (;;) {
		while (c.s.n && is_blank(c.s.p[0]))
			skip(&c, 1);
		if (c.s.n == 0)
			break;
		l->background = at_mark(&c, '&');
		if (l->background || at_mark(&c, '\\')) {
			skip(&c, 1);
			continue;
		}
		if (!nbars && !errors)
			l->filters = c.s;
		enum error_route route = take_error_route(&c);
		if (route) {
			errors = nbars ? errors : route;
			continue;
		}
		if (c.s.p[0] == '|' && nbars <= PIPES_MAX && (nbars || !separates_groups(&c))) {
			if (nbars == 0)
				from = l->words.n;
			bars[nbars++] = l->words.n;
			c.is_in_filter = true;
			skip(&c, 1);
			continue;
		}
		if (!cut_word(&c))
			return false;
	}
	settle_words(l);
	if (!read_pipes(l, from, bars, nbars, err))
		return false;
	if (errors == ERRORS_DROPPED && !l->npipes)
		l->pipes[l->npipes++] = (struct pipe){.kind = PIPE_CAT};
	l->pipes[0].errors = errors;
	drop_paste(l);
	return true;
}
