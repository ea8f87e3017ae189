#include "commands/whatif/plan.h"

#include <inttypes.h>

#include "base/minmax.h"
#include "base/text.h"
#include "commands/etcdctl/recipe.h"
#include "commands/etcdctl/rows.h"
#include "commands/simulator/rows.h"
#include "commands/whatif/numbering.h"
#include "commands/whatif/script.h"
#include "commands/whatif/words.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/spelling.h"

enum {
	SILENCE_MS = 16000,	/* after which a client gives a silent connection up */
	TIMEOUT_MAX_MS = 30000, /* that a fault waits for; the client may then be still waiting */
	WINDOW_EVENTS_MAX = 200000,
	/* A `wait` is sampled if it is longer, or if its runs would have more events. */
	FULL_WAIT_MAX_MS = 15000,
	FULL_WAIT_EVENTS_MAX = 1000000,
	SAMPLES = 10
};

/* What the commands show when they begin. */
struct beginning {
	struct observer first; /* after its first event */
	unsigned asked;	       /* its member; 0 for `wait` */
	int64_t timeout_ms[WHATIF_COMMANDS_MAX];
	int64_t wait_ms; /* 0 unless the first command waits for a time */
};

static bool is_wait(const struct plan *p)
{
	return p->comparison.kind[WHATIF_FIRST] == COMMAND_WAIT;
}

void plan_init(struct plan *p, struct whatif *w, struct shell *from)
{
	*p = (struct plan){.w = w, .comparison = {.start = &p->start}};
	p->start = observer_new(&p->shared, from);
	for (size_t i = 0; i < WHATIF_COMMANDS_MAX && w->commands[i].text.n; i++) {
		const struct command_row *row = command_row_of(buf_bytes(&w->commands[i].text));

		p->comparison.row[i] = row;
		p->comparison.kind[i] = row == &cmd_wait ? COMMAND_WAIT : COMMAND_REQUEST;
		p->comparison.ncommands++;
	}
}

void plan_free(struct plan *p)
{
	whatif_observer_free(&p->start);
	trace_free(p->shared.trace);
	vec_free(&p->comparison.holders);
	vec_free(&p->comparison.troubled);
}

struct observer plan_observe(struct plan *p, const struct whatif_moment *m)
{
	const struct whatif_command *c = &p->w->commands[WHATIF_FIRST];
	struct observer o = observer_copy(&p->start);

	observer_run_command(&o, buf_bytes(&m->script), WHATIF_FIRST,
			     buf_bytes(m->in_background ? &c->background : &c->text));
	return o;
}

void plan_put_too_large(struct buf *err)
{
	buf_printf(err,
		   "the search is too large: expected at most %d runs and %d million events; try "
		   "a shorter command or a quieter cluster",
		   WHATIF_RUNS_MAX, WHATIF_EVENTS_MAX / 1000000);
}

/* --- the beginning */

/* Returns a new observer after the first event of a command. */
static struct observer begin_command(struct plan *p, size_t index)
{
	struct bytes command = buf_bytes(&p->w->commands[index].text);
	struct observer o = observer_copy(&p->start);
	scoped(buf) lines = {0};

	injected_put_steps(&lines, command, 1);
	observer_run_command(&o, buf_bytes(&lines), index, command);
	return o;
}

/* `lock` itself rejects its command only once it has the lock, so every run would end in that error. */
static bool check_command_of_lock(const struct job *j, struct buf *err)
{
	const struct recipe *lock = j && j->row == &cmd_lock ? recipe(j) : NULL;

	if (!lock || !lock->command.n)
		return true;
	const struct command_row *row = command_row_of(lock->command);

	if (row && row->group == GROUP_ETCDCTL && !row->runs_alone)
		return true;
	buf_puts(err, "`");
	text_safe(err, lock->command, false);
	buf_puts(err, "` is not a command that whatif can run under a lock: expected an "
		      "etcdctl command that exits, as in `whatif lock m put k v`");
	return false;
}

static bool check_begun(const struct plan *p, const struct observer *o, size_t index,
			struct buf *err)
{
	const char *which = index == WHATIF_SECOND ? "the second command" : "the command";

