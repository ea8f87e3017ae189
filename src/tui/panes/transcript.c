#include "tui/panes/transcript.h"

#include <stdlib.h>
#include <string.h>

#include "commands/etcdctl/rows.h"
#include "shell/interpreter/command_fields.h"
#include "shell/interpreter/labels.h"
#include "session/player/outputs.h"
#include "session/script/rows.h"
#include "tui/panes/condense.h"
#include "tui/panes/reply.h"

enum {
	STEP_EXCHANGES_MAX = 64,
	CALLS_SEARCHED = 255,
	PENDING_MAX = 4,
	EARLIER_BYTES = 2048, /* read of each reply that is neither the newest nor scrolled */
	NAME_COLUMNS = 32
};

/* Without a password, a manifest, or the files that were put into it (shell/paste/attach.c). */
static void put_as_typed(struct buf *out, const char *text)
{
	const char *name_end = text + strcspn(text, " "), *rest = name_end;

	while (strncmp(rest, " --block=", 9) == 0 || strncmp(rest, " --file=", 8) == 0)
		rest += 1 + strcspn(rest + 1, " \n");
	bool manifest = strchr(text, '\n') && shell_opens_block(bytes_of(text)) == BLOCK_MANIFEST;
	if (rest == name_end && !manifest) {
		struct bytes shown =
		    strchr(text, '\n') ? scope_shown(bytes_of(text)) : bytes_of(text);

		shown.n = shown.n < EARLIER_BYTES ? shown.n : EARLIER_BYTES;
		text_safe(out, shown, true);
		return;
	}
	text_safe(out, bytes_between(text, name_end), false);
	text_safe(out, (struct bytes){rest, strcspn(rest, "\n")}, false);
	if (rest == name_end)
		buf_puts(out, "  (with a manifest)");
}

/* Appends the command that s->call belongs to, or else the newest one. */
static void put_scene_command(const struct scene *s, struct buf *out)
{
	size_t newest = reply_command_before(s, player_inputs_begun(s->p));

	if (s->v->asks)
		put_as_typed(out, player_next_command(s->p));
	else if (s->call && !call_is_of_last_command(s, s->call))
		put_as_typed(out, label_of(player_shell(s->p), s->call)->text);
	else if (s->call)
		put_as_typed(out, player_command_alone(s->p));
	else if (!s->v->clients) /* with real clients it is usually a `wait` */
		put_as_typed(out, newest ? player_input_at(s->p, newest - 1).text
					 : player_command_text(s->p));
}

/* The command that made a request. */
struct origin_of_request {
	const char
	    *text; /* with its `as NAME` if it runs in the background; NULL: it is not known */
	uint32_t command; /* its number; 0: a watch runs it */
	uint64_t request;
};

static struct origin_of_request origin_of(const struct scene *s, uint64_t number,
					  const struct call *call)
{
	const struct label *label = call ? label_of(player_shell(s->p), call) : NULL;
	struct player_input typed = player_background_command(s->p, number);

	if (typed.text || !label)
		return (struct origin_of_request){typed.text, typed.command, number};
	return (struct origin_of_request){label->text, label->command, number};
}

/* The call of request rN; NULL if it is not among the latest. */
static const struct call *numbered_call(const struct world *w, uint64_t number)
{
	for (size_t k = w->calls.n; k > 0 && w->calls.n - k < CALLS_SEARCHED; k--)
		if (w->calls.v[k - 1].number == number)
			return &w->calls.v[k - 1];
	return NULL;
}

/* Attributes the reply from `begin` on to a command, unless that is the exchange's own. */
static void mark_origin(struct exchange *e, size_t begin, struct origin_of_request origin)
{
	uint32_t command = output_command(origin.command, origin.request);

	if (command != e->number)
		output_mark(&e->parts, (struct output_part){
					   .begin = begin, .end = e->reply.n, .command = command});
}

/* Appends "put /a 2: ", or "B: " for that client's lock or election, unless it is the exchange's own
 * command. */
