/* CLIENT: the step's commands, and the newest one's response as etcdctl prints it. */
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "tui/layout/pane.h"
#include "tui/panes/reply.h"
#include "shell/interpreter/labels.h"
#include "tui/layout/scene.h"
#include "tui/panes/parts.h"
#include "commands/why/last_error.h"
#include "tui/panes/condense.h"
#include "session/script/player/inputs.h"
#include "tui/model/watch_status.h"

enum { INDENT = 3, MORE_COLUMNS = 11 /* of " more (1 z)" */ };

typedef VEC(struct bytes) row_list;

/* The reply as rows of w columns; tight: without the blank ones. */
static void list_rows(const struct canvas *c, row_list *rows, const char *text, int w, bool tight)
{
	rows->n = 0;
	for (size_t next; *text; text += next) {
		size_t n = line_break(c, text, w > 1 ? w : 1, &next);
		if (n || !tight)
			vec_push(rows, ((struct bytes){text, n}));
	}
}

static int reply_rows(const struct scene *s, int columns)
{
	struct canvas measure = {.ascii = false};
	struct buf b = {0};

	reply_put_whole(s, &b);
	int rows = text_rows(&measure, buf_str(&b), columns - 4);
	buf_free(&b);
	return rows;
}

static bool is_error(const struct scene *s)
{
	if (s->v->asks)
		return false;
	if (s->call)
		return s->call->state == CALL_DONE && s->call->response &&
		       s->call->response->error != ERR_NONE;
	return player_shell(s->p)->exit_status != 0 && player_output(s->p).n > 0;
}

/* ---- the rows ---- */

/* Without a password, a manifest, or the files that were put into it (shell/paste/attach.c). */
static void put_as_typed(struct buf *out, const char *text)
{
	const char *name_end = text + strcspn(text, " "), *rest = name_end;

	while (strncmp(rest, " --block=", 9) == 0 || strncmp(rest, " --file=", 8) == 0)
		rest += 1 + strcspn(rest + 1, " \n");
	bool manifest = strchr(text, '\n') && shell_opens_block(bytes_of(text)) == BLOCK_MANIFEST;
	if (rest == name_end && !manifest) {
		buf_put_bytes(out, scope_shown(bytes_of(text)));
		return;
	}
	buf_add(out, text, (size_t)(name_end - text));
	buf_add(out, rest, strcspn(rest, "\n"));
	if (rest == name_end)
		buf_puts(out, "  (with a manifest)");
}

/* The command that the pane is about.  The title names its client. */
static void put_command(const struct scene *s, struct buf *out)
{
	size_t newest = reply_command_before(s, player_inputs_begun(s->p));

	if (s->v->asks)
		put_as_typed(out, player_next_command(s->p));
	else if (s->call && !call_is_of_last_command(s, s->call))
		buf_put_bytes(out,
			      scope_shown(bytes_of(label_of(player_shell(s->p), s->call)->text)));
	else if (s->call)
		put_as_typed(out, player_command_alone(s->p));
	else if (!s->v->clients) /* with real clients it is usually a `wait` */
		put_as_typed(out, newest ? player_input_at(s->p, newest - 1).text
					 : player_command_text(s->p));
}

/* A report takes the rows of the response, which then follows its command: "put a 1 → OK; check". */
static void put_inline_response(const struct scene *s, struct buf *out, size_t input, int columns)
{
	enum { RESPONSE_MIN = 7, RESPONSE_MAX = 28 };
	struct canvas measure = {.ascii = false};
	struct buf response = {0};

	reply_put_before_report(s, &response, input);
	if (response.n) {
		buf_puts(out, " → ");
		canvas_shorten(&measure, out, buf_bytes(&response),
			       clamp_int(columns - (int)out->n, RESPONSE_MIN, RESPONSE_MAX), false);
	}
	buf_free(&response);
}

