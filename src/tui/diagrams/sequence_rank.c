#include "tui/diagrams/sequence_rank.h"

#include <string.h>

#include "base/die.h"
#include "etcd/api/request.h"
#include "tui/layout/scene.h"

struct ranker {
	const struct trace *trace;
	const struct moment *moments;
	size_t first, end; /* the moments of the step */
	enum moment_rank *ranks;
};

static const struct trace_record *record_of(const struct ranker *r, size_t i)
{
	return trace_get(r->trace, r->moments[i].record);
}

static void raise_rank(struct ranker *r, size_t i, enum moment_rank rank)
{
	if (r->ranks[i] < rank)
		r->ranks[i] = rank;
}

/* A MsgApp with several entries. */
static bool is_catch_up(const struct moment *m)
{
	return m->kind == MOMENT_MESSAGE && m->last_entry > m->first_entry;
}

bool scene_follows_flights(const struct scene *s)
{
	return scene_is_stepping(s) || player_is_inside_step(s->p);
}

static enum moment_rank rank_of_kind(const struct moment *m, bool follows_flights)
{
	if (follows_flights && moment_is_in_flight(m))
		return m->minor ? RANK_ENTRIES : RANK_IN_FLIGHT;
	if (m->line != LIFELINE_SAME || m->look == LOOK_GONE || (m->elects && !m->lost))
		return RANK_DECISIVE;
	if (m->minor)
		return RANK_MINOR;
	if (m->commits || m->rejects || m->kind == MOMENT_WALL || is_catch_up(m))
		return RANK_OUTCOME;
	if (m->kind == MOMENT_MESSAGE && !(m->from && m->to))
		return RANK_CLIENT;
	if (m->look == LOOK_CANDIDATE || (m->kind == MOMENT_MESSAGE && !m->routine))
		return RANK_ENTRIES;
	return m->stores || (m->routine && m->lost) ? RANK_STORAGE : RANK_OTHER;
}

static bool sends(const struct trace_record *record, enum message_type type)
{
	return record->kind == TRACE_SEND && record->msg.type == type;
}

/* What decides a contest of clients.  Their reads would displace the entry that revokes a lease. */
static bool decides_contest(const struct moment *m, const struct trace_record *record)
{
	if (record->kind == TRACE_LEASE)
		return record->lease.news == LEASE_EXPIRED;
	if (record->kind == TRACE_FAULT)
		return record->fault.command != 0;
	if (!m->client_line || m->kind == MOMENT_WORD)
		return m->client_line != 0;
	if (record->kind == TRACE_REQUEST)
		return request_is_write(record->request.req);
	return record->kind != TRACE_REPLY || request_is_write(record->reply.req);
}

/* A MsgApp and a heartbeat are raised so that their acks are seldom drawn without them. */
static enum moment_rank least_rank_in_free_play(const struct moment *m,
						const struct trace_record *record)
{
	if (m->look == LOOK_LEADER || sends(record, MSG_VOTE))
		return RANK_ELECTION;
	if (m->look == LOOK_ENTRY && !m->lost)
		return RANK_OUTCOME;
	if (m->request)
		return RANK_REQUEST;
	if (record->kind == TRACE_REPLY || (sends(record, MSG_HEARTBEAT) && !m->lost))
		return RANK_REPLY;
	return RANK_MINOR;
}

/* A retry that is lost like the last message on its link tells less than the request does. */
static void lower_repeated_losses(struct ranker *r)
{
	const struct moment *last[LANES_MAX][LANES_MAX] = {};

	for (size_t i = r->first; i < r->end; i++) {
		const struct moment *m = &r->moments[i];

		if (m->kind != MOMENT_MESSAGE || r->ranks[i] < RANK_ENTRIES)
			continue;
		const struct moment *before = last[m->from][m->to];
		bool repeats =
		    m->lost && before && before->lost && strcmp(before->text, m->text) == 0;

		if (repeats && r->ranks[i] == RANK_ENTRIES)
			r->ranks[i] = RANK_LOST_AGAIN;
		last[m->from][m->to] = m;
	}
}