static void put_origin(struct exchange *e, struct origin_of_request origin)
{
	const struct canvas measure = {.ascii = false};
	scoped(buf) typed = {0}, brief = {0};
	size_t begin = e->reply.n;

	if (!origin.text || origin.command >= e->number)
		return;
	struct command_facts facts = command_facts_of(bytes_of(origin.text));
	bool names_holder = facts.client[0] && (facts.row == &cmd_lock || facts.row == &cmd_elect);

	put_as_typed(&typed, names_holder ? facts.client : origin.text);
	condense_command(&brief, buf_bytes(&typed), NAME_COLUMNS);
	canvas_shorten(&measure, &e->reply, buf_bytes(&brief), NAME_COLUMNS, false);
	buf_puts(&e->reply, ": ");
	mark_origin(e, begin, origin);
}

/* Returns how much of a line to read for `most` bytes on the screen.  An event's escapes shrink there. */
static size_t line_limit(enum output_kind kind, size_t most)
{
	enum { ESCAPE_BYTES = 4 };

	return kind == OUTPUT_EVENT && most < SIZE_MAX / ESCAPE_BYTES ? most * ESCAPE_BYTES : most;
}

/* Adds the lines of the exchange's command to `own`, and those of other commands to `other`.  Lines that
 * name no command go to `unnamed`, which is one of the two. */
static void add_output(struct exchange *own, struct exchange *other, struct exchange *unnamed,
		       const struct scene *s, struct output output, size_t most)
{
	uint64_t named = 0; /* the request of the line before */

	for (struct output line;
	     own->reply.n < most && other->reply.n < most && output_next_line(&output, &line);) {
		struct output_part part = output_part_at(line, 0);
		struct origin_of_request origin = {0};

		if (part.request)
			origin = origin_of(s, part.request, numbered_call(s->w, part.request));
		line = output_slice(line, origin.text ? output_label_length(line) : 0,
				    line_limit(part.kind, most));
		if (origin.text && !line.text.n) /* an empty line needs no origin */
			continue;
		struct exchange *e = !part.command		   ? unnamed
				     : part.command == own->number ? own
								   : other;

		if (origin.text && part.request != named)
			put_origin(e, origin);
		named = part.request;
		if (part.kind == OUTPUT_VIOLATION)
			buf_puts(&e->reply, "invariant ");
		reply_put_line(&e->reply, &e->parts, line, e->number);
	}
}

static void trim_reply(struct exchange *e)
{
	while (e->reply.n && e->reply.p[e->reply.n - 1] == '\n')
		e->reply.p[--e->reply.n] = 0;
}

/* Replaces the reply by those of its lines that are not of one kind. */
static void drop_lines(struct exchange *e, enum output_kind kind)
{
	struct exchange old = *e;

	e->reply = (struct buf){0};
	e->parts = (struct output_parts){0};
	for (struct output rest = exchange_reply(&old), line; output_next_line(&rest, &line);) {
		if (output_first_kind(line) == kind)
			continue;
		output_append(&e->reply, &e->parts,
			      output_slice(exchange_reply(&old), line.offset, line.text.n + 1));
	}
	trim_reply(e);
	buf_free(&old.reply);
	vec_free(&old.parts);
}

static void add_pending(struct exchange *own, struct exchange *other, const struct scene *s)
{
	const struct world *w = s->w;
	int shown = 0;

	for (size_t k = w->calls.n; k > 0 && w->calls.n - k < CALLS_SEARCHED && shown < PENDING_MAX;
	     k--) {
		const struct call *call = &w->calls.v[k - 1];
		bool waits = call->state == CALL_OPEN && (call->number || call == s->call);

		if (!waits || !label_of(player_shell(s->p), call))
			continue;
		struct origin_of_request origin = origin_of(s, call->number, call);
		struct exchange *e = origin.command < own->number ? other : own;
		size_t begin = e->reply.n;

		put_origin(e, origin);
		reply_put_waiting(&e->reply, w, call);
		mark_origin(e, begin, origin);
		buf_putc(&e->reply, '\n');
		shown++;
	}
}