/* Puts the step's earlier commands in front of `line`, as many as fit. */
static void prepend_commands(const struct scene *s, struct buf *line, int columns)
{
	size_t i = reply_command_before(s, player_inputs_begun(s->p));
	/* In a list, the newest command needs its "as NAME" back. */
	int client =
	    s->call ? (int)(strlen(player_command_text(s->p)) - strlen(player_command_alone(s->p)))
		    : 0;
	struct buf longer = {0}, condensed = {0};

	if (!i || s->v->asks || s->v->clients || (s->call && !call_is_of_last_command(s, s->call)))
		return;
	while ((i = reply_command_before(s, i - 1)) > player_step_input(s->p)) {
		buf_clear(&longer);
		put_as_typed(&longer, player_input_at(s->p, i - 1).text);
		put_inline_response(s, &longer, i - 1, columns - (int)(line->n + strlen("; ")));
		buf_printf(&longer, "; %.*s%s", client, player_command_text(s->p), buf_str(line));
		client = 0;
		if (!condense(&condensed, CONDENSE_COMMAND, buf_str(&longer), columns))
			break;
		buf_clear(line);
		buf_put_bytes(line, buf_bytes(&longer));
	}
	buf_free(&longer);
	buf_free(&condensed);
}

/* Appends the faults and waits that followed the request in this step: the newest that fit. */
static void append_commands(const struct scene *s, struct buf *line, int columns)
{
	static const char omitted[] = "; ..";
	const char *request = label_of(player_shell(s->p), s->call)->text;
	struct buf longer = {0}, condensed = {0};
	size_t head = line->n;
	bool fits = true;

	for (size_t i = reply_command_before(s, player_inputs_begun(s->p));
	     fits && i > player_step_input(s->p); i = reply_command_before(s, i - 1)) {
		const char *text = player_input_at(s->p, i - 1).text;

		if (strstr(text, request))
			break;
		buf_clear(&longer);
		buf_printf(&longer, "%.*s; ", (int)head, buf_str(line));
		put_as_typed(&longer, text);
		buf_puts(&longer, buf_str(line) + head);
		fits = condense(&condensed, CONDENSE_COMMAND, buf_str(&longer),
				columns - (int)strlen(omitted));
		if (!fits) {
			buf_clear(&longer);
			buf_printf(&longer, "%.*s%s%s", (int)head, buf_str(line),
				   line->n > head ? omitted : "", buf_str(line) + head);
		}
		buf_clear(line);
		buf_put_bytes(line, buf_bytes(&longer));
	}
	buf_free(&longer);
	buf_free(&condensed);
}

static void draw_request(const struct scene *s, struct canvas *c, struct rect r)
{
	struct buf command = {0}, line = {0};
	int room = r.w - INDENT;

	put_command(s, &command);
	prepend_commands(s, &command, room);
	if (s->call && !s->v->clients && !s->call->outside && !call_is_of_last_command(s, s->call))
		append_commands(s, &command, room);
	condense(&line, CONDENSE_COMMAND, buf_str(&command), room);
	if (line.n)
		draw_bytes(c, canvas_puts(c, r.x + 1, r.y, STYLE_NORMAL, "> "), r.y, room,
			   STYLE_NORMAL, buf_bytes(&line), false);
	else
		canvas_puts(c, r.x + 1, r.y, STYLE_HINT,
			    s->v->asks	    ? "no command in this step"
			    : s->v->clients ? "no recent request (keep-alives are not shown)"
					    : "no command yet: press : and type one");
	buf_free(&command);
	buf_free(&line);
}

/* Where a response that is cut to one row begins: at an interruption or cancellation, else at a
 * watcher's first deletion, else at its start. */
static const char *telling_part(const char *text)
{
	static const char *const marks[] = {"interrupted: ", ": canceled: ", ": DELETE "};

	for (size_t i = 0; i < sizeof marks / sizeof *marks; i++) {
		const char *at = strstr(text, marks[i]);
		while (at && at > text && at[-1] != '\n')
			at--;
		if (at)
			return at;
	}
	return text;
}

