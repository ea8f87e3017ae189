/* The menu of demos: two shelves, each grouped by topic, and a picture of the selected demo. */
#include "tui/screen/menu.h"

#include <stdio.h>
#include <string.h>

#include "session/interactive/session.h"
#include "tui/screen/example.h"

enum { TITLE = 7, NARROW = 35, STEPS = 47, SUMMARY = 57, PICTURE = 9, TOPIC_DEMOS_MAX = 12 };

size_t menu_second_shelf(const struct demo *demos, size_t n)
{
	while (n > 0 && demos[n - 1].incident)
		n--;
	return n;
}

static const struct topic {
	bool incidents;
	const char *name;
	int numbers[TOPIC_DEMOS_MAX];
} topics[] = {
#define DEMOS(name, ...) {false, name, {__VA_ARGS__}},
#define INCIDENTS(name, ...) {true, name, {__VA_ARGS__}},
#include "tui/screen/topics.def"
};

enum { TOPICS = sizeof topics / sizeof *topics };

/* An index in topics[]; TOPICS for the user's own demos, and others that no topic lists. */
static size_t topic_of(const struct demo *d)
{
	int number = d->incident ? d->incident : d->number;

	for (size_t t = 0; t < TOPICS && number && !d->own; t++)
		for (int i = 0; i < TOPIC_DEMOS_MAX && topics[t].incidents == !!d->incident; i++)
			if (topics[t].numbers[i] == number)
				return t;
	return TOPICS;
}

/* Appends the demos first .. end - 1 by topic. */
static void add_by_topic(menu_order *order, const struct demo *demos, size_t first, size_t end)
{
	for (size_t t = 0; t <= TOPICS; t++)
		for (size_t i = first; i < end; i++)
			if (topic_of(&demos[i]) == t)
				vec_push(order, i);
}

size_t menu_list(menu_order *order, const struct demo *demos, size_t n, size_t selected)
{
	size_t shelf = menu_second_shelf(demos, n), position = 0;

	add_by_topic(order, demos, 0, shelf);
	add_by_topic(order, demos, shelf, n);
	while (position + 1 < order->n && order->v[position] != selected)
		position++;
	return position;
}

/* Without "Incident 5", which shelf and number say. */
static const char *title_of(const struct demo *d)
{
	int skipped = 0;

	if (d->incident)
		sscanf(d->title, "%*s %*s %n", &skipped);
	return d->title + skipped;
}

static void draw_demo(struct canvas *c, int y, const struct demo *d, bool selected)
{
	enum style st = selected ? STYLE_SELECTED : STYLE_NORMAL;
	bool counts = c->columns >= 100; /* else the summary needs the room */
	int summary = counts ? SUMMARY : c->columns >= 76 ? NARROW : c->columns;
	int end = TITLE + canvas_width(c, bytes_of(title_of(d))) + 2;

	if (!counts && end > summary) /* a long title pushes its summary aside */
		summary = end < c->columns ? end : c->columns;

	canvas_fill(c, (struct rect){1, y, c->columns - 2, 1}, st, ' ');
	canvas_puts(c, 1, y, st, selected ? ">" : "");
	if (d->number || d->incident)
		canvas_printf(c, 3, y, st, "%2d", d->number + d->incident);
	draw_bytes(c, TITLE, y, (counts ? STEPS : summary) - TITLE - 1, st, bytes_of(title_of(d)),
		   false);
	if (counts)
		canvas_printf(c, STEPS, y, st, "%2zu steps", d->steps);
	draw_bytes(c, summary, y, c->columns - summary, st, bytes_of(d->summary), false);
}

static void draw_shelves(const struct scene *s, struct canvas *c, int y, bool second)
{
	static const char *const names[] = {"How etcd works", "Incidents"};
	int x = 2;

	for (int i = 0; i < 2; i++) {
		int from = x;
		if (i == second)
			x = canvas_printf(c, x, y, STYLE_STAGE, "►%s◄", names[i]);
		else
			x = canvas_printf(c, x, y, STYLE_NORMAL, " %s ", names[i]);
		if (i != second)
			spots_add(s->spots, (struct rect){from, y, x - from, 1}, "shelf");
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
static size_t list_rows(menu_rows *rows, const struct scene *s, bool incidents)
{
	size_t topic = SIZE_MAX, selected = 0;
	menu_order order = {0};

	menu_list(&order, s->demos, s->ndemos, 0);
	for (size_t i = 0; i < order.n; i++) {
		const struct demo *d = &s->demos[order.v[i]];

		if (!!d->incident != incidents)
			continue;
		if (topic_of(d) != topic)
			vec_push(rows, (struct menu_row){order.v[i], true});
		topic = topic_of(d);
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
		size_t demo = rows->v[i].demo, topic = topic_of(&s->demos[demo]);

		if (rows->v[i].heading) {
			canvas_puts(c, 2, y, STYLE_TITLE,
				    topic < TOPICS ? topics[topic].name : "Others");
			continue;
		}
		draw_demo(c, y, &s->demos[demo], i == selected);
		spots_add(s->spots, (struct rect){0, y, c->columns, 1}, "choose %zu", demo + 1);
	}
	for (; i < rows->n; i++)
		below += !rows->v[i].heading;
	return below;
}

void draw_menu(const struct scene *s, struct canvas *c)
{
	size_t shelf = menu_second_shelf(s->demos, s->ndemos);
	bool second = s->v->over.selected >= shelf;
	char typed[64];

	snprintf(typed, sizeof typed, "%d_  ENTER, or one more digit", s->v->menu_number);
	struct rect r = draw_page_frame(
	    s, c, "Demos", s->v->menu_number ? typed : "a number opens a demo; or ↑ ↓ and ENTER");
	if (s->ndemos == 0) {
		canvas_puts(c, 3, 2, STYLE_NORMAL, "No demos were found.");
		return;
	}
	int picture = s->l.kind >= LAYOUT_LARGE ? PICTURE : 0;
	struct rect list = {0, r.y + 1, c->columns, r.h - 3 - picture};
	menu_rows rows = {0};
	size_t selected = list_rows(&rows, s, second);

	list.h = min_int(list.h, (int)rows.n + 1);
	if (shelf < s->ndemos)
		draw_shelves(s, c, r.y, second);
	size_t below = draw_list(s, c, list, &rows, selected);

	vec_free(&rows);
	if (below)
		canvas_printf(c, TITLE, list.y + list.h, STYLE_HINT, "↓ %zu more", below);
	if (picture)
		example_draw(s, c, (struct rect){0, list.y + list.h + 1, c->columns, picture},
			     true);
	draw_bytes(c, 1, r.y + r.h - 1, c->columns - 2, STYLE_HINT,
		   BYTES("A demo starts a new cluster. Your commands are saved to a file first."),
		   false);
}
