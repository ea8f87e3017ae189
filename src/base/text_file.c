/* Reads a text file of the host.  The web page has its own files (modes/web/files.c). */
#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#include "base/text_form.h"

int text_read_file(struct buf *text, const char *path)
{
	struct buf file = {0};
	struct text_form form;
	int fd = open(path, O_RDONLY | O_CLOEXEC);

	if (fd < 0)
		return -1;
	int result = text_read_raw(&file, fd), error = errno;
	close(fd);
	if (result == 0 && !text_take_over(text, buf_bytes(&file), &form))
		buf_put_bytes(text, buf_bytes(&file));
	buf_free(&file);
	errno = error;
	return result;
}