	if (o->facts[index].is_rejected) {
		buf_printf(err, "%s is rejected: ", which);
		buf_put_bytes(err, buf_bytes(&o->sh->last_error));
	} else if (o->sh->w->events == p->start.sh->w->events && !o->sh->fg) {
		buf_printf(err,
			   "%s has no events for a fault to hit: expected one that sends a request "
			   "or advances the clock",
			   which);
	}
	return !err->n && check_command_of_lock(o->sh->fg, err);
}

/* INT64_MAX: none, as for a txn. */
static int64_t timeout_of(const struct observer *o)
{
	return o->sh->fg ? o->sh->fg->timeout_ms : 0;
}

static bool has_choice(const struct observer *o)
{
	const struct job *j = o->sh->fg;

	return j && (j->nshown ? j->nshown > 1 : !o->sh->w->cfg.endpoint && o->sh->w->nmembers > 1);
}

static bool begin_second(struct plan *p, struct beginning *b, struct buf *err)
{
	struct observer o = begin_command(p, WHATIF_SECOND);
	bool ok = check_begun(p, &o, WHATIF_SECOND, err);

	b->timeout_ms[WHATIF_SECOND] = timeout_of(&o);
	p->comparison.second_has_choice = has_choice(&o);
	p->endpoints |= (uint16_t)(1U << injected_asked_member(o.sh));
	whatif_observer_free(&o);
	return ok;
}

static bool begin(struct plan *p, struct beginning *b, struct buf *err)
{
	*b = (struct beginning){.first = begin_command(p, WHATIF_FIRST)};
	const struct job *j = b->first.sh->fg;

	if (!is_wait(p)) {
		b->asked = injected_asked_member(b->first.sh);
		b->timeout_ms[WHATIF_FIRST] = timeout_of(&b->first);
		p->endpoints = (uint16_t)(1U << b->asked);
	} else if (j && j->wait == WAIT_TIME) {
		b->wait_ms = j->until_ms - p->shared.start_ms;
	}
	return check_begun(p, &b->first, WHATIF_FIRST, err) &&
	       (!whatif_has_second(p->w) || begin_second(p, b, err));
}

/* --- the faults */

/* `wait` has no client of its own, so the others lose their link to each member, and to all. */
static void add_client_faults(struct plan *p)
{
	const struct world *w = p->start.sh->w;
	size_t member_faults = p->w->faults.n;

	for (size_t i = 0; i < member_faults && p->w->faults.v[i].kind == INJECT_KILL; i++) {
		struct injected_fault cut = {INJECT_CUT_CLIENT, p->w->faults.v[i].member, 0};

		vec_push(&p->w->faults, cut);
	}
	if (w->nmembers > 1)
		vec_push(&p->w->faults, ((struct injected_fault){.kind = INJECT_ISOLATE_CLIENT}));
}

static bool has_other_clients(const struct plan *p)
{
	const struct shell *sh = p->start.sh;

	return sh->bg.n || sh->w->watches.n || sh->w->actors.n || whatif_has_second(p->w);
}

static bool find_faults(struct plan *p, const struct beginning *b, struct buf *err)
{
	for (struct injected_fault fault = {0}; injected_next(p->start.sh->w, b->asked, &fault);)
		vec_push(&p->w->faults, fault);
	if (!p->w->faults.n)
		buf_puts(err, "no member is running, so no fault can hit: restart one first");
	else if (is_wait(p) && has_other_clients(p))
		add_client_faults(p);
	return !err->n;
}

/* --- the moments */

/* An event that stays inside one member commutes with a fault of another, unless that one serves a client,
 * which reacts at once.  Returns those other members, as bits. */
static uint16_t unaffected_members(const struct plan *p, const struct observer *o)
{
	const struct trace_record *r = &o->first;
	const struct world *w = o->sh->w;
	unsigned involved = 1U << LINK_CLIENT | 1U << r->member | 1U << r->peer | p->endpoints;

	if (!r->member || w->cfg.bugs || world_member(p->start.sh->w, r->member)->kill_at ||
	    (r->kind != TRACE_APPEND && r->kind != TRACE_FSYNC && r->kind != TRACE_APPLY &&
	     r->kind != TRACE_RECV))
		return 0;
	for (size_t i = 0; i < w->calls.n; i++)
		involved |= w->calls.v[i].state == CALL_OPEN ? 1U << w->calls.v[i].at : 0;
	for (size_t i = 0; i < w->watches.n; i++)
		involved |= 1U << w->watches.v[i].at;
	for (size_t i = 0; i < w->relays.n; i++)
		involved |= 1U << w->relays.v[i].at;
	return (uint16_t)~involved;
}

