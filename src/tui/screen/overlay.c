/* What lies over the panes: help, the choice of demos, branches, and pages of text. */
#include <stdio.h>
#include <string.h>

#include "shell/glossary/glossary.h"
#include "tui/screen/keys.h"
#include "tui/screen/menu.h"
#include "tui/layout/scene.h"
#include "tui/screen/screen.h"
#include "tui/screen/legend.h"

/* ---- help ---- */

static const char *const page_title[] = {"keys of the main view", "panes and the command line",
					 "what the screen means", "Raft terms (see help TERM)",
					 "store terms (see help TERM)"};
enum { LEGEND_PAGE = 3, WORDS_PAGE };

static void draw_words(struct canvas *c, struct rect r, enum word_page page)
{
	int y = r.y + 1;

	for (size_t i = 0; i < glossary[page]->count && y < r.y + r.h; i++) {
		const struct word *w = &glossary[page]->words[i];
		canvas_puts(c, 2, y, STYLE_KEY, w->names[0]);
		canvas_puts(c, 20, y++, STYLE_NORMAL, w->brief);
	}
}

static bool is_on(const struct view *v, const struct binding *b, int page, int column)
{
	return b->page == page && !(v->page && b->terminal) &&
	       (column < 0 || b->column == column) && (b->help || b->panes);
}

/* Row i of the table, as it applies where the screen runs. */
static struct binding binding_for(const struct view *v, size_t i)
{
	struct binding b = key_table[i];

	if (v->page && b.web_label)
		b.label = b.web_label;
	if (v->page && b.web_help)
		b.help = b.web_help;
	return b;
}

enum { HELP_TEXT = 24 }; /* columns of what a key does, at most */

/* Draws what a key does, in lines of HELP_TEXT columns; returns their number, *widest gets the
 * columns of the longest.  c NULL: it only measures. */
static int draw_help_text(const struct canvas *measure, struct canvas *c, int x, int y,
			  const struct binding *b, int *widest)
{
	struct buf text = {0};
	int lines = 0;

	binding_put_help(&text, b);
	for (size_t at = 0, next; at < text.n; at += next, lines++) {
		struct bytes line = {text.p + at,
				     line_break(measure, text.p + at, HELP_TEXT, &next)};
		int w = canvas_width(measure, line);
		*widest = w > *widest ? w : *widest;
		if (c)
			canvas_text(c, x, y + lines, STYLE_NORMAL, 0, line);
	}
	buf_free(&text);
	return lines;
}

/* Columns of the labels, or of labels and what they do, in a column of a page. */
static int help_width(const struct view *v, const struct canvas *c, int page, int column,
		      bool whole)
{
	int label = 0, help = 0;
	struct buf b = {0};

	for (size_t i = 0; i < key_count(); i++) {
		struct binding row = binding_for(v, i);
		if (!is_on(v, &row, page, column))
			continue;
		buf_clear(&b);
		binding_put_label(&b, &row);
		int l = canvas_width(c, buf_bytes(&b));
		label = l > label ? l : label;
		draw_help_text(c, NULL, 0, 0, &row, &help);
	}
	buf_free(&b);
	return label + 2 + (whole ? help : 0);
}

static void draw_help_column(const struct view *v, struct canvas *c, struct rect r, int page,
			     int column)
{
	int y = r.y + 1, label_w = help_width(v, c, page, column, false), widest = 0;
	struct buf label = {0};

	for (size_t i = 0; i < key_count() && y < r.y + r.h; i++) {
		const struct binding row = binding_for(v, i), *b = &row;
		if (!is_on(v, b, page, column))
			continue;
		if (b->heading) {
			if (y > r.y + 1 && r.h > 16)
				y++;
			canvas_puts(c, r.x, y++, STYLE_KEY, b->heading);
		}
		buf_clear(&label);
		binding_put_label(&label, b);
		canvas_puts(c, r.x, y, STYLE_NORMAL, buf_str(&label));
		y += draw_help_text(c, c, r.x + label_w, y, b, &widest);
	}
	buf_free(&label);
}

/* Says what filled and white cells mean in the present theme. */
static void draw_colours(const struct scene *s, struct canvas *c, int y)
{
	const char *name = s->v->theme && s->v->theme[0] ? s->v->theme : "dark";
	const char *open = s->v->uncommitted_underlined ? "hollow, underlined"
			   : strcmp(name, "mono") == 0	? "( ) plain"
							: "white";

	canvas_printf(c, 2, y, STYLE_NORMAL,
		      "Theme %s: [ ] = committed, coloured by term; %s = pending.", name, open);
}

enum { WHOLE_COLUMNS = 120, WHOLE_ROWS = 38, LEGEND = 40 };

