/* Words of a shell: quotes, backslashes, variables (POSIX shell, 2.2 and 2.6). */
#include <stdarg.h>

#include "base/text.h"
#include "shell/paste/private.h"
#include "shell/interpreter/syntax/own_shell.h"

bool pasted_refuse(struct reading *r, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	if (r->err->n == 0)
		buf_vprintf(r->err, fmt, ap);
	va_end(ap);
	return false;
}

bool pasted_is_one_of(struct bytes w, const char *const *names)
{
	for (char first = w.n ? w.p[0] : 0; *names; names++)
		if (**names == first && bytes_is(w, *names))
			return true;
	return false;
}

static bool is_name(char c, bool first)
{
	return c == '_' || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') ||
	       (!first && c >= '0' && c <= '9');
}

bool pasted_has_any(struct bytes s, const char *signs)
{
	for (; s.n && *signs; signs++)
		if (memchr(s.p, *signs, s.n))
			return true;
	return false;
}

size_t pasted_name(struct bytes s)
{
	size_t n = 0;

	while (n < s.n && is_name(s.p[n], n == 0))
		n++;
	return n;
}

/* ${NAME} and ${NAME:-VALUE}: the name, and what stands for it when it is not set. */
static bool read_braces(struct reading *r, struct bytes s, size_t *used, struct bytes *name,
			struct bytes *fallback)
{
	const char *end = memchr(s.p, '}', s.n);
	struct bytes inside = {s.p + 2, end ? (size_t)(end - s.p) - 2 : 0};

	*name = (struct bytes){inside.p, pasted_name(inside)};
	*used = inside.n + 3;
	if (name->n && name->n == inside.n)
		return true;
	struct bytes rest = {inside.p + name->n, inside.n - name->n};
	if (name->n && bytes_starts(rest, BYTES(":-")) && !pasted_has_any(rest, "$`'\"\\")) {
		*fallback = bytes_from(rest, 2);
		return true;
	}
	return pasted_refuse(r, "unsupported ${...}: expected ${NAME} or ${NAME:-VALUE}");
}

const char *pasted_value(struct reading *r, struct bytes name)
{
	const char *value =
	    r->p && !r->p->is_program ? variables_get(&r->p->variables, name) : NULL;

	if (value && r->expanded <= EXPANDED_MAX)
		r->expanded += strlen(value);
	return value && r->expanded > EXPANDED_MAX ? "" : value;
}

bool pasted_expand(struct reading *r, struct bytes s, size_t *used, struct buf *out)
{
	struct bytes name = {s.p + 1, pasted_name(bytes_from(s, 1))}, fallback = {0};

	*used = 1 + name.n;
	if (pasted_in_program(r)) {
		const char *end = bytes_starts(s, BYTES("$((")) ? bytes_find(s, BYTES("))")) : NULL;

		*used = end ? (size_t)(end - s.p) + 2 : *used;
		buf_add(out, s.p, *used);
		return true;
	}
	if (s.n > 1 && s.p[1] == '(')
		return pasted_refuse(r,
				     "$(...) is not supported, because it runs a host program: "
				     "type its result instead%s",
				     own_shell_pointer());
	if (s.n > 1 && s.p[1] == '{' && !read_braces(r, s, used, &name, &fallback))
		return false;
	if (!name.n && s.n > 1 && strchr("?$!@*#0123456789", s.p[1]))
		return pasted_refuse(
		    r, "the shell parameter $%c is not supported: type its value instead", s.p[1]);
	if (!name.n) {
		buf_putc(out, '$');
		return true;
	}
	const char *value = pasted_value(r, name);
	if (!value && !fallback.p && r->p)
		return pasted_refuse(r, "$%.*s is not set: %.*s=VALUE sets it", (int)name.n, name.p,
				     (int)name.n, name.p);
	if (value && (value[0] || !fallback.p))
		buf_puts(out, value);
	else
		buf_put_bytes(out, fallback.p ? fallback : BYTES("x"));
	return true;
}

void pasted_skip(struct reading *r, size_t n)
{
	r->s.p += n;
	r->s.n -= n;
}

struct bytes pasted_line_start(struct bytes s)
{
	enum { LOOKAHEAD_BYTES = 1024 };
	size_t n = s.n < LOOKAHEAD_BYTES ? s.n : LOOKAHEAD_BYTES;
	const char *newline = n ? memchr(s.p, '\n', n) : NULL;

