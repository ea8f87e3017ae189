/* The menu of demos: the course, three shelves that are grouped by topic, and a picture of the selected demo. */
#include "tui/screen/menu.h"

#include <stdio.h>
#include <string.h>

#include "session/interactive/course.h"
#include "tui/screen/example.h"

enum {
	TITLE = 7,
	NARROW = 35,
	STEPS = 47,
	SUMMARY = 57,
	COURSE_SUMMARY = 42,
	PICTURE = 9,
	TOPIC_DEMOS_MAX = 12
};

enum shelf menu_shelf(const struct demo *d)
{
	if (d->unit)
		return SHELF_COURSE;
	if (d->exercise)
		return SHELF_EXERCISES;
	return d->incident ? SHELF_INCIDENTS : SHELF_DEMOS;
}

int menu_number(const struct demo *d)
{
	return d->exercise ? d->exercise->number : d->incident ? d->incident : d->number;
}

static const struct topic {
	enum shelf shelf;
	const char *name;
	int numbers[TOPIC_DEMOS_MAX];
} topics[] = {
#define DEMOS(name, ...) {SHELF_DEMOS, name, {__VA_ARGS__}},
#define INCIDENTS(name, ...) {SHELF_INCIDENTS, name, {__VA_ARGS__}},
#define EXERCISES(name, ...) {SHELF_EXERCISES, name, {__VA_ARGS__}},
#include "tui/screen/topics.def"
};

enum { TOPICS = sizeof topics / sizeof *topics };

/* Counts through all numbers of topics[]; past them for the user's own demos, and others that no topic
 * lists. */
static size_t rank_of(const struct demo *d)
{
	for (size_t t = 0; t < TOPICS && menu_number(d) && !d->own; t++)
		for (size_t i = 0; i < TOPIC_DEMOS_MAX && topics[t].shelf == menu_shelf(d); i++)
			if (topics[t].numbers[i] == menu_number(d))
				return t * TOPIC_DEMOS_MAX + i;
	return (size_t)TOPICS * TOPIC_DEMOS_MAX;
}

static const char *heading_of(const struct demo *d)
{
	size_t topic = rank_of(d) / TOPIC_DEMOS_MAX;

	if (d->unit)
		return course_unit_name(d->unit);
	return topic < TOPICS ? topics[topic].name : "Others";
}

static bool comes_before(const struct demo *a, const struct demo *b)
{
	return menu_shelf(a) != menu_shelf(b) ? menu_shelf(a) < menu_shelf(b)
					      : rank_of(a) < rank_of(b);
}

size_t menu_list(menu_order *order, const struct demo *demos, size_t n, size_t selected)
{
	size_t position = 0;

	for (size_t i = 0; i < n; i++) {
		size_t at = order->n;

		while (at && comes_before(&demos[i], &demos[order->v[at - 1]]))
			at--;
		vec_insert(order, at, i);
	}
	while (position + 1 < order->n && order->v[position] != selected)
		position++;
	return position;
}

const struct exercise *menu_next_exercise(struct session *session, const struct exercise *open)
{
	const struct exercise *next = NULL;
	const struct demo *demos = NULL;
	size_t n = open ? session_menu(session, &demos) : 0;
	menu_order order = {0};

	menu_list(&order, demos, n, 0);
	for (size_t i = 1; i < order.n; i++)
		if (demos[order.v[i - 1]].exercise == open && !demos[order.v[i - 1]].unit)
			next = demos[order.v[i]].exercise;
	vec_free(&order);
	return next;
}

/* Without "Incident 5", which shelf and number say. */
static const char *title_of(const struct demo *d)
{
	int skipped = 0;

	if (d->exercise)
		return d->exercise->title;
	if (d->incident)
		sscanf(d->title, "%*s %*s %n", &skipped);
	return d->title + skipped;
}

static void draw_exercise_summary(struct canvas *c, int x, int y, enum style st,
				  const struct demo *d)
{
	static const char *const tasks[] = {[EXERCISE_PREDICT] = "predict the results",
					    [EXERCISE_MAKE] = "make it happen",
					    [EXERCISE_REPAIR] = "repair the cluster",
					    [EXERCISE_SAFE] = "write a safe program"};

	canvas_puts(c, x, y, st, d->exercise->error ? "invalid" : tasks[d->exercise->kind]);
}

