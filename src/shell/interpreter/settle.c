/* Driving a command: event by event until what it waits for has happened, and at its end the
 * instant run to rest.
 *
 *   fg waits -> event, poll, event, poll ... -> fg done -> settling -> notes flushed
 *
 * With `stepping on` the command is held after each event until `step` drives it on.
 */
#include "shell/interpreter/settle.h"

#include <inttypes.h>
#include <stdlib.h>

#include "base/text.h"
#include "shell/interpreter/accounting.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/pipes.h"
#include "shell/interpreter/results.h"
#include "shell/interpreter/rules.h"
#include "shell/interpreter/scratch.h"
#include "shell/interpreter/streams.h"
#include "shell/interpreter/timed_fault.h"
#include "sim/cluster/client/obstacle.h"
#include "sim/cluster/trace/observe.h"

enum { STATUS_SIGINT = 130 };

void shell_filter(struct shell *s, struct job *j, struct buf *out, struct output_parts *parts)
{
	if (j->filter_watcher)
		watch_filter(s, j->filter_watcher, out, parts, 0);
	else
		pipes_filter(out, parts, 0, j->pipes, j->npipes, j->wait == WAIT_NOTHING);
}

/* An ended job's memory is the next one's. */
void shell_recycle(struct shell *s, struct job *j)
{
	command_close_lease_stream(s, &j->lease_stream);
	command_close_lease_stream(s, &j->inner_lease_stream);
	command_unwatch(s, j);
	if (j->connection)
		sim_disconnect(s->w, j->connection);
	job_clear(j);
	free(s->scratch->spare);
	s->scratch->spare = j;
}

/* Waiting. */

static bool answers_are_in(const struct shell *s, struct job *j)
{
	static const struct response lost = {.error = ERR_CANCELED};
	bool all = true;

	for (size_t i = 0; i < j->ncalls; i++) {
		if (j->results[i])
			continue;
		const struct call *c = world_call(s->w, j->calls[i]);
		if (c && c->state != CALL_DONE) {
			all = false;
			continue;
		}
		j->results[i] = c ? c->response : &lost;
		j->took_ms[i] = c ? c->end_ms - c->start_ms : 0;
	}
	return all;
}

/* Has the watcher been created, and an informer's list come? Or has it been refused? */
static bool watcher_is_there(const struct shell *s, const struct job *j)
{
	const struct watch_client *c = world_watch(s->w, j->watcher);
	bool created = false, listed = !c || !c->informer;

	for (size_t i = 0; i < s->w->notes.n; i++) {
		const struct watch_note *n = &s->w->notes.v[i];
		if (n->watcher != j->watcher)
			continue;
		if (n->kind == NOTE_CANCELED)
			return true;
		created |= n->kind == NOTE_CREATED;
		listed |= n->kind == NOTE_LISTED;
	}
	return created && listed;
}

static bool job_ready(const struct shell *s, struct job *j)
{
	switch (j->wait) {
	case WAIT_NOTHING:
	case WAIT_TO_BEGIN:
	case WAIT_TO_STRIKE:
		return false;
	case WAIT_CALLS:
		return answers_are_in(s, j);
	case WAIT_TIME:
		return s->w->now_ms >= j->until_ms && !sim_pending(s->w);
	case WAIT_LEADER:
		return sim_leader_has_quorum(s->w);
	case WAIT_QUIET:
		return sim_quiet(s->w);
	case WAIT_WATCHER:
		return watcher_is_there(s, j);
	case WAIT_STORE:
		return j->changed(s, j);
	case WAIT_SIGNAL:
		return j->expired;
	}
	return false;
}

bool shell_job_over(struct shell *s, struct job *j)
{
	while (j->wait == WAIT_NOTHING && j->after) {
		void (*after)(struct shell *, struct job *) = j->after;

		j->after = NULL;
		after(s, j);
	}
	return j->wait == WAIT_NOTHING;
}

/* Runs the command from its text, which was read before: nothing is wrong with it. */
static void begin_again(struct shell *s, struct job *j)
{
	struct command_line l = {0};
	struct parsed p = {.etcd_version = s->w->cfg.etcd_version};
	struct buf err = {0};

	check_that(command_line_read(&l, j->text, &err));
	p.block = l.block;
	check_that(parse_flags(&p, l.row, l.args, l.nargs, &err));
	command_end(j);
	l.row->run(s, j, &p);
	parsed_free(&p);
	command_line_free(&l);
	buf_free(&err);
}