	return (struct bytes){s.p, newline ? (size_t)(newline - s.p) : n};
}

size_t pasted_continuation(struct bytes s)
{
	size_t n = 1;

	if (!s.n || s.p[0] != '\\')
		return 0;
	while (n < s.n && (s.p[n] == ' ' || s.p[n] == '\t'))
		n++;
	return n < s.n && s.p[n] == '\n' ? n + 1 : 0;
}

void pasted_skip_blanks(struct reading *r)
{
	for (size_t n = 1; n && r->s.n; pasted_skip(r, n))
		n = strchr(" \t", r->s.p[0]) ? 1 : pasted_continuation(r->s);
}

void pasted_skip_bar(struct reading *r)
{
	pasted_skip(r, 1);
	while (!r->here && r->s.n && strchr(" \t\n", r->s.p[0]))
		pasted_skip(r, 1);
}

/* A word as it stands, up to a blank or an operator outside of quotes. */
struct bytes pasted_raw_word(struct bytes s)
{
	size_t n = 0;
	char quote = 0;

	for (; n < s.n && (quote || !strchr(" \t\n;&|<>", s.p[n])); n++) {
		if (s.p[n] == '\\' && quote != '\'' && n + 1 < s.n)
			n++;
		else if (quote ? s.p[n] == quote : s.p[n] == '"' || s.p[n] == '\'')
			quote = quote ? 0 : s.p[n];
	}
	return (struct bytes){s.p, n};
}

struct bytes pasted_next_word(struct bytes *s)
{
	while (s->n && strchr(" \t", s->p[0]))
		*s = bytes_from(*s, 1);
	struct bytes w = pasted_raw_word(*s);
	*s = bytes_from(*s, w.n);
	return w;
}

bool pasted_is_assignment(struct bytes w)
{
	size_t n = pasted_name(w);

	return n && n < w.n && w.p[n] == '=';
}

/* etcdctl, ./etcdctl, /usr/bin/etcdctl, etcdctl.exe; and etcdutl, whose commands etcdctl 3.4 has. */
bool pasted_is_etcdctl(struct bytes w)
{
	struct bytes windows = BYTES("etcdctl.exe");
	const char *slash = bytes_last(w, '/');

	if (slash)
		w = (struct bytes){slash + 1, w.n - (size_t)(slash + 1 - w.p)};
	return bytes_is(w, "etcdctl") || bytes_is(w, "etcdutl") || bytes_ends(w, windows);
}

/* Returns the length of the typographic dash or minus sign with which s begins, or 0. */
static size_t false_dash_length(struct bytes s)
{
	uint32_t code = 0;
	int n = s.n ? utf8_decode(s.p, s.n, &code) : 0;

	return n > 0 && ((code >= 0x2010 && code <= 0x2015) || code == 0x2212) ? (size_t)n : 0;
}

bool pasted_has_false_dash(struct bytes word)
{
	size_t n = false_dash_length(word);
	struct bytes rest = {word.p + n, word.n - n};

	return n && rest.n &&
	       ((rest.p[0] >= 'a' && rest.p[0] <= 'z') || rest.p[0] == '-' ||
		false_dash_length(rest));
}

/* --- one word */

struct cutting {
	struct shell_word w;
	bool any;     /* there is a word, though it may be empty */
	bool assigns; /* NAME=VALUE that sets a variable: blanks of values do not cut it */
};

static bool only_assignments(const struct reading *r)
{
	return !r->words.n || r->words.v[r->words.n - 1].in_prefix;
}

static void end_word(struct reading *r, struct cutting *c)
{
	c->w.n = r->words_text.n - c->w.at;
	c->w.in_prefix =
	    only_assignments(r) &&
	    pasted_is_assignment((struct bytes){buf_str(&r->words_text) + c->w.at, c->w.n});
	if (c->any)
		vec_push(&r->words, c->w);
	*c = (struct cutting){.w.at = r->words_text.n};
}

/* A value outside of quotes is cut at its blanks. */
static void put_split(struct reading *r, struct cutting *c, struct bytes value)
{
	for (size_t i = 0; i < value.n; i++) {
		if (strchr(" \t\n", value.p[i])) {
			end_word(r, c);
			continue;
		}
		buf_putc(&r->words_text, value.p[i]);
		c->any = true;
	}
}

