#include "base/text_form.h"

#include <errno.h>
#include <sys/stat.h>

#include "base/text.h"

#define MARK "\xef\xbb\xbf"

enum { END_OF_FILE = 0x1a }; /* Ctrl-Z, as DOS had it */

size_t text_drop_cr(char *p, size_t n)
{
	char *cr = n ? memchr(p, '\r', n) : NULL;
	size_t used = cr ? (size_t)(cr - p) : n;

	for (size_t i = used; i < n; i++)
		if (p[i] != '\r' || i + 1 == n || p[i + 1] != '\n')
			p[used++] = p[i];
	return used;
}

static uint32_t unit(const char *p, bool big)
{
	unsigned char a = (unsigned char)p[0], b = (unsigned char)p[1];

	return big ? (uint32_t)(a << 8 | b) : (uint32_t)(b << 8 | a);
}

static void from_utf16(struct buf *out, struct bytes s, bool big)
{
	char utf8[4];

	for (size_t i = 0; i + 1 < s.n; i += 2) {
		uint32_t code = unit(s.p + i, big);
		bool first = code >= 0xd800 && code < 0xdc00 && i + 3 < s.n;
		uint32_t second = first ? unit(s.p + i + 2, big) : 0;
		if (second >= 0xdc00 && second < 0xe000) {
			code = 0x10000 + ((code - 0xd800) << 10) + (second - 0xdc00);
			i += 2;
		}
		buf_add(out, utf8, (size_t)utf8_encode(utf8, code));
	}
}

static void put_unit(struct buf *out, uint32_t u, bool big)
{
	buf_putc(out, (char)(big ? u >> 8 : u & 0xff));
	buf_putc(out, (char)(big ? u & 0xff : u >> 8));
}

static void to_utf16(struct buf *out, struct bytes s, bool big)
{
	for (size_t i = 0; i < s.n;) {
		uint32_t code = (unsigned char)s.p[i];
		int n = utf8_decode(s.p + i, s.n - i, &code);
		i += n > 0 ? (size_t)n : 1;
		if (code >= 0x10000) {
			put_unit(out, 0xd800 + ((code - 0x10000) >> 10), big);
			code = 0xdc00 + ((code - 0x10000) & 0x3ff);
		}
		put_unit(out, code, big);
	}
}

/* Without a mark the zeros tell: a script begins with a letter, a blank or #. */
static enum text_code code_of(struct bytes file, bool *mark)
{
	const char *p = file.p;

	*mark = bytes_starts(file, BYTES("\xff\xfe")) || bytes_starts(file, BYTES("\xfe\xff"));
	if (*mark)
		return p[0] == '\xff' ? TEXT_UTF16LE : TEXT_UTF16BE;
	if (file.n >= 2 && !p[0] != !p[1])
		return p[0] ? TEXT_UTF16LE : TEXT_UTF16BE;
	*mark = bytes_starts(file, BYTES(MARK));
	return TEXT_UTF8;
}

bool text_is_utf16(struct bytes begin)
{
	bool mark;

	return code_of(begin, &mark) != TEXT_UTF8;
}

bool text_take_over(struct buf *out, struct bytes file, struct text_form *form)
{
	size_t from = out->n;

	buf_reserve(out, file.n + 1);
	*form = (struct text_form){0};
	form->code = code_of(file, &form->mark);
	bool ends = file.n && file.p[file.n - 1] == END_OF_FILE;
	if (form->code == TEXT_UTF8 && !form->mark && !ends &&
	    !(file.n && memchr(file.p, '\r', file.n)))
		return false;
	if (form->code == TEXT_UTF8) {
		size_t skip = form->mark ? sizeof MARK - 1 : 0;
		buf_add(out, file.p + skip, file.n - skip);
	} else {
		size_t skip = form->mark ? 2 : 0;
		from_utf16(out, (struct bytes){file.p + skip, file.n - skip},
			   form->code == TEXT_UTF16BE);
	}
	size_t n = text_drop_cr(out->p + from, out->n - from);
	form->crlf = n < out->n - from;
	out->n = from + n;
	if (out->n > from && out->p[out->n - 1] == END_OF_FILE)
		out->n--;
	out->p[out->n] = 0;
	return true;
}

bool text_file_is_too_large(int fd)
{
	struct stat st;

	return fstat(fd, &st) == 0 && S_ISREG(st.st_mode) && st.st_size > TEXT_FILE_MAX;
}

int text_read_raw(struct buf *file, int fd)
{
	if (!text_file_is_too_large(fd))
		return buf_read_fd_upto(file, fd, TEXT_FILE_MAX);
	errno = EFBIG;
	return -1;
}

const char *text_read_error(int error)
{
	return error == EFBIG ? "it is too large: expected at most 1000 MiB" : strerror(error);
}

void text_give_back(struct buf *out, struct bytes text, const struct text_form *form)
{
	struct buf lines = {0};

	for (size_t i = 0; i < text.n; i++) {
		if (text.p[i] == '\n' && form->crlf)
			buf_putc(&lines, '\r');
		buf_putc(&lines, text.p[i]);
	}
	if (form->code == TEXT_UTF8) {
		buf_puts(out, form->mark ? MARK : "");
		buf_put_bytes(out, buf_bytes(&lines));
	} else {
		if (form->mark)
			put_unit(out, 0xfeff, form->code == TEXT_UTF16BE);
		to_utf16(out, buf_bytes(&lines), form->code == TEXT_UTF16BE);
	}
	buf_free(&lines);
}