/* The keys of a hint would be typed into an open command line. */
static const char *leave_line(const struct scene *s)
{
	return s->v->typing ? "ESC " : "";
}

/* Says how many lines are out of sight, and the keys that show them. */
static void draw_more(const struct scene *s, struct canvas *c, struct rect at, size_t n)
{
	const char *esc = leave_line(s);

	if (scene_is_phone(s) && !s->v->zoom)
		canvas_puts(c, at.x, at.y, STYLE_HINT, "… more (tap)");
	else if (player_output(s->p).n > reply_bytes_in_sight(s))
		canvas_printf(c, at.x, at.y, STYLE_HINT, "… much more (%s1 z)", esc);
	else
		canvas_printf(c, at.x, at.y, STYLE_HINT, "… %zu more lines: %s%s↓", n, esc,
			      s->v->focus == PANE_CLIENT ? "" : "1, then ");
}

/* Draws a response of several rows condensed to one.  If it does not fit even so, it is cut when r
 * has one row; otherwise nothing is drawn and the result is false. */
static bool draw_condensed(const struct scene *s, struct canvas *c, struct rect r, const char *text)
{
	struct buf line = {0};
	bool whole = condense(&line, CONDENSE_RESPONSE, text, r.w);

	if (whole) {
		draw_bytes(c, r.x, r.y, r.w, STYLE_NORMAL, buf_bytes(&line), false);
	} else if (r.h == 1) {
		int room = r.w - MORE_COLUMNS - (int)strlen(leave_line(s));
		condense(&line, CONDENSE_RESPONSE, telling_part(text), room);
		r.x = draw_bytes(c, r.x, r.y, room, STYLE_NORMAL, buf_bytes(&line), false) + 1;
		if (scene_is_phone(s))
			canvas_puts(c, r.x, r.y, STYLE_HINT, "more (tap)");
		else
			canvas_printf(c, r.x, r.y, STYLE_HINT, "more (%s1 z)", leave_line(s));
	}
	buf_free(&line);
	return whole || r.h == 1;
}

/* Draws the response in r; the last row counts what does not fit.  Returns the rows used. */
static int draw_reply(const struct scene *s, struct canvas *c, struct rect r, const char *text)
{
	size_t h = (size_t)max_int(r.h, 0), top = 0, y = 0;
	bool focused = s->v->focus == PANE_CLIENT;
	row_list rows = {0};

	list_rows(c, &rows, text, r.w, false);
	if (rows.n > h && !focused)
		list_rows(c, &rows, text, r.w, true);
	if (rows.n > h && focused)
		top = s->v->place[PANE_CLIENT].top < rows.n - h ? s->v->place[PANE_CLIENT].top
								: rows.n - h;
	if (h && rows.n > h && !focused && draw_condensed(s, c, r, text))
		y = h = 1;
	for (; y < h && top + y < rows.n; y++) {
		struct rect at = {r.x, r.y + (int)y, r.w, 1};

		if (y && y == h - 1 && rows.n - top > h)
			draw_more(s, c, at, rows.n - top - y);
		else
			draw_bytes(c, at.x, at.y, at.w, STYLE_NORMAL, rows.v[top + y], false);
	}
	vec_free(&rows);
	return y > 0 ? (int)y : s->call != NULL;
}

void client_put_explanation(const struct scene *s, struct buf *out)
{
	const struct shell *sh = player_shell(s->p);
	bool interrupted = sh->exit_status && bytes_is(buf_bytes(&sh->last_error), "interrupted");
	/* A rejected line is not a step, but it replaces the last error. */
	bool is_shown =
	    sh->last_error_call || bytes_find(player_output(s->p), buf_bytes(&sh->last_error));

	if (!is_error(s) && (!interrupted || s->v->asks))
		return;
	if (is_shown)
		shell_explain(sh, out);
	else if (s->call)
		explain_call(out, s->w, s->call);
	if (out->n)
		out->p[out->n = strcspn(out->p, "\n")] = 0;
}

