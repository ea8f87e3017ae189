#include "shell/output/text_row.h"

#include "base/text.h"
#include "etcd/api/kv.h"
#include "kube/object/object.h"

enum { BYTES_READ = 4096 }; /* of a key or value: more than any line is wide */

/* The longest start of a safe text that is at most `columns` wide. */
static struct bytes start_of(struct bytes text, int columns)
{
	size_t i = 0;

	while (i < text.n) {
		uint32_t code = '?';
		int length = utf8_decode(text.p + i, text.n - i, &code);

		columns -= text_width(code);
		if (columns < 0)
			break;
		i += length ? (size_t)length : 1;
	}
	return (struct bytes){text.p, i};
}

/* The longest end likewise. */
static struct bytes end_of(struct bytes text, int columns)
{
	int excess = text_columns(text) - columns;
	struct bytes start = start_of(text, excess);

	if (text_columns(start) < excess) /* the cut is inside a wide character */
		start = start_of(text, excess + 1);
	return bytes_from(text, start.n);
}

static int put(struct buf *line, int x, struct bytes text)
{
	struct bytes old = buf_bytes(line);
	int end = x + text_columns(text);
	struct buf joined = {0};

	buf_put_bytes(&joined, start_of(old, x));
	for (int at = text_columns(buf_bytes(&joined)); at < x; at++)
		buf_putc(&joined, ' ');
	buf_put_bytes(&joined, text);
	if (text_columns(old) > end)
		buf_put_bytes(&joined, end_of(old, text_columns(old) - end));
	buf_free(line);
	*line = joined;
	return end;
}

int text_row_printf(struct buf *line, int x, const char *format, ...)
{
	scoped(buf) text = {0};
	va_list args;

	va_start(args, format);
	buf_vprintf(&text, format, args);
	va_end(args);
	x = put(line, x, buf_bytes(&text));
	return x;
}

static int put_shortened(struct buf *line, int x, int columns, struct bytes text, bool keeps_end)
{
	scoped(buf) safe = {0};

	if (columns <= 0)
		return x;
	if (text.n > BYTES_READ)
		text = (struct bytes){text.p + (keeps_end ? text.n - BYTES_READ : 0), BYTES_READ};
	text_safe(&safe, text, false);
	text = buf_bytes(&safe);
	if (text_columns(text) <= columns)
		x = put(line, x, text);
	else if (columns == 1)
		x = put(line, x, BYTES("."));
	else if (keeps_end)
		x = put(line, put(line, x, BYTES("..")), end_of(text, columns - 2));
	else
		x = put(line, put(line, x, start_of(text, columns - 2)), BYTES(".."));
	return x;
}

int text_row_key(struct buf *line, int x, int columns, struct bytes key)
{
	return put_shortened(line, x, columns, key, true);
}

int text_row_text(struct buf *line, int x, int columns, struct bytes text)
{
	return put_shortened(line, x, columns, text, false);
}

int text_row_value(struct buf *line, int x, int columns, const struct row *row)
{
	scoped(buf) summary = {0};

	object_put_summary(&summary, row_value(row));
	x = text_row_text(line, x, columns, summary.n ? buf_bytes(&summary) : row_value(row));
	return x;
}

void text_row_end(struct buf *line, int columns, struct buf *out)
{
	struct bytes text = start_of(buf_bytes(line), columns);

	while (text.n && text.p[text.n - 1] == ' ')
		text.n--;
	buf_put_bytes(out, text);
	buf_putc(out, '\n');
	buf_clear(line);
}
