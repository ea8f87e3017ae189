#include "tui/screen/export_canvas.h"

#include <string.h>

#include "shell/output/html.h"
#include "base/text.h"
#include "tui/canvas/color.h"

/* ---- what a cell looks like ---- */

static struct look look_of(const struct theme *t, const struct cell *cell)
{
	struct look l = theme_look(t, (enum style)cell->style, DEPTH_256);

	l.attr |= cell->attr;
	return l;
}

static bool same_look(struct look a, struct look b)
{
	return a.fg == b.fg && a.bg == b.bg && a.attr == b.attr;
}

static bool is_plain(struct look l)
{
	return l.fg == COLOR_DEFAULT && l.bg == COLOR_DEFAULT && !l.attr;
}

/* The characters of a cell; nothing of the right half of a wide one. */
static void put_cell(struct buf *out, const struct cell *cell)
{
	char utf8[4 * (1 + CANVAS_MARKS)];

	if (cell->code == 0)
		return;
	int n = utf8_encode(utf8, cell->code);
	for (int i = 0; i < CANVAS_MARKS && cell->mark[i]; i++)
		n += utf8_encode(utf8 + n, cell->mark[i]);
	text_safe(out, (struct bytes){utf8, (size_t)n}, false);
}

/* Columns of a row up to the last one in which something can be seen. */
static int used_columns(const struct canvas *c, const struct theme *t, int y)
{
	int n = c->columns;

	while (n > 0 && canvas_at(c, n - 1, y)->code == ' ' &&
	       is_plain(look_of(t, canvas_at(c, n - 1, y))))
		n--;
	return n;
}

static void put_text(const struct canvas *c, struct buf *out)
{
	scoped(buf) rows = {0};

	canvas_print(c, &rows);
	text_safe(out, buf_bytes(&rows), true);
}

/* ---- text with colours ---- */

static void put_color(struct buf *out, int32_t color, int base)
{
	if (color == COLOR_DEFAULT)
		return;
	if (color & COLOR_RGB)
		buf_printf(out, ";%d;2;%d;%d;%d", base, color >> 16 & 255, color >> 8 & 255,
			   color & 255);
	else
		buf_printf(out, ";%d;5;%d", base, color);
}

static void put_look(struct buf *out, struct look l)
{
	static const struct {
		unsigned attr;
		char code;
	} codes[] = {{ATTR_BOLD, '1'}, {ATTR_DIM, '2'}, {ATTR_UNDERLINE, '4'}, {ATTR_REVERSE, '7'}};

	buf_puts(out, "\033[0");
	for (size_t i = 0; i < sizeof codes / sizeof *codes; i++)
		if (l.attr & codes[i].attr)
			buf_printf(out, ";%c", codes[i].code);
	put_color(out, l.fg, 38);
	put_color(out, l.bg, 48);
	buf_putc(out, 'm');
}

void export_ansi_row(const struct canvas *c, const struct theme *t, int y, struct buf *out)
{
	struct look now = {COLOR_DEFAULT, COLOR_DEFAULT, 0};

	for (int x = 0, n = used_columns(c, t, y); x < n; x++) {
		const struct cell *cell = canvas_at(c, x, y);
		struct look l = look_of(t, cell);

		if (!same_look(l, now))
			put_look(out, l);
		now = l;
		put_cell(out, cell);
	}
	buf_puts(out, is_plain(now) ? "" : "\033[0m");
}

static void put_ansi(const struct canvas *c, const struct theme *t, struct buf *out)
{
	for (int y = 0; y < c->rows; y++) {
		export_ansi_row(c, t, y, out);
		buf_putc(out, '\n');
	}
}

/* ---- SVG ---- */

/* Pixels of a cell, and how far the line that letters stand on is from its top. */
enum { CELL_W = 9, CELL_H = 18, BASE = 14 };

struct ink {
	uint32_t paper, text; /* 0xrrggbb */
};

/* Colours for a cell that has none of its own.  A theme does not say what a terminal's background
 * is; only the name `light` does. */
static struct ink page_of(const struct theme *t)
{
	return strcmp(t->name, "light") == 0 ? (struct ink){0xffffff, 0x000000}
					     : (struct ink){0x1c1c1c, 0xe4e4e4};
}

