#include "shell/interpreter/accounting.h"

#include <inttypes.h>

#include "base/text.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/labels.h"

/* Written at start-up, constant afterwards. */
static const struct explainer *explainer;

void accounting_register(const struct explainer *registered)
{
	explainer = registered;
}

static struct bytes keep(const struct shell *s, struct bytes text)
{
	return (struct bytes){heap_dup_bytes(s->w->heap, text.p, text.n), text.n};
}

/* Returns the number of the latest command or, if that is a `step`, of the command that it continues. */
static uint32_t running_command(const struct shell *s)
{
	const struct command_account *own = &s->account.command;

	return s->commands == own->step_number ? own->start.number : s->commands;
}

/* ---- explanations ---- */

/* "`put a 1`": the start of the command's first line. */
static void put_command(struct buf *out, struct bytes text)
{
	enum { BYTES_SHOWN = 60 };
	size_t n = 0;

	while (n < text.n && text.p[n] != '\n' && (n < BYTES_SHOWN || (text.p[n] & 0xc0) == 0x80))
		n++;
	buf_putc(out, '`');
	text_safe(out, (struct bytes){text.p, n}, false);
	buf_puts(out, n < text.n ? "...`" : "`");
}

static struct explanation *begin_explanation(struct shell *s, uint64_t call)
{
	explanation_assign(&s->explanation, &(struct explanation){.ms = s->w->now_ms,
								  .call = call,
								  .command = running_command(s),
								  .cluster = s->w->cluster});
	return &s->explanation;
}

static void keep_explanation(struct shell *s)
{
	s->account.command.error.explained = keep(s, buf_bytes(&s->explanation.cause));
	s->account.command.error.is_outage = s->explanation.is_outage;
}

/* Watchers' lines are printed only at the end of a command, which may be long after the cancellation. */
static int64_t cancellation_ms(const struct shell *s, uint32_t watcher)
{
	for (const struct client_result *r = s->account.command.results; r; r = r->previous)
		if (r->kind == CLIENT_CANCELED && r->number == watcher)
			return r->ms;
	return s->explanation.ms;
}

static void explain_error(struct shell *s)
{
	struct command_error *own = &s->account.command.error;
	bool is_own = own->text.n && !own->explained.p;
	struct command_error e = is_own ? *own : shell_last_error(s);

	s->error_is_unexplained = false;
	s->explanation.is_error = true;
	s->explanation.call = e.call;
	s->explanation.event = s->w->events;
	if (!e.row) {
		s->explanation.ms = cancellation_ms(s, e.cause.watcher);
		buf_printf(&s->explanation.subject, "w%" PRIu32 " was ", e.cause.watcher);
	}
	buf_put_bytes(&s->explanation.subject, e.text);
	s->explanation.is_outage = explainer->of_error(&s->explanation.cause, s, &e);
	if (is_own)
		keep_explanation(s);
}

/* An error during the typed command matters more than what an earlier command has read. */
static bool yields_to_error(const struct shell *s, const struct call *read)
{
	return read->command != running_command(s) && s->explanation.is_error &&
	       s->explanation.command == running_command(s);
}

static void explain_read(struct shell *s)
{
	const struct call *c = world_call(s->w, s->unexplained_read);
	const struct label *label = c && !yields_to_error(s, c) ? label_of(s, c) : NULL;
	scoped(buf) cause = {0};
	int64_t lease = 0;
	const char *surprise = label ? explainer->of_read(&cause, s, c, &lease) : NULL;

	s->unexplained_read = 0;
	if (surprise) {
		struct explanation *e = begin_explanation(s, c->id);

		e->lease = lease;
		put_command(&e->subject, bytes_of(label->text));
		buf_printf(&e->subject, " %s.", surprise);
		buf_put_bytes(&e->cause, buf_bytes(&cause));
	}
}

void accounting_explain(struct shell *s)
{
	if (s->error_is_unexplained)
		explain_error(s);
	if (s->unexplained_read)
		explain_read(s);
}

/* ---- the account ---- */

/* Appends an argument such as "S2,leader|S3", with a member for each role.  Returns whether it had a role. */
static bool put_without_roles(struct buf *out, const struct world *w, struct bytes argument)
{
	bool has_role = false;

	for (size_t start = 0, end = 0; start <= argument.n; start = ++end) {
		while (end < argument.n && argument.p[end] != ',' && argument.p[end] != '|')
			end++;
		struct bytes name = {argument.p + start, end - start};
		bool is_role = bytes_is(name, "leader") || bytes_is(name, "follower");
		unsigned member = is_role ? world_member_named(w, name) : 0;

		if (member)
			buf_printf(out, "S%u", member);
		else
			buf_put_bytes(out, name);
		if (end < argument.n)
			buf_putc(out, argument.p[end]);
		has_role = has_role || member;
	}
	return has_role;
}

const char *accounting_keep_fault(const struct shell *s, const struct command_line *l)
{
	if (l->row->group != GROUP_FAULTS)
		return NULL;
	scoped(buf) text = {0};
	bool has_role = false;

	buf_puts(&text, l->row->name);
	for (size_t i = 0; i < l->nargs; i++) {
		buf_putc(&text, ' ');
		has_role |= put_without_roles(&text, s->w, l->args[i]);
	}
	return keep(s, has_role ? buf_bytes(&text) : l->command).p;
}

