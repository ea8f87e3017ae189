/* A grid of cells that panes draw on (canvas.h). */
#include "tui/canvas/canvas.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/die.h"
#include "base/minmax.h"
#include "base/text.h"
#include "shell/glossary/legend.h"

static const struct {
	uint16_t code;
	const char *twin;
} twins[] = {
    {0x2500, "-"},  {0x2502, "|"}, {0x250c, "+"},  {0x2510, "+"},  {0x2514, "+"}, {0x2518, "+"},
    {0x251c, "+"},  {0x2524, "+"}, {0x252c, "+"},  {0x2534, "+"},  {0x253c, "+"}, {0x25b2, "L"},
    {0x25cb, "F"},  {0x25c6, "C"}, {0x25c7, "P"},  {0x25cc, "N"},  {0x00d7, "X"}, {0x25ba, ">"},
    {0x25c4, "<"},  {0x221a, "+"}, {0x2026, ".."}, {0x00b7, "."},  {0x2588, "#"}, {0x2591, "."},
    {0x25bc, "v"},  {0x254e, "/"}, {0x2190, "<-"}, {0x2192, "->"}, {0x2191, "^"}, {0x2193, "v"},
    {0x25a4, "D:"}, {0x2550, "="}, {0x2564, "+"},  {0x2567, "+"},  {0x256a, "+"}, {0x2580, "#"},
    {0x2584, "#"},  {0x256d, "+"}, {0x256e, "+"},  {0x256f, "+"},  {0x2570, "+"}, {0x2501, "="},
    {0x254c, "-"},  {0x25cf, "*"}, {0x2581, "_"},  {0x2582, "_"},  {0x2583, "_"}, {0x2585, "#"},
    {0x2586, "#"},  {0x2587, "#"}, {0x2551, "H"},  {0x2592, "%"},  {0x2503, "|"}, {0x250a, ":"},
    {0x2589, "#"},  {0x258a, "#"}, {0x258b, "#"},  {0x258c, "#"},  {0x258d, "."}, {0x258e, "."},
    {0x258f, "."},
};

/* The ASCII twin of a glyph of the frame; NULL: it has none. */
static const char *glyph_ascii(uint32_t code)
{
	for (size_t i = 0; i < sizeof twins / sizeof *twins; i++)
		if (twins[i].code == code)
			return twins[i].twin;
	return NULL;
}

/* Is the character written in another way than it is? */
static bool is_written_out(const struct canvas *c, uint32_t code)
{
	return c->ascii && code > 0x7e && !(c->letters && !glyph_ascii(code));
}

void canvas_init(struct canvas *c, int columns, int rows, bool ascii)
{
	*c = (struct canvas){.ascii = ascii};
	canvas_reset(c, columns, rows);
}

void canvas_free(struct canvas *c)
{
	free(c->cells);
	*c = (struct canvas){0};
}

void canvas_reset(struct canvas *c, int columns, int rows)
{
	columns = columns < 1 ? 1 : columns;
	rows = rows < 1 ? 1 : rows;
	if (!c->cells || columns != c->columns || rows != c->rows)
		c->cells = xrealloc(c->cells, (size_t)columns * (size_t)rows * sizeof *c->cells);
	c->columns = c->stride = columns, c->rows = rows;
	c->clip = (struct rect){0, 0, columns, rows};
	c->cursor_x = c->cursor_y = -1;
	for (int x = 0; x < columns; x++)
		c->cells[x] = (struct cell){.code = ' '};
	for (int y = 1; y < rows; y++)
		memcpy(canvas_at(c, 0, y), c->cells, (size_t)columns * sizeof *c->cells);
}

void canvas_copy(struct canvas *dst, const struct canvas *src)
{
	if (dst->columns != src->columns || dst->rows != src->rows)
		canvas_reset(dst, src->columns, src->rows);
	dst->clip = src->clip;
	dst->cursor_x = src->cursor_x, dst->cursor_y = src->cursor_y;
	memcpy(dst->cells, src->cells,
	       (size_t)src->columns * (size_t)src->rows * sizeof *src->cells);
}

bool canvas_same_row(const struct canvas *a, const struct canvas *b, int y)
{
	const struct cell *p = canvas_at(a, 0, y), *q = canvas_at(b, 0, y);

	for (int x = 0; x < a->columns; x++)
		if (p[x].code != q[x].code || p[x].style != q[x].style || p[x].attr != q[x].attr ||
		    memcmp(p[x].mark, q[x].mark, sizeof p[x].mark) != 0)
			return false;
	return true;
}

struct canvas canvas_window(const struct canvas *c, int x, int w)
{
	struct canvas window = *c;

	window.cells += x;
	window.columns = w;
	window.clip = (struct rect){0, 0, w, c->rows};
	return window;
}

/* The part that lies in both. */
static struct rect common(struct rect a, struct rect b)
{
	int x = max_int(a.x, b.x), y = max_int(a.y, b.y);

	return (struct rect){x, y, max_int(min_int(a.x + a.w, b.x + b.w) - x, 0),
			     max_int(min_int(a.y + a.h, b.y + b.h) - y, 0)};
}