static bool cut_variable(struct reading *r, struct cutting *c, bool quoted)
{
	scoped(buf) value = {0};
	size_t used;
	bool ok = pasted_expand(r, r->s, &used, &value);

	if (ok && quoted)
		buf_put_bytes(&r->words_text, buf_bytes(&value));
	else if (ok)
		put_split(r, c, buf_bytes(&value));
	if (ok)
		pasted_skip(r, used);
	return ok;
}

bool pasted_refuse_program(struct reading *r)
{
	return pasted_refuse(
	    r, "`...` is not supported, because it runs a host program: type its result instead%s",
	    own_shell_pointer());
}

static bool cut_double(struct reading *r, struct cutting *c)
{
	for (pasted_skip(r, 1); r->s.n && r->s.p[0] != '"';) {
		char next = r->s.n > 1 ? r->s.p[1] : 0;

		if (r->s.p[0] == '`')
			return pasted_refuse_program(r);
		if (r->s.p[0] == '$') {
			if (!cut_variable(r, c, true))
				return false;
			continue;
		}
		if (r->s.p[0] == '\\' && next && strchr("$`\"\\\n", next)) {
			pasted_skip(r, 1);
			if (next == '\n') {
				pasted_skip(r, 1);
				continue;
			}
		}
		buf_putc(&r->words_text, r->s.p[0]);
		pasted_skip(r, 1);
	}
	if (!r->s.n)
		return pasted_refuse(r, "unterminated quote: expected a closing \"");
	pasted_skip(r, 1);
	return true;
}

static bool cut_single(struct reading *r)
{
	const char *end = memchr(r->s.p + 1, '\'', r->s.n - 1);

	if (!end)
		return pasted_refuse(r, "unterminated quote: expected a closing '");
	size_t n = (size_t)(end - r->s.p);
	buf_add(&r->words_text, r->s.p + 1, n - 1);
	pasted_skip(r, n + 1);
	return true;
}

/* Reads at most `most` digits, and returns how many there were. */
static size_t read_digits(struct bytes s, size_t base, size_t most, size_t *value)
{
	static const char digits[] = "0123456789abcdef";
	size_t n = 0;

	for (*value = 0; n < s.n && n < most; n++) {
		const char *at = memchr(digits, s.p[n] >= 'A' ? s.p[n] | 0x20 : s.p[n], base);
		if (!at)
			break;
		*value = *value * base + (size_t)(at - digits);
	}
	return n;
}

size_t pasted_escape(struct reading *r, struct bytes s, bool echo, struct buf *out)
{
	static const char names[] = "abefnrtv\\'\"", values[] = "\a\b\033\f\n\r\t\v\\'\"";
	char c = s.n > 1 ? s.p[1] : ' ';
	const char *named = memchr(names, c, sizeof names - (echo ? 3 : 1));
	size_t from = c == 'x' || echo ? 2 : 1, value = 0, n = 0;

	if (named) {
		buf_putc(out, values[named - names]);
		return 2;
	}
	if (!echo || c == 'x' || c == '0')
		n = read_digits(bytes_from(s, from), c == 'x' ? 16 : 8, c == 'x' ? 2 : 3, &value);
	if (!n) {
		pasted_refuse(r, "unsupported escape \\%c: type the character itself", c);
		return 0;
	}
	buf_putc(out, (char)value);
	return from + n;
}

/* $'a\nb' */
static bool cut_escaped(struct reading *r)
{
	for (pasted_skip(r, 2); r->s.n && r->s.p[0] != '\'';) {
		size_t n = 1;
		if (r->s.p[0] == '\\')
			n = pasted_escape(r, r->s, false, &r->words_text);
		else
			buf_putc(&r->words_text, r->s.p[0]);
		if (!n)
			return false;
		pasted_skip(r, n);
	}
	if (!r->s.n)
		return pasted_refuse(r, "unterminated quote: expected a closing '");
	pasted_skip(r, 1);
	return true;
}

/* `@repeat(5,x)` is the program's own, and kept as it is; a shell has no such word. */
static bool cut_repeat(struct reading *r)
{
	size_t n = 0;

	while (n < r->s.n && !strchr(" \t\n)", r->s.p[n]))
		n++;
	if (n == r->s.n || r->s.p[n] != ')')
		return pasted_refuse(r, "invalid @repeat(N,TEXT): expected no spaces; quote the "
					"word to use it literally");
	buf_add(&r->words_text, r->s.p, n + 1);
	pasted_skip(r, n + 1);
	return true;
}