/* A lost message that a request may have waited for, or a forwarded one that TCP still retries. */
static bool is_loss(const struct ranker *r, size_t i)
{
	const struct trace_record *record = record_of(r, i);

	if (sends(record, MSG_PROP) && moment_is_in_flight(&r->moments[i]))
		return true;
	return record->kind == TRACE_SEND && r->moments[i].lost && !sends(record, MSG_PRE_VOTE) &&
	       !sends(record, MSG_VOTE);
}

/* Raises the first loss between two moments, with the messages that were sent with it.  A reply in the
 * same instant has not waited for it. */
static void raise_first_loss(struct ranker *r, size_t request, size_t reply)
{
	size_t lost = request;

	while (lost < reply && !is_loss(r, lost))
		lost++;
	if (lost >= reply || r->moments[lost].ms == r->moments[reply].ms)
		return;
	for (size_t i = request + 1; i < reply; i++)
		if (r->moments[i].kind == MOMENT_MESSAGE &&
		    record_of(r, i)->event == record_of(r, lost)->event)
			raise_rank(r, i, RANK_FAILURE);
}

/* A call counts as failed also if its client had to send it again. */
static void raise_failed_call(struct ranker *r, uint64_t call)
{
	size_t request = NO_MOMENT;
	size_t reply = NO_MOMENT;
	unsigned attempts = 0;

	for (size_t i = r->first; i < r->end; i++) {
		const struct trace_record *record = record_of(r, i);

		if (record->kind == TRACE_REPLY && record->reply.call == call)
			reply = i;
		if (record->kind != TRACE_REQUEST || record->request.call != call)
			continue;
		if (!attempts)
			request = i;
		attempts++;
	}
	if (reply == NO_MOMENT || (!r->moments[reply].rejects && attempts <= 1))
		return;
	raise_rank(r, reply, RANK_FAILURE);
	if (request == NO_MOMENT)
		return;
	raise_rank(r, request, RANK_FAILED_REQUEST);
	raise_first_loss(r, request, reply);
}

/* An arrival has no row of its own, so its message is raised. */
static void raise_newest_event(struct ranker *r)
{
	for (size_t i = r->end; i-- > r->first;) {
		size_t drawn = r->moments[i].kind == MOMENT_ARRIVAL ? r->moments[i].other : i;

		if (record_of(r, i)->event != record_of(r, r->end - 1)->event)
			return;
		raise_rank(r, drawn, r->moments[drawn].minor ? RANK_NEWEST_MINOR : RANK_NEWEST);
	}
}

enum moment_rank *moments_rank(const struct moments *moments, size_t first, const struct scene *s)
{
	struct ranker r = {.trace = player_trace(s->p),
			   .moments = moments->list.v,
			   .first = first,
			   .end = moments->list.n,
			   .ranks = xcalloc(moments->list.n + 1, sizeof *r.ranks)};
	bool summarizes = s->is_free_play && !scene_is_stepping(s);
	bool follows_flights = scene_follows_flights(s);

	for (size_t i = 0; i < r.end; i++) {
		bool is_kept = r.moments[i].is_highlighted && !summarizes;

		r.ranks[i] = is_kept ? RANK_NEWEST : rank_of_kind(&r.moments[i], follows_flights);
		if (decides_contest(&r.moments[i], record_of(&r, i)))
			raise_rank(&r, i, RANK_DECISIVE);
	}
	lower_repeated_losses(&r);
	if (!s->is_free_play)
		return r.ranks;
	for (size_t i = first; i < r.end; i++)
		raise_rank(&r, i, least_rank_in_free_play(&r.moments[i], record_of(&r, i)));
	if (s->call)
		raise_failed_call(&r, s->call->id);
	if (scene_is_stepping(s) && !s->selection.kind)
		raise_newest_event(&r);
	return r.ranks;
}
