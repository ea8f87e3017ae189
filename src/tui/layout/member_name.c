#include "tui/layout/member_name.h"

#include <string.h>

#include "base/text.h"
#include "shell/glossary/legend.h"

/* Returns the offset of the first separator after `from`.  A word of more than `most` bytes is cut
 * at the next character boundary. */
static size_t end_of_word(struct bytes text, size_t from, int most)
{
	enum { UTF8_MASK = 0xc0, UTF8_CONTINUATION = 0x80 };
	size_t end = from < text.n ? from + 1 : from;

	while (end < text.n && (int)(end - from) < most && !strchr(".-_:/", text.p[end]))
		end++;
	while (end < text.n && (text.p[end] & UTF8_MASK) == UTF8_CONTINUATION)
		end++;
	return end;
}

void member_name_distinguish(struct member_name *name, struct bytes other)
{
	struct bytes text = name->text;
	size_t n = 0;

	if (bytes_eq(text, other))
		return;
	while (n < text.n && n < other.n && text.p[n] == other.p[n])
		n++;
	if (n > name->shared)
		name->shared = n;
}

/* Appends the shared prefix, about `word_bytes` of the word after it, and a mark for any rest. */
static void put_start(struct buf *out, struct member_name name, int word_bytes)
{
	size_t end = end_of_word(name.text, name.shared, word_bytes);

	text_safe(out, (struct bytes){name.text.p, end}, false);
	if (end < name.text.n)
		buf_puts(out, MARK_OMITTED);
}

void member_name_put(const struct canvas *c, struct buf *out, struct member_name name, int columns)
{
	scoped(buf) whole = {0}, shortest = {0}, start = {0};

	text_safe(&whole, name.text, false);
	put_start(&shortest, name, 1);
	put_start(&start, name, columns / 2);
	bool loses_start = canvas_width(c, buf_bytes(&whole)) > columns &&
			   canvas_width(c, buf_bytes(&shortest)) > columns;

	canvas_shorten(c, out, buf_bytes(loses_start ? &start : &whole), columns, loses_start);
}
