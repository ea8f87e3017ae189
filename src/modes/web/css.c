#include "modes/web/css.h"

#include <string.h>

#include "tui/canvas/color.h"

static void put_color(struct buf *out, const char *what, int32_t color, const char *usual)
{
	if (color == COLOR_DEFAULT)
		buf_printf(out, "%s:var(--%s);", what, usual);
	else
		buf_printf(out, "%s:#%06x;", what, color_hex(color));
}

static void put_rule(struct buf *out, int style, struct look l, bool reverse)
{
	bool turned = ((l.attr & ATTR_REVERSE) != 0) != reverse;

	buf_printf(out, ".s%d%s{", style, reverse ? "r" : "");
	put_color(out, turned ? "background" : "color", l.fg, "ink");
	if (turned || l.bg != COLOR_DEFAULT)
		put_color(out, turned ? "color" : "background", l.bg, "paper");
	buf_puts(out, l.attr & ATTR_BOLD ? "font-weight:bold;" : "");
	buf_puts(out, l.attr & ATTR_UNDERLINE ? "text-decoration:underline;" : "");
	buf_puts(out, l.attr & ATTR_DIM ? "opacity:.65;" : "");
	buf_puts(out, "}\n");
}

void css_put_theme(struct buf *out, const struct theme *t)
{
	/* The other themes suit either background. */
	if (strcmp(t->name, "light") == 0)
		buf_puts(out, ":root{color-scheme:light;--paper:#fff;--ink:#000}\n");
	else if (strcmp(t->name, "dark") == 0 || strcmp(t->name, "page") == 0)
		buf_puts(out, ":root{color-scheme:dark;--paper:#1c1c1c;--ink:#e4e4e4}\n");
	for (int s = 0; s < STYLE_COUNT; s++) {
		struct look l = theme_look(t, (enum style)s, DEPTH_TRUE);
		put_rule(out, s, l, false);
		put_rule(out, s, l, true);
	}
}
