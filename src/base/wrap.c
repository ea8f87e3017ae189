#include "base/wrap.h"

#include "base/text.h"

enum { COLUMNS = 79 };

void say_wrapped(struct buf *out, const char *text, size_t indent)
{
	size_t column = indent;

	while (*text) {
		size_t n = strcspn(text, " "),
		       width = (size_t)text_columns((struct bytes){text, n});
		if (column > indent && column + 1 + width > COLUMNS) {
			buf_printf(out, "\n%*s", (int)indent, "");
			column = indent;
		} else if (column > indent) {
			buf_putc(out, ' ');
			column++;
		}
		buf_add(out, text, n);
		column += width;
		text += n + strspn(text + n, " ");
	}
	buf_putc(out, '\n');
}
