#include "shell/output/html.h"

#include "base/text.h"

void html_put_text(struct buf *out, struct bytes text)
{
	scoped(buf) safe = {0};

	text_safe(&safe, text, true);
	for (size_t i = 0; i < safe.n; i++)
		if (safe.p[i] == '&')
			buf_puts(out, "&amp;");
		else if (safe.p[i] == '<')
			buf_puts(out, "&lt;");
		else if (safe.p[i] == '>')
			buf_puts(out, "&gt;");
		else
			buf_putc(out, safe.p[i]);
}
