/* How many colours there are to be, and the terminfo entry that has them.
 *
 * TERM is often more modest than the terminal: `xterm` has eight colours, its sister
 * `xterm-256color` 256, and `xterm-direct` all of them.  Whoever asks for more (--color, COLORTERM)
 * gets the sister, if this machine knows it.  Some terminals that set COLORTERM misread the sequences
 * of `-direct`, so only a theme that needs it gets that entry.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tui/canvas/color.h"
#include "tui/terminal/curses_private.h"

#include <term.h>
#undef columns
#undef lines

/* The depth that options and environment ask for; -1: none, so the terminal decides. */
static int wanted_depth(const char *color)
{
	const char *no = getenv("NO_COLOR"), *all = getenv("COLORTERM");

	if (color)
		return strcmp(color, "never") == 0  ? DEPTH_MONO
		       : strcmp(color, "true") == 0 ? (int)DEPTH_TRUE
						    : atoi(color);
	if (no && *no)
		return DEPTH_MONO;
	return all && (strcmp(all, "truecolor") == 0 || strcmp(all, "24bit") == 0) ? (int)DEPTH_TRUE
										   : -1;
}

/* Colours of an entry, -1 if there is none.  It is asked for before newterm(), which keeps its
 * memory when it fails. The editor's terminal stays the present one. */
static int colors_of(const char *term)
{
	TERMINAL *before = cur_term;
	int reason, n;

	if (!term || setupterm(term, STDOUT_FILENO, &reason) != OK)
		return -1;
	n = tigetnum("colors");
	del_curterm(set_curterm(before));
	return n > 0 ? n : 0;
}

/* "xterm-256color" and "-direct" make "xterm-direct". */
static bool has_sister(const char *term, const char *ending, int colors, char *out, size_t size)
{
	const char *own = strstr(term, "-256color");

	snprintf(out, size, "%.*s%s", own ? (int)(own - term) : (int)strlen(term), term, ending);
	return colors_of(out) >= colors;
}

const char *curses_entry(struct tty_colors colors, char *out, size_t size)
{
	const char *term = getenv("TERM");
	int wanted = wanted_depth(colors.depth), has = colors_of(term);

	if (has < 0) /* a terminal newer than this machine's list */
		term = "xterm-256color", has = colors_of(term);
	if (has < 0)
		return NULL;
	if (colors.has_rgb && wanted == DEPTH_TRUE && has <= DEPTH_256 &&
	    has_sister(term, "-direct", DEPTH_256 + 1, out, size))
		return out;
	if (wanted > has && has < DEPTH_256 && has_sister(term, "-256color", DEPTH_256, out, size))
		return out;
	return term;
}

enum depth curses_depth(const char *color)
{
	int has = tigetnum("colors"), wanted = wanted_depth(color);

	if (wanted >= 0 && wanted < has)
		has = wanted;
	return has > DEPTH_256	  ? DEPTH_TRUE
	       : has == DEPTH_256 ? DEPTH_256
	       : has >= DEPTH_16  ? DEPTH_16
	       : has >= DEPTH_8	  ? DEPTH_8
				  : DEPTH_MONO;
}

/* On a terminal with direct colours a number is the colour itself, but the first eight are the
 * palette's. */
static int direct_color(int32_t color)
{
	int rgb = color < DEPTH_8 ? color : (int)color_hex(color);

	return color >= DEPTH_8 && rgb > 0 && rgb < DEPTH_8 ? DEPTH_8 : rgb;
}

attr_t curses_pair(int style, struct look l)
{
	int pair = style + 1;

	if (l.fg == COLOR_DEFAULT && l.bg == COLOR_DEFAULT)
		return 0;
	if (COLORS > DEPTH_256)
		init_extended_pair(pair, direct_color(l.fg), direct_color(l.bg));
	else
		init_pair((short)pair, (short)l.fg, (short)l.bg);
	return (attr_t)COLOR_PAIR(pair);
}
