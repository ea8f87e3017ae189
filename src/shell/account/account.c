#include "shell/account/account.h"

#include <string.h>

#include "sim/cluster/client/obstacle.h"

/* ---- commands ---- */

static const struct member *newest_member(const struct world *w)
{
	return world_member(w, world_counters_member(w));
}

struct account_mark account_mark(const struct world *w)
{
	return (struct account_mark){newest_member(w)->store.current_rev, world_leader(w)};
}

void account_init(struct account *a, const struct world *w)
{
	memset(a, 0, sizeof *a);
	a->next_record = w->trace ? w->trace->end : 0;
	a->cluster = w->cluster;
	a->newest_commit.apply.index = newest_member(w)->applied;
	leadership_init(&a->leadership, w);
}

void account_begin(struct account *a, const struct world *w, struct command_start start,
		   struct account_mark before)
{
	struct command_account *c = &a->command;

	memset(c, 0, offsetof(struct command_account, effects));
	for (size_t i = 0; i < EFFECT_KIND_COUNT; i++)
		c->effects[i].count = c->effects[i].members = 0;
	c->start = start;
	c->start_ms = w->now_ms;
	c->start_event = w->events;
	c->step_number = start.number;
	c->step_event = w->events;
	c->start_revision = before.revision;
	c->start_leader = before.leader;
	c->start_index = a->newest_commit.apply.index;
}

void account_add_result(struct account *a, const struct world *w, struct client_result result)
{
	struct client_result *kept = heap_alloc(w->heap, sizeof *kept);

	*kept = result;
	kept->previous = a->command.results;
	kept->ms = w->now_ms;
	a->command.results = kept;
}

static void note(struct account *a, enum effect_kind kind, const struct trace_record *r)
{
	struct effect *e = &a->command.effects[kind];

	e->count++;
	e->members |= (uint16_t)(1U << r->member);
	e->last = *r;
}

static bool is_own(const struct account *a, const struct call *c)
{
	const struct command_start *own = &a->command.start;

	return c->command ? c->command == own->number
			  : own->program && strcmp(c->client, own->program) == 0;
}

/* ---- requests ---- */

static bool is_keep_alive(const struct call *c)
{
	return c->req->kind == REQ_LEASE_KEEP_ALIVE;
}

/* A session's keep-alives follow another request of the same command. */
static bool is_session_keep_alive(const struct command_account *own, const struct call *c)
{
	return is_keep_alive(c) && own->nrequests && !is_keep_alive(own->requests[0]);
}

/* A proxy's call has the progress of the one that the proxy made for it. */
static const struct call *keep_call(const struct world *w, const struct call *c, struct call *copy)
{
	const struct call *forwarded =
	    c->forwarded && c->endpoint != ADDRESS_E1 ? world_recall(w, c->forwarded) : NULL;

	*copy = *c;
	if (forwarded)
		copy->progress = forwarded->progress;
	return copy;
}

static bool is_denied(const struct call *c)
{
	return c->response->error == ERR_USER_EMPTY || c->response->error == ERR_PERMISSION_DENIED;
}

/* A client that renews a lease fails twice a second, so each command keeps only its latest denial and
 * its latest other failure.  The timeout with which it gives up must not hide a denial. */
static bool repeats_failure(const struct call *c, const struct call *earlier)
{
	return is_keep_alive(c) && is_keep_alive(earlier) && earlier->command == c->command &&
	       is_denied(earlier) == is_denied(c);
}

static void add_failure(struct account *a, const struct world *w, const struct call *c)
{
	size_t replaced = 0;

	while (replaced < ACCOUNT_FAILURES - 1 && a->failures[replaced] &&
	       !repeats_failure(c, a->failures[replaced]))
		replaced++;
	memmove(a->failures + 1, a->failures, replaced * sizeof(const struct call *));
	a->failures[0] = keep_call(w, c, heap_alloc(w->heap, sizeof *c));
}

/* A client whose lease the leader reports as missing has not given up for lack of a response.  Its failed
 * keep-alives are then of use only to explain an expiry. */
static void read_missing_lease(struct account *a, const struct call *told)
{
	int64_t lease = told->req->keep_alive.id;
	size_t kept = 0;

	if (lease_history_end(&a->leases, lease, 0).revoke)
		return;
	for (size_t i = 0; i < ACCOUNT_FAILURES && a->failures[i]; i++) {
		const struct call *c = a->failures[i];

		a->failures[i] = NULL;
		if (!is_keep_alive(c) || c->command != told->command ||
		    c->req->keep_alive.id != lease)
			a->failures[kept++] = c;
	}
}

