/* Pictures for files (export.h). */
#include "tui/screen/export.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "tui/layout/scene.h"
#include "tui/diagrams/sequence.h"
#include "tui/screen/moving_svg.h"
#include "tui/screen/screen.h"
#include "tui/screen/worksheet.h"

/* ---- asciicast ---- */

static void put_json(struct buf *out, struct bytes text)
{
	buf_putc(out, '"');
	for (size_t i = 0; i < text.n; i++)
		if (text.p[i] == '"' || text.p[i] == '\\')
			buf_printf(out, "\\%c", text.p[i]);
		else if ((unsigned char)text.p[i] < ' ')
			buf_printf(out, "\\u%04x", text.p[i]);
		else
			buf_putc(out, text.p[i]);
	buf_putc(out, '"');
}

struct cast {
	const struct theme *theme;
	struct buf *out;
	struct canvas last;
	int64_t ms;
};

static void put_event(struct cast *k, struct bytes text)
{
	buf_printf(k->out, "[%lld.%03d, \"o\", ", (long long)(k->ms / 1000), (int)(k->ms % 1000));
	put_json(k->out, text);
	buf_puts(k->out, "]\n");
}

/* The rows that have changed. */
static void put_frame(void *arg, const struct canvas *c, int prompt_row, int ms)
{
	struct cast *k = arg;
	struct buf b = {0};

	(void)prompt_row;
	buf_puts(&b, k->last.cells ? "" : "\033[?25l\033[2J");
	for (int y = 0; y < c->rows; y++) {
		if (k->last.cells && canvas_same_row(&k->last, c, y))
			continue;
		buf_printf(&b, "\033[%dH\033[K", y + 1);
		export_ansi_row(c, k->theme, y, &b);
	}
	if (b.n)
		put_event(k, buf_bytes(&b));
	canvas_copy(&k->last, c);
	k->ms += ms;
	buf_free(&b);
}

static void export_cast(struct film f, const struct theme *t, struct buf *out)
{
	struct cast k = {.theme = t, .out = out};
	struct buf title = {0};
	char end[32];

	buf_printf(out, "{\"version\": 2, \"width\": %d, \"height\": %d, \"title\": ", f.c->columns,
		   f.c->rows);
	text_safe(&title, bytes_of(player_title(f.p)),
		  false); /* JSON is UTF-8; a script need not be */
	put_json(out, buf_bytes(&title));
	buf_puts(out, "}\n");
	f.frame = put_frame;
	f.arg = &k;
	film_play(&f);
	snprintf(end, sizeof end, "\033[%dH\033[?25h", f.c->rows);
	put_event(&k, bytes_of(end)); /* ends the last frame, and shows the cursor for the shell */
	canvas_free(&k.last);
	buf_free(&title);
}

/* ---- all that has happened ---- */

enum { SHEET_ROWS_MAX = 20000 };

/* Puts `rows` blank rows on top of a canvas. */
static void grow_upwards(struct canvas *c, int rows)
{
	struct canvas old = *c;

	canvas_init(c, old.columns, old.rows + rows, old.ascii);
	memcpy(canvas_at(c, 0, rows), old.cells,
	       (size_t)old.columns * (size_t)old.rows * sizeof *old.cells);
	canvas_free(&old);
}

/* Puts the diagram of the steps that the trace holds now under the canvas' first row, which is blank. */
static void add_traced_steps(struct player *p, struct canvas *c)
{
	struct view v = {.trace = TRACE_PANE_LADDER};
	struct sequence q;
	struct scene s;

	scene_init(&s, p, &v, NULL);
	sequence_of_trace(&q, &s, c->columns);
	grow_upwards(c, q.m.cut + 1 + q.shown);
	if (q.m.cut)
		canvas_puts(c, 1, 1, STYLE_HINT,
			    "(the oldest events of these steps are no longer in the trace)");
	draw_sequence_names(&s, c, 1 + q.m.cut, &q);
	sequence_draw(&q, &s, c, (struct rect){0, 2 + q.m.cut, c->columns, q.shown}, 0, false);
	sequence_free(&q);
}

/* The trace holds some steps only, so the player goes back for the others, and is put back. */
static bool export_sheet(struct player *p, const struct canvas *like, const struct theme *t,
			 const char *form, struct buf *out)
{
	struct player_position here = player_at(p);
	struct canvas c;
	size_t first;

	canvas_init(&c, like->columns < 120 ? 120 : like->columns, 1, like->ascii);
	do {
		add_traced_steps(p, &c);
		first = player_first_traced(p);
	} while (first > 1 && c.rows < SHEET_ROWS_MAX && player_goto(p, first - 1, 0));
	player_seek(p, here);
	int x = draw_bytes(&c, 1, 0, c.columns / 2, STYLE_KEY, bytes_of(player_title(p)), false);
	if (first > 1)
		canvas_printf(&c, x + 3, 0, STYLE_HINT,
			      "from step %zu on: an export is limited to %d rows", first,
			      SHEET_ROWS_MAX);
	bool known = export_canvas(&c, t, form, out);
	canvas_free(&c);
	return known;
}

/* ---- any form ---- */

/* An SVG goes into slides and documents, where nobody can type. */
static bool export_still(const struct export_source *src, struct canvas *c, const char *form,
			 struct buf *out)
{
	struct scene s;

	scene_init(&s, src->p, src->v, src->session);
	scene_draw(&s, c);
	struct canvas shown = *c;
	if (strcmp(form, "svg") == 0 && s.l.prompt > 0 && src->v->overlay == OVERLAY_NONE)
		shown.rows = s.l.prompt;
	return export_canvas(&shown, src->theme, form, out);
}

bool export_view(const struct export_source *src, const struct export_request *request,
		 struct buf *out)
{
	const char *form = request->form;
	struct canvas c;
	struct view v = *src->v;
	struct export_source still = *src;
	struct film film = {.p = src->p, .v = &v, .c = &c};
	bool known = true;

	v.live = false; /* nobody can press a key in it */
	still.v = &v;
	canvas_init(&c, request->columns ? request->columns : src->like->columns,
		    request->rows ? request->rows : src->like->rows, src->like->ascii);
	c.letters = src->like->letters;
	if (strcmp(form, "cast") == 0)
		export_cast(film, src->theme, out);
	else if (request->animated)
		export_moving_svg(film, src->theme, out);
	else if (worksheet_is_form(form))
		known = worksheet_write(request->lesson, form, out);
	else if (request->whole)
		known = export_sheet(src->p, &c, src->theme, form, out);
	else
		known = export_still(&still, &c, form, out);
	canvas_free(&c);
	return known;
}

static bool export_without_terminal(struct player *p, const struct export_request *request,
				    bool ascii, struct buf *out)
{
	const struct canvas like = {.columns = 80, .rows = 24, .ascii = ascii};
	struct view v = {.trace = TRACE_PANE_LIST};
	struct theme t;
	struct buf ignored = {0}; /* the program has checked the theme at its start */

	for (int i = 0; i < PANE_COUNT; i++)
		v.place[i].follow = true;
	if (!request->theme || !theme_load(&t, request->theme, &ignored))
		theme_builtin(&t, "dark");
	buf_free(&ignored);
	return export_view(&(struct export_source){.p = p, .v = &v, .theme = &t, .like = &like},
			   request, out);
}

bool screen_export(void *arg, const struct export_request *request, struct buf *out)
{
	return export_without_terminal(arg, request, false, out);
}

bool screen_ascii_export(void *arg, const struct export_request *request, struct buf *out)
{
	return export_without_terminal(arg, request, true, out);
}