void client_reply_line(const struct scene *s, struct buf *out)
{
	struct buf b = {0};

	reply_put(s, &b);
	buf_add(out, buf_str(&b), strcspn(buf_str(&b), "\n"));
	if (out->n)
		buf_puts(out, "  ");
	reply_put_numbers(s, out, s->call, true);
	buf_free(&b);
}

/* The client that will send the next command, as `as NAME ...` says. */
static void put_next_client(struct buf *out, const struct scene *s)
{
	struct command_line next = {0};

	command_line_peek(&next, bytes_of(player_next_command(s->p)));
	text_safe(out, next.client.n ? next.client : BYTES("kube-apiserver"), false);
	command_line_free(&next);
}

/* "w1 watches from revision 4: last seen 3, plus 1" */
static void put_watch_request(struct buf *out, const struct scene *s)
{
	const struct watch_client *k = world_watch(s->w, s->touch.watcher);
	int64_t rejected = watch_rejected_revision(s->p, k);
	long long from = rejected ? rejected : k->from;

	if (k->state == WATCH_IS_CUT || from <= 0)
		return;
	buf_printf(out, "w%u watches from revision %lld", k->number, from);
	if (k->resumed && from != k->asked_rev && !s->w->cfg.bugs &&
	    s->l.columns >= COLUMNS_STANDARD)
		buf_printf(out, ": last seen %lld, plus 1", from - 1);
}

/* Scripts play the part of Kubernetes, unless a control plane runs; typed commands do not. */
static const char *default_client(const struct scene *s)
{
	return s->kube || player_steps(s->p) == 0 ? "etcdctl" : "kube-apiserver";
}

/* "kube-apiserver asks S1" */
static void put_parties(struct buf *out, const struct scene *s)
{
	const struct call *k = s->call;

	if (s->v->asks)
		put_next_client(out, s);
	else if (s->strip.kind == STRIP_WATCH)
		put_watch_request(out, s);
	if (!k)
		return;
	bool unnamed = !k->client || strcmp(k->client, "kube-apiserver") == 0;
	if (!unnamed || s->l.columns >= COLUMNS_STANDARD) {
		text_safe(out, bytes_of(unnamed ? default_client(s) : k->client), false);
		buf_putc(out, ' ');
	}
	for (int i = 0; i < k->nasked; i++)
		buf_printf(out, "%s%s", i ? "," : "asks ", address_name(k->asked[i]));
	if (k->nasked == 1 && k->at && k->at != k->asked[0])
		buf_printf(out, ", served by S%u", k->at);
}

static void draw_client_title(const struct scene *s, struct canvas *c, struct rect r)
{
	const struct call *k = s->call && s->call->response ? s->call : NULL;
	struct buf left = {0}, right = {0};

	put_parties(&left, s);
	int room = title_room(s, c, &client_pane, buf_str(&left));
	if (is_error(s))
		title_add(&right, room, "exit %d", max_int(player_shell(s->p)->exit_status, 1));
	else if (k && k->response->header.revision &&
		 k->req->kind != REQ_DEFRAGMENT) /* etcd sends that response without a header */
		title_add(&right, room, "header.revision %lld",
			  (long long)k->response->header.revision);
	if (k && k->end_ms > k->start_ms)
		title_add(&right, room, "after %lld ms", (long long)(k->end_ms - k->start_ms));
	draw_title(s, c, &client_pane, r.x, r.w, buf_str(&left), buf_str(&right));
	if (is_error(s) && right.n)
		canvas_restyle(c,
			       (struct rect){r.x + r.w - 3 - (int)right.n, s->l.title[PANE_CLIENT],
					     (int)right.n + 2, 1},
			       STYLE_ERROR, 0);
	buf_free(&left);
	buf_free(&right);
}