/* The course mixes the kinds, so its numbers have their letters. */
static void draw_number(struct canvas *c, int y, enum style st, const struct demo *d)
{
	scoped(buf) id = {0};

	if (d->unit) {
		demos_put_argument(&id, d);
		canvas_printf(c, 2, y, st, "%3s", id.p);
	} else if (menu_number(d)) {
		canvas_printf(c, 3 - (d->exercise != NULL), y, st, "%2d", menu_number(d));
	}
	if (d->is_solved)
		canvas_puts(c, TITLE - 2, y, STYLE_LEADER, MARK_DONE);
}

static void draw_demo(struct canvas *c, int y, const struct demo *d, bool selected)
{
	enum style st = selected ? STYLE_SELECTED : STYLE_NORMAL;
	bool counts = c->columns >= 100; /* else the summary needs the room */
	int summary = counts ? SUMMARY : c->columns >= 76 ? NARROW : c->columns;
	if (d->unit && c->columns >= 76) {
		summary = COURSE_SUMMARY;
		counts = false;
	} else if (d->exercise && c->columns >= 76) {
		summary = STEPS + 2;
		counts = false;
	}
	int end = TITLE + canvas_width(c, bytes_of(title_of(d))) + 2;

	if (!counts && end > summary) /* a long title pushes its summary aside */
		summary = end < c->columns ? end : c->columns;

	canvas_fill(c, (struct rect){1, y, c->columns - 2, 1}, st, ' ');
	canvas_puts(c, 1, y, st, selected ? ">" : "");
	draw_number(c, y, st, d);
	draw_bytes(c, TITLE, y, (counts ? STEPS : summary) - TITLE - 1, st, bytes_of(title_of(d)),
		   false);
	if (counts)
		canvas_printf(c, STEPS, y, st, "%2zu steps", d->steps);
	if (d->exercise)
		draw_exercise_summary(c, summary, y, st, d);
	else
		draw_bytes(c, summary, y, c->columns - summary, st, bytes_of(d->summary), false);
}

static void draw_shelves(const struct scene *s, struct canvas *c, int y, enum shelf shown)
{
	static const char *const names[] = {"Course", "How etcd works", "Incidents", "Exercises"};
	static const char *const arguments[] = {"course", "demos", "incidents", "exercises"};
	int x = 2;

	for (enum shelf i = SHELF_COURSE; i < SHELVES; i++) {
		int from = x;
		if (i == shown)
			x = canvas_printf(c, x, y, STYLE_STAGE, "►%s◄", names[i]);
		else
			x = canvas_printf(c, x, y, STYLE_NORMAL, " %s ", names[i]);
		spots_add(s->spots, (struct rect){from, y, x - from, 1}, "shelf %s", arguments[i]);
		x += 2;
	}
	canvas_puts(c, x, y, STYLE_HINT, "TAB");
}

/* A row of the list: a demo, or the heading of its topic. */
struct menu_row {
	size_t demo;
	bool heading;
};

typedef VEC(struct menu_row) menu_rows;

/* Lists one shelf; returns the row of the selected demo. */
static size_t list_rows(menu_rows *rows, const struct scene *s, enum shelf shelf)
{
	const char *heading = "";
	size_t selected = 0;
	menu_order order = {0};

	menu_list(&order, s->demos, s->ndemos, 0);
	for (size_t i = 0; i < order.n; i++) {
		const struct demo *d = &s->demos[order.v[i]];

		if (menu_shelf(d) != shelf)
			continue;
		if (strcmp(heading_of(d), heading) != 0)
			vec_push(rows, (struct menu_row){order.v[i], true});
		heading = heading_of(d);
		selected = order.v[i] == s->v->over.selected ? rows->n : selected;
		vec_push(rows, (struct menu_row){order.v[i], false});
	}
	vec_free(&order);
	return selected;
}

