/* The frame around the panes, and a pane in its place (screen.h). */
#include "tui/layout/card.h"
#include "tui/layout/pane.h"
#include "tui/panes/pane.h"
#include "tui/screen/screen.h"

struct canvas pane_window(const struct scene *s, const struct canvas *c, enum pane_number p)
{
	return canvas_window(c, s->l.origin[p], s->l.body[p].w);
}

/* Returns what a click beside the pane's items focuses.  Focusing the pane itself would select one of
 * them, but a phone needs that to open the pane. */
static const char *background_focus(const struct scene *s, const struct pane *pane)
{
	bool clears_selection = pane->moves == MOVES_SELECTION && !s->v->zoom && !scene_is_phone(s);

	return clears_selection ? "stage" : pane->name;
}

void scene_draw_pane(const struct scene *s, struct canvas *c, enum pane_number p)
{
	struct canvas window = pane_window(s, c, p);

	spots_add(s->spots, layout_pane_area(&s->l, p), "focus %s",
		  background_focus(s, pane_row(p)));
	if (s->spots)
		s->spots->origin = s->l.origin[p];
	pane_row(p)->draw(s, &window, s->l.body[p], s->l.title[p] >= 0);
	if (s->spots)
		s->spots->origin = 0;
}

static bool has_title(const struct layout *l, int origin, int y)
{
	for (int p = PANE_CLIENT; p < PANE_COUNT; p++)
		if (l->title[p] == y && l->origin[p] == origin)
			return true;
	return false;
}

/* Joins the panes' title rules to the frame's sides and to the divider between the columns. */
void draw_pane_frame(const struct layout *l, struct canvas *c)
{
	static const char *const junctions[2][2] = {{"│", "├"}, {"┤", "┼"}};
	struct rect r = l->frame;
	int right_origin = l->origin[PANE_MEMBERS], divider = right_origin - 1,
	    bottom = r.y + r.h - 1;

	if (!l->framed)
		return;
	struct rect before = canvas_clip(c, (struct rect){r.x, r.y + 1, r.w, r.h - 1});

	draw_frame(c, r, STYLE_RULE); /* its top edge is a title */
	canvas_clip(c, before);
	canvas_puts(c, 0, r.y, STYLE_RULE, "╭");
	canvas_puts(c, r.w - 1, r.y, STYLE_RULE, "╮");
	for (int y = r.y + 1; y < bottom; y++) {
		bool left = has_title(l, 1, y), right = has_title(l, right_origin, y);

		canvas_puts(c, 0, y, STYLE_RULE, junctions[0][left]);
		canvas_puts(c, r.w - 1, y, STYLE_RULE, junctions[right][0]);
		if (l->two_columns)
			canvas_puts(c, divider, y, STYLE_RULE, junctions[left][right]);
	}
	if (l->two_columns) {
		canvas_puts(c, divider, r.y, STYLE_RULE, "┬");
		canvas_puts(c, divider, bottom, STYLE_RULE, "┴");
	}
}