/* The part of r that lies on the canvas. */
static struct rect on_canvas(const struct canvas *c, struct rect r)
{
	return common(r, (struct rect){0, 0, c->columns, c->rows});
}

struct rect canvas_clip(struct canvas *c, struct rect r)
{
	struct rect before = c->clip;

	c->clip = on_canvas(c, r);
	return before;
}

static bool visible(const struct canvas *c, int x, int y, int w)
{
	return y >= c->clip.y && y < c->clip.y + c->clip.h && x >= c->clip.x &&
	       x + w <= c->clip.x + c->clip.w;
}

/* A half of a wide character cannot stay when the other half is drawn over. */
static void free_halves(struct canvas *c, int x, int y, int w)
{
	if (canvas_at(c, x, y)->code == 0 && x > 0)
		canvas_at(c, x - 1, y)->code = ' ';
	if (x + w < c->columns && canvas_at(c, x + w, y)->code == 0)
		canvas_at(c, x + w, y)->code = ' ';
}

static void put(struct canvas *c, int x, int y, uint32_t code, int w, enum style s, unsigned attr)
{
	if (!visible(c, x, y, w)) /* half a wide character is a blank */
		code = ' ', w = 1;
	if (!visible(c, x, y, w))
		return;
	free_halves(c, x, y, w);
	*canvas_at(c, x, y) = (struct cell){code, {0}, (uint8_t)s, (uint8_t)attr};
	if (w == 2)
		*canvas_at(c, x + 1, y) = (struct cell){0, {0}, (uint8_t)s, (uint8_t)attr};
}

static void put_mark(struct canvas *c, int x, int y, uint32_t code)
{
	if (code > 0xffff || !visible(c, x, y, 1))
		return;
	struct cell *cell = canvas_at(c, x, y);
	if (cell->code == 0 && x > 0)
		cell--;
	for (int i = 0; i < CANVAS_MARKS; i++)
		if (!cell->mark[i]) {
			cell->mark[i] = (uint16_t)code;
			return;
		}
}

/* With --ascii what has no twin is shown by its number, as text_safe shows what cannot be drawn. */
static int put_ascii(struct canvas *c, int x, int y, uint32_t code, enum style s, unsigned attr)
{
	char number[12];
	const char *twin = glyph_ascii(code);

	if (!twin) {
		snprintf(number, sizeof number, code > 0xffff ? "\\U%08x" : "\\u%04x", code);
		twin = number;
	}
	for (; *twin; twin++, x++)
		put(c, x, y, (unsigned char)*twin, 1, s, attr);
	return x;
}

/* Printable ASCII from the start of a text, as much as fits; returns its length. */
static size_t put_plain(struct canvas *c, int x, int y, enum style s, unsigned attr,
			struct bytes text)
{
	const struct rect *r = &c->clip;
	size_t n = 0, room = x >= r->x && x < r->x + r->w ? (size_t)(r->x + r->w - x) : 0;

	if (y < r->y || y >= r->y + r->h)
		return 0;
	room = room < text.n ? room : text.n;
	while (n < room && text.p[n] >= ' ' && text.p[n] < 0x7f)
		n++;
	if (!n)
		return 0;
	free_halves(c, x, y, (int)n);
	struct cell *cell = canvas_at(c, x, y);
	for (size_t i = 0; i < n; i++)
		cell[i] = (struct cell){(unsigned char)text.p[i], {0}, (uint8_t)s, (uint8_t)attr};
	return n;
}

int canvas_text(struct canvas *c, int x, int y, enum style s, unsigned attr, struct bytes text)
{
	for (size_t i = 0; i < text.n;) {
		size_t plain = put_plain(c, x, y, s, attr, (struct bytes){text.p + i, text.n - i});
		if (plain) {
			i += plain, x += (int)plain;
			continue;
		}
		uint32_t code = 0;
		int len = utf8_decode(text.p + i, text.n - i, &code);

		i += len ? (size_t)len : 1;
		if (!len || code < 0x20)
			code = '?';
		int w = code < 0x80 ? 1 : text_width(code);
		if (is_written_out(c, code)) {
			x = put_ascii(c, x, y, code, s, attr);
		} else if (w == 0) {
			put_mark(c, x - 1, y, code);
		} else {
			put(c, x, y, code, w, s, attr);
			x += w;
		}
	}
	return x;
}

int canvas_puts(struct canvas *c, int x, int y, enum style s, const char *text)
{
	return canvas_text(c, x, y, s, 0, bytes_of(text));
}

int canvas_printf(struct canvas *c, int x, int y, enum style s, const char *fmt, ...)
{
	struct buf b = {0};
	va_list ap;

	va_start(ap, fmt);
	buf_vprintf(&b, fmt, ap);
	va_end(ap);
	x = canvas_text(c, x, y, s, 0, buf_bytes(&b));
	buf_free(&b);
	return x;
}

int canvas_puts_right(struct canvas *c, int x, int y, enum style s, const char *text)
{
	x -= canvas_width(c, bytes_of(text));
	canvas_puts(c, x, y, s, text);
	return x;
}