/* A command's first request takes the place of the previous command's, unless a copy of the world
 * may refer to that. */
static struct call *place_of_first_request(struct account *a, struct heap *heap)
{
	if (!a->first_request || a->first_request_epoch != heap->epoch) {
		a->first_request = heap_alloc(heap, sizeof *a->first_request);
		a->first_request_epoch = heap->epoch;
	}
	return a->first_request;
}

static void add_request(struct command_account *own, const struct call *c)
{
	enum { FIRST_KEPT = 2 };

	if (own->nrequests == ACCOUNT_REQUESTS) {
		own->nrequests--;
		memmove(own->requests + FIRST_KEPT, own->requests + FIRST_KEPT + 1,
			(own->nrequests - FIRST_KEPT) * sizeof(const struct call *));
	}
	own->requests[own->nrequests++] = c;
}

static void read_reply(struct account *a, const struct world *w, const struct trace_reply *reply)
{
	struct command_account *own = &a->command;
	const struct call *c =
	    reply->command || own->start.program ? world_call(w, reply->call) : NULL;

	if (!c || !(c->command || is_own(a, c)))
		return;
	if (reply->response->error && !(is_keep_alive(c) && reply->ending == ENDED_BY_INTERRUPT))
		add_failure(a, w, c);
	if (!reply->response->error && is_keep_alive(c) && reply->response->keep_alive.ttl <= 0)
		read_missing_lease(a, c);
	if (!is_own(a, c)) {
		if (c->number && !is_keep_alive(c))
			own->background = keep_call(w, c, heap_alloc(w->heap, sizeof *c));
	} else if (!is_session_keep_alive(own, c)) {
		struct call *place = own->nrequests ? heap_alloc(w->heap, sizeof *c)
						    : place_of_first_request(a, w->heap);

		if (!own->nrequests)
			own->ordinal = ++a->commands_with_requests;
		add_request(own, keep_call(w, c, place));
		if (c->endpoint && !reply->response->error &&
		    response_changed_store(reply->response))
			own->wrote_to_endpoint = true;
	}
}

/* ---- the log ---- */

/* A proxy passes a request on as another call.  E1 numbers its calls separately. */
static bool is_call(const struct call *c, uint64_t id)
{
	return c->id == id || (c->forwarded && c->forwarded == id && c->endpoint != ADDRESS_E1);
}

/* Returns whether the client of a call whose entry has been applied had given up. */
static bool add_late_commit(struct account *a, struct heap *heap, const struct call *c)
{
	for (size_t i = 0; i < ACCOUNT_FAILURES && a->failures[i]; i++) {
		if (!is_call(a->failures[i], c->id))
			continue;
		struct call *failure = heap_alloc(heap, sizeof *failure);

		*failure = *a->failures[i];
		failure->progress = c->progress;
		a->failures[i] = failure;
		return true;
	}
	return false;
}

/* Finds the failed writes whose forwarded proposals have just been lost or dropped. */
static void read_lost_writes(struct account *a, const struct world *w)
{
	for (size_t i = 0; i < ACCOUNT_FAILURES && a->failures[i]; i++) {
		const struct call *c = world_call(w, a->failures[i]->id);

		if (!c || c->progress.index || a->failures[i]->forward.forward == FORWARD_LOST)
			continue;
		if (c->forward.forward == FORWARD_LOST && !forward_is_in_flight(w, c->id))
			a->command.lost_write = a->failures[i] =
			    keep_call(w, c, heap_alloc(w->heap, sizeof *c));
	}
}

static void read_commit(struct account *a, const struct world *w, const struct trace_record *r)
{
	const struct proposal *p = r->apply.entry->payload;

	a->newest_commit = *r;
	note(a, EFFECT_COMMIT, r);
	if (r->apply.entry->type != ENTRY_NORMAL)
		active_faults_update(&a->faults, w, NULL);
	const struct call *c = p && p->call ? world_recall(w, p->call) : NULL;

	if (c && add_late_commit(a, w->heap, c))
		note(a, EFFECT_LATE_COMMIT, r);
	else if (c && is_own(a, c))
		note(a, EFFECT_OWN_COMMIT, r);
}

/* A restored cluster uses the log's indexes again. */
static void follow_cluster(struct account *a, const struct world *w, const struct trace_record *r)
{
	if (a->cluster == w->cluster)
		return;
	a->cluster = w->cluster;
	a->newest_commit = (struct trace_record){.apply.index = r->apply.index - 1};
	a->command.start_index = 0;
}