/* Whether the last event directly follows the previous moment, and no event has drawn a random number. */
static bool follows_last_moment(const struct plan *p, const struct observer *o, uint64_t events)
{
	const struct world *w = o->sh->w;
	size_t n = p->w->moments.n;
	const struct whatif_moment *last = n ? &p->w->moments.v[n - 1] : NULL;

	return last && last->events && last->events + 1 == events && !last->is_time &&
	       last->ms == observer_elapsed_ms(o) && !w->actors.n &&
	       memcmp(&w->prng, &p->start.sh->w->prng, sizeof w->prng) == 0;
}

static void put_background_steps(struct whatif_moment *m, const struct whatif *w)
{
	m->in_background = true;
	buf_printf(&m->script, "stepping on\n%s\n", buf_str(&w->commands[WHATIF_FIRST].background));
	if (m->events)
		buf_printf(&m->script, "step %" PRIu64 "\n", m->events);
}

/* With stepping on, a command in the background runs no event. */
static void add_moment_before_request(struct whatif *w)
{
	struct whatif_moment m = {0};

	buf_puts(&m.label, "the request is sent");
	put_background_steps(&m, w);
	vec_push(&w->moments, m);
}

static bool is_catching_up(const struct observer *o)
{
	unsigned number = o->facts[WHATIF_FIRST].first_member;
	const struct world *w = o->sh->w;
	const struct member *m = number && number <= w->nmembers ? world_member(w, number) : NULL;

	return m && m->condition == MEMBER_UP && !m->was_ready && raft_lead(m->raft);
}

/* `stepping off` drops a held command that waits for a timer, so such a one runs in the background. */
static void add_event_moment(struct plan *p, const struct observer *o, uint64_t events)
{
	struct whatif_moment m = {.events = events, .ms = observer_elapsed_ms(o)};
	const struct job *j = o->sh->fg;

	if (follows_last_moment(p, o, events))
		m.unaffected = unaffected_members(p, o);
	m.is_catching_up = world_leader(p->start.sh->w) && is_catching_up(o);
	words_name_event(&m, &o->first, &o->facts[WHATIF_FIRST]);
	if (j && j->row != &cmd_wait && j->wait != WAIT_CALLS && j->wait != WAIT_WATCHER)
		put_background_steps(&m, p->w);
	else
		injected_put_steps(&m.script, buf_bytes(&p->w->commands[WHATIF_FIRST].text),
				   events);
	vec_push(&p->w->moments, m);
}

static void add_time_moment(struct plan *p, int64_t ms, uint64_t events)
{
	struct whatif_moment m = {.events = events, .ms = ms, .is_time = true};

	time_put_clock(&m.label, ms);
	buf_puts(&m.script, p->start.sh->w->cfg.stepping ? "stepping off\n" : "");
	whatif_put_wait(&m.script, ms);
	vec_push(&p->w->moments, m);
}

/* A stream has no end, so its window ends with its first response. */
static bool has_more_events(struct plan *p, const struct observer *o)
{
	const struct job *j = o->sh->fg;

	if (o->sh->violated && !p->start.sh->violated)
		return false;
	if (sim_pending(o->sh->w) || !j || is_wait(p))
		return sim_pending(o->sh->w) || j;
	if (j->wait != WAIT_CALLS && j->wait != WAIT_WATCHER && (j->row->stream || j->row->holds)) {
		p->comparison.kind[WHATIF_FIRST] = COMMAND_STREAM;
		return false;
	}
	return observer_elapsed_ms(o) < TIMEOUT_MAX_MS;
}

/* Ticks and idle heartbeats leave no record. */
static bool is_routine(const struct trace_record *r)
{
	bool is_message = r->kind == TRACE_SEND || r->kind == TRACE_RECV || r->kind == TRACE_LOST;

	return !r->member ||
	       (is_message && (r->msg.type == MSG_HEARTBEAT || r->msg.type == MSG_HEARTBEAT_RESP));
}