/* etcdctl prints nothing while it waits for a lock or an election. */
static void add_silent_wait(struct exchange *e, const struct scene *s,
			    const struct command_row *row)
{
	const struct shell *sh = player_shell(s->p);

	for (size_t i = sh->bg.n; i > 0 && !e->reply.n; i--) {
		const struct job *job = sh->bg.v[i - 1];

		if (job->command != sh->account.command.start.number)
			break;
		if (job->wait == WAIT_STORE)
			buf_puts(&e->reply, row == &cmd_lock ? "waiting for the lock ..."
							     : "waiting in the background ...");
	}
}

/* The running clock is one long wait, which prints the watchers' events only at its end. */
static void add_unprinted_events(struct exchange *own, struct exchange *other,
				 const struct scene *s)
{
	scoped(buf) text = {0};
	struct output_parts parts = {0};

	shell_put_unprinted_events(player_shell(s->p), &text, &parts, reply_bytes_in_sight(s));
	add_output(own, other, other, s, output_of(&text, &parts), reply_bytes_in_sight(s));
	vec_free(&parts);
}

/* The exchange of input `first`, with the output of the inputs up to `end`.  The command's own
 * lines come first, so that they do not seem to continue what others have printed meanwhile. */
static struct exchange read_exchange(const struct scene *s, size_t first, size_t end)
{
	const struct command_row *row = player_input_at(s->p, first).row;
	bool newest = end == player_inputs_begun(s->p);
	struct exchange e = {.number = player_input_at(s->p, first).command,
			     .events_apart = row->group != GROUP_WATCHERS &&
					     row->stopped_as != STOPPED_TIME && !row->stream};
	struct exchange meanwhile = {.number = e.number};
	bool can_scroll =
	    s->v->focus == PANE_CLIENT && (s->ninputs || first >= player_step_input(s->p));

	put_as_typed(&e.command, player_input_at(s->p, first).text);
	for (size_t i = first; i < end; i++)
		add_output(&e, &meanwhile, i == first ? &e : &meanwhile, s,
			   player_input_output(s->p, i),
			   newest || can_scroll ? reply_bytes_in_sight(s) : EARLIER_BYTES);
	if (newest && s->v->clock_runs)
		add_unprinted_events(&e, &meanwhile, s);
	if (newest)
		add_pending(&e, &meanwhile, s);
	output_append(&e.reply, &e.parts, exchange_reply(&meanwhile));
	buf_free(&meanwhile.reply);
	vec_free(&meanwhile.parts);
	if (newest)
		add_silent_wait(&e, s, row);
	trim_reply(&e);
	return e;
}

/* Opening an exercise runs its set-up, whose output is not kept. */
static void add_set_up(struct transcript *t, const struct exercise *x)
{
	for (size_t i = x->set_up.n; i-- > 0;) {
		struct exchange e = {0};

		text_safe(&e.command, x->commands.v[x->set_up.first + i].text, true);
		vec_push(&t->list, e);
	}
}

/* An answer to a prediction prints the commands that it runs, each after "> ". */
static void unwrap_prediction(struct exchange *e, const struct attempt *running)
{
	buf_clear(&e->command);
	for (struct output rest = exchange_reply(e), line; output_next_line(&rest, &line);) {
		if (output_first_kind(line) != OUTPUT_ECHO)
			continue;
		buf_puts(&e->command, e->command.n ? "; " : "");
		buf_put_bytes(&e->command, output_slice(line, strlen("> "), SIZE_MAX).text);
	}
	if (running && !e->command.n)
		put_as_typed(&e->command, running->command);
	drop_lines(e, OUTPUT_ECHO);
}