/* Where there is room: all keys, and the legend, on one page. */
static void draw_whole_help(const struct scene *s, struct canvas *c)
{
	struct rect r = draw_page_frame(s, c, "Help", "PgDn terms   ESC closes");
	int right = c->columns - LEGEND, stage = r.h * 3 / 5;

	for (int page = 1; page < LEGEND_PAGE; page++) {
		int y = page == 1 ? r.y : r.y + stage, h = page == 1 ? stage : r.h - stage;
		int left = help_width(s->v, c, page, 0, true) + 3;
		draw_help_column(s->v, c, (struct rect){1, y, left, h}, page, 0);
		draw_help_column(s->v, c, (struct rect){left, y, right - left, h}, page, 1);
	}
	canvas_puts(c, right, r.y + 1, STYLE_KEY, "What the screen means");
	legend_draw(c, 0, (struct rect){right, r.y + 2, LEGEND, r.h - 2});
	draw_colours(s, c, r.y + r.h - 1);
}

int help_pages(int columns, int rows)
{
	bool whole = columns >= WHOLE_COLUMNS && rows >= WHOLE_ROWS;

	return whole ? HELP_PAGES - LEGEND_PAGE + 1 : HELP_PAGES;
}

static void draw_help(const struct scene *s, struct canvas *c)
{
	char title[80];
	int skipped = HELP_PAGES - help_pages(c->columns, c->rows);
	int page = (int)(s->v->over.top % HELP_PAGES) + 1;

	if (skipped && page == 1) {
		draw_whole_help(s, c);
		return;
	}
	page = page + skipped < HELP_PAGES ? page + skipped : HELP_PAGES;

	snprintf(title, sizeof title, "Help   %d of %d: %s", page, HELP_PAGES,
		 page_title[page - 1]);
	struct rect r = draw_page_frame(s, c, title, "ESC closes");
	if (page == LEGEND_PAGE) {
		legend_draw(c, 0, (struct rect){2, r.y + 1, c->columns, r.h - 1});
		if (r.h > legend_count + 1)
			draw_colours(s, c, r.y + r.h - 1);
		return;
	}
	if (page >= WORDS_PAGE) {
		draw_words(c, r, (enum word_page)(page - WORDS_PAGE));
		return;
	}
	int left = help_width(s->v, c, page, 0, true) + 2,
	    right = help_width(s->v, c, page, 1, true);
	if (left + 2 + right > c->columns) { /* one column, scrolled by the rows above */
		draw_help_column(s->v, c, (struct rect){1, r.y, c->columns - 1, r.h}, page, -1);
		return;
	}
	int half = left + 4 + right <= c->columns && left + 4 > c->columns / 2 ? left + 4
		   : c->columns / 2 + right <= c->columns && left + 2 <= c->columns / 2
		       ? c->columns / 2
		       : left + 2;
	draw_help_column(s->v, c, (struct rect){2, r.y, half - 2, r.h}, page, 0);
	draw_help_column(s->v, c, (struct rect){half, r.y, c->columns - half, r.h}, page, 1);
}

/* ---- text ---- */

/* Rows of a page of text: all between header and key bar. */
static int page_rows(const struct scene *s, const struct canvas *c)
{
	int bottom = s->l.keys >= 0 ? s->l.keys : c->rows;

	return bottom - 1;
}

int overlay_text_columns(const struct canvas *c)
{
	return c->columns - 1;
}

bool overlay_is_whole(const struct scene *s, const struct canvas *c)
{
	return s->v->overlay == OVERLAY_TEXT &&
	       text_rows(c, buf_str(&s->v->over_text), overlay_text_columns(c)) <= page_rows(s, c);
}

/* Lines that are wider than the screen go on in the next row. */
static void draw_text(const struct scene *s, struct canvas *c)
{
	struct rect r = draw_page_frame(s, c, s->v->over_title, "ESC closes"),
		    before = canvas_clip(c, r);
	int w = overlay_text_columns(c), top = (int)s->v->over.top;
	const char *text = buf_str(&s->v->over_text);

	draw_block(c, (struct rect){1, r.y - top, w, top + r.h}, STYLE_NORMAL, 0, text, "");
	if (text_rows(c, text, w) > top + r.h && r.h > 0)
		canvas_puts_right(c, c->columns, r.y + r.h - 1, STYLE_SELECTED, " more: PgDn ");
	canvas_clip(c, before);
}

void draw_overlay(const struct scene *s, struct canvas *c)
{
	switch (s->v->overlay) {
	case OVERLAY_NONE:
		break;
	case OVERLAY_HELP:
		draw_help(s, c);
		break;
	case OVERLAY_MENU:
		draw_menu(s, c);
		break;
	case OVERLAY_BRANCHES:
		draw_branches(s, c);
		break;
	case OVERLAY_TEXT:
		draw_text(s, c);
		break;
	case OVERLAY_BLANK:
		canvas_fill(c, (struct rect){0, 0, c->columns, c->rows}, STYLE_NORMAL, ' ');
		c->cursor_x = -1;
		break;
	}
}
