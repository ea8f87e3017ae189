/* Reads and converts a text file of the host.  The web page has its own files (modes/web/files.c). */
#include <errno.h>
#include <fcntl.h>
#include <iconv.h>
#include <unistd.h>

#include "base/text_form.h"

int text_read_path(struct buf *file, const char *path)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC);

	if (fd < 0)
		return -1;
	int result = text_read_raw(file, fd), error = errno;
	close(fd);
	errno = error;
	return result;
}

static void transcode(struct buf *out, enum text_code to, struct bytes text, enum text_code from)
{
	static const char *const names[] = {
	    [TEXT_UTF8] = "UTF-8", [TEXT_UTF16LE] = "UTF-16LE", [TEXT_UTF16BE] = "UTF-16BE"};
	iconv_t converter = iconv_open(names[to], names[from]);
	union {
		const char *text;
		char *argument; /* iconv only reads it */
	} in = {text.p};

	buf_reserve(out, 2 * text.n + 3);
	for (size_t left = text.n; left;) {
		char *end = out->p + out->n;
		size_t room = out->cap - out->n - 1;

		if (converter != (iconv_t)-1)
			iconv(converter, &in.argument, &left, &end, &room);
		out->n = (size_t)(end - out->p);
		size_t invalid = left < 2 ? left : 2; /* one unit of UTF-16 */
		buf_add(out, "\xff\xff", invalid);
		in.text += invalid;
		left -= invalid;
	}
	if (converter != (iconv_t)-1)
		iconv_close(converter);
}

void text_convert(struct buf *out, enum text_code to, struct bytes text, enum text_code from)
{
	if (to == from)
		buf_put_bytes(out, text);
	else
		transcode(out, to, text, from);
}