static void add_input(struct transcript *t, const struct scene *s, size_t input, size_t end)
{
	const struct command_row *row = player_input_at(s->p, input).row;
	const struct attempt *a = player_attempt(s->p);

	if (row == &cmd_open_exercise && a->exercise && a->exercise->set_up.n) {
		add_set_up(t, a->exercise);
		return;
	}
	struct exchange e = read_exchange(s, input, end);
	if (row == &cmd_submit && a->exercise && a->exercise->kind == EXERCISE_PREDICT)
		unwrap_prediction(&e, a->is_running && a->command ? a : NULL);
	vec_push(&t->list, e);
}

/* A quiz's question, a real client's request, or the last command of a script that is being run. */
static void add_single_exchange(struct transcript *t, const struct scene *s)
{
	struct exchange e = {0};

	put_scene_command(s, &e.command);
	reply_put(s, &e.reply, &e.parts);
	vec_push(&t->list, e);
	t->current = 1;
}

static void add_rejected_line(struct transcript *t, const char *line)
{
	struct exchange e = {0};

	put_as_typed(&e.command, line);
	buf_puts(&e.reply, "(not run)");
	vec_push(&t->list, e);
	t->current = 1;
}

/* The commands that made what the user has selected.  Returns false if none is known. */
static bool add_origins(struct transcript *t, const struct scene *s)
{
	for (size_t i = 0; i < s->ninputs; i++)
		if (player_input_at(s->p, s->inputs[i]).row)
			add_input(t, s, s->inputs[i], s->inputs[i] + 1);
	if (!t->list.n && s->selection.kind && s->selection.kind != SELECT_MEMBER)
		vec_push(&t->list, (struct exchange){0});
	t->current = t->list.n;
	return t->current > 0;
}

void transcript_read(struct transcript *t, const struct scene *s, size_t earlier)
{
	size_t end = player_inputs_begun(s->p);
	size_t step = player_continues_script(s->p) ? end : player_step_input(s->p);
	bool single =
	    s->v->rejected[0] || s->v->asks || s->v->clients || !reply_command_before(s, end);

	*t = (struct transcript){0};
	if (add_origins(t, s))
		return;
	if (s->v->rejected[0])
		add_rejected_line(t, s->v->rejected);
	else if (single)
		add_single_exchange(t, s);
	while (!s->v->clients) {
		size_t i = reply_command_before(s, end);

		if (!i)
			break;
		bool current =
		    !single && (!t->list.n || (i > step && t->current < STEP_EXCHANGES_MAX));

		if (!current && t->list.n - t->current >= earlier)
			break;
		add_input(t, s, i - 1, end);
		if (current)
			t->current = t->list.n;
		end = i - 1;
	}
	for (size_t i = 0; i < t->list.n; i++)
		command_find_fields(&t->list.v[i].command_parts, buf_bytes(&t->list.v[i].command));
}

void transcript_free(struct transcript *t)
{
	for (size_t i = 0; i < t->list.n; i++) {
		buf_free(&t->list.v[i].command);
		buf_free(&t->list.v[i].reply);
		vec_free(&t->list.v[i].command_parts);
		vec_free(&t->list.v[i].parts);
	}
	vec_free(&t->list);
}

static bool drop_events(struct exchange *e)
{
	size_t before = e->reply.n;

	drop_lines(e, OUTPUT_EVENT);
	return e->reply.n < before;
}

bool transcript_drop_events(struct transcript *t)
{
	bool dropped = false;

	for (size_t i = 0; i < t->list.n; i++)
		if (t->list.v[i].events_apart)
			dropped |= drop_events(&t->list.v[i]);
	return dropped;
}

bool transcript_failed(const struct transcript *t, const struct scene *s)
{
	struct output reply = exchange_reply(&t->list.v[0]);
	size_t at;

	if (s->v->asks || s->v->rejected[0] || s->selection.kind || !reply.text.n)
		return false;
	if (s->call && s->call->response && s->call->response->error &&
	    output_find_error(reply, &at).text.n)
		return true;
	return !s->v->clients && player_shell(s->p)->exit_status != 0 && player_output(s->p).n > 0;
}
