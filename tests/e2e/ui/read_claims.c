#include "read_claims.h"

#include <stdlib.h>
#include <string.h>

#include "etcd/raft/raft_private.h"
#include "strip_claims.h"

enum { LEASE_ID = 1 }; /* of the only lease in these sessions */

/* ---- facts ---- */

static bool is_asked_by(const struct message *request, const struct member *m,
			const struct member *leader)
{
	uint64_t context;

	memcpy(&context, request->entries[0]->data, sizeof context);
	return (request->from ? request->from : leader->id) == m->id && context >= m->first_context;
}

static void find_round(struct read_facts *f, const struct member *m, const struct member *leader)
{
	const struct read_only *reads = &leader->raft->read_only;

	for (size_t i = 0; i < reads->queue.n && !f->leader; i++) {
		if (!is_asked_by(&reads->queue.v[i].request, m, leader))
			continue;
		f->leader = leader->number;
		f->term = raft_term(leader->raft);
		f->round = reads->confirmed + i + 1;
		f->index = reads->queue.v[i].index;
	}
}

static void count_acks(struct read_facts *f, const struct member *leader)
{
	if (!leader->raft || raft_term(leader->raft) != f->term ||
	    raft_role(leader->raft) != STATE_LEADER)
		return;
	const struct read_only *reads = &leader->raft->read_only;

	f->acks = 0;
	for (size_t i = 0; i < reads->nacks; i++)
		f->acks += reads->acks[i].count >= f->round &&
			   !membership_find(&leader->membership, reads->acks[i].id)->is_learner;
	f->has_majority = reads->confirmed >= f->round;
}

static void read_waiting(struct read_facts *f, const struct world *w, const struct member *m,
			 const struct waiting *waiting)
{
	if (f->member != m->number || f->life != m->life || f->arrival != waiting->arrival) {
		struct read_facts next = {.call = f->call,
					  .member = m->number,
					  .life = m->life,
					  .arrival = waiting->arrival};

		memcpy(next.expiries_ms, f->expiries_ms, sizeof next.expiries_ms);
		*f = next;
	}
	for (unsigned n = 1; n <= w->nmembers && waiting->phase == AWAITS_READ; n++)
		if (world_member(w, n)->raft)
			find_round(f, m, world_member(w, n));
	if (waiting->read_index) {
		f->is_confirmed = true;
		f->index = waiting->read_index;
	}
	f->has_asked |= waiting->phase == AWAITS_READ || f->is_confirmed;
	if (waiting->phase == AWAITS_REPLY && !waiting->response->error)
		f->result = waiting->response;
}

static void read_forward(struct read_facts *f, const struct work *k)
{
	if (k->kind != WORK_FORWARD || k->forward->call != f->call)
		return;
	f->is_forwarded = true;
	f->is_answered |= k->forward->answer != NULL;
}

/* A new leader also extends the lease, but to more than its TTL. */
static void read_lessor(struct read_facts *f, const struct world *w, const struct member *m)
{
	const struct lease *lease = lessor_find(&m->lessor, LEASE_ID);

	if (!lease)
		return;
	f->is_renewed |= f->member && lease->expiry_ms != f->expiries_ms[m->number] &&
			 lease->expiry_ms == server_clock_ms(m, w->now_ms) + lease->ttl * 1000;
	f->expiries_ms[m->number] = lease->expiry_ms;
}

void read_facts_read(struct read_facts *f, const struct world *w)
{
	const struct call *c = world_call(w, f->call);
	struct member *m = c && c->at ? world_member(w, c->at) : NULL;
	const struct waiting *waiting = m && m->raft ? server_waiting(m, f->call) : NULL;

	if (waiting)
		read_waiting(f, w, m, waiting);
	if (f->leader)
		count_acks(f, world_member(w, f->leader));
	for (size_t i = w->work_head; i < w->work.n; i++)
		read_forward(f, &w->work.v[i]);
	for (size_t i = 0; i < w->later.n; i++)
		read_forward(f, &w->later.v[i]);
	for (unsigned n = 1; n <= w->nmembers; n++)
		read_lessor(f, w, world_member(w, n));
	f->is_answered |= f->result || f->is_renewed;
}

