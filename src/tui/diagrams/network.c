#include "tui/diagrams/network.h"

#include <stdlib.h>

#include "tui/layout/card.h"

enum { GLYPH_STEM = 0x2502, GLYPH_DASHES = 0x254c };

static void join_side(const struct world *w, struct sides *sides, bool *seen, unsigned member)
{
	seen[member] = true;
	sides->of[member] = sides->count;
	for (unsigned peer = 1; peer <= w->nmembers; peer++)
		if (!seen[peer] && !(w->cut[member][peer] && w->cut[peer][member]))
			join_side(w, sides, seen, peer);
}

struct sides network_sides(const struct world *w)
{
	bool seen[MEMBERS_MAX + 1] = {false};
	struct sides sides = {0};

	for (unsigned i = 1; i <= w->nmembers; i++) {
		if (seen[i])
			continue;
		join_side(w, &sides, seen, i);
		sides.count++;
	}
	return sides;
}

void sides_put(struct buf *out, const struct sides *sides, unsigned members)
{
	const char *separator = "";

	for (unsigned side = 0; side < sides->count; side++, separator = " | ")
		for (unsigned i = 1; i <= members; i++)
			if (sides->of[i] == side) {
				buf_printf(out, "%sS%u", separator, i);
				separator = " ";
			}
}

int network_column(const struct members_layout *l, unsigned member, unsigned members)
{
	struct rect card = card_place(l->cards, (int)member - 1, (int)members);

	return card.x + card.w / 2;
}

static void draw_centred(struct canvas *c, int x, int y, enum style st, const char *text)
{
	canvas_puts(c, x - canvas_width(c, bytes_of(text)) / 2, y, st, text);
}

/* One line joins the members of a side.  Sides that interleave get different rows. */
static void draw_side(const struct world *w, struct canvas *c, const struct members_layout *l,
		      const struct sides *sides, unsigned side)
{
	unsigned first = 0, last = 0, size = 0, n = w->nmembers;
	struct rect r = l->network;

	for (unsigned i = 1; i <= n; i++)
		if (sides->of[i] == side)
			first = first ? first : i, last = i, size++;
	int from = network_column(l, first, n), to = network_column(l, last, n);
	if (size == 1) {
		draw_centred(c, from, r.y + r.h - 1, STYLE_ERROR, n > 1 ? " × cut off " : "");
		return;
	}
	int y = r.y + r.h - 1 - (size == last - first + 1 ? 0 : (int)(side + 1) % r.h);
	canvas_fill(c, (struct rect){from, y, to - from, 1}, STYLE_RULE, GLYPH_RULE);
	for (unsigned i = first; i <= last; i++) {
		int x = network_column(l, i, n);

		if (sides->of[i] != side)
			continue;
		canvas_fill(c, (struct rect){x, y, 1, r.y + r.h - y}, STYLE_NORMAL, ' ');
		canvas_puts(c, x, y, STYLE_RULE, i == first ? "╰" : i == last ? "╯" : "┴");
	}
	if (last < n && last + 1 < n && sides->of[last + 1] == sides->of[last + 2])
		draw_centred(c, (to + network_column(l, last + 1, n)) / 2, y, STYLE_ERROR,
			     " × partition ");
}

/* Cuts that do not divide the cluster, at the member that cannot send. */
static void draw_cut_links(const struct world *w, struct canvas *c, const struct members_layout *l,
			   const struct sides *sides, unsigned member)
{
	struct buf text = {0};

	for (unsigned peer = 1; peer <= w->nmembers; peer++)
		if (w->cut[member][peer] && sides->of[peer] == sides->of[member])
			buf_printf(&text, "%sS%u ", text.n ? "" : " × to ", peer);
	draw_centred(c, network_column(l, member, w->nmembers), l->network.y + l->network.h - 1,
		     STYLE_ERROR, buf_str(&text));
	buf_free(&text);
}

void draw_network(const struct world *w, struct canvas *c, const struct members_layout *l)
{
	struct sides sides = network_sides(w);
	struct rect r = l->network;

	for (unsigned i = 1; i <= w->nmembers && w->nmembers > 1; i++) {
		int x = network_column(l, i, w->nmembers);

		canvas_puts(c, x, r.y - 1, (enum style)canvas_at(c, x, r.y - 1)->style, "┬");
		canvas_fill(c, (struct rect){x, r.y, 1, r.h}, STYLE_RULE, GLYPH_STEM);
	}
	for (unsigned side = 0; side < sides.count; side++)
		draw_side(w, c, l, &sides, side);
	for (unsigned i = 1; i <= w->nmembers; i++)
		draw_cut_links(w, c, l, &sides, i);
}

void draw_network_message(struct canvas *c, const struct members_layout *l, unsigned members,
			  const struct network_message *m)
{
	int from = network_column(l, m->from, members), to = network_column(l, m->to, members);
	int y = l->network.y + m->lane % l->network.h, left = min_int(from, to) + 1;
	int span = abs(to - from) - 1, width = canvas_width(c, bytes_of(m->text)) + 2;
	int way = max_int(span - width - 1, 0) * m->percent / 100;
	enum style line = m->style == STYLE_ERROR    ? STYLE_ERROR_TEXT
			  : m->style == STYLE_ACCENT ? STYLE_ACCENT_TEXT
			  : m->style == STYLE_HINT   ? STYLE_HINT
						     : STYLE_NORMAL;

	canvas_fill(c, (struct rect){left, y, span, 1}, line, GLYPH_DASHES);
	canvas_puts(c, from, y, line, to > from ? "├" : "┤");
	canvas_puts(c, to > from ? to - 1 : to + 1, y, line, to > from ? "►" : "◄");
	canvas_printf(c, to > from ? left + way : from - width - way, y, m->style, " %s ", m->text);
}
