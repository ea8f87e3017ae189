/* Selects the trace records that the sequence diagram shows, and labels what members do locally. */
#include "tui/diagrams/moments.h"

#include <stdio.h>

#include "etcd/api/request.h"
#include "kube/components/view.h"
#include "etcd/raft/raft.h"
#include "tui/diagrams/moments_reader.h"
#include "tui/layout/scene.h"
#include "tui/model/entry.h"
#include "tui/model/partition.h"
#include "etcd/grpc/follow.h"

/* Everybody has entry 1 from the start, and knows that the others have it. */
static void forget_progress(struct moment_reader *a)
{
	for (int i = 0; i < LANES_MAX; i++)
		a->acked[i] = a->told[i] = 1;
}

/* --- what members do */

enum lifeline moments_line_after(const struct trace_record *r)
{
	static const enum lifeline by_effect[] = {[FAULT_LEAVES] = LIFELINE_SAME,
						  [FAULT_ENDS] = LIFELINE_DOWN,
						  [FAULT_KEEPS_DOWN] = LIFELINE_DOWN,
						  [FAULT_STARTS] = LIFELINE_FOLLOWS};

	if (r->kind == TRACE_ROLE)
		return r->role.state == STATE_LEADER ? LIFELINE_LEADS : LIFELINE_FOLLOWS;
	if (r->kind != TRACE_FAULT)
		return LIFELINE_SAME;
	if (r->fault.kind == FAULT_PAUSE)
		return LIFELINE_PAUSED;
	if (r->fault.kind == FAULT_RESUME)
		return r->leads ? LIFELINE_LEADS : LIFELINE_FOLLOWS;
	return by_effect[fault_row(r->fault.kind)->effect];
}

static void read_role(struct moment_reader *a)
{
	const struct trace_record *r = a->r;
	unsigned long long term = r->role.term;
	bool led = a->leads[r->member];
	struct moment *m;

	a->leads[r->member] = r->role.state == STATE_LEADER;
	if (r->role.state == STATE_LEADER) {
		m = moment_add_word(a, r->member, "LEADER, term %llu", term);
		m->look = LOOK_LEADER, m->line = LIFELINE_LEADS;
		forget_progress(a);
	} else if (r->role.state == STATE_CANDIDATE) {
		m = moment_add_word(a, r->member, "candidate, term %llu", term);
		m->look = LOOK_CANDIDATE;
	} else if (r->role.state == STATE_PRE_CANDIDATE) {
		m = moment_add_word(a, r->member, "pre-candidate");
		m->routine = true;
	} else if (led) {
		m = moment_add_word(a, r->member, "steps down");
		m->line = LIFELINE_FOLLOWS;
	} else {
		return;
	}
	m->change = CHANGE_ROLE;
}

static void read_fsync(struct moment_reader *a)
{
	const struct trace_record *r = a->r;

	if (r->fsync.index)
		moment_add_word(a, r->member, "fsync %llu", (unsigned long long)r->fsync.index)
		    ->last_entry = r->fsync.index;
	else if (r->fsync.vote)
		moment_add_word(a, r->member, "fsync vote");
	else
		moment_add_word(a, r->member, "fsync term %llu", (unsigned long long)r->fsync.term);
}

static void read_lease(struct moment_reader *a)
{
	unsigned long long id = (uint64_t)a->r->lease.id;
	const char *what = a->r->lease.news == LEASE_EXPIRED   ? "expired"
			   : a->r->lease.news == LEASE_RENEWED ? "renewed"
							       : NULL;

	if (!what)
		return;
	if (id < 0x1000)
		moment_add_word(a, a->r->member, "lease %llx %s", id, what);
	else /* an id that a server chose is sixteen digits long and says nothing */
		moment_add_word(a, a->r->member, "a lease %s", what);
}

/* "partition", "cut S1-S2", "cut S3→S2" */
static void name_wall(char text[MOMENT_TEXT], const struct trace_record *r)
{
	struct buf name = {0};

	buf_puts(&name, fault_row(r->fault.kind)->word);
	if (r->fault.kind == FAULT_CUT || r->fault.kind == FAULT_ONE_WAY_CUT) {
		buf_putc(&name, ' ');
		cut_put(&name, r->fault.kind == FAULT_CUT ? CUT_BOTH : CUT_FORWARD, r->member,
			r->peer);
	}
	snprintf(text, MOMENT_TEXT, "%s", buf_str(&name));
	buf_free(&name);
}

