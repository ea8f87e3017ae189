#include "commands/whatif/observer.h"

#include "commands/whatif/script.h"
#include "commands/why/why.h"
#include "shell/interpreter/labels.h"
#include "shell/interpreter/results.h"
#include "shell/interpreter/scratch.h"

/* A last resort: a plan estimates the events of its runs, which the faults can multiply. */
enum { EVENTS_MAX = 4 * WHATIF_EVENTS_MAX };

struct observer observer_new(struct observation *shared, struct shell *from)
{
	struct observer o = {.shared = shared, .sh = shell_copy(from)};
	struct world *w = o.sh->w;

	*shared = (struct observation){.trace = trace_new(TRACE_STORY), .start_ms = w->now_ms};
	shared->trace->heap = w->heap;
	shared->trace->now_ms = w->now_ms;
	for (unsigned n = 1; n <= w->nmembers; n++) {
		struct member *m = world_member(w, n);

		server_remember_wal(m);
		if (m->applied > shared->start_index)
			shared->start_index = m->applied;
	}
	shared->start_revision = world_newest_revision(w);
	shared->start_command = from->commands;
	w->trace = o.sh->trace = shared->trace;
	o.sh->account.next_record = 0;
	o.sh->hooks = (struct shell_hooks){0};
	o.sh->format = "simple";
	for (size_t i = 0; i < FOLLOWED_LEASES; i++)
		o.cluster.lease_end_ms[i] = -1;
	return o;
}

struct observer observer_copy(struct observer *o)
{
	struct observer copy = *o;

	copy.sh = shell_copy(o->sh);
	vec_copy(&copy.received, &o->received);
	return copy;
}

void whatif_observer_free(struct observer *o)
{
	shell_free(o->sh);
	vec_free(&o->received);
}

/* The facts of a command of the shell; NULL if it is not observed. */
static struct facts *facts_of(struct observer *o, uint32_t command)
{
	for (size_t i = 0; command && i < WHATIF_COMMANDS_MAX; i++)
		if (o->facts[i].command == command)
			return &o->facts[i];
	return NULL;
}

/* Whether `lock` or `elect` made the call itself, and not the command that runs under the lock. */
static bool is_call_of_lock(const struct shell *sh, uint64_t id)
{
	const struct call *call = world_call(sh->w, id);
	const struct label *label = call ? label_of(sh, call) : NULL;

	return label && label->row->holds;
}

static void read_request(struct observer *o, const struct trace_request *r, unsigned member)
{
	struct facts *f = facts_of(o, r->command);

	/* A lock's session renews its lease. */
	if (!f || (r->req->kind == REQ_LEASE_KEEP_ALIVE && (f->has_session || f->writes)))
		return;
	f->request = r->req;
	if (r->call != f->call) {
		f->first_member = member;
		f->calls++;
	}
	f->call = r->call;
	if (is_call_of_lock(o->sh, r->call)) {
		f->has_session = true;
	} else if (why_changes_state(r->req) && r->call != f->write_call) {
		f->write = r->req;
		f->write_call = r->call;
		f->writes++;
		f->progress = (struct call_progress){0};
	}
}

/* The world forgets finished calls, and a run goes on long after its command. */
static void keep_progress(struct facts *f, const struct world *w, const struct entry *applied)
{
	bool is_own =
	    f->write_call && applied && applied->payload && applied->payload->call == f->write_call;
	const struct call *c = is_own ? world_recall(w, f->write_call) : NULL;

	if (c)
		f->progress = c->progress;
}

/* The first member that applies a revocation deletes the lease's keys. */
static void read_revocation(struct observer *o, const struct trace_record *r)
{
	const struct entry *e = r->apply.entry;

	if (!e || !e->payload || !e->payload->req || e->payload->req->kind != REQ_LEASE_REVOKE)
		return;
	for (size_t i = 0; i < o->shared->nleases && r->apply.changed_leases; i++)
		if (o->shared->leases[i].id == e->payload->req->revoke.id &&
		    o->cluster.lease_end_ms[i] < 0) {
			o->cluster.lease_end_ms[i] = r->ms - o->shared->start_ms;
			o->cluster.lease_end_event[i] = r->event;
		}
}

