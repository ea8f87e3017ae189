/* The title of CLIENT (client_title.h). */
#include "tui/panes/client_title.h"

#include <string.h>

#include "session/script/rows.h"
#include "tui/layout/marks.h"
#include "tui/model/watch_status.h"
#include "tui/panes/exercise/exercise.h"

/* The client that will send the next command, as `as NAME ...` says. */
static void put_next_client(struct buf *out, const struct scene *s)
{
	scoped(command_line) next = {0};

	command_line_peek(&next, bytes_of(player_next_command(s->p)));
	text_safe(out, next.client.n ? next.client : BYTES(DEFAULT_CLIENT), false);
}

/* "w1 watches from revision 4: last seen 3, plus 1" */
static void put_watch_request(struct buf *out, const struct scene *s)
{
	enum { SHORT_FORM_COLUMNS = 54 };
	const struct watch_client *k = world_watch(s->w, s->touch.watcher);
	int64_t rejected = watch_rejected_revision(s->p, k);
	long long from = rejected ? rejected : k->from;

	if (k->state == WATCH_IS_CUT || from <= 0)
		return;
	buf_printf(out, "w%u watches from %s%lld", k->number, s->l.two_columns ? "" : "revision ",
		   from);
	if (k->resumed && from != k->asked_rev && !s->w->cfg.bugs &&
	    s->l.body[PANE_CLIENT].w >= (s->l.two_columns ? SHORT_FORM_COLUMNS : COLUMNS_STANDARD))
		buf_printf(out, ": last seen %lld, plus 1", from - 1);
}

/* "step 7" or "steps 4, 5, 11" */
static void put_steps_of_selection(struct buf *out, const struct scene *s)
{
	const struct made *made =
	    recent_entry(player_recent(s->p), (uint64_t)scene_selected(s, SELECT_ENTRY));
	size_t n = s->ninputs;

	for (size_t i = n, previous = SIZE_MAX; i-- > 0;) {
		size_t step = player_step_of_input(s->p, s->inputs[i]);

		if (!out->n && step)
			buf_printf(out, "%sstep%s %zu",
				   made && !made->call ? "by the server, during " : "",
				   n > 1 ? "s" : "", step);
		else if (!out->n)
			buf_puts(out, "set-up");
		else if (step != previous)
			buf_printf(out, ", %zu", step);
		previous = step;
	}
}

/* "etcdctl asks S1", or "asks S1" if the title has few columns. */
static void put_parties(struct buf *out, const struct scene *s, int columns)
{
	enum { NAMED_COLUMNS = sizeof "- CLIENT etcdctl asks S1,S2,S3 -" - 1 };
	bool is_narrow = s->l.columns < COLUMNS_STANDARD || columns < NAMED_COLUMNS;
	const struct call *k = s->call;

	if (s->selection.kind && s->selection.kind != SELECT_MEMBER)
		put_steps_of_selection(out, s);
	else if (s->v->asks)
		put_next_client(out, s);
	else if (player_command_row(s->p) == &cmd_open_exercise)
		buf_puts(out, "set-up");
	else if (program_listing_rows(s))
		buf_puts(out, k ? "your program: " : "your program");
	else if (s->strip.kind == STRIP_WATCH)
		put_watch_request(out, s);
	if (!k || s->strip.kind == STRIP_WATCH) /* a watch's only call is to authenticate */
		return;
	if (strcmp(k->client, DEFAULT_CLIENT) != 0 || !is_narrow) {
		text_safe(out, bytes_of(k->client), false);
		buf_putc(out, ' ');
	}
	for (int i = 0; i < k->nasked; i++)
		buf_printf(out, "%s%s", i ? "," : "asks ", address_name(k->asked[i]));
	if (k->nasked == 1 && k->at && k->at != k->asked[0])
		buf_printf(out, ", served by S%u", k->at);
}

/* Draws the keys that zoom at the right end of the title.  Returns the columns that they take. */
static int draw_zoom_keys(const struct scene *s, struct canvas *c, struct rect r)
{
	int y = s->l.title[PANE_CLIENT], end = r.x + r.w;
	scoped(buf) text = {0};

	buf_printf(&text, " " MARK_OMITTED " wider%s ", zoom_hint(s, PANE_CLIENT).text);
	canvas_fill(c, (struct rect){end - 1, y, 1, 1}, STYLE_RULE, GLYPH_RULE);
	int x = canvas_puts_right(c, end - 1, y, STYLE_NORMAL, buf_str(&text));

	return end - x;
}

static void draw_request(const struct scene *s, struct canvas *c, const struct pane *pane,
			 struct rect r, bool failed)
{
	const struct call *k = s->call && s->call->response ? s->call : NULL;
	scoped(buf) left = {0}, right = {0};

	if (s->v->rejected[0]) { /* the scene's request is of the command before it */
		draw_title(s, c, pane, r.x, r.w, "", "");
		return;
	}
	put_parties(&left, s, r.w);
	int room = title_room(c, pane, buf_str(&left));
	if (failed)
		title_add(&right, room, "exit %d", max_int(player_shell(s->p)->exit_status, 1));
	else if (k && k->response->header.revision &&
		 k->req->kind != REQ_DEFRAGMENT) /* etcd sends that response without a header */
		title_add(&right, room, "header.revision %lld",
			  (long long)k->response->header.revision);
	if (k && k->end_ms > k->start_ms)
		title_add(&right, room, "after %lld ms", (long long)(k->end_ms - k->start_ms));
	draw_title(s, c, pane, r.x, r.w, buf_str(&left), buf_str(&right));
	if (failed && right.n)
		canvas_restyle(c,
			       (struct rect){r.x + r.w - 3 - (int)right.n, s->l.title[PANE_CLIENT],
					     (int)right.n + 2, 1},
			       STYLE_ERROR, 0);
}

void draw_client_title(const struct scene *s, struct canvas *c, const struct pane *pane,
		       struct rect r, struct client_reply reply)
{
	int keys = reply.is_cut && s->v->live ? draw_zoom_keys(s, c, r) : 0;
	struct canvas rest = canvas_window(c, 0, c->columns - keys);

	r.w -= keys;
	draw_request(s, &rest, pane, r, reply.has_failed);
}