static void resume(struct shell *s, struct job *j)
{
	results_before_resume(s, j);
	j->resume(s, j);
	if (j->wait == WAIT_TO_BEGIN)
		begin_again(s, j);
	/* A lock or a campaign prints only once, and so outlives head. */
	if (j->npipes && j->row->stream && !j->filter_watcher && !j->interrupted && !j->after &&
	    j->wait != WAIT_CALLS &&
	    pipes_are_broken_by(j->pipes, j->npipes, buf_bytes(command_out(s))))
		command_end(j);
}

/* Appends "NAME: " for a client that `as` has named, else "rN: " if the job has a number. */
static void put_output_label(struct buf *out, const struct job *j)
{
	if (j->is_named) {
		text_safe(out, bytes_of(j->client), false);
		buf_puts(out, ": ");
	} else if (j->number) {
		buf_putc(out, 'r');
		buf_put_i64(out, (int64_t)j->number);
		buf_puts(out, ": ");
	}
}

/* Resumes a job that is not the current command.  Its output follows that command's, with a label on
 * each line. */
static void resume_late(struct shell *s, struct job *j)
{
	struct buf *reply = &s->scratch->reply;
	struct output_parts *parts = &s->scratch->reply_parts;
	int status = s->exit_status; /* the command's under way, not this one's */

	buf_clear(reply);
	parts->n = 0;
	s->exit_status = STATUS_OK;
	s->scratch->to_reply = true;
	resume(s, j);
	shell_job_over(s, j);
	accounting_note_progress(s, j);
	s->scratch->to_reply = false;
	results_add(s, j, buf_bytes(reply));
	shell_filter(s, j, reply, parts);
	s->exit_status = status;
	for (struct output left = output_of(reply, parts), line; output_next_line(&left, &line);) {
		struct output_marker marker = {&s->late_parts,
					       {.begin = s->late.n,
						.request = j->number,
						.command = output_command(j->command, j->number),
						.kind = output_first_kind(line),
						.is_late = true}};

		put_output_label(&s->late, j);
		marker.next.label_length = (uint32_t)(s->late.n - marker.next.begin);
		output_put_line(&s->late, &marker, line, false);
	}
}

/* The job is to be looked at again when one of its calls ends.  False: one has ended already. */
static bool sleep_on_calls(struct shell *s, const struct job *j)
{
	bool open = false;

	for (size_t i = 0; i < j->ncalls; i++) {
		if (j->results[i])
			continue;
		const struct call *c = world_call(s->w, j->calls[i]);
		if (!c || c->state == CALL_DONE)
			return false;
		idmap_set(&s->sleepers.on_call, c->id, j->turn);
		open = true;
	}
	return open;
}

/* A job that waits for something else stays awake: the shell asks it after every event. */
static void put_to_sleep(struct shell *s, struct job *j)
{
	struct sleepers *z = &s->sleepers;

	if (j->wait == WAIT_CALLS && sleep_on_calls(s, j))
		return;
	if (j->wait == WAIT_TIME)
		agenda_set(&z->on_time, j->turn, j->until_ms);
	else if (job_is_timed_fault(j))
		agenda_set(&z->timed_faults, j->turn, j->until_ms);
	else if (j->wait == WAIT_STORE && j->relay && !job_ready(s, j))
		idmap_set(&z->on_relay, j->relay, j->turn);
	else if (j->wait != WAIT_SIGNAL || j->expired)
		sleepers_wake(z, j->turn);
}

/* After something has been done to a job in the background: it ends, or waits on. */
static void put_back(struct shell *s, struct job *j)
{
	sleepers_forget(&s->sleepers, j->turn);
	if (j->wait != WAIT_NOTHING) {
		put_to_sleep(s, j);
		return;
	}
	queue_remove(&s->bg, shell_job_place(s, j->turn));
	shell_recycle(s, j);
}

void shell_poll_background(struct shell *s)
{
	for (uint64_t turn = 0; s->bg.n && (turn = sleepers_next(&s->sleepers, s->w, turn));) {
		const struct job *woken = shell_job(s, turn);
		if (!woken || world_paused_client(s->w, woken->command)) {
			sleepers_forget(&s->sleepers, turn);
			continue;
		}
		struct job *j = shell_edit_job(s, woken);
		if (job_ready(s, j)) {
			resume_late(s, j);
			if (j->was_paused) /* a lock's keep-alive may have ended its session */
				turn = 0;
			j->was_paused = false;
		}
		put_back(s, j);
	}
}

/* Timed faults. */

static bool fault_is_due(const struct shell *s)
{
	return s->sleepers.timed_faults.heap.n && timed_fault_next_ms(s) <= s->w->now_ms;
}

