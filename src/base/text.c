#include "base/text.h"

#include "base/width_table.h"

int utf8_decode(const char *p, size_t n, uint32_t *code)
{
	const unsigned char *s = (const unsigned char *)p;
	static const uint32_t least[] = {0, 0, 0x80, 0x800, 0x10000};
	int len = s[0] < 0x80 ? 1 : s[0] >= 0xf0 ? 4 : s[0] >= 0xe0 ? 3 : s[0] >= 0xc2 ? 2 : 0;

	if (len == 0 || (size_t)len > n || s[0] > 0xf4)
		return 0;
	if (len == 1)
		return *code = s[0], 1;
	uint32_t c = s[0] & (0x7fu >> len);
	for (int i = 1; i < len; i++) {
		if ((s[i] & 0xc0) != 0x80)
			return 0;
		c = c << 6 | (s[i] & 0x3f);
	}
	if (c < least[len] || c > 0x10ffff || (c >= 0xd800 && c < 0xe000))
		return 0;
	return *code = c, len;
}

int utf8_encode(char out[4], uint32_t c)
{
	if (c < 0x80)
		return out[0] = (char)c, 1;
	int len = c < 0x800 ? 2 : c < 0x10000 ? 3 : 4;
	static const unsigned char lead[] = {0, 0, 0xc0, 0xe0, 0xf0};

	for (int i = len - 1; i > 0; i--, c >>= 6)
		out[i] = (char)(0x80 | (c & 0x3f));
	out[0] = (char)(lead[len] | c);
	return len;
}

bool utf8_valid(struct bytes s)
{
	for (size_t i = 0; i < s.n;) {
		uint32_t code;
		int len = s.p[i] & 0x80 ? utf8_decode(s.p + i, s.n - i, &code) : 1;
		if (!len)
			return false;
		i += (size_t)len;
	}
	return true;
}

static bool in_ranges(const struct width_range *r, size_t n, uint32_t code)
{
	size_t lo = 0, hi = n;

	while (lo < hi) {
		size_t mid = (lo + hi) / 2;
		if (code > r[mid].last)
			lo = mid + 1;
		else
			hi = mid;
	}
	return lo < n && code >= r[lo].first;
}

#define IN(table, code) in_ranges(table, sizeof table / sizeof *table, code)

bool text_is_unsafe(uint32_t code)
{
	return code < 0x20 || (code >= 0x7f && code < 0xa0) || IN(width_unsafe, code);
}

int text_width(uint32_t code)
{
	if (code < 0x300 || (code >= 0x2500 && code < 0x25fd)) /* lines, blocks and shapes */
		return 1;
	return IN(width_zero, code) ? 0 : IN(width_two, code) ? 2 : 1;
}

static void put_escape(struct buf *out, const char *s, int len, uint32_t code)
{
	if (len <= 1 || code < 0xa0)
		for (int i = 0; i < (len ? len : 1); i++)
			buf_printf(out, "\\x%02x", (unsigned char)s[i]);
	else
		buf_printf(out, code > 0xffff ? "\\U%08x" : "\\u%04x", code);
}

/* Length of the printable ASCII that s begins with: a column a byte, and safe as it is. */
static size_t text_plain(struct bytes s)
{
	size_t n = 0;

	while (n < s.n && s.p[n] >= ' ' && s.p[n] < 0x7f)
		n++;
	return n;
}

void text_safe(struct buf *out, struct bytes s, bool keep_lines)
{
	int marks = 0;
	bool base = false; /* there is a character for a combining mark to stand on */

	for (size_t i = 0; i < s.n;) {
		size_t plain = text_plain((struct bytes){s.p + i, s.n - i});
		if (plain) {
			buf_add(out, s.p + i, plain);
			i += plain;
			base = true, marks = 0;
			continue;
		}
		uint32_t code = 0;
		int len = utf8_decode(s.p + i, s.n - i, &code);
		bool line = keep_lines && (s.p[i] == '\n' || s.p[i] == '\t');

		if (!len || (text_is_unsafe(code) && !line)) {
			put_escape(out, s.p + i, len, code);
			base = true, marks = 0;
		} else if (code >= 0x300 && text_width(code) == 0) {
			if (!base)
				buf_puts(out, "\u25cc");
			if (++marks <= 2)
				buf_add(out, s.p + i, (size_t)len);
			base = true;
		} else {
			buf_add(out, s.p + i, (size_t)len);
			base = !line, marks = 0;
		}
		i += len ? (size_t)len : 1;
	}
}

void text_quote(struct buf *out, struct bytes s)
{
	static const char hex[] = "0123456789abcdef";

	buf_putc(out, '"');
	for (size_t i = 0; i < s.n; i++) {
		unsigned char c = (unsigned char)s.p[i];
		if (c == '"' || c == '\\')
			buf_printf(out, "\\%c", c);
		else if (c == '\n')
			buf_puts(out, "\\n");
		else if (c == '\t')
			buf_puts(out, "\\t");
		else if (c == '\r')
			buf_puts(out, "\\r");
		else if (c < 0x20 || c > 0x7e) /* megabytes of them in a recording: no printf */
			buf_add_short(out, (char[]){'\\', 'x', hex[c >> 4], hex[c & 15]}, 4);
		else
			buf_putc(out, (char)c);
	}
	buf_putc(out, '"');
}

void text_word(struct buf *out, struct bytes s)
{
	bool plain = s.n > 0 && s.p[0] != '"';

	for (size_t i = 0; plain && i < s.n; i++)
		plain = s.p[i] > 0x20 && s.p[i] < 0x7f;
	if (plain)
		buf_put_bytes(out, s);
	else
		text_quote(out, s);
}

int text_columns(struct bytes s)
{
	int columns = 0;

	for (size_t i = 0; i < s.n;) {
		if (s.p[i] >= ' ' && s.p[i] <= '~') {
			columns++, i++;
			continue;
		}
		uint32_t code = 0;
		int len = utf8_decode(s.p + i, s.n - i, &code);
		columns += len ? text_width(code) : 1;
		i += len ? (size_t)len : 1;
	}
	return columns;
}

void time_put_clock(struct buf *out, int64_t ms)
{
	buf_put_i64(out, ms / 1000);
	if (ms % 1000) {
		buf_printf(out, ".%03d", (int)(ms % 1000));
		while (out->p[out->n - 1] == '0')
			out->p[--out->n] = 0;
	}
	buf_puts(out, " s");
}

void put_seconds(struct buf *out, int64_t ms)
{
	buf_printf(out, "%lld.%03d s", (long long)(ms / 1000), (int)(ms % 1000));
}

size_t line_at(const char *text, const char *p)
{
	size_t line = 1;

	for (; text < p; text++)
		line += *text == '\n';
	return line;
}

struct bytes text_prefix(struct bytes s, size_t most)
{
	size_t n = s.n < most ? s.n : most;

	while (n > 0 && n < s.n && ((unsigned char)s.p[n] & 0xc0) == 0x80)
		n--;
	return (struct bytes){s.p, n};
}

static size_t common(const char *a, const char *b, size_t n)
{
	size_t i = 0;

	while (i < n && a[i] == b[i])
		i++;
	return text_prefix((struct bytes){a, n}, i).n;
}

size_t text_shared_start(const char *lines, size_t *count)
{
	const char *first = lines;
	size_t shared = strcspn(first, "\n");

	for (*count = 0; *lines; ++*count) {
		size_t n = strcspn(lines, "\n");
		shared = common(first, lines, shared < n ? shared : n);
		lines += n + (lines[n] == '\n');
	}
	return shared;
}