/* Draws as many rows as fit, the selected one among them; returns how many demos lie below. */
static size_t draw_list(const struct scene *s, struct canvas *c, struct rect r,
			const menu_rows *rows, size_t selected)
{
	size_t h = r.h > 0 ? (size_t)r.h : 1, i = selected >= h ? selected - h + 1 : 0, below = 0;

	for (int y = r.y; i < rows->n && y < r.y + (int)h; i++, y++) {
		size_t demo = rows->v[i].demo;

		if (rows->v[i].heading) {
			canvas_puts(c, 2, y, STYLE_TITLE, heading_of(&s->demos[demo]));
			continue;
		}
		draw_demo(c, y, &s->demos[demo], i == selected);
		spots_add(s->spots, (struct rect){0, y, c->columns, 1}, "choose %zu", demo + 1);
	}
	for (; i < rows->n; i++)
		below += !rows->v[i].heading;
	return below;
}

static void put_instructions(struct buf *out, const struct scene *s, enum shelf shelf)
{
	size_t solved = 0, entries = 0;

	for (size_t i = 0; i < s->ndemos; i++) {
		entries += menu_shelf(&s->demos[i]) == shelf;
		solved += menu_shelf(&s->demos[i]) == shelf && s->demos[i].is_solved;
	}
	if (s->v->menu_number)
		buf_printf(out, "%d_  ENTER, or one more digit", s->v->menu_number);
	else if (shelf == SHELF_EXERCISES)
		buf_printf(out, "%zu of %zu solved; a number or ↑ ↓, then ENTER", solved, entries);
	else if (shelf == SHELF_COURSE && s->is_at_lesson_end && s->lesson == s->lessons)
		buf_printf(out, "%zu of %zu done; the course is over, and TAB lists more", solved,
			   entries);
	else if (shelf == SHELF_COURSE)
		buf_printf(out, "%zu of %zu done; ↑ ↓ or a demo's number, then ENTER", solved,
			   entries);
	else
		buf_puts(out, "a number or ↑ ↓, then ENTER");
}

/* Below the list: a picture of the selected demo, or the task of the selected exercise. */
static void draw_preview(const struct scene *s, struct canvas *c, struct rect r,
			 const struct demo *d)
{
	const struct exercise *e = d->exercise;

	if (e)
		draw_block(c, (struct rect){2, r.y, r.w - 4, r.h}, STYLE_NORMAL, ATTR_BOLD,
			   e->error ? e->error : e->tasks.v[0].question, "…");
	else if (r.h == PICTURE)
		example_draw(s, c, r);
}

void draw_menu(const struct scene *s, struct canvas *c)
{
	enum { TASK_ROWS = 2 };
	const struct demo *chosen =
	    s->v->over.selected < s->ndemos ? &s->demos[s->v->over.selected] : NULL;
	enum shelf shelf = chosen ? menu_shelf(chosen) : SHELF_DEMOS;
	struct buf instructions = {0};

	put_instructions(&instructions, s, shelf);
	struct rect r = draw_page_frame(s, c, shelf == SHELF_EXERCISES ? "Exercises" : "Demos",
					buf_str(&instructions));
	buf_free(&instructions);
	if (!chosen) {
		canvas_puts(c, 3, 2, STYLE_NORMAL, "No demos were found.");
		return;
	}
	int preview = shelf == SHELF_COURSE || shelf == SHELF_EXERCISES ? TASK_ROWS : 0;

	if (s->l.kind >= LAYOUT_LARGE && shelf != SHELF_EXERCISES)
		preview = PICTURE;
	struct rect list = {0, r.y + 1, c->columns, r.h - 3 - preview};
	menu_rows rows = {0};
	size_t selected = list_rows(&rows, s, shelf);

	list.h = min_int(list.h, (int)rows.n + 1);
	draw_shelves(s, c, r.y, shelf);
	size_t below = draw_list(s, c, list, &rows, selected);

	vec_free(&rows);
	if (below) {
		canvas_printf(c, TITLE, list.y + list.h, STYLE_HINT, MARK_OMITTED " %zu more (↓)",
			      below);
		spots_add(s->spots, (struct rect){0, list.y + list.h, c->columns, 1},
			  "scroll pagedown");
	}
	draw_preview(s, c, (struct rect){0, list.y + list.h + 1, c->columns, preview}, chosen);
	const char *footnote =
	    s->v->page ? "Your commands in each lesson stay under My work."
		       : "Each starts a new cluster. Your commands are saved to a file first.";

	draw_bytes(c, 1, r.y + r.h - 1, c->columns - 2, STYLE_HINT, bytes_of(footnote), false);
}
