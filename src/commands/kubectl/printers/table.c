#include "commands/kubectl/printers/table.h"

enum { PADDING = 3, NARROWEST = 6 };

void table_cell(struct buf *rows, const char *text)
{
	for (; *text && !strchr("\n\r\f", *text); text++) {
		if (*text == '\033')
			buf_puts(rows, "^[");
		else
			buf_putc(rows, *text == '\t' ? ' ' : *text);
	}
	buf_puts(rows, *text ? "...\t" : "\t");
}

void table_end_row(struct buf *rows)
{
	if (rows->n)
		rows->p[rows->n - 1] = '\n';
}

/* Without `out` it only measures.  kubectl counts characters, not columns of a terminal. */
static void lay_out(struct buf *out, struct bytes rows, struct table_widths *widths)
{
	uint32_t column = 0, length = 0;

	for (size_t i = 0; i < rows.n; i++) {
		char c = rows.p[i];

		if (c != '\t') {
			if (out)
				buf_putc(out, c);
			length += (c & 0xc0) != 0x80;
			if (c == '\n')
				column = length = 0;
			continue;
		}
		uint32_t needed = length + PADDING < NARROWEST ? NARROWEST : length + PADDING;
		uint32_t *width = column < TABLE_COLUMNS ? &widths->of[column] : &needed;
		column++;
		if (*width < needed)
			*width = needed;
		if (out)
			buf_printf(out, "%*s", (int)(*width - length), "");
		length = 0;
	}
}

void table_put(struct buf *out, struct bytes rows, struct table_widths *widths)
{
	lay_out(NULL, rows, widths);
	lay_out(out, rows, widths);
}