static void read_delivery(struct observer *o, const struct trace_delivery *d)
{
	if (d->revision <= o->shared->start_revision || d->watcher - 1 >= o->sh->w->watches.n)
		return;
	while (o->received.n < d->watcher)
		vec_push(&o->received, 0);
	o->received.v[d->watcher - 1]++;
}

static void read_record(struct observer *o, const struct trace_record *r)
{
	if (!o->first.member && r->level == TRACE_STORY)
		o->first = *r;
	if (r->kind == TRACE_REQUEST) {
		read_request(o, &r->request, r->member);
	} else if (r->kind == TRACE_REPLY && facts_of(o, r->reply.command)) {
		facts_of(o, r->reply.command)->reply = *r;
	} else if (r->kind == TRACE_APPLY) {
		read_revocation(o, r);
		for (size_t i = 0; i < WHATIF_COMMANDS_MAX; i++)
			keep_progress(&o->facts[i], o->sh->w, r->apply.entry);
	} else if (r->kind == TRACE_EVENT) {
		read_delivery(o, &r->delivery);
	} else if (r->kind == TRACE_ROLE && r->role.state == STATE_LEADER &&
		   !o->cluster.election.member) {
		o->cluster.election = *r;
	}
}

static bool is_holding(const struct job *j, uint32_t command)
{
	return j && j->command == command && j->row->holds && j->wait == WAIT_SIGNAL;
}

static void read_result(struct observer *o, struct facts *f, const struct command_result *result)
{
	f->failed |= result->failed || result->exit_status != 0;
	if (!result->ended) {
		f->has_held |= is_holding(o->sh->fg, f->command);
		for (size_t i = 0; !f->has_held && f->has_session && i < o->sh->bg.n; i++)
			f->has_held = is_holding(o->sh->bg.v[i], f->command);
		return;
	}
	f->ended = true;
	f->ended_event = o->sh->w->events;
	f->ended_ms = observer_elapsed_ms(o);
	f->is_rejected = result->is_rejected;
	f->response = result->response;
}

static void read_results(struct observer *o)
{
	const struct command_result *results;

	for (size_t i = 0, n = results_take(o->sh, &results); i < n; i++)
		if (facts_of(o, results[i].command))
			read_result(o, facts_of(o, results[i].command), &results[i]);
	o->sh->keeps_results = false;
	for (size_t i = 0; i < WHATIF_COMMANDS_MAX; i++)
		o->sh->keeps_results |= o->facts[i].command && !o->facts[i].ended;
}

/* The copies share one trace, so each empties it when it has read it. */
static void read_news(struct observer *o)
{
	struct trace *t = o->shared->trace;

	for (; t->first < t->end; t->first++)
		read_record(o, trace_get(t, t->first));
	if (o->sh->keeps_results)
		read_results(o);
}

bool observer_is_exhausted(const struct observer *o)
{
	return o->shared->events >= EVENTS_MAX;
}

static void run_line(struct observer *o, struct bytes line)
{
	struct shell *sh = o->sh;

	o->first.member = 0;
	sh->account.next_record = o->shared->trace->end;
	shell_begin(sh, line, &sh->scratch->message);
	read_news(o);
	for (; shell_busy(sh) && !observer_is_exhausted(o); o->shared->events++) {
		shell_step(sh);
		read_news(o);
	}
}

static void observe_next_command(struct observer *o, struct facts *f)
{
	o->sh->keeps_results = true;
	f->command = o->sh->commands + 1;
	f->begin_ms = observer_elapsed_ms(o);
	f->begin_revision = world_newest_revision(o->sh->w);
}

void observer_run_command(struct observer *o, struct bytes lines, size_t index,
			  struct bytes command)
{
	while (lines.n && !shell_busy(o->sh)) {
		bool is_observed =
		    command.n && !o->facts[index].command && bytes_starts(lines, command);
		size_t n = is_observed ? command.n : 0; /* it may have several lines */

		n += strcspn(lines.p + n, "\n");
		if (is_observed)
			observe_next_command(o, &o->facts[index]);
		run_line(o, (struct bytes){lines.p, n});
		lines = bytes_from(lines, n + 1);
	}
}

void observer_run(struct observer *o, struct bytes lines)
{
	observer_run_command(o, lines, WHATIF_FIRST, BYTES(""));
}

void observer_wait(struct observer *o, int64_t ms)
{
	scoped(buf) line = {0};

	whatif_put_wait(&line, ms);
	observer_run(o, buf_bytes(&line));
}
