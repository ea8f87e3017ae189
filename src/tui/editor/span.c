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