/* One part of a word: quotes, a variable, a character. */
static bool cut_part(struct reading *r, struct cutting *c)
{
	char first = r->s.p[0];

	if (bytes_starts(r->s, BYTES("$'"))) {
		c->any = c->w.quoted = true;
		return cut_escaped(r);
	}
	if (first == '$')
		return cut_variable(r, c, c->assigns);
	if (first == '`')
		return pasted_refuse_program(r);
	c->any = true;
	c->w.quoted = c->w.quoted || first == '"' || first == '\'' || first == '\\';
	if (first == '"')
		return cut_double(r, c);
	if (first == '\'')
		return cut_single(r);
	if (first == '\\' && r->s.n > 1) {
		if (r->s.p[1] != '\n')
			buf_putc(&r->words_text, r->s.p[1]);
		pasted_skip(r, 2);
		return true;
	}
	if (bytes_starts(r->s, BYTES("@repeat(")))
		return cut_repeat(r);
	buf_putc(&r->words_text, first);
	pasted_skip(r, 1);
	return true;
}

/* Up to the first blank or quote. */
static struct bytes first_part(struct bytes s)
{
	size_t n = 0;

	while (n < s.n && !strchr(" \t\n'\"\\", s.p[n]))
		n++;
	return (struct bytes){s.p, n};
}

/* {a,b} and {1..3} make several words. */
static bool is_brace_list(struct bytes s)
{
	const char *open = s.n ? memchr(s.p, '{', s.n) : NULL;
	size_t n = open ? (size_t)(s.p + s.n - open) : 0;
	bool several = false;

	for (size_t i = 1; i < n && !strchr(" \t\n'\"\\", open[i]); i++) {
		several = several || open[i] == ',' || (open[i] == '.' && open[i - 1] == '.');
		if (open[i] == '}')
			return several;
	}
	return false;
}

/* Is the next word a NAME=VALUE that sets a variable, and no argument of a command? */
static bool assigns(const struct reading *r)
{
	bool exports = r->words.n && bytes_is(pasted_word(r, 0), "export");

	return (exports || only_assignments(r)) && pasted_is_assignment(r->s);
}

bool pasted_cut_word(struct reading *r)
{
	struct cutting c = {
	    .w = {.at = r->words_text.n, .has_false_dash = pasted_has_false_dash(r->s)},
	    .assigns = assigns(r)};

	if (bytes_is(r->s, "^"))
		return pasted_refuse(
		    r,
		    "^ is a Windows line continuation: use \\ instead, or '^' for the character");
	if (r->s.p[0] != '\'' && r->s.p[0] != '"' && is_brace_list(first_part(r->s)))
		return pasted_refuse(
		    r, "brace expansion {...,...} is not supported: quote it, or type each word");

	while (r->s.n && !strchr(" \t\n;&|<>()", r->s.p[0]))
		if (!cut_part(r, &c))
			return false;
	end_word(r, &c);
	return true;
}

struct bytes pasted_word(const struct reading *r, size_t i)
{
	return (struct bytes){buf_str(&r->words_text) + r->words.v[i].at, r->words.v[i].n};
}

/* --- writing */

size_t pasted_plain_length(struct bytes w)
{
	static const char plain[] = "/._-=:,+@%^*[]{}!?~()#";
	size_t n = 0;

	while (n < w.n && ((unsigned char)w.p[n] >= 0x80 || is_name(w.p[n], false) ||
			   memchr(plain, w.p[n], sizeof plain - 1)))
		n++;
	return n;
}

void pasted_put_word(struct buf *out, struct bytes w)
{
	bool single = true;

	if (w.n && pasted_plain_length(w) == w.n && w.p[0] != '#' && !pasted_has_false_dash(w)) {
		buf_put_bytes(out, w);
		return;
	}
	for (size_t i = 0; i < w.n; i++)
		single = single && w.p[i] != '\'' && (unsigned char)w.p[i] >= 0x20;
	buf_putc(out, single ? '\'' : '"');
	for (size_t i = 0; i < w.n; i++) {
		unsigned char c = (unsigned char)w.p[i];
		if (single || (c >= 0x20 && !strchr("\"\\$`", c)))
			buf_putc(out, (char)c);
		else if (c == '\n')
			buf_puts(out, "\\n");
		else if (c == '\t')
			buf_puts(out, "\\t");
		else if (c < 0x20)
			buf_printf(out, "\\x%02x", c);
		else
			buf_printf(out, "\\%c", c);
	}
	buf_putc(out, single ? '\'' : '"');
}