/* Other requests in flight, newest first, in the rows that the response leaves. */
static void draw_pending(const struct scene *s, struct canvas *c, struct rect r)
{
	for (size_t i = s->w->calls.n; i > 0 && r.h > 0; i--) {
		const struct call *k = &s->w->calls.v[i - 1];
		if (k == s->call || !k->number || k->state != CALL_OPEN)
			continue;
		const struct label *label = label_of(player_shell(s->p), k);
		if (!label)
			continue;
		int x = canvas_printf(c, r.x, r.y, STYLE_HINT,
				      "request %llu is waiting: ", (unsigned long long)k->number);
		draw_bytes(c, x, r.y++, r.x + r.w - x, STYLE_HINT,
			   scope_shown(bytes_of(label->text)), false);
		r.h--;
	}
}

/* A get that finds nothing prints nothing. */
static void draw_silence(const struct scene *s, struct canvas *c, int y)
{
	if (s->call && s->call->req->kind == REQ_RANGE && s->call->response &&
	    !s->call->response->range.count)
		canvas_puts(c, INDENT, y, STYLE_HINT,
			    "(etcdctl prints nothing: no key was found; `why` says more)");
}

int client_response_rows(const struct scene *s, int columns)
{
	struct canvas measure = {.ascii = false};
	struct buf reply = {0};

	reply_put(s, &reply);
	int rows = text_rows(&measure, buf_str(&reply), columns - 1);
	if (rows <= 3 && (int)reply.n + rows < columns - INDENT - 1 &&
	    !strstr(buf_str(&reply), "  "))
		rows = 1; /* short, and not a table */
	buf_free(&reply);
	return rows;
}

static void draw(const struct scene *s, struct canvas *c, struct rect r, int titled)
{
	struct rect before = canvas_clip(c, r),
		    below = {r.x + INDENT, r.y + 1, r.w - INDENT - 1, r.h - 1};
	struct buf reply = {0};

	reply_put(s, &reply);
	if (s->kube && s->v->focus != PANE_CLIENT) /* kubectl's tables need the full width */
		below = (struct rect){r.x + 1, below.y, r.w - 1, below.h};
	draw_request(s, c, r);
	int used = max_int(draw_reply(s, c, below, buf_str(&reply)), 1);
	if (!reply.n)
		draw_silence(s, c, below.y);
	draw_pending(s, c, (struct rect){below.x, below.y + used, below.w, below.h - used});
	canvas_clip(c, before);
	if (titled)
		draw_client_title(s, c, r);
	buf_free(&reply);
}

/* All of it, a line under the other. */
static void print(const struct scene *s, struct canvas *c, struct rect r)
{
	struct buf reply = {0}, numbers = {0}, why = {0};
	int y = r.y;

	reply_put_whole(s, &reply);
	reply_put_numbers(s, &numbers, s->call, true);
	client_put_explanation(s, &why);
	draw_request(s, c, (struct rect){r.x, y++, r.w, 1});
	y += draw_reply(s, c, (struct rect){r.x + 3, y, r.w - 4, r.y + r.h - y}, buf_str(&reply));
	draw_bytes(c, r.x + 3, y++, r.w - 3, STYLE_NORMAL, buf_bytes(&numbers), false);
	if (why.n) {
		canvas_puts(c, r.x + 1, y, STYLE_CHANGED, "! ");
		draw_block(c, (struct rect){r.x + 3, y, r.w - 4, r.y + r.h - y}, STYLE_NORMAL, 0,
			   buf_str(&why), "");
	}
	buf_free(&reply);
	buf_free(&numbers);
	buf_free(&why);
}

static size_t lines(const struct scene *s, struct rect body)
{
	return lines_to_scroll(reply_rows(s, body.w), body.h - 2);
}

const struct pane client_pane = {
    .number = PANE_CLIENT,
    .name = "client",
    .title = "CLIENT",
    .about = "the last command, its response, and new revisions and log entries",
    .draw = draw,
    .print = print,
    .moves = MOVES_TEXT,
    .lines = lines,
    .text = reply_put_whole,
};