static void read_apply(struct account *a, const struct world *w, const struct trace_record *r)
{
	if (world_member(w, r->member)->cluster != w->cluster)
		return;
	follow_cluster(a, w, r);
	if (!r->apply.entry)
		note(a, EFFECT_SNAPSHOT, r);
	else if (r->apply.index > a->newest_commit.apply.index)
		read_commit(a, w, r);
	else if (r->apply.index <= a->command.start_index)
		note(a, EFFECT_CATCH_UP, r);
}

static void read_compaction(struct account *a, const struct trace_record *r)
{
	if (r->event != a->newest_commit.event)
		return;
	a->compaction = *r;
	note(a, EFFECT_COMPACTION, r);
}

/* ---- watchers and faults ---- */

static bool is_users_watcher(const struct world *w, uint32_t number)
{
	const struct watch_client *watcher = world_watch(w, number);

	return watcher && !watcher->actor;
}

static void read_delivery(struct deliveries *d, const struct trace_delivery *delivery)
{
	if (!d->events || delivery->revision < d->first_revision)
		d->first_revision = delivery->revision;
	if (delivery->revision > d->last_revision)
		d->last_revision = delivery->revision;
	d->events++;
	d->replayed += delivery->replayed;
	for (size_t i = 0; i < d->nwatchers; i++)
		if (d->watchers[i] == delivery->watcher)
			return;
	if (d->nwatchers < NAMED_WATCHERS)
		d->watchers[d->nwatchers++] = delivery->watcher;
	else
		d->more_watchers = true;
}

/* A watcher that resumes twice on one member gets its events from the first of the two revisions. */
static bool repeats_resume(const struct account *a, const struct trace_record *r)
{
	const struct trace_record *last = account_effect(a, EFFECT_WATCH_RESUME);

	return last && last->watch.watcher == r->watch.watcher && last->member == r->member &&
	       last->endpoint == r->endpoint;
}

static void read_watch(struct account *a, const struct world *w, const struct trace_record *r)
{
	if (!is_users_watcher(w, r->watch.watcher))
		return;
	if (r->watch.news == WATCH_RESUMED && !repeats_resume(a, r))
		note(a, EFFECT_WATCH_RESUME, r);
	if (r->watch.news != WATCH_CANCELED)
		return;
	note(a, EFFECT_WATCH_CANCEL, r);
	account_add_result(
	    a, w, (struct client_result){.kind = CLIENT_CANCELED, .number = r->watch.watcher});
}

static void read_fault(struct account *a, const struct trace_record *r)
{
	if (fault_row(r->fault.kind)->cuts)
		note(a, EFFECT_LINKS, r);
	else if (r->member && fault_row(r->fault.kind)->effect == FAULT_STARTS)
		note(a, EFFECT_START, r);
	else if (r->member && fault_row(r->fault.kind)->effect != FAULT_LEAVES)
		note(a, EFFECT_EXIT, r);
	else if (r->fault.kind != FAULT_CLIENT_KILL) /* the command itself tells the account */
		note(a, EFFECT_OTHER_FAULT, r);
}

/* ---- elections ---- */

static void read_role(struct account *a, const struct trace_record *r)
{
	if (r->role.state == STATE_CANDIDATE) /* its requests may wait for an fsync */
		vote_round_begin(&a->command.votes, r->member, false);
	if (r->role.state == STATE_LEADER)
		note(a, EFFECT_ELECTION, r);
	else if (r->role.state_before == STATE_LEADER)
		note(a, EFFECT_STEP_DOWN, r);
}

/* ---- reading ---- */

