/* The start page: one write in the real panes, and what one can do here.  The introduction and the
 * choices take the places of CLIENT and STORY. */
#include "etcd/api/version.h"
#include "tui/layout/card.h"
#include "tui/screen/example.h"
#include "tui/screen/legend.h"
#include "tui/screen/screen.h"

bool shows_start(const struct scene *s)
{
	const struct view *v = s->v;

	return v->welcome && v->example && v->example->p && v->focus == PANE_STAGE &&
	       v->overlay == OVERLAY_NONE && player_steps(s->p) == 0 &&
	       s->l.kind >= LAYOUT_STANDARD;
}

static void draw_versions(const struct scene *s, struct canvas *c, int x, int y)
{
	x = canvas_puts(c, x, y, STYLE_KEY, "v");
	x = canvas_puts(c, x + (s->l.two_columns ? 4 : 0), y, STYLE_NORMAL, "  etcd version ");
	for (unsigned version = ETCD_OLDEST; version <= ETCD_NEWEST; version++) {
		const char *name = etcd_release(version)->name;
		bool chosen = version == s->w->cfg.etcd_version;
		int end = canvas_printf(c, x, y, chosen ? STYLE_SELECTED : STYLE_NORMAL,
					chosen ? "[%s]" : " %s ", name);
		spots_add(s->spots, (struct rect){x, y, end - x, 1}, "etcd-version %s", name);
		x = end;
	}
}

/* Returns the row after them. */
static int draw_choices(const struct scene *s, struct canvas *c, struct rect r)
{
	enum { KEY_COLUMNS = 7, VERSIONS_COLUMN = 40 };
	static const struct {
		const char *key, *what, *command;
	} choices[] = {
	    {"SPACE", "go through it step by step, forward and back", "press 32"},
	    {"d", "demos: a crash, a partition, a lease expiry", "demos"},
	    {"d TAB", "incidents, then exercises that are checked", "demos exercises"},
	    {":", "type a command:  put /a 1    get /a    kill S1", "type "},
	    {"? q", "help, quit", "keys"},
	};
	int y = r.y;

	for (size_t i = 0; i < sizeof choices / sizeof *choices; i++) {
		canvas_puts(c, r.x, y, STYLE_KEY, choices[i].key);
		int rows = draw_block(
		    c, (struct rect){r.x + KEY_COLUMNS, y, r.w - KEY_COLUMNS, r.y + r.h - y},
		    STYLE_NORMAL, 0, choices[i].what, "");
		spots_add(s->spots, (struct rect){r.x, y, r.w, rows}, "%s", choices[i].command);
		y += rows;
	}
	if (s->l.two_columns)
		draw_versions(s, c, r.x, y++);
	else
		draw_versions(s, c, r.x + VERSIONS_COLUMN, y - 1);
	return y;
}

/* The first demos by number, in as many columns as fit.  Returns the rows used. */
static int draw_demos(const struct scene *s, struct canvas *c, struct rect r)
{
	enum { COLUMN_MIN = 28, NUMBER = 3 };
	int n = 0, columns = max_int(r.w / COLUMN_MIN, 1), width = r.w / columns;

	while ((size_t)n < s->ndemos && s->demos[n].number)
		n++;
	int rows = min_int((n + columns - 1) / columns, r.h);
	for (int i = 0; rows > 1 && i < min_int(rows * columns, n); i++) {
		struct rect at = {r.x + i / rows * width, r.y + i % rows, width, 1};

		canvas_printf(c, at.x, at.y, STYLE_FRAME1, "%2d", s->demos[i].number);
		draw_bytes(c, at.x + NUMBER, at.y, width - NUMBER - 1, STYLE_NORMAL,
			   bytes_of(s->demos[i].title), false);
		spots_add(s->spots, at, "demo %d", s->demos[i].number);
	}
	return rows;
}

/* Returns the row after it. */
static int draw_introduction(const struct scene *s, struct canvas *c, struct rect r)
{
	static const char *const lines[] = {
	    "Kubernetes stores its state in etcd, whose members replicate a Raft log.",
	    "A write in etcd typically takes a few milliseconds. These are its steps:"};
	int y = r.y;

	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
		y += draw_block(c, (struct rect){r.x, y, r.w, r.y + r.h - y}, STYLE_NORMAL, 0,
				lines[i], "") +
		     s->l.two_columns;
	if (y < r.y + r.h)
		draw_bytes(c, r.x, y++, r.w, STYLE_CHANGED, BYTES("> " EXAMPLE_WRITE), false);
	spots_anchor(s->spots, ANCHOR_CLIENT, 0, r.x + r.w / 2, y - 1);
	return y;
}

static void draw_left_column(const struct scene *s, struct canvas *c)
{
	enum { LEGEND_MIN = 6 };
	struct rect frame = {0, s->l.header + 1, s->l.body[PANE_CLIENT].w + 2,
			     s->l.prompt - s->l.header - 1};
	struct rect r = {frame.x + 2, frame.y + 2, frame.w - 4, frame.h - 3};
	int bottom = r.y + r.h;

	draw_frame(c, frame, STYLE_FRAME1, false);
	canvas_text(c, frame.x + 2, frame.y, STYLE_FRAME1, ATTR_BOLD, BYTES(" WELCOME "));
	r.y = draw_introduction(s, c, r) + 1;
	r.h = bottom - r.y;
	r.y = draw_choices(s, c, r) + 1;
	r.h = bottom - r.y;
	r.y += draw_demos(s, c, r) + 1;
	r.h = bottom - r.y;
	if (r.h >= LEGEND_MIN)
		legend_draw(c, 0, r);
}

static void draw_above_and_below(const struct scene *s, struct canvas *c)
{
	struct rect above = s->l.body[PANE_CLIENT], below = s->l.body[PANE_STORY];
	int bottom = below.y + below.h, y = below.y;

	draw_introduction(s, c, (struct rect){1, above.y, c->columns - 2, above.h});
	canvas_puts(c, 1, y, STYLE_HINT,
		    "time runs to the right ─►   ═ leads  ─ follows  MsgApp 2 carries entry 2");
	y = draw_choices(s, c, (struct rect){3, y + 2, c->columns - 4, bottom - y - 2}) + 1;
	draw_demos(s, c, (struct rect){3, y, c->columns - 4, bottom - y});
}

void start_scene_init(struct scene *example, const struct scene *s)
{
	scene_init(example, s->v->example->p, s->v, NULL);
	example->l = s->l;
}

void draw_start(const struct scene *s, struct canvas *c)
{
	struct spots places = {0};
	struct scene example;

	canvas_fill(c, (struct rect){0, 0, c->columns, 1}, STYLE_HEADER, ' ');
	canvas_puts(c, 1, 0, STYLE_HEADER, "etcdscope");
	canvas_puts_right(c, c->columns - 1, 0, STYLE_HEADER, "etcd at work, one step at a time");
	start_scene_init(&example, s);
	example.spots = s->spots ? &places : NULL;
	for (enum pane_number p = PANE_MEMBERS; p <= PANE_STORE; p++)
		if (s->l.body[p].h > 0)
			scene_draw_pane(&example, c, p);
	for (size_t i = 0; i < places.anchors.n; i++) /* but a click on the example does nothing */
		vec_push(&s->spots->anchors, places.anchors.v[i]);
	spots_free(&places);
	if (s->l.two_columns) {
		draw_strip(&example.strip, c, s->l.origin[PANE_MEMBERS] + 1, s->l.path);
		draw_left_column(s, c);
	} else {
		draw_above_and_below(s, c);
	}
}