/* A partition has a record for each member on its other side, and one wall. */
static void read_wall(struct moment_reader *a)
{
	const struct trace_record *r = a->r;
	const struct moment *last = a->m->list.n ? &a->m->list.v[a->m->list.n - 1] : NULL;
	char text[MOMENT_TEXT];

	if (!a->saw_cut)
		a->m->walls = r->fault.cuts.before;
	a->saw_cut = true;
	name_wall(text, r);
	if (last && last->kind == MOMENT_WALL && last->step == a->step &&
	    last->walls == r->fault.cuts.after && strcmp(last->text, text) == 0)
		return;
	struct moment *wall = moment_add(a, MOMENT_WALL, 0, 0);

	wall->walls = r->fault.cuts.after;
	memcpy(wall->text, text, sizeof text);
}

static void read_fault(struct moment_reader *a)
{
	const struct fault_row *f = fault_row(a->r->fault.kind);

	if (f->cuts || f->effect == FAULT_STARTS)
		moments_forget_overdue_heartbeats(a);
	if (f->cuts) {
		read_wall(a);
		return;
	}
	if (!f->brief)
		return;
	if (!a->r->member) {
		moments_read_client_fault(a);
		return;
	}
	struct moment *m = moment_add_word(a, a->r->member, "%s", f->brief);
	m->line = moments_line_after(a->r);
	m->look = m->line == LIFELINE_DOWN ? LOOK_DOWN : LOOK_PLAIN;
	if (m->line == LIFELINE_SAME)
		return;
	m->change = CHANGE_PROCESS;
	a->leads[a->r->member] = m->line == LIFELINE_LEADS;
}

static void read_truncate(struct moment_reader *a)
{
	unsigned long long from = a->r->entries.first, to = a->r->entries.last;

	if (from == to)
		moment_add_word(a, a->r->member, "× drops %llu", from)->look = LOOK_GONE;
	else
		moment_add_word(a, a->r->member, "× drops %llu..%llu", from, to)->look = LOOK_GONE;
}

/* fsync says that there was an append, and apply that there was a commit, if one directly follows the other. */
static void cover_first_half(struct moment_reader *a)
{
	size_t before = a->first_half[a->r->member];

	if (before && a->m->list.v[before - 1].step == a->step)
		a->m->list.v[before - 1].covered = true;
}

/* Raft takes the commit index from a MsgApp at once, but the entries reach the trace with the next Ready. */
static void mark_commit_before_append(struct moment_reader *a)
{
	size_t before = a->first_half[a->r->member];

	if (!before)
		return;
	struct moment *m = &a->m->list.v[before - 1];

	m->precedes_append = trace_get(a->trace, m->record)->kind == TRACE_COMMIT && !m->commits &&
			     m->last_entry >= a->r->entries.first;
}

static uint64_t log_index(const struct trace_record *r)
{
	if (r->kind == TRACE_APPEND)
		return r->entries.first;
	return r->kind == TRACE_COMMIT ? r->commit.index : r->apply.index;
}

/* A put that exceeds the quota gets no entry, but the alarm that it raises does. */
static bool applies_alarm(const struct trace_record *r)
{
	const struct request *req = r->kind == TRACE_APPLY ? entry_request(r->apply.entry) : NULL;

	return req && req->kind == REQ_ALARM_ACTIVATE;
}

/* "commit 3"; a leader also says which revision an apply has created, or that it raises an alarm. */
static void read_log(struct moment_reader *a)
{
	const char *what = trace_kind_name((enum trace_kind)a->r->kind);
	unsigned long long index = log_index(a->r);
	bool creates = a->r->kind == TRACE_APPLY && a->leads[a->r->member] &&
		       a->r->apply.revision_after > a->r->apply.revision_before;
	const char *note = a->leads[a->r->member] && applies_alarm(a->r) ? ": alarm" : "";
	unsigned long long last = a->r->kind == TRACE_APPEND ? a->r->entries.last : index;
	struct moment *m;

	if (creates)
		m = moment_add_word(a, a->r->member, "%s %llu: rev %lld", what, index,
				    (long long)a->r->apply.revision_after);
	else if (last > index)
		m = moment_add_word(a, a->r->member, "%s %llu..%llu", what, index, last);
	else
		m = moment_add_word(a, a->r->member, "%s %llu%s", what, index, note);
	m->first_entry = index;
	m->last_entry = last;
	m->minor = a->r->kind != TRACE_APPEND && !a->leads[a->r->member];
	m->stores = true;
	m->commits = a->r->kind == TRACE_COMMIT && a->leads[a->r->member];
	if (m->commits)
		a->committed = a->r->commit.index;
}

/* A control plane writes hundreds of times a minute, each time as Demo 1 shows it. */
static bool is_routine(const struct trace_record *r)
{
	if (r->kind == TRACE_REQUEST)
		return !r->request.number &&
		       (!request_is_write(r->request.req) || kube_noise_of_request(r->request.req));
	if (r->kind == TRACE_ROLE)
		return r->role.state == STATE_PRE_CANDIDATE;
	return r->kind != TRACE_FAULT && r->kind != TRACE_TRUNCATE;
}

