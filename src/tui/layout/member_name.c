#include "tui/layout/member_name.h"

#include <ctype.h>
#include <string.h>

#include "base/text.h"
#include "shell/glossary/legend.h"

static bool ends_word(char c, bool is_number)
{
	return is_number ? !isdigit((unsigned char)c) : strchr(".-_:/", c) != NULL;
}

void member_name_distinguish(struct member_name *name, struct bytes other)
{
	struct bytes text = name->text;
	size_t n = 0;

	if (bytes_eq(text, other))
		return;
	while (n < text.n && n < other.n && text.p[n] == other.p[n])
		n++;
	bool is_number = n < text.n && isdigit((unsigned char)text.p[n]);

	while (n < text.n && !ends_word(text.p[n], is_number))
		n++;
	if (n > name->distinct)
		name->distinct = n;
}

void member_name_put(const struct canvas *c, struct buf *out, struct member_name name, int columns)
{
	struct buf whole = {0}, prefix = {0};

	text_safe(&whole, name.text, false);
	text_safe(&prefix, (struct bytes){name.text.p, name.distinct}, false);
	if (name.distinct < name.text.n)
		buf_puts(&prefix, MARK_OMITTED);
	bool loses_start = canvas_width(c, buf_bytes(&whole)) > columns &&
			   canvas_width(c, buf_bytes(&prefix)) > columns;

	canvas_shorten(c, out, buf_bytes(loses_start ? &prefix : &whole), columns, loses_start);
	buf_free(&whole);
	buf_free(&prefix);
}