static void read_record(struct account *a, const struct world *w, const struct trace_record *r)
{
	switch ((enum trace_kind)r->kind) {
	case TRACE_REPLY:
		read_reply(a, w, &r->reply);
		return;
	case TRACE_SEND:
	case TRACE_RECV:
	case TRACE_LOST:
		if (r->msg.type == MSG_PROP)
			read_lost_writes(a, w);
		vote_round_read(&a->command.votes, r);
		if (r->kind == TRACE_RECV)
			leadership_read_receipt(&a->leadership, r);
		return;
	case TRACE_EVENT:
		if (is_users_watcher(w, r->delivery.watcher))
			read_delivery(&a->command.deliveries, &r->delivery);
		return;
	case TRACE_WATCH:
		read_watch(a, w, r);
		return;
	case TRACE_TRUNCATE:
		note(a, EFFECT_TRUNCATION, r);
		return;
	case TRACE_NO_CAMPAIGN:
		note(a, EFFECT_NO_CAMPAIGN, r);
		return;
	case TRACE_COMPACTION:
		read_compaction(a, r);
		return;
	case TRACE_APPLY:
		read_apply(a, w, r);
		if (!r->apply.changed_leases && !a->leases.newest)
			return;
		break;
	case TRACE_ROLE:
		read_role(a, r);
		leadership_read(&a->leadership, w, r);
		break;
	case TRACE_LEASE:
		if (r->lease.news == LEASE_RENEWED)
			note(a, EFFECT_RENEWAL, r);
		break;
	case TRACE_FAULT:
		read_fault(a, r);
		leadership_read(&a->leadership, w, r);
		if (fault_row(r->fault.kind)->effect != FAULT_LEAVES)
			active_faults_update(&a->faults, w, NULL);
		break;
	default:
		return;
	}
	lease_history_read(&a->leases, w, r);
}

void account_read(struct account *a, const struct world *w)
{
	const struct trace *t = w->trace;

	if (!t)
		return;
	if (a->next_record < t->first || a->next_record > t->end)
		a->next_record = a->next_record > t->end ? t->end : t->first;
	for (; a->next_record < t->end; a->next_record++)
		read_record(a, w, trace_get(t, a->next_record));
}

/* ---- looking ---- */

const struct trace_record *account_effect(const struct account *a, enum effect_kind kind)
{
	return a->command.effects[kind].count ? &a->command.effects[kind].last : NULL;
}

const struct call *account_open_request(const struct account *a, const struct world *w)
{
	for (size_t i = 0; i < w->calls.n; i++) {
		const struct call *c = &w->calls.v[i];

		if (c->state == CALL_OPEN && is_own(a, c) && !is_session_keep_alive(&a->command, c))
			return c;
	}
	return NULL;
}

const struct call *account_request(const struct account *a, const struct world *w)
{
	const struct command_account *own = &a->command;
	const struct call *open = account_open_request(a, w);

	if (open || !own->nrequests)
		return open;
	for (size_t i = own->nrequests; own->error.text.n && i > 0; i--)
		if (own->requests[i - 1]->response->error)
			return own->requests[i - 1];
	return own->requests[own->nrequests - 1];
}

const struct call *account_failure(const struct account *a, uint64_t call)
{
	for (size_t i = 0; i < ACCOUNT_FAILURES && a->failures[i]; i++)
		if (is_call(a->failures[i], call))
			return a->failures[i];
	return NULL;
}

const struct call *account_denied_keep_alive(const struct account *a, int64_t lease,
					     uint32_t command)
{
	for (size_t i = 0; i < ACCOUNT_FAILURES && a->failures[i]; i++) {
		const struct call *c = a->failures[i];

		if (!is_keep_alive(c) || c->req->keep_alive.id != lease || !is_denied(c))
			continue;
		if (!command || c->command == command)
			return c;
	}
	return NULL;
}

const struct client_result *client_result_find(const struct client_result *from,
					       enum client_result_kind kind)
{
	while (from && from->kind != kind)
		from = from->previous;
	return from;
}

const struct call *account_failure_of(const struct account *a, const struct client_result *failed)
{
	return failed->lost_lease ? NULL : account_failure(a, failed->call);
}

const struct call *account_background_failure(const struct account *a)
{
	const struct client_result *failed = client_result_find(a->command.results, CLIENT_FAILED);

	return failed ? account_failure_of(a, failed) : NULL;
}

const struct call *account_lock_check(const struct account *a)
{
	for (size_t i = a->command.nrequests; i-- > 0;) {
		const struct call *c = a->command.requests[i];

		if (c->req->kind == REQ_RANGE && c->req->range.sort_order == SORT_DESCEND &&
		    c->req->range.max_create && !c->response->error)
			return c;
	}
	return NULL;
}

const struct ended_client *account_last_renewer(const struct account *a, int64_t lease)
{
	const struct ended_client *c = a->faults.clients;

	while (c->lease != lease)
		if (++c == a->faults.clients + ENDED_CLIENTS)
			return NULL;
	/* Commands take no time, so only the events' numbers give the order. */
	for (const struct lease_change *change = a->leases.newest;
	     change && change->event > c->event; change = change->previous)
		if (change->lease == lease &&
		    (change->kind == LEASE_CHANGE_KEEP_ALIVE || change->kind == LEASE_CHANGE_GRANT))
			return NULL;
	return c;
}
