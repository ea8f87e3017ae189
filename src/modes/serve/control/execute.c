/* Runs one command of the control socket (control.h). */
#include "commands/simulator/rows.h"
#include "session/run/run.h"
#include "modes/serve/control/control.h"
#include "session/player/live.h"
#include "session/script/line_reader.h"
#include "shell/interpreter/pipes.h"
#include "shell/output/report.h"

enum { STATUS_PENDING = 75 }; /* EX_TEMPFAIL of sysexits(3) */

struct result {
	int status;
	struct buf out, err;
	bool quits;
};

/* The shell prints messages among its output; etcdctl sends them to standard error. */
static void move_messages(const struct serving *sv, struct result *r)
{
	struct buf result = {0};

	for (struct output rest = session_output(sv->session, &r->out), field;
	     output_next_field(&rest, &field);)
		buf_put_bytes(output_is_message(output_first_kind(field)) ? &r->err : &result,
			      field.text);
	buf_free(&r->out);
	r->out = result;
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
			struct buf *out)
{
	scoped(buf) effects = {0};

	for (uint64_t i = since; i < a->total; i++)
		if (is_effect(&a->ring[i % ACTIVITY_KEPT], l) && a->total - i <= ACTIVITY_KEPT)
			buf_printf(&effects, "%s\n", a->ring[i % ACTIVITY_KEPT].text.p);
	if (effects.n && l->cut.npipes) {
		buf_clear(out); /* the filters' result for no input */
		pipes_filter_all(&effects, NULL, 0, &l->cut);
	}
	buf_put_bytes(out, buf_bytes(&effects));
}

static void report_pending(struct result *r)
{
	r->status = STATUS_PENDING;
	buf_puts(&r->err, "stepping is on, so the request has not completed; "
			  "`step` advances it and `continue` resumes the cluster");
}

/* The end of serve's COMMAND interrupts it. */
static enum session_result run_command(struct serving *sv, const struct command_line *l,
				       struct result *r)
{
	if (!sv->options.command)
		return person_types(sv, l, &r->out, &r->err);
	player_interrupt_on(sv->feed.player, child_interrupt());
	enum session_result result = person_types(sv, l, &r->out, &r->err);

	player_interrupt_on(sv->feed.player, NULL);
	return result;
}

/* A person may be looking at the past, which a test's command must not change. */
static void run_line(struct serving *sv, const struct line_reader *reader, struct result *r)
{
	const struct command_line *l = &reader->command;
	struct player *p = sv->feed.player;
	uint64_t lines = sv->activity.total;

	if (!player_is_at_end(p))
		player_seek(p, player_end(p));
	if (!line_reader_check_host(reader, player_shell(p), &r->err))
		return;
	uint64_t next_call = serving_world(sv)->next_call;
	enum session_result result = run_command(sv, l, r);
	if (result == SESSION_SCREEN) {
		buf_clear(&r->err); /* the session's warning says the same */
		buf_printf(&r->err, "%s works only when typed on the screen", l->row->name);
	}
	r->quits = result == SESSION_QUIT;
	bool is_rejected = (r->err.n && result != SESSION_OK) || player_line_is_usage_error(p);
	r->status = is_rejected ? PROGRAM_USAGE : player_line_status(p);
	if ((r->status || l->cut.npipes) && l->cut.pipes->errors != ERRORS_PIPED)
		move_messages(sv, r);
	if (r->status)
		return;
	if (changes_faults(l) || (l->row == &cmd_wait && sv->options.has_manual_clock))
		put_effects(&sv->activity, lines, l, &r->out);
	else if (serving_world(sv)->cfg.stepping && l->row->group != GROUP_TIME &&
		 serving_world(sv)->next_call > next_call)
		report_pending(r);
}

/* The text means what it does at the prompt and in a replay, but a result has only one status. */
static void run_text(struct serving *sv, struct bytes text, struct result *r)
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
	else
		run_line(sv, &reader, r);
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

bool control_execute(struct serving *sv, struct bytes request, struct buf *response)
{
	const char *newline = bytes_find(request, BYTES("\n"));
	struct result r = {.status = PROGRAM_USAGE};

	if (request.n > CONTROL_REQUEST_MAX || !newline)
		buf_printf(
		    &r.err,
		    "invalid request: expected a command of at most %d MiB from `etcdscope ctl`",
		    CONTROL_REQUEST_MAX / MIB);
	else
		run_text(sv, bytes_between(newline + 1, request.p + request.n), &r);
	if (r.err.n && r.err.p[r.err.n - 1] != '\n')
		buf_putc(&r.err, '\n');
	if (bytes_starts(request, BYTES("json\n")))
		convert_to_json(sv, &r);
	buf_printf(response, "%d %zu\n", r.status, r.out.n);
	buf_put_bytes(response, buf_bytes(&r.out));
	buf_put_bytes(response, buf_bytes(&r.err));
	buf_free(&r.out);
	buf_free(&r.err);
	return r.quits;
}
