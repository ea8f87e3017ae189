#include "base/text_form.h"

#include <errno.h>
#include <sys/stat.h>

#include "base/split.h"
#include "base/text.h"

static const char *const marks[] = {
    [TEXT_UTF8] = "\xef\xbb\xbf", [TEXT_UTF16LE] = "\xff\xfe", [TEXT_UTF16BE] = "\xfe\xff"};

size_t text_drop_cr(char *p, size_t n)
{
	char *cr = n ? memchr(p, '\r', n) : NULL;
	size_t used = cr ? (size_t)(cr - p) : n;

	for (size_t i = used; i < n; i++)
		if (p[i] != '\r' || i + 1 == n || p[i + 1] != '\n')
			p[used++] = p[i];
	return used;
}

struct text_form text_form_of(struct bytes begin)
{
	for (enum text_code code = TEXT_UTF8; code <= TEXT_UTF16BE; code++)
		if (bytes_starts(begin, bytes_of(marks[code])))
			return (struct text_form){.code = code, .mark_length = strlen(marks[code])};
	return (struct text_form){.code = TEXT_UTF8};
}

struct text_form text_decode(struct buf *file)
{
	struct text_form form = text_form_of(buf_bytes(file));

	if (form.mark_length) {
		struct bytes body = {file->p + form.mark_length, file->n - form.mark_length};
		struct buf text = {0};

		text_convert(&text, TEXT_UTF8, body, form.code);
		buf_free(file);
		*file = text;
	}
	buf_reserve(file, 1);
	size_t n = text_drop_cr(file->p, file->n);
	form.crlf = n < file->n;
	file->n = n;
	file->p[n] = 0;
	return form;
}

size_t text_invalid_line(struct bytes text)
{
	struct bytes line;
	size_t number = 1;

	if (!text.n || (!memchr(text.p, 0, text.n) && utf8_valid(text)))
		return 0;
	while (bytes_split(&text, '\n', &line) && !memchr(line.p, 0, line.n) && utf8_valid(line))
		number++;
	return number;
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

int text_read_file(struct buf *text, const char *path)
{
	if (text_read_path(text, path) < 0)
		return -1;
	text_decode(text);
	if (!text_invalid_line(buf_bytes(text)))
		return 0;
	errno = EILSEQ;
	return -1;
}

const char *text_read_error(int error)
{
	if (error == EILSEQ)
		return "its encoding is invalid: expected UTF-8, or UTF-16 with a byte order mark";
	return error == EFBIG ? "it is too large: expected at most 1000 MiB" : strerror(error);
}

void text_give_back(struct buf *out, struct bytes text, const struct text_form *form)
{
	scoped(buf) lines = {0};

	for (size_t i = 0; i < text.n; i++) {
		if (text.p[i] == '\n' && form->crlf)
			buf_putc(&lines, '\r');
		buf_putc(&lines, text.p[i]);
	}
	buf_add(out, marks[form->code], form->mark_length);
	text_convert(out, form->code, buf_bytes(&lines), TEXT_UTF8);
}
