/* Text on the screen: folded to its width, and scrolled. */
#include "modes/open/screen/private.h"

void page_free(struct page *p)
{
	buf_free(&p->title);
	buf_free(&p->text);
	vec_free(&p->lines);
	*p = (struct page){0};
}

void page_set(struct page *p, struct bytes title, struct bytes text)
{
	page_free(p);
	text_safe(&p->title, title, false);
	text_safe(&p->text, text, true);
	for (size_t i = 0; i < p->text.n; i++)
		if (p->text.p[i] == '\t')
			p->text.p[i] = ' ';
}

/* Bytes of the first line; it breaks at a blank if there is one in its second half. */
static size_t first_line(const struct canvas *c, struct bytes text, int width)
{
	size_t n = 0, blank = 0;
	uint32_t code;

	for (int columns = 0; n < text.n && text.p[n] != '\n';) {
		size_t size = (size_t)utf8_decode(text.p + n, text.n - n, &code);
		columns += size > 1 ? canvas_width(c, (struct bytes){text.p + n, size}) : 1;
		if (columns > width && n)
			return blank > n / 2 ? blank + 1 : n;
		blank = code == ' ' ? n : blank;
		n += size;
	}
	return n;
}

void page_fold(struct page *p, const struct canvas *c, int width)
{
	if (p->width == width)
		return;
	p->width = width;
	p->lines.n = 0;
	for (size_t at = 0; at < p->text.n;) {
		size_t n = first_line(c, bytes_from(buf_bytes(&p->text), at), width);
		vec_push(&p->lines, (struct bytes){p->text.p + at, n});
		at += n + (p->text.p[at + n] == '\n');
	}
}

static enum style style_of(struct bytes line, bool is_patch, const char *error)
{
	if (error && line.p >= error)
		return STYLE_ERROR;
	if (!is_patch || !line.n)
		return STYLE_NORMAL;
	return line.p[0] == '+'	  ? STYLE_CHANGED
	       : line.p[0] == '-' ? STYLE_REMOVED
	       : line.p[0] == '@' ? STYLE_HINT
				  : STYLE_NORMAL;
}

static const char *last_line(struct bytes text)
{
	const char *newline = text.n ? bytes_last((struct bytes){text.p, text.n - 1}, '\n') : NULL;

	return newline ? newline + 1 : text.p;
}

void page_draw(struct page *p, struct canvas *c, struct rect r)
{
	bool is_patch = strstr(buf_str(&p->text), "@@ -") != NULL;
	const char *error = p->ends_with_error ? last_line(buf_bytes(&p->text)) : NULL;
	size_t height = r.h > 0 ? (size_t)r.h : 0;

	page_fold(p, c, r.w - 2);
	if (p->top + height > p->lines.n)
		p->top = p->lines.n > height ? p->lines.n - height : 0;
	for (size_t i = 0; i < height && p->top + i < p->lines.n; i++) {
		struct bytes line = p->lines.v[p->top + i];
		canvas_text(c, r.x + 1, r.y + (int)i, style_of(line, is_patch, error), 0, line);
	}
	if (height && p->top)
		canvas_puts(c, r.x + r.w - 1, r.y, STYLE_HINT, "↑");
	if (height && p->top + height < p->lines.n)
		canvas_puts(c, r.x + r.w - 1, r.y + r.h - 1, STYLE_HINT, "↓");
}

void page_draw_text(struct canvas *c, struct rect r, struct bytes text)
{
	enum { MORE_THAN_A_SCREEN = 64 << 10 };
	scoped(page) p = {0};

	text.n = text.n < MORE_THAN_A_SCREEN ? text.n : MORE_THAN_A_SCREEN;
	page_set(&p, BYTES(""), text);
	page_draw(&p, c, r);
}

void page_draw_rule(struct canvas *c, int y, struct bytes title, const char *remark)
{
	int width = canvas_width(c, bytes_of(remark)), right = c->columns - 1;
	scoped(buf) text = {0};

	canvas_fill(c, (struct rect){0, y, c->columns, 1}, STYLE_TITLE, 0x2500);
	if (width && width < c->columns * 2 / 3) {
		right -= width + 2;
		canvas_printf(c, right, y, STYLE_HINT, " %s ", remark);
	}
	if (title.n) {
		buf_putc(&text, ' ');
		canvas_shorten(c, &text, title, right - 4, true);
		buf_putc(&text, ' ');
		canvas_text(c, 1, y, STYLE_TITLE, ATTR_BOLD, buf_bytes(&text));
	}
}
