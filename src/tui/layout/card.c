#include "tui/layout/card.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>

enum { GLYPH_SIDE = 0x2502, GLYPH_HEAVY_RULE = 0x2501 };

static void draw_edge(struct canvas *c, struct rect r, int y, enum style st, bool top)
{
	canvas_fill(c, (struct rect){r.x, y, r.w, 1}, st, GLYPH_RULE);
	canvas_puts(c, r.x, y, st, top ? "╭" : "╰");
	canvas_puts(c, r.x + r.w - 1, y, st, top ? "╮" : "╯");
}

void draw_frame(struct canvas *c, struct rect r, enum style st)
{
	canvas_fill(c, (struct rect){r.x, r.y, 1, r.h}, st, GLYPH_SIDE);
	canvas_fill(c, (struct rect){r.x + r.w - 1, r.y, 1, r.h}, st, GLYPH_SIDE);
	draw_edge(c, r, r.y, st, true);
	draw_edge(c, r, r.y + r.h - 1, st, false);
}

struct card_line *card_add(struct card *card, const char *fmt, ...)
{
	va_list args;

	assert(card->nlines < CARD_LINES);
	struct card_line *line = &card->lines[card->nlines++];
	va_start(args, fmt);
	vsnprintf(line->left, sizeof line->left, fmt, args);
	va_end(args);
	return line;
}

struct rect card_place(struct rect r, int i, int n)
{
	enum { WIDEST = 40 };
	int pitch = r.w / n, w = min_int(pitch - (pitch > CARD_MIN_COLUMNS), WIDEST);

	return (struct rect){r.x + r.w % n / 2 + i * pitch + (pitch - w) / 2, r.y, w, r.h};
}

int card_text_columns(int width)
{
	return width - 4;
}

static void draw_gauge(struct canvas *c, struct rect r, const struct card_line *line)
{
	int64_t part = line->part < line->whole ? line->part : line->whole;

	canvas_fill(c, r, STYLE_RULE, GLYPH_RULE);
	r.w = (int)((double)part / (double)line->whole * r.w + 0.5);
	canvas_fill(c, r, line->right_style, GLYPH_HEAVY_RULE);
}

static void draw_line(struct canvas *c, struct rect r, const struct card_line *line)
{
	int right = min_int(canvas_width(c, bytes_of(line->right)), r.w), end = r.x + r.w - right;
	int x = draw_bytes(c, r.x, r.y, end - r.x - (right > 0), line->left_style,
			   bytes_of(line->left), false);

	draw_bytes(c, end, r.y, right, line->right_style, bytes_of(line->right), false);
	if (line->whole > 0)
		draw_gauge(c, (struct rect){x + 1, r.y, end - x - 2, 1}, line);
}

static const char *badge_padding(struct rect r)
{
	enum { PADDED_FROM = 27 };

	return r.w >= PADDED_FROM ? " " : "";
}

/* Draws the name and the role on the top edge, and returns the column after them. */
static int draw_name(struct canvas *c, struct rect r, const struct card *card)
{
	const char *pad = badge_padding(r);
	const char *role = card->role_text ? card->role_text : role_word(card->role);
	enum style style = role_style(card->role);
	int x = canvas_printf(c, r.x + 1, r.y, style, "%s%s", pad, role_glyph(card->role));
	int name_end = r.x + r.w - 2 - (int)(strlen(role) + strlen(pad));
	scoped(buf) name = {0};

	member_name_put(c, &name, card->name, name_end - x);
	x = canvas_printf(c, x, r.y, style, "%s %s%s", buf_str(&name), role, pad);
	return x;
}

/* The term is on the top edge if it fits after column `after`, and otherwise on the bottom edge. */
static void draw_term(struct canvas *c, struct rect r, int after, uint64_t term)
{
	const char *pad = badge_padding(r);
	scoped(buf) text = {0};

	buf_printf(&text, "%sterm %" PRIu64 "%s", pad, term, pad);
	int x = r.x + r.w - 1 - (int)text.n;

	canvas_puts(c, x, x > after ? r.y : r.y + r.h - 1, term_style(term), text.p);
}

static enum style border_style(enum role role)
{
	if (role == ROLE_CANDIDATE || role == ROLE_PRE_CANDIDATE)
		return STYLE_ACCENT_TEXT;
	return role == ROLE_LEADER ? STYLE_FRAME2 : role == ROLE_DOWN ? STYLE_RULE : STYLE_FRAME5;
}

void draw_card(struct canvas *c, struct rect r, const struct card *card)
{
	draw_frame(c, r, border_style(card->role));
	int name_end = draw_name(c, r, card);

	if (card->term)
		draw_term(c, r, name_end, card->term);
	for (int i = 0; i < card->nlines && i < r.h - 2; i++)
		draw_line(c, (struct rect){r.x + 2, r.y + 1 + i, card_text_columns(r.w), 1},
			  &card->lines[i]);
}
