/* Pictures without a terminal (picture.h): the same panes, on a canvas that is printed. */
#include "tui/screen/picture.h"

#include <string.h>

#include "base/split.h"
#include "tui/layout/pane.h"
#include "tui/panes/storage/storage.h"
#include "tui/model/caption/caption.h"
#include "tui/layout/scene.h"
#include "tui/diagrams/moments.h"
#include "tui/diagrams/sheet.h"
#include "tui/screen/screen.h"
#include "tui/panes/parts.h"
#include "tui/panes/pane.h"
#include "tui/panes/reply.h"
#include "commands/simulator/store_view.h"
#include "session/player/replica.h"
#include "session/run/watch_view.h"
#include "shell/interpreter/screen_setting.h"

enum { MOST = 1000 };

/* ---- what is no pane of its own ---- */

static void path(const struct scene *s, struct canvas *c, struct rect r)
{
	struct strip strip = s->strip;

	if (strip.kind == STRIP_NONE)
		strip_of_latest(&strip, s->p, &s->touch);
	if (strip.kind == STRIP_NONE)
		canvas_puts(c, r.x, r.y, STYLE_NORMAL, "no request yet");
	else
		draw_strip(&strip, c, r.x, r.y);
}

/* "S1 sends S2 and S3 a copy of entry 2. The message to S2 is in flight." */
static bool put_moment(struct buf *out, const struct trace *t, const struct moment *m)
{
	if (m->covered || (m->kind == MOMENT_ARRIVAL && !m->lost))
		return false;
	if (caption_write(out, t, m->record) == CAPTION_NONE)
		buf_clear(out);
	if (m->kind == MOMENT_MESSAGE && m->other == NO_MOMENT)
		buf_printf(out, "%sThe message to S%u is in flight.", out->n ? " " : "", m->to);
	return out->n > 0;
}

/* The end of the sequence diagram as text: a sentence a line, the oldest first. */
static void tell_time(const struct scene *s, struct canvas *c, struct rect r)
{
	enum { MOMENTS_TOLD = 60 };
	struct moments m;
	int y = 0;

	moments_of_scene(&m, s, MOMENTS_LOOK_BACK, false);
	for (size_t i = m.list.n > MOMENTS_TOLD ? m.list.n - MOMENTS_TOLD : 0;
	     i < m.list.n && y < r.h; i++) {
		struct buf b = {0};
		if (put_moment(&b, player_trace(s->p), &m.list.v[i]))
			draw_bytes(c, r.x, r.y + y++, r.w, STYLE_NORMAL, buf_bytes(&b), false);
		buf_free(&b);
	}
	moments_free(&m);
}

static const struct picture {
	const char *name;
	void (*draw)(const struct scene *s, struct canvas *c, struct rect r);
	int least_columns;
} pictures[] = {
#define VIEW(...)
#define DRAWN(name, function, columns, ...) {name, function, columns},
#include "commands/simulator/views.def"
    {.name = NULL},
};

static const struct picture *picture_named(const char *name)
{
	const struct picture *p = pictures;

	while (p->name && strcmp(p->name, name) != 0)
		p++;
	return p->name ? p : NULL;
}

/* "S2": 2; 0: it is none of the members. */
static unsigned member_named(const struct world *w, const char *name)
{
	bool is_one =
	    name[0] == 'S' && name[1] >= '1' && name[1] < '1' + (int)w->nmembers && !name[2];

	return is_one ? (unsigned)(name[1] - '0') : 0;
}

/* ---- drawing ---- */

static void trim_blank_lines(struct buf *out, size_t from)
{
	while (out->n > from + 1 && out->p[out->n - 1] == '\n' && out->p[out->n - 2] == '\n')
		out->p[--out->n] = 0;
}

/* One of three things that can be drawn without the rest of the screen. */
struct wish {
	const struct pane *pane;
	const struct picture *picture;
	unsigned member; /* with a picture: whose it is */
};

static void draw_one(struct scene *s, struct canvas *c, const struct wish *wish)
{
	struct rect all = {0, 0, c->columns, c->rows};

	s->l = (struct layout){
	    .columns = c->columns, .rows = c->rows, .kind = layout_for(c->columns, 24)};
	s->l.log = sheet_columns(s, layout_right_column(c->columns));
	if (wish->pane)
		wish->pane->draw(s, c, all, 0);
	else if (wish->picture)
		wish->picture->draw(s, c, all);
	else
		draw_member_details(s, c, all, wish->member);
}

/* False: it is nothing that can be drawn. */
static bool find_wish(const struct world *w, const char *what, struct wish *wish)
{
	enum pane_number pane = pane_named(what);

	*wish = (struct wish){.picture = picture_named(what), .member = member_named(w, what)};
	if (bytes_starts(bytes_of(what), BYTES("wal "))) {
		wish->picture = picture_named("wal");
		wish->member = member_named(w, what + strlen("wal "));
		return wish->member != 0;
	}
	if (pane != PANE_STAGE && pane != PANE_COUNT)
		wish->pane = pane_row(pane);
	return wish->pane || wish->picture || wish->member;
}

static int limited(int n, int otherwise)
{
	return n <= 0 ? otherwise : n > MOST ? MOST : n;
}

static void draw_wish(struct scene *s, const struct wish *wish, int columns, int rows, bool ascii,
		      struct buf *out)
{
	struct canvas c;
	size_t from = out->n;