static bool instant_continues(const struct shell *s)
{
	return sim_pending(s->w) || fault_is_due(s);
}

/* The job leaves the background first, so that its command cannot name it. */
static void strike(struct shell *s)
{
	struct job *j = shell_edit_job(s, timed_fault_next(s));
	bool is_usage_error = s->is_usage_error; /* of the command under way */

	sleepers_forget(&s->sleepers, j->turn);
	queue_remove(&s->bg, shell_job_place(s, j->turn));
	j->resume = timed_fault_strike;
	resume_late(s, j);
	s->is_usage_error = is_usage_error;
	shell_recycle(s, j);
}

/* Runs a timed fault if one is due and no event is.  Returns whether it did.  It precedes rules_step, because
 * a step that finds no event ends the instant's ticks, which a `wait` before the fault would not have done. */
static inline bool strike_if_due(struct shell *s)
{
	if (!fault_is_due(s) || sim_pending(s->w))
		return false;
	strike(s);
	return true;
}

/* Ends. */

void shell_settle_or_flush(struct shell *s, bool settle)
{
	s->settling = settle && instant_continues(s);
	if (!s->settling)
		shell_flush_notes(s);
}

/* over: it has ended; else what is left of it goes on in the background. */
static void end_foreground(struct shell *s, bool over)
{
	struct job *j = s->fg;

	s->fg = NULL;
	results_add(s, j, buf_bytes(&s->out));
	shell_filter(s, j, &s->out, &s->parts);
	if (over)
		shell_recycle(s, j);
	else
		shell_add_background(s, j);
	shell_settle_or_flush(s, !s->w->cfg.stepping);
}

void shell_release_held(struct shell *s)
{
	if (!s->fg || !s->held)
		return;
	s->held = false;
	if (s->fg->wait == WAIT_CALLS || s->fg->wait == WAIT_WATCHER || s->fg->row->is_program ||
	    s->fg->delay_ms)
		shell_add_background(s, s->fg);
	else
		shell_recycle(s, s->fg);
	s->fg = NULL;
}

static void cancel_waiting(struct shell *s, struct job *j)
{
	if (j->wait == WAIT_CALLS)
		for (size_t i = 0; i < j->ncalls; i++)
			if (!j->results[i])
				sim_call_cancel(s->w, j->calls[i]);
	if (j->wait == WAIT_WATCHER)
		sim_unwatch(s->w, j->watcher);
	command_end(j);
}

/* Ctrl-C.  False: the job still has something to do before it ends, in the background. */
static bool cancel_job(struct shell *s, struct job *j)
{
	void (*last)(struct shell *, struct job *) = j->interrupted;

	cancel_waiting(s, j);
	j->interrupted = j->after = NULL;
	j->ncalls = 0;
	if (last)
		last(s, j);
	return j->wait == WAIT_NOTHING;
}

void shell_add_background(struct shell *s, struct job *j)
{
	j->turn = ++s->turns;
	queue_push(&s->bg, j);
	put_to_sleep(s, j);
}

void shell_signal_job(struct shell *s, const struct job *target)
{
	if (target != s->fg) {
		struct job *j = shell_edit_job(s, target);

		cancel_job(s, j);
		put_back(s, j);
		return;
	}
	if (cancel_job(s, s->fg))
		shell_recycle(s, s->fg);
	else
		shell_add_background(s, s->fg);
	s->fg = NULL;
	s->held = false;
}

static void observe_kill(struct world *w, const struct job *j)
{
	scoped(buf) name = {0};

	if (j->client)
		buf_puts(&name, j->client);
	else
		buf_printf(&name, "r%" PRIu64, j->number);
	observe_fault(w, 0, 0,
		      (struct trace_fault){.kind = FAULT_CLIENT_KILL,
					   .command = j->command,
					   .text = heap_dup_bytes(w->heap, name.p, name.n)});
}

void shell_kill_job(struct shell *s, const struct job *target, bool silently)
{
	struct job *j = target == s->fg ? s->fg : shell_edit_job(s, target);

	observe_kill(s->w, j);
	j->interrupted = NULL;
	if (silently)
		j->connection = 0;
	shell_signal_job(s, j);
}

/* Requests take no time, so clients or members that answer each other for ever would hold the clock
 * still.  The bound leaves room for what the requests so far may have piled up. */
enum { LONG_INSTANT = 10000, ENDLESS_INSTANT = 5000000, EVENTS_A_REQUEST = 16 };