static struct ink ink_of(const struct theme *t, struct look l)
{
	struct ink page = page_of(t), k = {l.bg == COLOR_DEFAULT ? page.paper : color_hex(l.bg),
					   l.fg == COLOR_DEFAULT ? page.text : color_hex(l.fg)};

	return l.attr & ATTR_REVERSE ? (struct ink){k.text, k.paper} : k;
}

/* A word in cells from..to of a row.  It stands where its cells are and is as long, whatever font
 * the reader has. */
static void put_word(struct buf *out, const struct canvas *c, const struct theme *t, int y,
		     int from, int to)
{
	struct look l = look_of(t, canvas_at(c, from, y));
	scoped(buf) text = {0};

	for (int x = from; x < to; x++)
		put_cell(&text, canvas_at(c, x, y));
	buf_printf(out, "<text x=\"%d\" y=\"%d\"", from * CELL_W, y * CELL_H + BASE);
	if (to - from > 1)
		buf_printf(out, " textLength=\"%d\" lengthAdjust=\"spacingAndGlyphs\"",
			   (to - from) * CELL_W);
	if (ink_of(t, l).text != page_of(t).text)
		buf_printf(out, " fill=\"#%06x\"", ink_of(t, l).text);
	buf_printf(out, "%s%s%s>", l.attr & ATTR_BOLD ? " font-weight=\"bold\"" : "",
		   l.attr & ATTR_UNDERLINE ? " text-decoration=\"underline\"" : "",
		   l.attr & ATTR_DIM ? " opacity=\"0.6\"" : "");
	html_put_text(out, buf_bytes(&text));
	buf_puts(out, "</text>\n");
}

/* Cells from..to of a row, all of one look: what is behind them, and the words. */
static void put_run(struct buf *out, const struct canvas *c, const struct theme *t, int y, int from,
		    int to)
{
	struct ink k = ink_of(t, look_of(t, canvas_at(c, from, y)));

	if (k.paper != page_of(t).paper)
		buf_printf(out,
			   "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" fill=\"#%06x\"/>\n",
			   from * CELL_W, y * CELL_H, (to - from) * CELL_W, CELL_H, k.paper);
	for (int x = from, end; x < to; x = end) {
		end = x + 1;
		if (canvas_at(c, x, y)->code == ' ')
			continue;
		while (end < to && canvas_at(c, end, y)->code != ' ')
			end++;
		put_word(out, c, t, y, x, end);
	}
}

int svg_put_run(struct buf *out, const struct canvas *c, const struct theme *t, int x, int y)
{
	struct look l = look_of(t, canvas_at(c, x, y));
	int to = x + 1;

	while (to < c->columns && same_look(l, look_of(t, canvas_at(c, to, y))))
		to++;
	put_run(out, c, t, y, x, to);
	return to;
}

void svg_put_head(struct buf *out, int columns, int rows, const struct theme *t)
{
	int w = columns * CELL_W, h = rows * CELL_H;

	buf_printf(out,
		   "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\" "
		   "viewBox=\"0 0 %d %d\" font-family=\"DejaVu Sans Mono, Menlo, Consolas, "
		   "monospace\" font-size=\"15\" fill=\"#%06x\">\n"
		   "<rect width=\"100%%\" height=\"100%%\" fill=\"#%06x\"/>\n",
		   w, h, w, h, page_of(t).text, page_of(t).paper);
}

static void put_svg(const struct canvas *c, const struct theme *t, struct buf *out)
{
	svg_put_head(out, c->columns, c->rows, t);
	for (int y = 0; y < c->rows; y++)
		for (int x = 0; x < c->columns;)
			x = svg_put_run(out, c, t, x, y);
	buf_puts(out, "</svg>\n");
}

bool export_canvas(const struct canvas *c, const struct theme *t, const char *form, struct buf *out)
{
	if (strcmp(form, "txt") == 0)
		put_text(c, out);
	else if (strcmp(form, "ans") == 0)
		put_ansi(c, t, out);
	else if (strcmp(form, "svg") == 0)
		put_svg(c, t, out);
	else
		return false;
	return true;
}