/* kine has the lane of S1.  What a proxy or E1 logs is written on the clients' lane. */
static void read_endpoint(struct moment_reader *a)
{
	const struct trace_record *r = a->r;
	struct trace_record on_lane = *r;

	if (r->endpoint != ADDRESS_K1) {
		if (r->kind == TRACE_LOG)
			moment_add_word(a, 0, "%s %s", address_name(r->endpoint), r->log_line);
		return;
	}
	on_lane.member = 1;
	a->r = &on_lane;
	if (r->kind == TRACE_REQUEST)
		moments_read_request(a);
	else if (r->kind == TRACE_REPLY)
		moments_read_reply(a);
	else if (r->kind == TRACE_EVENT)
		moments_read_event(a);
	else if (r->kind == TRACE_LOG)
		moment_add_word(a, on_lane.member, "%s", r->log_line);
	a->r = r;
}

/* A request that is not followed takes along what happens after it in the same instant. */
static bool is_left_out(struct moment_reader *a)
{
	const struct trace_record *r = a->r;
	const struct request *request = r->kind == TRACE_REQUEST ? r->request.req : NULL;
	const struct response *response = r->kind == TRACE_REPLY ? r->reply.response : NULL;

	if (request)
		a->unfollowed =
		    follows_request(a->m->followed, r->request.client, request) ? NULL : r;
	if (a->unfollowed && a->unfollowed->ms == r->ms)
		return r->kind != TRACE_FAULT && r->kind != TRACE_ROLE;
	return (request && request->kind == REQ_LEASE_KEEP_ALIVE) ||
	       (response && response->kind == REQ_LEASE_KEEP_ALIVE && !response->error) ||
	       (r->kind == TRACE_LEASE && r->lease.news == LEASE_RENEWED);
}

static void read_record(struct moment_reader *a)
{
	if (a->r->level > TRACE_STORY || (a->m->folded && is_routine(a->r)) ||
	    (a->m->hides_renewals && is_left_out(a)))
		return;
	if (a->r->endpoint) {
		read_endpoint(a);
		return;
	}
	switch ((enum trace_kind)a->r->kind) {
	case TRACE_REQUEST:
		a->read_event[a->r->member] = 0;
		moments_read_request(a);
		break;
	case TRACE_REPLY:
		moments_read_reply(a);
		break;
	case TRACE_EVENT:
		moments_read_event(a);
		break;
	case TRACE_WATCH:
		moments_read_watch(a);
		break;
	case TRACE_SEND:
		moments_read_send(a);
		return;
	case TRACE_RECV:
	case TRACE_LOST:
		moments_read_arrival(a);
		return;
	case TRACE_APPEND:
		mark_commit_before_append(a);
		[[fallthrough]];
	case TRACE_COMMIT:
		read_log(a);
		a->first_half[a->r->member] = a->m->list.n;
		return;
	case TRACE_APPLY:
		cover_first_half(a);
		read_log(a);
		break;
	case TRACE_FSYNC:
		cover_first_half(a);
		read_fsync(a);
		a->m->list.v[a->m->list.n - 1].stores = true;
		break;
	case TRACE_ROLE:
		read_role(a);
		break;
	case TRACE_LEASE:
		read_lease(a);
		break;
	case TRACE_TRUNCATE:
		read_truncate(a);
		return;
	case TRACE_FAULT:
		read_fault(a);
		break;
	case TRACE_LOG:
	case TRACE_TICK:
	case TRACE_HARD_STATE:
	case TRACE_WATCH_REQUEST:
	case TRACE_COMPACTION:
	case TRACE_NO_CAMPAIGN:
	case TRACE_WAL_WRITE:
	case TRACE_READ_QUORUM:
		return;
	}
	a->first_half[a->r->member] = 0;
}

void moments_read(struct moments *m, const struct world *w, const struct trace *t, uint64_t first,
		  const struct step_start *starts, size_t nstarts)
{
	struct moment_reader a = {.m = m, .w = w, .trace = t};
	size_t k = 0;

	for (int i = 0; i < LANES_MAX; i++)
		a.leads[i] = m->line[i] == LIFELINE_LEADS;
	m->list.n = 0;
	forget_progress(&a);
	moments_read_earlier_flights(&a, first);
	for (uint64_t i = first; i < t->end; i++) {
		while (k < nstarts && starts[k].record <= i)
			a.step = starts[k++].step;
		a.r = trace_get(t, i);
		a.record = i;
		read_record(&a);
	}
	vec_free(&a.flights);
}

void moments_free(struct moments *m)
{
	vec_free(&m->list);
}
