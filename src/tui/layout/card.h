/* Frames, and the cards of the members of a real cluster.
 *
 *     ╭ ○S1 follower ────────── term 2 ╮
 *     │ applied 12                     │
 *     │ revision 7                     │
 *     ╰────────────────────────────────╯
 */
#ifndef TUI_LAYOUT_CARD_H
#define TUI_LAYOUT_CARD_H

#include "tui/layout/member_name.h"
#include "tui/layout/scene.h"

enum { CARD_LINES = 6, CARD_TEXT = 64, CARD_MIN_COLUMNS = 22 };

/* Texts may be any bytes: they are escaped, and cut to the card's width. */
struct card_line {
	char left[CARD_TEXT], right[CARD_TEXT];
	enum style left_style, right_style;
	int64_t part, whole; /* a gauge between the texts; whole 0: none */
};

struct card {
	struct member_name name;
	enum role role;
	const char *role_text; /* NULL: the role's word */
	uint64_t term;	       /* 0: unknown */
	struct card_line lines[CARD_LINES];
	int nlines;
};

/* Draws the border of r. */
void draw_frame(struct canvas *c, struct rect r, enum style st);

/* Appends a line with that left text and returns it.  The card must have room for it. */
struct card_line *card_add(struct card *card, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/* Returns the rectangle of card i (from 0) when n cards are spread side by side over r. */
struct rect card_place(struct rect r, int i, int n);
/* Returns the columns available for text in a card of that width. */
int card_text_columns(int width);
/* Draws the card in r: its border with the name, role and term, and its first r.h - 2 lines. */
void draw_card(struct canvas *c, struct rect r, const struct card *card);

#endif
