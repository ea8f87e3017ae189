#include "tui/screen/moving_svg.h"

#include <stdlib.h>
#include <string.h>

#include "tui/screen/export_canvas.h"

/* The markup of some neighbouring cells of one look. */
struct piece {
	int y;
	int64_t from_ms, until_ms;
	size_t at, length; /* in the markup of all pieces */
};

typedef VEC(struct piece) piece_list;

struct writer {
	const struct theme *theme;
	struct canvas last;
	int rows;
	int64_t now_ms;
	struct buf markup;
	piece_list visible, ended;
};

/* Keeps a piece of the last frame on the screen, or adds one.  The markup's end is the candidate. */
static void show_piece(struct writer *w, int y, size_t at)
{
	size_t length = w->markup.n - at;

	for (size_t i = 0; i < w->visible.n; i++) {
		struct piece *p = &w->visible.v[i];

		if (p->y == y && p->length == length &&
		    memcmp(w->markup.p + p->at, w->markup.p + at, length) == 0) {
			p->until_ms = INT64_MAX;
			w->markup.n = at;
			w->markup.p[at] = 0;
			return;
		}
	}
	vec_push(&w->visible, ((struct piece){y, w->now_ms, INT64_MAX, at, length}));
}

static void update_row(struct writer *w, const struct canvas *c, int y)
{
	for (size_t i = 0; i < w->visible.n; i++)
		if (w->visible.v[i].y == y)
			w->visible.v[i].until_ms = w->now_ms;
	for (int x = 0; x < c->columns;) {
		size_t at = w->markup.n;

		x = svg_put_run(&w->markup, c, w->theme, x, y);
		if (w->markup.n > at)
			show_piece(w, y, at);
	}
}

static void add_frame(void *arg, const struct canvas *c, int prompt_row, int ms)
{
	struct writer *w = arg;
	size_t kept = 0;

	w->rows = w->rows ? min_int(w->rows, prompt_row) : prompt_row;
	for (int y = 0; y < prompt_row; y++)
		if (!w->last.cells || !canvas_same_row(&w->last, c, y))
			update_row(w, c, y);
	for (size_t i = 0; i < w->visible.n; i++)
		if (w->visible.v[i].until_ms == INT64_MAX)
			w->visible.v[kept++] = w->visible.v[i];
		else
			vec_push(&w->ended, w->visible.v[i]);
	w->visible.n = kept;
	canvas_copy(&w->last, c);
	w->now_ms += ms;
}

static int by_time(const void *left, const void *right)
{
	const struct piece *a = left, *b = right;

	if (a->from_ms != b->from_ms)
		return a->from_ms < b->from_ms ? -1 : 1;
	if (a->until_ms != b->until_ms)
		return a->until_ms < b->until_ms ? -1 : 1;
	return (a->at > b->at) - (a->at < b->at);
}

/* ";0.125000", without the locale's decimal mark. */
static void put_key_time(struct buf *out, int64_t ms, int64_t total_ms)
{
	buf_printf(out, ";0.%06d", (int)(ms * 1000000 / total_ms));
}

static void open_group(struct buf *out, const struct piece *p, int64_t total_ms)
{
	bool begins = p->from_ms > 0, ends = p->until_ms != INT64_MAX;

	buf_puts(out, ends ? "<g display=\"none\">" : "<g>");
	if (!begins && !ends)
		return;
	buf_printf(out, "<animate attributeName=\"display\" values=\"%sinline%s\" keyTimes=\"0",
		   begins ? "none;" : "", ends ? ";none" : "");
	if (begins)
		put_key_time(out, p->from_ms, total_ms);
	if (ends)
		put_key_time(out, p->until_ms, total_ms);
	buf_printf(out, "\" calcMode=\"discrete\" dur=\"%lldms\" repeatCount=\"indefinite\"/>\n",
		   (long long)total_ms);
}

static void put_pieces(struct buf *out, const struct writer *w)
{
	const struct piece *v = w->ended.v;

	for (size_t first = 0, i = 0; first < w->ended.n; first = i) {
		open_group(out, &v[first], w->now_ms);
		for (; i < w->ended.n && v[i].from_ms == v[first].from_ms &&
		       v[i].until_ms == v[first].until_ms;
		     i++)
			buf_add(out, w->markup.p + v[i].at, v[i].length);
		buf_puts(out, "</g>\n");
	}
}

void export_moving_svg(struct film f, const struct theme *t, struct buf *out)
{
	struct writer w = {.theme = t};

	f.frame = add_frame;
	f.arg = &w;
	film_play(&f);
	for (size_t i = 0; i < w.visible.n; i++)
		vec_push(&w.ended, w.visible.v[i]);
	if (w.ended.n)
		qsort(w.ended.v, w.ended.n, sizeof *w.ended.v, by_time);
	svg_put_head(out, f.c->columns, w.rows, t);
	put_pieces(out, &w);
	buf_puts(out, "</svg>\n");
	canvas_free(&w.last);
	buf_free(&w.markup);
	vec_free(&w.visible);
	vec_free(&w.ended);
}
