/* Everything that happened: as a sequence diagram, or a line for each record. */
#include <stdio.h>
#include <string.h>

#include "sim/cluster/trace/trace.h"
#include "tui/layout/pane.h"
#include "tui/layout/scene.h"
#include "tui/diagrams/sequence.h"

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

/* It shows its end until somebody scrolls. */
static void draw_diagram(const struct scene *s, struct canvas *c, struct rect r, struct buf *title)
{
	const struct place *place = &s->v->place[PANE_TRACE];
	struct sequence q;

	sequence_of_trace(&q, s, r.w);
	int end = place->follow ? q.shown : min_int((int)place->selected + r.h - 1, q.shown);
	int top = max_int(end - (r.h - 1), 0);

	draw_sequence_names(s, c, r.y, &q);
	sequence_draw(&q, s, c, (struct rect){r.x, r.y + 1, r.w, min_int(r.h - 1, q.shown)}, top,
		      false);
	buf_printf(title, "rows %d to %d of %d", min_int(top + 1, end), end, q.shown);
	if (player_first_traced(s->p) > 1)
		buf_printf(title, ", from step %zu on", player_first_traced(s->p));
	sequence_free(&q);
}

static bool is_diagram(const struct scene *s, struct rect r)
{
	return s->v->trace == TRACE_PANE_LADDER && !s->v->find[0] && r.h > 2 &&
	       sequence_fits(s->w->nmembers, r.w);
}

static void draw(const struct scene *s, struct canvas *c, struct rect r, int titled)
{
	struct rect before = canvas_clip(c, r);
	const char *key = s->v->trace == TRACE_PANE_LADDER ? "t list" : "t close";
	struct buf title = {0};

	if (count(s) == 0)
		canvas_puts(c, r.x + 1, r.y, STYLE_HINT, "nothing has happened yet");
	else if (is_diagram(s, r))
		draw_diagram(s, c, r, &title);
	else
		draw_list(s, c, r);
	canvas_clip(c, before);
	if (titled)
		draw_title(s, c, &trace_pane, r.x, r.w, buf_str(&title), s->v->live ? key : "");
	buf_free(&title);
}

static size_t lines(const struct scene *s, struct rect body)
{
	struct sequence q;

	if (!is_diagram(s, body))
		return count(s);
	sequence_of_trace(&q, s, body.w);
	size_t places = lines_to_scroll(q.shown, body.h - 1);
	sequence_free(&q);
	return places;
}

const struct pane trace_pane = {
    .number = PANE_TRACE,
    .name = "trace",
    .title = "TRACE",
    .draw = draw,
    .moves = MOVES_LIST,
    .lines = lines,
    .newest_last = true,
};