/* Runs the first command, which has had one event, to its end.  False: it has too many moments, or err
 * says what is wrong with it. */
static bool find_every_moment(struct plan *p, struct observer *o, struct buf *err)
{
	int64_t second_ms = 0;

	if (!is_wait(p))
		add_moment_before_request(p->w);
	for (uint64_t events = 1;; events++) {
		for (; is_wait(p) && second_ms < observer_elapsed_ms(o); second_ms += SECOND_MS)
			add_time_moment(p, second_ms, events - 1);
		if (!is_routine(&o->first) ||
		    (!is_wait(p) && (!observer_elapsed_ms(o) || events == 1)))
			add_event_moment(p, o, events);
		if (!check_command_of_lock(o->sh->fg, err) ||
		    numbering_count_runs(p->w) > WHATIF_RUNS_MAX || events > WINDOW_EVENTS_MAX)
			return false;
		if (!has_more_events(p, o))
			break;
		observer_run(o, BYTES("step\n"));
	}
	if (!p->w->moments.n)
		add_time_moment(p, 0, 0);
	return true;
}

/* Runs a `wait` from the start.  False: its first seconds show that it has too many events. */
static bool sample_moments(struct plan *p, struct observer *o, int64_t wait_ms)
{
	enum { PROBE_MS = 10000, PASSES = 3 }; /* this one, the baseline's, and that of the runs */
	int64_t step_ms = max_i64(1, (wait_ms / SAMPLES + SECOND_MS / 2) / SECOND_MS) * SECOND_MS;
	uint64_t start = o->sh->w->events;

	observer_run(o, BYTES("stepping off\n"));
	for (int64_t ms = 0; ms < wait_ms; ms += step_ms) {
		int64_t end_ms = ms + step_ms < wait_ms ? ms + step_ms : wait_ms;

		add_time_moment(p, ms, o->sh->w->events - start);
		if (!ms && end_ms > PROBE_MS) {
			observer_wait(o, PROBE_MS);
			if ((o->sh->w->events - start) * PASSES >
			    WHATIF_EVENTS_MAX / (uint64_t)(wait_ms / PROBE_MS))
				return false;
		}
		observer_wait(o, end_ms - observer_elapsed_ms(o));
	}
	return true;
}

/* --- the leases */

static const struct lessor *lessor_of(const struct observer *o)
{
	return &world_member(o->sh->w, world_counters_member(o->sh->w))->lessor;
}

static bool ends_sooner(const struct lease *a, const struct lease *b)
{
	return a->expiry_ms != b->expiry_ms ? a->expiry_ms < b->expiry_ms : a->ttl < b->ttl;
}

/* A keep-alive concerns its lease, and `wait` those that have a short TTL or end while it lasts. */
static bool concerns(const struct plan *p, const struct observer *ended, const struct lease *l)
{
	const struct request *req = ended->facts[WHATIF_FIRST].request;

	for (size_t i = 0; i < p->shared.nleases; i++)
		if (p->shared.leases[i].id == l->id)
			return false;
	if (!is_wait(p))
		return req && req->kind == REQ_LEASE_KEEP_ALIVE && req->keep_alive.id == l->id;
	return l->ttl <= TTL_MAX_S || !lessor_find(lessor_of(ended), l->id);
}

/* The lease of a job's session; 0 if it has none. */
static int64_t session_of(const struct job *j)
{
	return j && recipe(j) ? recipe(j)->lease : 0;
}

static bool is_session(const struct shell *sh, int64_t lease)
{
	for (size_t i = 0; i < sh->bg.n; i++)
		if (session_of(sh->bg.v[i]) == lease)
			return true;
	return session_of(sh->fg) == lease;
}

/* 0 if runs do not wait for the lease's end. */
static int64_t awaited_ttl_ms(const struct lease *l)
{
	return l->ttl <= TTL_MAX_S ? l->ttl * SECOND_MS : 0;
}

