/* The branches of a session: a list to choose from, and below it their graph (menu.h).
 *
 *   main  0───1───2───3───4···5···6
 *   b                 └───4───5
 */
#include <stdio.h>
#include <string.h>

#include "session/player/player.h"
#include "tui/screen/menu.h"

enum { GRAPH_X = 10, DESCRIPTION = 26, FOOT = 3 };

/* The graph of the branches first .. end - 1, from row y on.  Its steps are spread over w columns. */
struct graph {
	size_t first, end, steps;
	int y, w, pitch;
};

static int column_of(const struct graph *g, size_t step)
{
	bool fits = g->steps * (size_t)g->pitch <= (size_t)g->w;

	return GRAPH_X +
	       (int)(fits ? step * (size_t)g->pitch : (uint64_t)step * (uint64_t)g->w / g->steps);
}

static bool is_here(const struct scene *s, size_t i)
{
	return strcmp(player_branch_at(s->p, i), player_branch_name(s->p)) == 0;
}

static void draw_stem(struct canvas *c, const struct graph *g, const struct branch_line *l, int y)
{
	int x = column_of(g, l->left),
	    up = l->parent < g->first ? 0 : (int)(l->parent - g->first) + 1;

	for (up += g->y; up < y; up++) {
		uint32_t there = canvas_at(c, x, up)->code;
		if (there == ' ' || there == 0x2514)
			canvas_puts(c, x, up, STYLE_NORMAL, there == ' ' ? "│" : "├");
	}
	canvas_puts(c, x, y, STYLE_NORMAL, "└");
}

/* One branch: a line as far as somebody has come, dots behind that, and the numbers that fit. */
static void draw_line(const struct scene *s, struct canvas *c, const struct graph *g, size_t i)
{
	struct branch_line l = player_branch_line(s->p, i);
	bool root = l.parent == SIZE_MAX;
	int y = g->y + (int)(i - g->first), from = column_of(g, root ? 0 : l.left);
	int at = column_of(g, l.at), free = from + !root;

	at = at < free ? free : at;
	draw_bytes(c, 2, y, GRAPH_X - 3, STYLE_NORMAL, bytes_of(player_branch_at(s->p, i)), false);
	for (int x = from; x < column_of(g, l.steps); x++)
		canvas_puts(c, x, y, STYLE_NORMAL, x < at ? "─" : "·");
	if (!root)
		draw_stem(c, g, &l, y);
	for (size_t k = root ? 0 : l.left + 1; k <= l.steps; k++) {
		int x = column_of(g, k);
		if (x >= free && (x + g->pitch <= at || x >= at + g->pitch))
			free = canvas_printf(c, x, y, STYLE_NORMAL, "%zu", k) + 2;
	}
	canvas_printf(c, at, y, is_here(s, i) ? STYLE_STAGE : STYLE_NORMAL, "%zu", l.at);
}

static void draw_choice(const struct scene *s, struct canvas *c, int y, size_t i)
{
	bool selected = i == s->v->over.selected;
	scoped(buf) b = {0};
	int x = canvas_printf(c, 2, y, selected ? STYLE_SELECTED : STYLE_NORMAL, "%s %s%s",
			      selected ? ">" : " ", player_branch_at(s->p, i),
			      is_here(s, i) ? "   (you are here)" : "");

	x = x < DESCRIPTION ? DESCRIPTION : x + 2;
	player_branch_describe(s->p, i, &b);
	draw_bytes(c, x, y, c->columns - x - 1, STYLE_NORMAL, buf_bytes(&b), false);
	spots_add(s->spots, (struct rect){0, y, c->columns, 1}, "choose %zu", i + 1);
}

void draw_branches(const struct scene *s, struct canvas *c)
{
	struct rect r = draw_page_frame(s, c, "Branches", "ENTER switches");
	size_t n = player_branches(s->p), rows = r.h > FOOT + 4 ? (size_t)(r.h - FOOT - 3) / 2 : 1;
	struct graph g = {.first = s->v->over.selected < rows ? 0 : s->v->over.selected - rows + 1};

	g.end = g.first + rows < n ? g.first + rows : n;
	for (size_t i = g.first; i < g.end; i++) {
		size_t steps = player_branch_line(s->p, i).steps;
		g.steps = steps > g.steps ? steps : g.steps;
		draw_choice(s, c, r.y + 1 + (int)(i - g.first), i);
	}
	g.y = r.y + (int)(g.end - g.first) + 3;
	g.pitch = snprintf(NULL, 0, "%2zu", g.steps) + 2;
	g.w = c->columns - GRAPH_X - g.pitch;
	if (g.end < n)
		canvas_printf(c, 4, g.y - 2, STYLE_HINT, MARK_OMITTED " %zu more (↓)", n - g.end);
	for (size_t i = g.first; i < g.end; i++)
		draw_line(s, c, &g, i);
	draw_block(
	    c, (struct rect){2, r.y + r.h - FOOT, c->columns - 3, FOOT}, STYLE_NORMAL, 0,
	    "A command typed after stepping back starts a branch; the original steps are kept.",
	    "");
}