void canvas_restyle(struct canvas *c, struct rect r, enum style s, unsigned attr)
{
	r = on_canvas(c, r);
	for (int y = r.y; y < r.y + r.h; y++)
		for (int x = r.x; x < r.x + r.w; x++) {
			canvas_at(c, x, y)->style = (uint8_t)s;
			canvas_at(c, x, y)->attr |= (uint8_t)attr;
		}
}

void canvas_restyle_attr(struct canvas *c, struct rect r, unsigned attr)
{
	r = on_canvas(c, r);
	for (int y = r.y; y < r.y + r.h; y++)
		for (int x = r.x; x < r.x + r.w; x++)
			canvas_at(c, x, y)->attr |= (uint8_t)attr;
}

bool canvas_has_glyph(const struct canvas *c, int x, int y, uint32_t code)
{
	const char *twin = c->ascii && code > 0x7e ? glyph_ascii(code) : NULL;

	return x >= 0 && x < c->columns && y >= 0 && y < c->rows &&
	       canvas_at(c, x, y)->code == (twin ? (uint32_t)twin[0] : code);
}

void canvas_fill(struct canvas *c, struct rect r, enum style s, uint32_t code)
{
	const char *twin = c->ascii && code > 0x7e ? glyph_ascii(code) : NULL;

	if (twin)
		code = (unsigned char)twin[0];
	r = common(r, c->clip);
	for (int y = r.y; y < r.y + r.h && r.w > 0; y++) {
		struct cell *cell = canvas_at(c, r.x, y);
		free_halves(c, r.x, y, r.w);
		for (int i = 0; i < r.w; i++)
			cell[i] = (struct cell){.code = code, .style = (uint8_t)s};
	}
}

/* Most of what is drawn is a byte and a column a character. */
static bool is_plain(char byte)
{
	return (unsigned char)byte < 0x7f;
}

static int width_of(const struct canvas *c, uint32_t code)
{
	if (code < 0x7f)
		return 1;
	if (!is_written_out(c, code))
		return text_width(code);
	const char *twin = glyph_ascii(code);
	return twin ? (int)strlen(twin) : code > 0xffff ? 10 : 6;
}

int canvas_width(const struct canvas *c, struct bytes text)
{
	int w = 0;

	for (size_t i = 0; i < text.n;) {
		uint32_t code = '?';
		if (is_plain(text.p[i])) {
			i++, w++;
			continue;
		}
		int len = utf8_decode(text.p + i, text.n - i, &code);
		i += len ? (size_t)len : 1;
		w += width_of(c, code);
	}
	return w;
}

/* Bytes of the longest start of the text that is at most w columns wide. */
static size_t fitting(const struct canvas *c, struct bytes text, int w)
{
	size_t i = 0;

	while (i < text.n) {
		uint32_t code = '?';
		int len = utf8_decode(text.p + i, text.n - i, &code);
		w -= width_of(c, code);
		if (w < 0)
			break;
		i += len ? (size_t)len : 1;
	}
	return i;
}

/* Where the longest end of the text begins that is at most w columns wide. */
static size_t fitting_end(const struct canvas *c, struct bytes text, int w)
{
	size_t from = text.n;

	while (from > 0) {
		uint32_t code = '?';
		size_t i = from - 1;
		while (i > 0 && from - i < 4 && (text.p[i] & 0xc0) == 0x80)
			i--;
		if (utf8_decode(text.p + i, from - i, &code) != (int)(from - i))
			i = from - 1; /* a byte that belongs to no character */
		w -= width_of(c, code);
		if (w < 0)
			break;
		from = i;
	}
	return from;
}

void canvas_shorten(const struct canvas *c, struct buf *out, struct bytes text, int w,
		    bool keep_end)
{
	int mark = canvas_width(c, BYTES(MARK_OMITTED));

	if (canvas_width(c, text) <= w) {
		buf_put_bytes(out, text);
	} else if (w < mark) {
		buf_add(out, ".", (size_t)max_int(w, 0));
	} else if (keep_end) {
		size_t from = fitting_end(c, text, w - mark);
		buf_puts(out, MARK_OMITTED);
		buf_add(out, text.p + from, text.n - from);
	} else {
		buf_add(out, text.p, fitting(c, text, w - mark));
		buf_puts(out, MARK_OMITTED);
	}
}

static void print_row(const struct canvas *c, int y, struct buf *out)
{
	int end = c->columns;

	while (end > 0 && canvas_at(c, end - 1, y)->code == ' ')
		end--;
	for (int x = 0; x < end; x++) {
		const struct cell *cell = canvas_at(c, x, y);
		char s[4];
		if (cell->code)
			buf_add(out, s, (size_t)utf8_encode(s, cell->code));
		for (int i = 0; cell->code && i < CANVAS_MARKS && cell->mark[i]; i++)
			buf_add(out, s, (size_t)utf8_encode(s, cell->mark[i]));
	}
	buf_putc(out, '\n');
}

void canvas_print(const struct canvas *c, struct buf *out)
{
	for (int y = 0; y < c->rows; y++)
		print_row(c, y, out);
}