/* Follows the leases that are due first.  Returns the longest TTL that the runs wait for, in ms. */
static int64_t follow_leases(struct plan *p, const struct observer *ended)
{
	const struct lessor *lessor = lessor_of(&p->start);
	int64_t ttl_ms = 0;

	while (p->shared.nleases < FOLLOWED_LEASES) {
		const struct lease *first = NULL;

		for (size_t i = 0; i < lessor->leases.n; i++)
			if (concerns(p, ended, lessor->leases.v[i]) &&
			    (!first || ends_sooner(lessor->leases.v[i], first)))
				first = lessor->leases.v[i];
		if (!first)
			break;
		p->shared.leases[p->shared.nleases++] = (struct followed_lease){
		    .id = first->id,
		    .is_shown = !is_wait(p) || !is_session(p->start.sh, first->id),
		    .outlasts_runs = is_wait(p) && !awaited_ttl_ms(first)};
		ttl_ms = max_i64(ttl_ms, awaited_ttl_ms(first));
	}
	return ttl_ms;
}

/* The longest TTL of a lock's session that the runs wait for, in ms. */
static int64_t session_ttl_ms(const struct plan *p, const struct observer *ended)
{
	const struct lessor *lessor = lessor_of(ended);
	int64_t ttl_ms = 0;

	if (!is_wait(p) && !p->comparison.row[WHATIF_FIRST]->holds)
		return 0;
	for (size_t i = 0; i < lessor->leases.n; i++)
		if (awaited_ttl_ms(lessor->leases.v[i]) > ttl_ms &&
		    is_session(ended->sh, lessor->leases.v[i]->id))
			ttl_ms = awaited_ttl_ms(lessor->leases.v[i]);
	return ttl_ms;
}

/* --- the durations */

/* The time until a command has its result.  One without a timeout gets default_ms. */
static int64_t result_ms(int64_t timeout_ms, int64_t default_ms)
{
	if (timeout_ms == INT64_MAX)
		timeout_ms = default_ms;
	return whole_seconds_ms(timeout_ms < TIMEOUT_MAX_MS ? timeout_ms : TIMEOUT_MAX_MS) +
	       SECOND_MS;
}

/* A fault outlasts the clients' timeouts, and an election after which the leases expire. */
static void plan_durations(struct plan *p, const struct beginning *b, const struct observer *ended)
{
	enum { SERVER_TIMEOUT_MS = 7000 }; /* ends a call without a timeout, as SILENCE_MS does */
	struct whatif *w = p->w;
	int64_t election_ms = whole_seconds_ms(3 * (int64_t)p->start.sh->w->cfg.election_ms);
	int64_t ttl_ms = follow_leases(p, ended);
	int64_t first_ms = result_ms(b->timeout_ms[WHATIF_FIRST],
				     whatif_has_second(w) ? SILENCE_MS : TIMEOUT_MAX_MS);

	p->window_ms = observer_elapsed_ms(ended);
	p->settle_ms = election_ms + ttl_ms;
	p->key_repair_ms = p->window_ms + max_i64(first_ms, election_ms);
	w->fault_ms = max_i64(first_ms, election_ms + max_i64(ttl_ms, session_ttl_ms(p, ended)));
	if (!whatif_has_second(w))
		return;
	w->second_ms = max_i64(w->fault_ms, whole_seconds_ms(p->window_ms));
	/* A new etcdctl never connects over a cut link, but a simulated client without endpoints
	 * stays with the leader.  Once it has given that one up, the cell holds for both. */
	if (p->comparison.second_has_choice)
		w->second_ms = max_i64(w->second_ms, SILENCE_MS);
	w->fault_ms = w->second_ms + result_ms(b->timeout_ms[WHATIF_SECOND], SERVER_TIMEOUT_MS);
}

/* Returns a lease that has expired between the two commands, preferably the one that the second
 * names, or else the first; 0 if there is none.  The second command must just have begun. */
static int64_t find_expired_lease(const struct plan *p, const struct observer *o)
{
	const struct account *account = &o->sh->account;
	const struct call *second = account_request(account, o->sh->w);
	int64_t named = second ? request_lease(second->req) : 0, found = 0;
	int64_t since_ms = o->shared->start_ms + p->window_ms;

	if (!named && o->facts[WHATIF_FIRST].request)
		named = request_lease(o->facts[WHATIF_FIRST].request);
	for (const struct lease_change *c = account->leases.newest; c && c->ms > since_ms;
	     c = c->previous) {
		if (c->kind != LEASE_CHANGE_REVOKE || c->client)
			continue;
		if (c->lease == named)
			return named;
		if (!found || c->revision)
			found = c->lease;
	}
	return found;
}

