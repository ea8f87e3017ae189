/* The choice of demos: two shelves, and a picture of the lesson on which the bar stands (menu.h). */
#include "tui/screen/menu.h"

#include <stdio.h>
#include <string.h>

#include "tui/screen/example.h"

enum { TITLE = 7, NARROW = 35, STEPS = 47, SUMMARY = 57, PICTURE = 9 };

size_t menu_second_shelf(const struct demo *demos, size_t n)
{
	while (n > 0 && demos[n - 1].incident)
		n--;
	return n;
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

/* Draws the demos first .. end - 1 that there are rows for; returns how many lie below. */
static size_t draw_list(const struct scene *s, struct canvas *c, struct rect r, size_t first,
			size_t end)
{
	size_t selected = s->v->over.selected, rows = r.h > 0 ? (size_t)r.h : 1;
	size_t i = selected >= first + rows ? selected - rows + 1 : first;

	for (int y = r.y; i < end && y < r.y + (int)rows; i++, y++) {
		draw_demo(c, y, &s->demos[i], i == selected);
		spots_add(s->spots, (struct rect){0, y, c->columns, 1}, "choose %zu", i + 1);
	}
	return end - i;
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
	if (list.h > (int)shelf + 1 && shelf >= s->ndemos - shelf)
		list.h = (int)shelf + 1;
	if (shelf < s->ndemos)
		draw_shelves(s, c, r.y, second);
	size_t below = draw_list(s, c, list, second ? shelf : 0, second ? s->ndemos : shelf);
	if (below)
		canvas_printf(c, TITLE, list.y + list.h, STYLE_HINT, "↓ %zu more", below);
	if (picture)
		example_draw(s, c, (struct rect){0, list.y + list.h + 1, c->columns, picture},
			     true);
	draw_bytes(c, 1, r.y + r.h - 1, c->columns - 2, STYLE_HINT,
		   BYTES("A demo starts a new cluster. Your commands are saved to a file first."),
		   false);
}