void accounting_begin(struct shell *s, const struct job *j, struct account_mark before,
		      const char *fault)
{
	struct command_start start = {.number = j->command,
				      .row = j->row,
				      .observes = j->observes,
				      .watcher = j->watcher,
				      .signaled = j->signaled};

	if (s->in_step && (s->held || sim_pending(s->w))) {
		s->account.command.step_number = j->command;
		s->account.command.step_event = s->w->events;
		return;
	}
	if (row_asks_api_server(j->row))
		start.program = j->client ? j->client : j->row->name;
	account_begin(&s->account, s->w, start, before);
	if (j->row->group == GROUP_FAULTS)
		active_faults_update(&s->account.faults, s->w, fault);
}

static void update_command(struct shell *s)
{
	struct command_account *own = &s->account.command;

	if (s->started_watch)
		own->start.watcher = s->started_watch;
	if (s->exit_status && !own->error.text.n && s->explanation.is_typed &&
	    s->last_error_command == own->start.number) {
		own->error = shell_last_error(s);
		own->error.text = keep(s, own->error.text);
		if (!s->error_is_unexplained)
			keep_explanation(s);
	}
}

/* A client may give up its session in the same instant in which the leader revokes the lease. */
static bool awaits_lease_end(const struct shell *s)
{
	return s->error_is_unexplained && s->last_error_cause.session_lease &&
	       (s->in_step || (s->fg && !s->held)) && sim_pending(s->w);
}

void accounting_update(struct shell *s)
{
	account_read(&s->account, s->w);
	if (running_command(s) == s->account.command.start.number)
		update_command(s);
	if (!s->settling && !awaits_lease_end(s))
		accounting_explain(s);
}

/* Makes room for the next error.  Returns false if the typed command's own error must stay. */
static bool begin_error(struct shell *s, bool is_typed, uint64_t call)
{
	const struct explanation *e = &s->explanation;
	bool has_stepped_on = account_is_continued(&s->account) && e->ms < s->w->now_ms;

	if (!is_typed && e->is_typed && e->command == running_command(s) && !has_stepped_on)
		return false;
	if (s->error_is_unexplained && s->account.command.error.text.n &&
	    !s->account.command.error.explained.p)
		accounting_explain(s); /* before a later error of the same instant replaces it */
	s->last_error_command = running_command(s);
	s->last_error_call = call;
	s->error_is_unexplained = true;
	s->unexplained_read = 0;
	begin_explanation(s, call)->is_typed = is_typed;
	return true;
}

/* If a command notes two errors in a row, only the later one counts. */
static void add_result(struct shell *s, const struct job *j, enum client_result_kind kind,
		       uint64_t call)
{
	struct command_account *own = &s->account.command;

	if (!(j->turn || j == s->fg) || !j->number || j->command == running_command(s))
		return;
	if (own->results && own->results->command == j->command && own->results->kind == kind)
		own->results = own->results->previous;
	account_add_result(&s->account, s->w,
			   (struct client_result){.kind = kind,
						  .number = j->number,
						  .command = j->command,
						  .row = j->row,
						  .client = j->client,
						  .lost_lease = j->lost_lease,
						  .call = call});
}

void accounting_note_progress(struct shell *s, const struct job *j)
{
	const struct client_result *last = s->account.command.results;

	if (j == s->fg && j->command == running_command(s))
		update_command(s); /* while exit_status is that of the held command */
	if (last && last->command == j->command &&
	    (last->kind == CLIENT_FAILED || last->kind == CLIENT_STRUCK))
		return;
	if (j->wait == WAIT_NOTHING && (j->failed || s->exit_status))
		add_result(s, j, CLIENT_FAILED, 0);
	else if (j->wait == WAIT_SIGNAL && j->row->holds)
		add_result(s, j, CLIENT_GOT_LOCK, 0);
	else if (j->wait == WAIT_NOTHING && j->lost_lease && !j->row->holds)
		add_result(s, j, CLIENT_STOPPED_RENEWING, 0);
	else if (j->wait == WAIT_NOTHING)
		add_result(s, j, CLIENT_FINISHED, 0);
}

void accounting_note_unlocked_run(struct shell *s, const struct job *j)
{
	add_result(s, j, CLIENT_RAN_UNLOCKED, 0);
}

void accounting_note_error(struct shell *s, const struct job *j, struct bytes text, uint64_t call)
{
	if (j->lost_lease) {
		struct lost_session *lost = heap_alloc(s->w->heap, sizeof *lost);

		*lost = (struct lost_session){s->account.lost_sessions, j->lost_lease};
		s->account.lost_sessions = lost;
	}
	if (j->cause.kind != CAUSE_COMPARE_FAILED && !j->after)
		add_result(s, j, CLIENT_FAILED, call);
	if (!begin_error(s, j->command == running_command(s), call))
		return;
	if (text.p != s->last_error.p) {
		buf_clear(&s->last_error);
		buf_put_bytes(&s->last_error, text);
	}
	s->explanation.client = j->client;
	s->last_error_row = j->row;
	s->last_error_cause = j->cause;
	s->last_error_cause.session_lease = j->lost_lease;
	s->last_error_cause.is_under_lock = j->after != NULL;
	put_command(&s->explanation.subject, j->text.n ? j->text : bytes_of(j->row->name));
	buf_puts(&s->explanation.subject, " failed: ");
}

void accounting_note_cancellation(struct shell *s, uint32_t watcher, enum error reason)
{
	if (!begin_error(s, watcher == s->started_watch, 0))
		return;
	buf_clear(&s->last_error);
	buf_printf(&s->last_error, "canceled: %s", error_text(reason));
	s->last_error_row = NULL;
	s->last_error_cause = (struct error_cause){.watcher = watcher};
}

struct command_error shell_last_error(const struct shell *s)
{
	return (struct command_error){.text = buf_bytes(&s->last_error),
				      .row = s->last_error_row,
				      .command = s->last_error_command,
				      .call = s->last_error_call,
				      .cause = s->last_error_cause};
}