/* Runs the commands without a fault, for as long as the run of the last moment lasts.  Returns an
 * estimate of the events of the search; for one with keys, of the runs that give those. */
static uint64_t run_baseline(struct plan *p)
{
	const struct whatif *w = p->w;
	uint64_t before = p->shared.events;
	struct observer o = plan_observe(p, &w->moments.v[0]);
	bool has_keys = numbering_has_keys(w);

	observer_run(&o, BYTES("stepping off\n"));
	if (whatif_has_second(w)) {
		const struct buf *second = &w->commands[WHATIF_SECOND].background;
		scoped(buf) lines = {0};

		whatif_put_wait(&lines, w->second_ms);
		buf_printf(&lines, "%s\n", buf_str(second));
		observer_run_command(&o, buf_bytes(&lines), WHATIF_SECOND, buf_bytes(second));
		p->comparison.expired_lease = find_expired_lease(p, &o);
	}
	int64_t end_ms = p->window_ms + w->fault_ms + p->settle_ms;
	observer_wait(&o, (has_keys ? p->key_repair_ms + p->settle_ms : end_ms) -
			      observer_elapsed_ms(&o));
	uint64_t events = p->shared.events - before;

	if (observer_elapsed_ms(&o) < end_ms)
		observer_wait(&o, end_ms - observer_elapsed_ms(&o));
	outcome_of_baseline(&p->baseline, &o, &p->comparison);
	whatif_observer_free(&o);
	if (!has_keys)
		events = events * (uint64_t)(w->fault_ms + p->settle_ms) / (uint64_t)end_ms;
	return events * numbering_count_runs(w);
}

/* --- the whole plan */

static void forget_moments(struct plan *p)
{
	for (size_t i = 0; i < p->w->moments.n; i++)
		whatif_moment_free(&p->w->moments.v[i]);
	p->w->moments.n = p->shared.nleases = 0;
}

/* False: the search would have more than events_max events, or err says what is wrong. */
static bool try_plan(struct plan *p, struct beginning *b, uint64_t events_max, struct buf *err)
{
	bool is_sampled = p->w->is_sampled;
	struct observer o = observer_copy(is_sampled ? &p->start : &b->first);

	forget_moments(p);
	bool fits = is_sampled ? sample_moments(p, &o, b->wait_ms) : find_every_moment(p, &o, err);
	if (fits) {
		plan_durations(p, b, &o);
		fits = run_baseline(p) <= events_max;
	}
	whatif_observer_free(&o);
	return fits;
}

static bool choose_moments(struct plan *p, struct beginning *b, bool needs_every_moment,
			   struct buf *err)
{
	bool prefers_samples = b->wait_ms && !needs_every_moment;

	if (!(prefers_samples && b->wait_ms > FULL_WAIT_MAX_MS) &&
	    try_plan(p, b, prefers_samples ? FULL_WAIT_EVENTS_MAX : WHATIF_EVENTS_MAX, err))
		return true;
	p->w->is_sampled = b->wait_ms > 0;
	if (p->w->is_sampled && try_plan(p, b, WHATIF_EVENTS_MAX, err))
		return true;
	if (!err->n)
		plan_put_too_large(err);
	return false;
}

static void keep_key(struct whatif *w, const struct request *write)
{
	struct bytes key = write ? request_written_key(write) : BYTES("");

	if (key.n && key.p[0] != '-')
		spelling_put_word(&w->key, key);
}

bool plan_search(struct plan *p, bool needs_every_moment, struct buf *err)
{
	struct beginning b;
	bool ok = begin(p, &b, err) && find_faults(p, &b, err) &&
		  choose_moments(p, &b, needs_every_moment, err);

	whatif_observer_free(&b.first);
	if (!ok)
		return false;
	keep_key(p->w, p->baseline.of[WHATIF_FIRST].facts.write);
	whatif_put_cuts(&p->w->repair, p->start.sh->w);
	return true;
}