static uint64_t instant_bound(const struct world *w)
{
	return ENDLESS_INSTANT + w->next_call * (EVENTS_A_REQUEST + w->watches.n);
}

void shell_count_anew(struct shell *s)
{
	s->instant_events = 0;
	s->instant_bound = instant_bound(s->w);
}

bool shell_instant_is_long(const struct shell *s)
{
	return s->instant_events > LONG_INSTANT;
}

void shell_interrupt(struct shell *s)
{
	s->in_step = false;
	if (s->fg && !s->held) {
		s->exit_status = STATUS_SIGINT;
		end_foreground(s, cancel_job(s, s->fg));
	}
	if (s->settling && shell_instant_is_long(s)) { /* the rest stays pending */
		s->exit_status = STATUS_SIGINT;
		shell_settle_or_flush(s, false);
	}
	accounting_update(s);
}

static void end_endless_instant(struct shell *s)
{
	size_t from = s->out.n;

	buf_printf(&s->out, "interrupted: %" PRIu64 " events and no time has passed; next: ",
		   s->instant_bound);
	sim_describe_next(s->w, &s->out);
	buf_puts(&s->out, "; `step` shows what causes them, and `kill` or `unwatch` stops it\n");
	command_mark(s, from, OUTPUT_NOTICE);
	shell_interrupt(s);
}

/* Driving. */

/* When the clock must stop: at what the jobs wait for, or a limit. */
static int64_t next_stop(const struct shell *s, int64_t limit)
{
	int64_t ms = sim_next_ms(s->w);

	if (limit < ms)
		ms = limit;
	if (s->fg && s->fg->wait == WAIT_TIME && s->fg->until_ms < ms)
		ms = s->fg->until_ms;
	if (timed_fault_next_ms(s) < ms)
		ms = timed_fault_next_ms(s);
	if (agenda_first(&s->sleepers.on_time).at < ms)
		ms = agenda_first(&s->sleepers.on_time).at;
	return ms < s->w->now_ms || s->sleepers.due.n ? s->w->now_ms : ms;
}

/* One event; the clock moves first if nothing is left at this instant. */
static void run_event(struct shell *s, int64_t limit)
{
	if (strike_if_due(s) || rules_step(s))
		return;
	int64_t before = s->w->now_ms;
	sim_advance(s->w, next_stop(s, limit));
	if (s->w->now_ms > before)
		shell_count_anew(s);
	rules_step(s);
}

static int64_t patience_limit(const struct shell *s)
{
	if (s->fg->wait == WAIT_TIME && s->fg->ncalls == 0)
		return INT64_MAX;
	return s->fg->start_ms + (int64_t)s->w->cfg.patience_s * 1000;
}

static void put_interruption(struct shell *s)
{
	const struct job *j = s->fg;
	unsigned seconds = s->w->cfg.patience_s;

	buf_puts(&s->out, "interrupted: ");
	if (j->wait == WAIT_SIGNAL && j->row->holds)
		buf_printf(
		    &s->out,
		    "%s was acquired, and is released after %u s; end the line with & to keep it\n",
		    j->row->holds, seconds);
	else if (j->row->stream || j->row->is_program)
		buf_printf(&s->out,
			   "%s was still running after %u s; end the line with & to keep it "
			   "running in the background\n",
			   j->row->name, seconds);
	else if (command_mode() == IN_CONNECT)
		buf_printf(&s->out, "%s was still waiting after %u s\n", j->row->name, seconds);
	else
		buf_printf(&s->out,
			   "%s was still waiting after %u s; `set patience N` raises this limit\n",
			   j->row->name, seconds);
}

static void lose_patience(struct shell *s)
{
	size_t from = s->out.n;

	put_interruption(s);
	command_mark(s, from, OUTPUT_NOTICE);
	s->fg->cause.kind = CAUSE_INTERRUPTED;
	if (s->fg->wait == WAIT_WATCHER)
		s->fg->cause.obstacle = watch_obstacle(s->w, world_watch(s->w, s->fg->watcher));
	accounting_note_error(s, s->fg, BYTES("interrupted"),
			      s->fg->ncalls ? s->fg->calls[s->fg->ncalls - 1] : 0);
	s->exit_status = STATUS_SIGINT;
	end_foreground(s, cancel_job(s, s->fg));
}

