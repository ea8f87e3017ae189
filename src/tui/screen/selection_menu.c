/* Draws the commands that the selection offers (offers.h) in a box beside its row. */
#include "tui/layout/card.h"
#include "tui/screen/offers.h"
#include "tui/screen/screen.h"

enum { LINE_X = 1, GAP = 2, RIGHT_EDGE = 2 };

static void draw_box(const struct scene *s, struct canvas *c, struct rect box)
{
	scoped(buf) name = {0};

	canvas_fill(c, box, STYLE_NORMAL, ' ');
	draw_frame(c, box, STYLE_ACCENT_TEXT);
	spots_add(s->spots, box, "%s", "");
	selection_put_name(&name, s->selection);
	int x = canvas_puts(c, box.x + GAP, box.y, STYLE_TITLE, " ");
	scoped(buf) shown = {0};

	canvas_shorten(c, &shown, buf_bytes(&name), box.w - 2 * GAP - RIGHT_EDGE, false);
	canvas_printf(c, x, box.y, STYLE_TITLE, "%s ", buf_str(&shown));
}

static void draw_offer(struct canvas *c, struct rect row, int line_columns,
		       const struct offer *offer)
{
	struct rect before = canvas_clip(c, row);
	scoped(buf) line = {0};

	canvas_shorten(c, &line, buf_bytes(&offer->line), line_columns, false);
	canvas_puts(c, row.x + LINE_X, row.y, STYLE_KEY, buf_str(&line));
	canvas_puts(c, row.x + LINE_X + line_columns + GAP, row.y, STYLE_HINT, offer->hint);
	canvas_clip(c, before);
}

/* The row with the cursor.  A selected entry has none, and is in the logs. */
static int selected_row(const struct scene *s, const struct canvas *c)
{
	struct rect logs = s->l.part[PART_LOGS];
	int x = s->l.origin[PANE_MEMBERS];

	for (int y = logs.y; y < s->l.prompt && !s->l.micro; y++)
		if (canvas_at(c, x, y)->style == STYLE_SELECTED)
			return y;
	return logs.y + logs.h - 1;
}

/* Right of the row's name; below the row or else above it, and clear of STORY. */
static struct rect place_box(const struct scene *s, const struct canvas *c, int columns, int rows)
{
	bool is_above_story = s->l.title[PANE_STORY] > 0 && !s->l.two_columns;
	int end = is_above_story ? s->l.title[PANE_STORY] : s->l.prompt;
	int row = selected_row(s, c), x = s->l.origin[PANE_MEMBERS] + s->l.log.x[0] - 1;
	int y = row + 1 + rows <= end ? row + 1 : row - rows > 0 ? row - rows : end - rows;

	return (struct rect){clamp_int(x, 0, c->columns - columns), max_int(y, 0), columns, rows};
}

void draw_selection_menu(const struct scene *s, struct canvas *c)
{
	scoped(offers) o = {0};
	int lines = 0, hints = 0;

	offers_read(&o, s);
	for (size_t i = 0; i < o.n; i++) {
		lines = max_int(lines, canvas_width(c, buf_bytes(&o.v[i].line)));
		hints = max_int(hints, (int)strlen(o.v[i].hint));
	}
	int around = 1 + LINE_X + GAP + hints + RIGHT_EDGE;

	lines = min_int(lines, max_int(c->columns - around, c->columns * 2 / 3));
	struct rect box = place_box(s, c, min_int(lines + around, c->columns), (int)o.n + 2);

	if (o.n)
		draw_box(s, c, box);
	for (size_t i = 0; i < o.n; i++) {
		struct rect row = {box.x + 1, box.y + 1 + (int)i, box.w - 2, 1};

		draw_offer(c, row, lines, &o.v[i]);
		if (i + 1 == s->v->menu_line)
			canvas_restyle(c, row, STYLE_SELECTED, 0);
		spots_add(s->spots, row, "menu %zu", i + 1);
	}
}
