/* The whole screen: cuts it, calls the panes, joins the rules (screen.h). */
#include "tui/screen/screen.h"
#include "tui/screen/whatif_table.h"

#include "tui/diagrams/motion.h"
#include "tui/diagrams/sheet.h"
#include "tui/panes/observed/observed.h"
#include "tui/panes/parts.h"
#include "tui/screen/claims.h"
#include "tui/screen/example.h"

void scene_arrange(struct scene *s, int columns, int rows)
{
	const struct view *v = s->v;

	if (v->moving && v->moving->columns == columns && v->moving->layout.rows == rows) {
		s->l = v->moving->layout;
		return;
	}
	struct layout_wants w = claims_of(s, columns, rows);

	layout_cut(&s->l, columns, rows, &w);
	if (shows_start(s)) {
		start_arrange(s, columns, rows);
		return;
	}
	if (v->focus != PANE_STAGE && !v->zoom && s->l.body[v->focus].h == 0 && !s->l.micro) {
		w.zoom = v->focus; /* a pane that is not on this screen is opened in full */
		layout_cut(&s->l, columns, rows, &w);
	}
	s->l.log = sheet_columns(s, layout_right_column(s->l.columns));
}

static void draw_panes(const struct scene *s, struct canvas *c)
{
	for (enum pane_number p = PANE_CLIENT; p < PANE_COUNT; p++)
		if (layout_pane_area(&s->l, p).h > 0)
			scene_draw_pane(s, c, p);
	draw_pane_frame(&s->l, c);
}

/* Too small for panes: counters, the last reply, a word about size. */
static void draw_micro(const struct scene *s, struct canvas *c)
{
	struct buf b = {0};
	const struct rect *reply = &s->l.body[PANE_CLIENT], *story = &s->l.body[PANE_STORY];

	if (reply->h > 0) {
		client_reply_line(s, &b);
		draw_bytes(c, 0, reply->y, c->columns, STYLE_NORMAL, buf_bytes(&b), false);
	}
	if (story->h > 0)
		draw_bytes(c, 0, story->y, c->columns, STYLE_HINT, BYTES("panes need 40x10"),
			   false);
	buf_free(&b);
}

/* Returns the first part of CLIENT's title that has no text, after the pane's name. */
static struct rect gap_in_title(const struct layout *l, const struct canvas *c)
{
	struct rect title = layout_pane_area(l, PANE_CLIENT), gap = {title.x + 1, title.y, 0, 1};
	int end = title.x + title.w;

	while (gap.x < end && canvas_at(c, gap.x, gap.y)->style != STYLE_RULE)
		gap.x++;
	while (gap.x + gap.w < end && canvas_at(c, gap.x + gap.w, gap.y)->style == STYLE_RULE)
		gap.w++;
	return gap;
}

/* With Kubernetes a low screen has no row for the strip, but kubectl leaves room in CLIENT's title. */
static void draw_strip_in_title(const struct scene *s, struct canvas *c)
{
	enum { SHORTEST_STRIP = 28 }; /* columns for its title and the current station */

	if (s->l.title[PANE_CLIENT] < 0 || s->call || s->strip.kind == STRIP_NONE)
		return;
	struct rect gap = gap_in_title(&s->l, c);
	struct canvas window = canvas_window(c, gap.x, gap.w);

	if (gap.w >= SHORTEST_STRIP)
		draw_strip(&s->strip, &window, 0, gap.y);
}

/* All that a page lies over. */
static void draw_stage(const struct scene *s, struct canvas *c)
{
	const struct observation *observed = observation_of(s->w);

	if (observed) {
		observed_draw_header(observed, c, s->l.header);
		observed_draw_summary(observed, c, s->l.origin[PANE_MEMBERS], s->l.path);
		draw_panes(s, c);
		return;
	}
	if (s->l.micro) {
		draw_counters(s, c, s->l.header);
		draw_micro(s, c);
		return;
	}
	draw_header(s, c, s->l.header);
	draw_panes(s, c);
	if (s->l.path >= 0)
		draw_strip(&s->strip, c, s->l.origin[PANE_MEMBERS] + 1, s->l.path);
	else
		draw_strip_in_title(s, c);
}

void scene_draw_stage(struct scene *s, struct canvas *c)
{
	scene_arrange(s, c->columns, c->rows);
	if (shown_whatif(s->p, s->v) && s->v->overlay == OVERLAY_NONE)
		draw_whatif(s, c);
	else if (shows_start(s))
		draw_start(s, c);
	else if (s->l.micro || s->v->overlay == OVERLAY_NONE)
		draw_stage(s, c);
}

void scene_draw_line(struct scene *s, struct canvas *c)
{
	draw_hint(s, c, s->l.hint);
	if (s->v->overlay == OVERLAY_NONE || s->v->typing)
		draw_prompt(s, c, s->l.prompt);
	if (!s->l.micro || s->v->overlay == OVERLAY_BLANK)
		draw_overlay(s, c);
	if (s->v->overlay != OVERLAY_BLANK)
		draw_notice(s, c);
	if (s->v->menu_line)
		draw_selection_menu(s, c);
	if (s->v->overlay != OVERLAY_BLANK)
		draw_keys(s, c, s->l.keys);
}

void scene_draw(struct scene *s, struct canvas *c)
{
	scene_draw_stage(s, c);
	scene_draw_line(s, c);
}