static void drive(struct shell *s)
{
	int64_t limit = patience_limit(s);

	run_event(s, limit);
	if (job_ready(s, s->fg)) {
		s->instant_bound =
		    s->instant_events + instant_bound(s->w); /* a command of many requests */
		resume(s, s->fg);
	}
	shell_poll_background(s);
	if (shell_job_over(s, s->fg)) {
		end_foreground(s, true);
	} else if (s->w->cfg.stepping) {
		s->held = true;
		shell_filter(s, s->fg, &s->out, &s->parts);
		shell_flush_notes(s);
	} else if (s->w->now_ms >= limit && !sim_pending(s->w)) {
		lose_patience(s);
	}
}

static void settle(struct shell *s)
{
	bool more = !strike_if_due(s) && rules_step(s);

	shell_poll_background(s);
	if (more || instant_continues(s))
		return;
	s->settling = false;
	shell_flush_notes(s);
}

void shell_begin_step(struct shell *s, struct step_goal goal)
{
	goal.limit_ms = s->w->now_ms + (int64_t)s->w->cfg.patience_s * 1000;
	if (s->fg && s->fg->wait == WAIT_TIME && s->fg->until_ms > goal.limit_ms)
		goal.limit_ms = s->fg->until_ms;
	s->goal = goal;
	s->in_step = true;
}

/* Runs one event and says whether a record of the wanted kind was made.  If the trace of the world
 * does not keep such records, one of our own listens for the time of the event and hands on what
 * the other one keeps. */
static bool run_watched_event(struct shell *s)
{
	enum trace_kind kind = s->goal.until;
	enum trace_level need = kind > TRACE_LOG ? TRACE_ALL : TRACE_STORY;
	bool kept = s->trace && s->trace->level >= need;
	struct trace *t = kept ? s->trace : trace_new(need);
	uint64_t from = t->end, ntrace = s->w->ntrace;
	bool seen = false;

	if (!kept)
		t->heap = s->w->heap;
	s->w->trace = t;
	run_event(s, s->goal.limit_ms);
	s->w->trace = s->trace;
	for (uint64_t i = from < t->first ? t->first : from; i < t->end; i++) {
		const struct trace_record *r = trace_get(t, i);
		/* Records of a finer level (an idle heartbeat at level all) do not count: `step`
		 * must stop at the same event, whatever level the trace has. */
		seen |= r->kind == kind && r->level <= need;
		if (!kept && s->trace && r->level <= s->trace->level) {
			s->trace->now_ms = r->ms;
			s->trace->event = r->event;
			trace_add(s->trace, r);
		}
	}
	if (!kept) {
		trace_free(t);
		s->w->ntrace = s->trace ? s->trace->end : ntrace;
	}
	return seen;
}

static bool step_reached(const struct shell *s, bool seen)
{
	bool open = s->fg && s->held;

	switch (s->goal.kind) {
	case STEP_EVENT:
		return s->goal.events == 0;
	case STEP_REQUEST:
		return !open;
	case STEP_COMMAND:
		return !open && !instant_continues(s);
	case STEP_UNTIL:
		return seen;
	}
	return true;
}

/* One event on behalf of the open command, if there is one. */
static void step_once(struct shell *s)
{
	bool seen = false;

	if (s->goal.kind == STEP_UNTIL)
		seen = run_watched_event(s);
	else
		run_event(s, INT64_MAX);
	s->goal.events -= s->goal.events > 0;
	if (s->fg && s->held) {
		if (job_ready(s, s->fg))
			resume_late(s, s->fg);
		if (s->fg->wait == WAIT_NOTHING) {
			shell_recycle(s, s->fg);
			s->fg = NULL;
			s->held = false;
		}
	}
	shell_poll_background(s);
	bool reached = step_reached(s, seen), over = s->w->now_ms >= s->goal.limit_ms;

	if (!reached && !over)
		return;
	if (!reached) {
		size_t from = s->out.n;

		buf_printf(&s->out,
			   "stopped: no such event occurred within %" PRIu32
			   " s; `set patience N` raises this limit\n",
			   s->w->cfg.patience_s);
		command_mark(s, from, OUTPUT_NOTICE);
	}
	s->in_step = false;
	shell_flush_notes(s);
}

void shell_step(struct shell *s)
{
	bool was_violated = s->violated;

	if (s->in_step)
		step_once(s);
	else if (s->fg && !s->held)
		drive(s);
	else if (s->settling)
		settle(s);
	if (s->violated && !was_violated) {
		if (s->fg && !s->held)
			shell_filter(s, s->fg, &s->out, &s->parts);
		rules_stop(s);
	} else if (++s->instant_events > s->instant_bound && shell_busy(s)) {
		end_endless_instant(s);
	}
	accounting_update(s);
}

bool shell_busy(const struct shell *s)
{
	return s->in_step || s->settling || (s->fg && !s->held);
}