	if (wish->picture)
		columns = max_int(columns, wish->picture->least_columns);
	else if (wish->member || wish->pane == &trace_pane)
		columns = max_int(columns, PICTURE_COLUMNS);
	canvas_init(&c, columns, rows, ascii);
	draw_one(s, &c, wish);
	canvas_print(&c, out);
	trim_blank_lines(out, from);
	if (wish->pane == &client_pane) { /* on the screen, other panes have the numbers */
		buf_puts(out, "   ");
		reply_put_numbers(s, out, s->call, true);
		buf_putc(out, '\n');
	}
	canvas_free(&c);
}

static void draw_screen(struct scene *s, int columns, int rows, bool ascii, struct buf *out)
{
	struct canvas c;

	canvas_init(&c, columns, rows, ascii);
	scene_draw(s, &c);
	canvas_print(&c, out);
	canvas_free(&c);
}

/* Prints a pane that depends on the layout: draws the whole screen and cuts the pane out. */
static void cut_from_screen(struct scene *s, enum pane_number pane, int columns, int rows,
			    bool ascii, struct buf *out)
{
	enum { LEAST_COLUMNS = 40, LEAST_ROWS = 24 }; /* a smaller screen may omit the pane */
	struct canvas screen, part;
	size_t from = out->n;

	canvas_init(&screen, max_int(columns, LEAST_COLUMNS), max_int(rows, LEAST_ROWS), ascii);
	scene_draw_stage(s, &screen);
	struct rect r = s->l.body[pane];
	int top = s->l.title[pane] >= 0 ? s->l.title[pane] : r.y;

	canvas_init(&part, min_int(r.w, columns), min_int(r.y + r.h - top, rows), ascii);
	for (int y = 0; y < part.rows; y++)
		memcpy(canvas_at(&part, 0, y), canvas_at(&screen, r.x, top + y),
		       (size_t)part.columns * sizeof *part.cells);
	canvas_print(&part, out);
	trim_blank_lines(out, from);
	canvas_free(&part);
	canvas_free(&screen);
}

/* Replaces the characters from `from` on as a canvas does with --ascii. */
static void make_ascii(struct buf *out, size_t from)
{
	struct buf text = {0};
	struct bytes rest, line;

	buf_add(&text, out->p + from, out->n - from);
	out->n = from;
	for (rest = buf_bytes(&text); bytes_split(&rest, '\n', &line);) {
		struct canvas c = {.ascii = true};

		canvas_init(&c, max_int(canvas_width(&c, line), 1), 1, true);
		canvas_text(&c, 0, 0, STYLE_NORMAL, 0, line);
		canvas_print(&c, out);
		canvas_free(&c);
	}
	buf_free(&text);
}

static void print_view(struct player *p, const struct pane *pane, int columns, int rows, bool ascii,
		       struct buf *out)
{
	size_t from = out->n;

	if (pane == &store_pane)
		print_store_view(out, player_world(p), columns, rows);
	else
		print_watch_view(out, player_world(p), player_recent(p), columns, rows);
	if (ascii)
		make_ascii(out, from);
}

/* wish NULL: the whole screen. */
static void draw_scene(struct player *p, const struct wish *wish, int columns, int rows, bool ascii,
		       struct buf *out)
{
	struct view v = {.trace = TRACE_PANE_LIST};
	struct scene s;

	for (int i = 0; i < PANE_COUNT; i++)
		v.place[i].follow = true;
	if (wish) /* a view does not follow the last request */
		v.member = v.member_over = world_view(player_world(p));
	if (wish && wish->picture && wish->member)
		v.member = wish->member;
	scene_init(&s, p, &v, NULL);
	if (!wish)
		draw_screen(&s, columns, limited(rows, 24), ascii, out);
	else if (wish->pane == &members_pane)
		cut_from_screen(&s, PANE_MEMBERS, columns, limited(rows, 24), ascii, out);
	else
		draw_wish(&s, wish, columns, limited(rows, PICTURE_ROWS), ascii, out);
}

/* Only the screen and STORY picture the session.  The other views see the simulation without its
 * steps and inputs, as `run` has it, so they are the same in every mode. */
static bool draw_picture(struct player *p, const char *what, int columns, int rows, bool ascii,
			 struct buf *out)
{
	struct wish wish;

	columns = limited(columns, 80);
	if (strcmp(what, "screen") == 0) {
		draw_scene(player_pictured(p), NULL, columns, rows, ascii, out);
	} else if (!find_wish(player_world(p), what, &wish)) {
		return false;
	} else if (wish.pane == &store_pane || wish.pane == &watch_pane) {
		print_view(p, wish.pane, columns, limited(rows, PICTURE_ROWS), ascii, out);
	} else if (wish.pane == &story_pane) {
		draw_scene(player_pictured(p), &wish, columns, rows, ascii, out);
	} else {
		struct player *bare = player_around(player_stage(p));

		draw_scene(bare, &wish, columns, rows, ascii, out);
		player_release(bare);
	}
	return true;
}

bool screen_picture(struct player *p, const char *what, int columns, int rows, struct buf *out)
{
	return draw_picture(p, what, columns, rows, false, out);
}

bool screen_ascii_picture_hook(void *arg, const char *what, int columns, int rows, struct buf *out)
{
	return draw_picture(arg, what, columns, rows, !player_begins_script_line(arg), out);
}

bool screen_picture_hook(void *arg, const char *what, int columns, int rows, struct buf *out)
{
	return screen_picture(arg, what, columns, rows, out);
}
