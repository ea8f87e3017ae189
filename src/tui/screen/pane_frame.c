/* One pane in its frame (screen.h). */
#include "tui/layout/card.h"
#include "tui/layout/pane.h"
#include "tui/panes/pane.h"
#include "tui/panes/parts.h"
#include "tui/screen/screen.h"

struct rect frame_area(const struct layout *l, enum pane_number p)
{
	struct rect r = layout_pane_area(l, p);

	return (struct rect){r.x - l->framed, r.y, r.w + 2 * l->framed, r.h + l->closed[p]};
}

/* Closes the rule of a pane's title, which the pane has drawn, to a frame in the pane's colour. */
static void frame_pane(const struct scene *s, struct canvas *c, enum pane_number p)
{
	enum style st = (enum style)(STYLE_FRAME1 + p - PANE_CLIENT);
	struct rect r = layout_pane_area(&s->l, p), before;

	for (int x = r.x; x < r.x + r.w; x++) {
		struct cell *cell = canvas_at(c, x, r.y);

		cell->attr |= cell->style == STYLE_TITLE ? ATTR_BOLD : 0;
		if (cell->style == STYLE_RULE || cell->style == STYLE_TITLE)
			cell->style = (uint8_t)st;
	}
	r = frame_area(&s->l, p);
	before = canvas_clip(c, (struct rect){r.x, r.y + 1, r.w, r.h - 1});
	draw_frame(c, r, st, !s->l.closed[p]);
	canvas_clip(c, before);
	canvas_puts(c, r.x, r.y, st, "╭");
	canvas_puts(c, r.x + r.w - 1, r.y, st, "╮");
}

struct canvas pane_window(const struct scene *s, const struct canvas *c, enum pane_number p)
{
	return canvas_window(c, s->l.origin[p], s->l.body[p].w);
}

void scene_draw_pane(const struct scene *s, struct canvas *c, enum pane_number p)
{
	struct canvas window = pane_window(s, c, p);

	spots_add(s->spots, layout_pane_area(&s->l, p), "focus %s", pane_row(p)->name);
	if (s->spots)
		s->spots->origin = s->l.origin[p];
	pane_row(p)->draw(s, &window, s->l.body[p], s->l.title[p] >= 0);
	if (s->spots)
		s->spots->origin = 0;
	if (s->l.framed && s->l.title[p] >= 0)
		frame_pane(s, c, p);
}
