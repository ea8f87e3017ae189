/* Runs one command of the control socket (control.h). */
#include <poll.h>

#include "commands/simulator/rows.h"
#include "session/run/run.h"
#include "modes/serve/control/control.h"
#include "session/player/live.h"
#include "session/player/outputs.h"
#include "session/script/line_reader.h"
#include "shell/interpreter/pipes.h"
#include "shell/output/report.h"

enum { STATUS_PENDING = 75 }; /* EX_TEMPFAIL of sysexits(3) */

struct result {
	int status;
	struct buf out;	 /* the command's own output */
	struct buf late; /* what follows it, and bypasses its filters */
	struct buf err;
	bool quits;
};

/* ---- the output ---- */

static void end_line(struct buf *text)
{
	if (text->n && text->p[text->n - 1] != '\n')
		buf_putc(text, '\n');
}

static id_list real_requests(const struct serving *sv)
{
	id_list numbers = {0};

	for (size_t i = 0; i < sv->calls.n; i++)
		vec_push(&numbers, sv->calls.v[i].id);
	return numbers;
}

static bool is_among(const id_list *sorted, uint64_t id)
{
	size_t i = ids_place(sorted->v, sorted->n, sizeof *sorted->v, id);

	return i < sorted->n && sorted->v[i] == id;
}

/* The shell prints messages, and the responses to real clients' requests, among the command's output. */
static void sort_output(struct output rest, const struct command_line *l, const id_list *real,
			struct result *r)
{
	bool pipes_errors = l->cut.pipes[0].errors == ERRORS_PIPED;

	for (struct output field; output_next_field(&rest, &field);) {
		struct output_part part = output_part_at(field, 0);

		if (is_among(real, part.request))
			continue;
		if (output_is_message(part.kind) && !pipes_errors)
			buf_put_bytes(&r->err, field.text);
		else
			buf_put_bytes(part.is_late ? &r->late : &r->out, field.text);
	}
}

/* `resume` is listed with the watchers, but also ends a member's pause. */
static bool changes_faults(const struct command_line *l)
{
	return l->row->group == GROUP_FAULTS || l->row == &cmd_resume;
}

/* Faults print nothing themselves, but after `kill leader` a test needs to know who that was.  Of the
 * effects of `wait`, it must know the expiries: real clients cannot renew a lease in skipped time. */
static bool is_effect(const struct activity_line *line, const struct command_line *l)
{
	return line->kind == ACTIVITY_EXPIRY ||
	       (line->kind == ACTIVITY_NOTABLE && changes_faults(l));
}

static void put_effects(const struct activity *a, uint64_t since, const struct command_line *l,
			struct result *r)
{
	scoped(buf) effects = {0};

	for (uint64_t i = since; i < a->total; i++)
		if (is_effect(&a->ring[i % ACTIVITY_KEPT], l) && a->total - i <= ACTIVITY_KEPT)
			buf_printf(&effects, "%s\n", a->ring[i % ACTIVITY_KEPT].text.p);
	if (effects.n && l->cut.npipes) {
		buf_clear(&r->out); /* the filters' result for no input */
		pipes_filter_all(&effects, NULL, 0, &l->cut);
	}
	buf_put_bytes(l->cut.npipes ? &r->out : &r->late, buf_bytes(&effects));
}

static void report_pending(struct result *r)
{
	r->status = STATUS_PENDING;
	buf_puts(&r->err, "stepping is on, so the request has not completed; "
			  "`step` advances it and `continue` resumes the cluster");
}

/* ---- the run ---- */

struct hangup_watch {
	int socket;
	volatile sig_atomic_t *interrupt;
};

/* The end of the socket's input proves nothing: ctl always closes its writing side. */
static void interrupt_on_hangup(void *arg, bool)
{
	const struct hangup_watch *watch = arg;
	struct pollfd caller = {.fd = watch->socket, .events = POLLOUT};

	if (poll(&caller, 1, 0) > 0 && caller.revents & POLLHUP)
		*watch->interrupt = true;
}

/* The end of ctl, or of serve's COMMAND, interrupts it.  A screen has its own Ctrl-C. */
static enum session_result run_interruptibly(struct serving *sv, int caller,
					     const struct command_line *l, struct buf *out,
					     struct buf *err)
{
	struct player *p = sv->feed.player;
	struct hangup_watch watch = {caller, child_interrupt()};

	if (sv->has_screen)
		return person_types(sv, l, out, err);
	player_interrupt_on(p, watch.interrupt);
	player_on_the_way(p, interrupt_on_hangup, &watch);
	enum session_result result = person_types(sv, l, out, err);

	player_on_the_way(p, NULL, NULL);
	player_interrupt_on(p, NULL);
	return result;
}

/* Sets the status, and collects the output. */
static void run_command(struct serving *sv, int caller, const struct command_line *l,
			struct result *r)
{
	struct player *p = sv->feed.player;
	id_list real = real_requests(sv);
	scoped(buf) printed = {0};

	output_cut(player_line_parts(p), 0);
	enum session_result result = run_interruptibly(sv, caller, l, &printed, &r->err);

	if (result == SESSION_SCREEN) {
		buf_clear(&r->err); /* the session's warning says the same */
		buf_printf(&r->err, "%s works only when typed on the screen", l->row->name);
	}
	r->quits = result == SESSION_QUIT;
	bool is_rejected = (r->err.n && result != SESSION_OK) || player_line_is_usage_error(p);
	r->status = is_rejected ? PROGRAM_USAGE : player_line_status(p);
	end_line(&r->err);
	sort_output(session_output(sv->session, &printed), l, &real, r);
	vec_free(&real);
}

