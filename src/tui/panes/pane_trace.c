/* Everything that happened: as a sheet of pages of the time picture, or a line a record. */
#include <stdio.h>
#include <string.h>

#include "sim/cluster/trace/trace.h"
#include "tui/layout/pane.h"
#include "tui/layout/scene.h"
#include "tui/diagrams/time_sheet.h"

static size_t count(const struct scene *s)
{
	const struct trace *t = player_trace(s->p);

	return t ? (size_t)(t->end - t->first) : 0;
}

static bool shown(const struct scene *s, const struct trace_record *r)
{
	struct buf b = {0};
	const char *find = s->v->find;

	if (!trace_is_told(r))
		return false;
	if (!find[0])
		return true;
	trace_print(&b, r);
	bool yes = strstr(buf_str(&b), find) != NULL;
	buf_free(&b);
	return yes;
}

static void draw_list_line(const struct scene *s, struct canvas *c, struct rect r, int y,
			   const struct trace_record *t)
{
	struct buf b = {0};

	trace_print(&b, t);
	draw_bytes(c, r.x + 1, y, r.w - 1, scene_is_new(s, t->event) ? STYLE_CHANGED : STYLE_NORMAL,
		   buf_bytes(&b), false);
	buf_free(&b);
}

/* Number of the first record shown so that the last `rows` that pass the filter before `end` are
 * seen. */
static uint64_t first_shown(const struct scene *s, const struct trace *t, uint64_t end, int rows)
{
	while (end > t->first && rows > 0)
		rows -= shown(s, trace_get(t, --end));
	return end;
}

static void draw_list(const struct scene *s, struct canvas *c, struct rect r)
{
	const struct trace *t = player_trace(s->p);
	const struct place *place = &s->v->place[PANE_TRACE];
	uint64_t end = t ? t->end : 0;
	int y = r.y;

	if (t && !place->follow && s->v->focus == PANE_TRACE && place->selected < count(s))
		end = t->first + place->selected + 1;
	for (uint64_t i = t ? first_shown(s, t, end, r.h) : 0; i < end && y < r.y + r.h; i++) {
		const struct trace_record *record = trace_get(t, i);
		if (!shown(s, record))
			continue;
		spots_add(s->spots, (struct rect){r.x, y, r.w, 1}, "select trace %zu",
			  (size_t)(i - t->first) + 1);
		draw_list_line(s, c, r, y++, record);
	}
}

/* The page that was chosen is the last one shown, so the newest stands at the bottom. */
static void draw_sheet(const struct scene *s, struct canvas *c, struct rect r, struct buf *title)
{
	const struct place *place = &s->v->place[PANE_TRACE];
	struct time_sheet t;

	time_sheet_cut(&t, s, r.w, r.w >= 100);
	size_t fit = (size_t)(r.h / time_sheet_rows(&t)), last = t.ends.n;
	if (!place->follow && place->selected < t.ends.n)
		last = place->selected + 1;
	last = last < fit ? (fit < t.ends.n ? fit : t.ends.n) : last;
	size_t first = last > fit ? last - fit : 0;
	time_sheet_draw(&t, s, c, r, first);
	buf_printf(title, "pages %zu to %zu of %zu", first + 1, last, t.ends.n);
	if (player_first_traced(s->p) > 1)
		buf_printf(title, ", from step %zu on", player_first_traced(s->p));
	time_sheet_free(&t);
}

/* A sheet needs room for a page. */
static bool is_sheet(const struct scene *s, struct rect r)
{
	return s->v->trace == TRACE_PANE_LADDER && !s->v->find[0] && r.w >= 60 &&
	       r.h > 2 * (int)s->w->nmembers + 2;
}

static void draw(const struct scene *s, struct canvas *c, struct rect r, int titled)
{
	struct rect before = canvas_clip(c, r);
	bool sheet = is_sheet(s, r);
	struct buf title = {0};

	if (count(s) == 0)
		canvas_puts(c, r.x + 1, r.y, STYLE_HINT, "nothing has happened yet");
	else if (sheet)
		draw_sheet(s, c, r, &title);
	else
		draw_list(s, c, r);
	canvas_clip(c, before);
	if (titled)
		draw_title(s, c, &trace_pane, r.x, r.w, buf_str(&title),
			   sheet ? "t list" : "t timeline");
	buf_free(&title);
}

static size_t lines(const struct scene *s, struct rect body)
{
	struct time_sheet t;

	if (!is_sheet(s, body))
		return count(s);
	time_sheet_cut(&t, s, body.w, body.w >= 100);
	size_t pages = t.ends.n;
	time_sheet_free(&t);
	return pages;
}

static void whole(const struct world *w, int *columns, int *rows)
{
	(void)w;
	(void)rows;
	*columns = *columns < PICTURE_COLUMNS ? PICTURE_COLUMNS : *columns;
}

const struct pane trace_pane = {
    .number = PANE_TRACE,
    .name = "trace",
    .title = "TRACE",
    .draw = draw,
    .whole = whole,
    .moves = MOVES_LIST,
    .lines = lines,
    .newest_last = true,
};
