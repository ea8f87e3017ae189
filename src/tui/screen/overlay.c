/* What lies over the panes: help, the choice of demos, branches, and pages of text. */
#include <stdio.h>
#include <string.h>

#include "base/minmax.h"
#include "shell/glossary/glossary.h"
#include "tui/screen/keys.h"
#include "tui/screen/menu.h"
#include "tui/layout/scene.h"
#include "tui/screen/screen.h"
#include "tui/screen/legend.h"

/* ---- help ---- */

enum { LEGEND_PAGE, FIRST_KEYS_PAGE, FIRST_WORDS_PAGE = FIRST_KEYS_PAGE + 2 };

static const char *const page_title[HELP_PAGES] = {
    "legend and first keys", "keys of the main view", "panes and the command line",
    "Raft terms (see help TERM)", "store terms (see help TERM)"};

static void draw_first_keys(const struct view *v, struct canvas *c, struct rect r)
{
	enum { KEY_COLUMNS = 6 };
	static const char *const keys[][2] = {{"SPACE", "next"},	 {"←", "back"},
					      {"↑ ↓", "event by event"}, {":", "type a command"},
					      {"TAB", "select"},	 {"ESC", "leave or close"},
					      {"a", "play or pause"},	 {"=", "answer or hint"},
					      {"d", "lessons"},		 {"q", "quit"}};
	int n = (int)(sizeof keys / sizeof *keys) - v->page; /* a web page cannot quit */

	for (int i = 0; i < n && i < r.h; i++) {
		canvas_puts(c, r.x, r.y + i, STYLE_KEY, keys[i][0]);
		canvas_puts(c, r.x + KEY_COLUMNS, r.y + i, STYLE_NORMAL, keys[i][1]);
	}
	draw_block(c, (struct rect){r.x, r.y + n + 1, r.w, r.h - n - 1}, STYLE_HINT, 0,
		   "The next pages list all keys. `help TERM` defines a term, `help` lists the "
		   "commands, and `whatif` tries every fault on the last request.",
		   "");
}

/* The keys are beside the legend, or on a narrow screen below it. */
static void draw_legend_page(const struct view *v, struct canvas *c, struct rect r)
{
	enum { KEYS_X = LEGEND_COLUMNS + 4, KEYS_COLUMNS = 22 };
	int top = r.h > legend_count, below = top + legend_count + 1;

	legend_draw(c, 0, (struct rect){1, r.y + top, r.w, r.h - top});
	if (r.w >= KEYS_X + KEYS_COLUMNS)
		draw_first_keys(v, c, (struct rect){KEYS_X, r.y + top, KEYS_COLUMNS, r.h - top});
	else
		draw_first_keys(v, c, (struct rect){1, r.y + below, r.w - 1, r.h - below});
}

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

static void draw_help(const struct scene *s, struct canvas *c)
{
	char title[80];
	int page = (int)(s->v->over.top % HELP_PAGES);

	snprintf(title, sizeof title, "Help   %d of %d: %s", page + 1, HELP_PAGES,
		 page_title[page]);
	struct rect r = draw_page_frame(s, c, title, "ESC closes");

	if (page == LEGEND_PAGE) {
		draw_legend_page(s->v, c, r);
		return;
	}
	if (page >= FIRST_WORDS_PAGE) {
		draw_words(c, r, (enum word_page)(page - FIRST_WORDS_PAGE));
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

size_t overlay_hidden_rows(const struct scene *s, const struct canvas *c)
{
	int rows = text_rows(c, buf_str(&s->v->over_text), overlay_text_columns(c));

	return (size_t)max_int(rows - page_rows(s, c), 0);
}

bool overlay_is_whole(const struct scene *s, const struct canvas *c)
{
	return s->v->overlay == OVERLAY_TEXT && overlay_hidden_rows(s, c) == 0;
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