/* ---- claims ---- */

/* The number after a station's name; 0 if there is none. */
static uint64_t number_at(const struct strip *s, const char *name)
{
	const struct station *station = strip_station(s, name);

	return station ? strtoull(station->detail, NULL, 10) : 0;
}

static bool has_found_rows(const struct response *r)
{
	return r && (r->kind != REQ_RANGE || r->range.n);
}

/* The members keep no sign of a time-to-live response that is lost between them. */
static bool may_be_answered(const struct read_facts *f, const struct call *c)
{
	return f->is_answered || (f->is_forwarded && c->req->kind == REQ_LEASE_TIME_TO_LIVE);
}

const char *read_strip_overstates(const struct strip *s, const struct read_facts *f,
				  const struct world *w)
{
	const struct call *c = world_call(w, f->call);
	uint64_t index = number_at(s, "ReadIndex"), acks = number_at(s, "majority");

	if (strip_has_reached(s, "ReadIndex") && !f->has_asked)
		return "shows a ReadIndex that the member has not asked for";
	if (index && index != f->index)
		return "shows another read index than the members have";
	if (acks > f->acks)
		return "counts more acks than the leader";
	if (strip_has_reached(s, "majority") && !acks && !f->has_majority && !f->is_confirmed)
		return "shows a majority that the leader has not counted";
	if (strip_has_reached(s, "keyIndex") && !f->result)
		return "shows a read of the store that has not happened";
	if (strip_has_reached(s, "bbolt") && !has_found_rows(f->result))
		return "shows a read of rows that has not happened";
	if (strip_has_reached(s, "lessor") && !may_be_answered(f, c))
		return "shows an answer that no lessor has given";
	if (strip_has_reached(s, "keep-alive") && !f->is_renewed)
		return "shows a renewal that has not happened";
	if (strip_has_reached(s, "reply") && (!c->response || c->response->error))
		return "shows a reply that the client has not got";
	return NULL;
}

static const char *hidden_read_stage(const struct strip *s, const struct read_facts *f)
{
	if (f->is_confirmed &&
	    (!strip_has_reached(s, "ReadIndex") || number_at(s, "ReadIndex") != f->index))
		return "hides the read index";
	if (f->is_confirmed || f->has_majority) {
		if (!strip_has_reached(s, "majority") || number_at(s, "majority"))
			return "hides the majority";
	} else if (f->acks > 1 && number_at(s, "majority") != f->acks) {
		return "hides an ack";
	}
	if (f->result && !strip_has_reached(s, "keyIndex"))
		return "hides the read of the store";
	if (has_found_rows(f->result) && !strip_has_reached(s, "bbolt"))
		return "hides the read of rows";
	return NULL;
}

static const char *hidden_lease_stage(const struct strip *s, const struct read_facts *f,
				      const struct call *c)
{
	if (s->kind == STRIP_LEASE)
		return f->is_renewed && !strip_has_reached(s, "keep-alive") ? "hides the renewal"
									    : NULL;
	if (f->is_answered && !strip_has_reached(s, "lessor"))
		return "hides the lessor's answer";
	if (!may_be_answered(f, c) && c->response && !strip_has_failed_at(s, "lessor"))
		return "hides that no lessor has answered";
	return NULL;
}

const char *read_strip_understates(const struct strip *s, const struct read_facts *f,
				   const struct world *w)
{
	const struct call *c = world_call(w, f->call);
	const char *problem =
	    s->kind == STRIP_READ ? hidden_read_stage(s, f) : hidden_lease_stage(s, f, c);

	return problem ? problem : strip_misstates_outcome(s, c);
}