/* Adds what serve knows of the command's effects. */
static void run_and_report(struct serving *sv, int caller, const struct command_line *l,
			   struct result *r)
{
	uint64_t lines = sv->activity.total, next_call = serving_world(sv)->next_call;
	bool ran = serving_runs(sv);

	run_command(sv, caller, l, r);
	if (!serving_runs(sv) && (ran || l->row == &cmd_why))
		buf_puts(&r->err, PAUSED_NOTICE);
	if (r->status)
		return;
	if (changes_faults(l) || (l->row == &cmd_wait && sv->options.has_manual_clock))
		put_effects(&sv->activity, lines, l, r);
	else if (serving_world(sv)->cfg.stepping && l->row->group != GROUP_TIME &&
		 serving_world(sv)->next_call > next_call)
		report_pending(r);
}

/* Returns the grep that ends the line, before any >/dev/null.  Returns NULL if there is none, or if its input
 * may continue after ctl has returned. */
static const struct pipe *final_grep(const struct command_line *l)
{
	size_t n = l->cut.npipes;

	if (n && l->cut.pipes[n - 1].kind == PIPE_HEAD &&
	    !l->cut.pipes[n - 1].count) /* >/dev/null */
		n--;
	if (!n || l->cut.pipes[n - 1].kind != PIPE_GREP || l->cut.background || l->row->stream)
		return NULL;
	return &l->cut.pipes[n - 1];
}

/* As in a shell, the status is 1 if the grep selects no line.  Only its output tells, so that is discarded here. */
static void run_with_grep(struct serving *sv, int caller, const struct command_line *l,
			  struct result *r)
{
	const struct pipe *grep = final_grep(l);
	struct command_line up_to_grep = *l;

	up_to_grep.cut.npipes = (size_t)(grep + 1 - l->cut.pipes);
	run_and_report(sv, caller, &up_to_grep, r);
	if (!r->status && bytes_is(buf_bytes(&r->out), grep->grep.count ? "0\n" : ""))
		r->status = PROGRAM_FAILED;
	if (up_to_grep.cut.npipes < l->cut.npipes)
		buf_clear(&r->out);
}

/* A person may be looking at the past, which a test's command must not change. */
static void run_line(struct serving *sv, int caller, const struct line_reader *reader,
		     struct result *r)
{
	const struct command_line *l = &reader->command;
	struct player *p = sv->feed.player;

	if (!player_is_at_end(p))
		player_seek(p, player_end(p));
	if (!line_reader_check_host(reader, player_shell(p), &r->err))
		return;
	if (final_grep(l))
		run_with_grep(sv, caller, l, r);
	else
		run_and_report(sv, caller, l, r);
	if (script_status_is_ignored(reader))
		r->status = 0;
}

/* The text means what it does at the prompt and in a replay, but a result has only one status. */
static void run_text(struct serving *sv, int caller, struct bytes text, struct result *r)
{
	scoped(line_reader) reader = {.is_typed = true};
	bool is_valid = line_reader_read(&reader, text, BYTES(""), false, &r->err);

	if (is_valid && reader.count > 1)
		buf_puts(&r->err, "expected one command, but found several: run ctl once for each, "
				  "or quote a value that has ; && or ||");
	else if (!is_valid || !line_reader_next(&reader, true) || !reader.command.row)
		buf_puts(&r->err, r->err.n ? "" : "expected a command, such as: kill leader");
	else if (reader.has_quit && sv->options.command)
		buf_puts(&r->err, "this cluster runs until the command after `serve --` ends: exit "
				  "from that command instead");
	else if (reader.has_quit && reader.command.nargs)
		buf_puts(&r->err, "quit takes no status in ctl");
	else if (reader.command.row->rewinds)
		buf_puts(&r->err,
			 "ctl cannot go back or jump, because its commands apply to the present: "
			 "step through the recording with `etcdscope demo FILE`");
	else
		run_line(sv, caller, &reader, r);
}

static void convert_to_json(const struct serving *sv, struct result *r)
{
	struct buf json = {0};

	buf_putc(&json, '{');
	report_int(&json, "status", r->status);
	report_bytes(&json, "output", buf_bytes(&r->out));
	report_bytes(&json, "error", buf_bytes(&r->err));
	status_report_cluster(sv, &json);
	buf_puts(&json, "}\n");
	buf_free(&r->out);
	buf_clear(&r->err);
	r->out = json;
}

bool control_execute(struct serving *sv, int caller, struct bytes request, struct buf *response)
{
	const char *newline = bytes_find(request, BYTES("\n"));
	struct result r = {.status = PROGRAM_USAGE};

	if (request.n > CONTROL_REQUEST_MAX || !newline)
		buf_printf(
		    &r.err,
		    "invalid request: expected a command of at most %d MiB from `etcdscope ctl`",
		    CONTROL_REQUEST_MAX / MIB);
	else
		run_text(sv, caller, bytes_between(newline + 1, request.p + request.n), &r);
	end_line(&r.err);
	buf_put_bytes(&r.out, buf_bytes(&r.late));
	if (bytes_starts(request, BYTES("json\n")))
		convert_to_json(sv, &r);
	buf_printf(response, "%d %zu\n", r.status, r.out.n);
	buf_put_bytes(response, buf_bytes(&r.out));
	buf_put_bytes(response, buf_bytes(&r.err));
	buf_free(&r.out);
	buf_free(&r.late);
	buf_free(&r.err);
	return r.quits;
}
