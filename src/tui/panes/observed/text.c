/* The panes that are plain text: the last command, the story, and what cannot be traced. */
#include "base/split.h"
#include "tui/panes/observed/observed.h"

static void put_client(const struct scene *s, struct buf *out)
{
	const struct observation *o = observation_of(s->w);

	if (o->command)
		buf_printf(out, "> %s\n%s", o->command, o->output);
	else
		buf_puts(out, "Press : and type an etcdctl command. Other clients' requests are "
			      "not visible.");
}

static void put_story(const struct scene *s, struct buf *out)
{
	const struct observation *o = observation_of(s->w);

	if (s->v->said[0] || s->v->asked[0])
		buf_printf(out, "%s\n", s->v->said[0] ? s->v->said : s->v->asked);
	for (size_t i = 0; i < OBSERVED_STORY && o->story[i]; i++)
		buf_printf(out, "%s\n", o->story[i]);
}

static void put_trace(const struct scene *, struct buf *out)
{
	buf_puts(out, "etcd's API does not show Raft messages, votes, log entries, the WAL, who "
		      "wrote a key, or other clients' reads and watches. `etcdscope demo 8` shows "
		      "an election in the simulator.");
}

/* Draws a pane's text, wrapped, from its row `top` on.  Returns the rows of the whole text. */
static int draw_wrapped(const struct scene *s, struct canvas *c, struct rect r,
			enum pane_number pane, int top)
{
	scoped(buf) text = {0}, safe = {0};
	struct bytes line;
	int rows = 0;

	observed_panes[pane]->text(s, &text);
	for (size_t i = 0; i < text.n; i++)
		if (text.p[i] == '\t')
			text.p[i] = ' ';
	for (struct bytes rest = buf_bytes(&text); rest.n && bytes_split(&rest, '\n', &line);) {
		buf_clear(&safe);
		text_safe(&safe, line, false);
		size_t at = 0, next;
		do {
			const char *part = buf_str(&safe) + at;
			size_t n = line_break(c, part, max_int(r.w - 2, 2), &next);
			if (rows >= top && rows - top < r.h)
				canvas_text(c, r.x + 1, r.y + rows - top, STYLE_NORMAL, 0,
					    (struct bytes){part, n});
			rows++;
			at += next;
		} while (next && at < safe.n);
	}
	return rows;
}

/* Returns whether more text follows below r. */
static bool draw_text(const struct scene *s, struct canvas *c, struct rect r, enum pane_number pane)
{
	int top = s->v->focus == pane ? (int)s->v->place[pane].top : 0;

	return draw_wrapped(s, c, r, pane, top) > top + r.h;
}

static size_t lines(const struct scene *s, struct rect body)
{
	struct canvas measure = {0};

	return lines_to_scroll(
	    draw_wrapped(s, &measure, (struct rect){.w = body.w}, s->v->focus, 0), body.h);
}

static void draw_client(const struct scene *s, struct canvas *c, struct rect r, int titled)
{
	if (titled)
		draw_title(s, c, observed_panes[PANE_CLIENT], r.x, r.w, "", "");
	if (draw_text(s, c, r, PANE_CLIENT) && r.h > 0)
		canvas_puts(c,
			    canvas_puts_right(c, r.x + r.w - 1, r.y + r.h - 1, STYLE_HINT,
					      omission(s, PANE_CLIENT, 0).text) -
				1,
			    r.y + r.h - 1, STYLE_HINT, " ");
}

static void draw_story(const struct scene *s, struct canvas *c, struct rect r, int titled)
{
	if (titled)
		draw_title(s, c, observed_panes[PANE_STORY], r.x, r.w, "newest first",
			   "Raft messages and entries are not visible");
	draw_text(s, c, r, PANE_STORY);
}

static void draw_trace(const struct scene *s, struct canvas *c, struct rect r, int titled)
{
	if (titled)
		draw_title(s, c, observed_panes[PANE_TRACE], r.x, r.w, "", "");
	draw_text(s, c, r, PANE_TRACE);
}

static const struct pane client = {
    .number = PANE_CLIENT,
    .name = "client",
    .title = "CLIENT",
    .draw = draw_client,
    .lines = lines,
    .text = put_client,
};

static const struct pane story = {
    .number = PANE_STORY,
    .name = "story",
    .title = "STORY",
    .draw = draw_story,
    .lines = lines,
    .text = put_story,
};

static const struct pane trace = {
    .number = PANE_TRACE,
    .name = "trace",
    .title = "TRACE",
    .draw = draw_trace,
    .lines = lines,
    .text = put_trace,
};

const struct pane *const observed_panes[PANE_COUNT] = {
    [PANE_CLIENT] = &client,
    [PANE_MEMBERS] = &observed_members_pane,
    [PANE_WATCH] = &observed_watch_pane,
    [PANE_STORE] = &observed_store_pane,
    [PANE_STORY] = &story,
    [PANE_TRACE] = &trace,
};
