/* What libedit holds of a line, for the editor and for the commands that keys are bound to. */
#include "tui/editor/line_private.h"

struct line *line_of(EditLine *el)
{
	void *data = NULL;

	el_wget(el, EL_CLIENTDATA, &data);
	return data;
}

struct line_span line_span(const struct line *l)
{
	const LineInfoW *i = el_wline(l->el);
	const wchar_t *end = i->lastchar < i->buffer ? i->buffer : i->lastchar;
	const wchar_t *cursor = i->cursor < i->buffer ? i->buffer
				: i->cursor > end     ? end
						      : i->cursor;

	return (struct line_span){i->buffer, (size_t)(end - i->buffer),
				  (size_t)(cursor - i->buffer)};
}

/* The libedit of Ubuntu 22.04 and RHEL 9 lacks el_wreplacestr. */
void line_replace(struct line *l, const wchar_t *text)
{
	size_t old = line_span(l).n;

	el_cursor(l->el, (int)old - el_cursor(l->el, 0));
	if (old)
		el_wdeletestr(l->el, (int)old);
	if (text[0])
		el_winsertstr(l->el, text);
}
