/* The start page: a short script in the real panes, and what one can do here.  Its narration and the
 * choices take the places of CLIENT and STORY. */
#include "etcd/api/version.h"
#include "tui/diagrams/motion.h"
#include "tui/diagrams/sheet.h"
#include "tui/screen/example.h"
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
	x = canvas_puts(c, x, y, STYLE_NORMAL, "  etcd version for free play ");
	for (unsigned version = ETCD_OLDEST; version <= ETCD_NEWEST; version++) {
		const char *name = etcd_release(version)->name;
		bool chosen = version == s->w->cfg.etcd_version;
		int end = canvas_printf(c, x, y, chosen ? STYLE_SELECTED : STYLE_NORMAL,
					chosen ? "[%s]" : " %s ", name);
		spots_add(s->spots, (struct rect){x, y, end - x, 1}, "etcd-version %s", name);
		x = end;
	}
}

static void draw_choices(const struct scene *s, struct canvas *c, struct rect r)
{
	enum { KEY_COLUMNS = 7, VERSIONS_COLUMN = 24 };
	const struct {
		const char *key, *what, *command;
	} choices[] = {
	    {"SPACE", "start or resume the course: a write, step by step", "press 32"},
	    {"d", "demos, incidents and exercises", "demos"},
	    {":", "type a command:  put /a 1    get /a    kill S1", "type "},
	    {s->v->page ? "?" : "? q", s->v->page ? "help" : "help, quit", "keys"},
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
	draw_versions(s, c, r.x + VERSIONS_COLUMN, y - 1);
}

/* The step's sentence and, if there is a row for it, the caption of what moves. */
static void draw_narration(const struct scene *example, struct canvas *c, struct rect r)
{
	const char *told = player_narration(example->p), *title_end = strchr(told, '\n');
	int rows = draw_block(c, r, STYLE_NORMAL, ATTR_BOLD, title_end ? title_end + 1 : told, "");

	if (example->v->moving && rows < r.h)
		draw_bytes(c, r.x, r.y + r.h - 1, r.w, STYLE_ACCENT_TEXT,
			   bytes_of(example->v->moving->caption), false);
}

void start_arrange(struct scene *s, int columns, int rows)
{
	struct layout_wants w = {.subject = PART_WATCH, .start_page = true, .choice = s->v->layout};
	struct scene example;

	w.rows[PART_STRIP].most = 1;
	w.rows[PART_CLIENT] = (struct row_claim){1, 2, columns < COLUMNS_WIDE ? 3 : 2, 0};
	w.rows[PART_SEQUENCE] = (struct row_claim){6, 9, rows, 0};
	w.rows[PART_LOGS] = (struct row_claim){3, 3, 3, 0};
	w.rows[PART_WATCH] = (struct row_claim){2, 4, 5, 0};
	w.rows[PART_STORE] = (struct row_claim){2, 3, 7, 0};
	w.rows[PART_STORY] = (struct row_claim){5, 5, 5, 0};
	layout_cut(&s->l, columns, rows, &w);
	start_scene_init(&example, s);
	s->l.log = sheet_columns(&example, layout_right_column(s->l.columns));
}

void start_scene_init(struct scene *example, const struct scene *s)
{
	scene_init(example, s->v->example->p, s->v, NULL);
	example->l = s->l;
}

/* A notice has the last row.  For a longer one, the choices move up into the blank row above them. */
static bool has_long_notice(const struct scene *s, const struct canvas *c)
{
	return notice_rows(s, c) > 1;
}

void draw_start(const struct scene *s, struct canvas *c)
{
	struct rect above = s->l.body[PANE_CLIENT], below = s->l.body[PANE_STORY];
	struct scene example;

	canvas_fill(c, (struct rect){0, 0, c->columns, 1}, STYLE_HEADER, ' ');
	canvas_puts(c, 1, 0, STYLE_HEADER, "etcdscope");
	canvas_puts_right(c, c->columns - 1, 0, STYLE_HEADER, "etcd at work, one step at a time");
	start_scene_init(&example, s); /* it has no spots: a click on it does nothing */
	if (s->l.path >= 0)
		draw_strip(&example.strip, c, 1, s->l.path);
	draw_narration(&example, c, (struct rect){1, above.y, c->columns - 2, above.h});
	for (enum pane_number p = PANE_MEMBERS; p <= PANE_STORE; p++)
		scene_draw_pane(&example, c, p);
	draw_pane_frame(&s->l, c);
	draw_choices(
	    s, c, (struct rect){3, below.y + !has_long_notice(s, c), c->columns - 4, below.h - 1});
}
