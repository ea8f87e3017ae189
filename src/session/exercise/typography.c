#include "session/exercise/typography.h"

#include <ctype.h>

#include "base/text.h"

/* NULL: the character stays. */
static const char *ascii_for(uint32_t code)
{
	static const struct {
		uint32_t first, last;
		const char *ascii;
	} signs[] = {{0xa0, 0xa0, " "},	    {0x2000, 0x200a, " "}, {0x200b, 0x200b, ""},
		     {0x2010, 0x2015, "-"}, {0x2018, 0x201b, "'"}, {0x201c, 0x201f, "\""},
		     {0x202f, 0x202f, " "}, {0x2212, 0x2212, "-"}, {0x3000, 0x3000, " "},
		     {0xfeff, 0xfeff, ""}};

	for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
		if (code >= signs[i].first && code <= signs[i].last)
			return signs[i].ascii;
	return NULL;
}

void typography_put_plain(struct buf *out, struct bytes text)
{
	for (size_t i = 0; i < text.n;) {
		uint32_t code = 0;
		int n = utf8_decode(text.p + i, text.n - i, &code);
		const char *ascii = n > 1 ? ascii_for(code) : NULL;

		if (!ascii) {
			buf_putc(out, text.p[i++]);
			continue;
		}
		i += (size_t)n;
		if (*ascii == '-' && out->n && out->p[out->n - 1] == ' ' && i + 1 < text.n &&
		    isalpha((unsigned char)text.p[i]) && isalpha((unsigned char)text.p[i + 1]))
			buf_putc(out, '-');
		buf_puts(out, ascii);
	}
}
