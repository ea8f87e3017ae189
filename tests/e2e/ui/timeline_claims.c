#include "timeline_claims.h"

#include "etcd/api/request.h"

static const struct trace_record *record_of(const struct timeline *t, const struct sight *sight)
{
	return trace_get(t->trace, sight->record);
}

/* --- the order on a line */

static bool is_false_order(const struct sight *earlier, const struct sight *later)
{
	bool needs_own_row = earlier->kind == SIGHT_WORD && later->kind == SIGHT_ARRIVAL;

	return earlier->kind != SIGHT_SEND && later->kind != SIGHT_SEND &&
	       later->y < earlier->y + needs_own_row;
}

/* --- senders */

static bool stops_or_starts(const struct trace_record *r)
{
	return r->kind == TRACE_FAULT &&
	       (r->fault.kind == FAULT_PAUSE || r->fault.kind == FAULT_RESUME ||
		fault_row(r->fault.kind)->effect != FAULT_LEAVES);
}

static bool leaves_after_change(const struct timeline *t, const struct sight *earlier,
				const struct sight *later)
{
	const struct trace_record *change = record_of(t, later);

	return earlier->kind == SIGHT_SEND && !earlier->is_marked && later->kind == SIGHT_WORD &&
	       (change->kind == TRACE_ROLE || stops_or_starts(change)) && earlier->y >= later->y;
}

/* The row of the change itself may be left out. */
static bool leaves_wrong_line(const struct timeline *t, const struct sight *sight)
{
	if ((sight->kind != SIGHT_SEND && sight->kind != SIGHT_REPLY) || sight->is_marked)
		return false;
	for (uint64_t i = sight->record; sight->line != LINE_STOPPED && i-- > t->trace->first;) {
		const struct trace_record *r = trace_get(t->trace, i);

		if (r->member == sight->member && r->kind == TRACE_ROLE)
			return (r->role.state == STATE_LEADER) != (sight->line == LINE_LEADER);
		if (r->member == sight->member && stops_or_starts(r))
			break;
	}
	return sight->line == LINE_STOPPED;
}

/* --- causes */

static bool is_drawn_before(const struct timeline *t, uint64_t record, const struct sight *effect)
{
	for (size_t i = 0; i < t->sights.n; i++)
		if (t->sights.v[i].record == record && t->sights.v[i].y <= effect->y)
			return true;
	return false;
}

static bool receives(const struct trace_record *r, unsigned member, enum message_type type)
{
	return r->kind == TRACE_RECV && r->member == member && r->msg.type == type &&
	       !r->msg.reject;
}

static bool has_acks(const struct timeline *t, const struct sight *effect)
{
	const struct trace_record *commit = record_of(t, effect);
	unsigned missing = commit->commit.voters & ~(1U << effect->member);

	for (uint64_t i = t->trace->first; i < effect->record; i++) {
		const struct trace_record *r = trace_get(t->trace, i);

		if (receives(r, effect->member, MSG_APP_RESP) &&
		    r->msg.index >= commit->commit.index && is_drawn_before(t, i, effect))
			missing &= ~(1U << r->peer);
	}
	return !missing;
}

static bool has_votes(const struct timeline *t, const struct sight *effect)
{
	unsigned voters = 0, drawn = 0;

	for (uint64_t i = t->trace->first; i < effect->record; i++) {
		const struct trace_record *r = trace_get(t->trace, i);

		if (!receives(r, effect->member, MSG_VOTE_RESP) ||
		    r->msg.term != record_of(t, effect)->role.term)
			continue;
		voters |= 1U << r->peer;
		drawn |= (unsigned)is_drawn_before(t, i, effect) << r->peer;
	}
	return drawn == voters;
}

/* Looks back from a read's reply, or a ReadIndex response, to the request. */
static bool has_confirmation(const struct timeline *t, const struct sight *effect,
			     unsigned confirmers)
{
	const struct trace_record *answer = record_of(t, effect);
	uint64_t quorum_event = 0;
	unsigned ackers = 0;

	for (uint64_t i = effect->record; i-- > t->trace->first;) {
		const struct trace_record *r = trace_get(t->trace, i);
		bool is_ack = receives(r, effect->member, MSG_HEARTBEAT_RESP) && r->msg.has_context;

		if (answer->kind == TRACE_REPLY && r->kind == TRACE_REQUEST &&
		    r->request.call == answer->reply.call)
			break;
		if (!quorum_event && receives(r, effect->member, MSG_READ_INDEX_RESP))
			return is_drawn_before(t, i, effect);
		if (!quorum_event && r->kind == TRACE_READ_QUORUM && r->member == effect->member)
			quorum_event = r->event;
		if (is_ack && is_drawn_before(t, i, effect))
			ackers |= 1U << r->peer;
		else if (is_ack && r->event == quorum_event)
			return false;
	}
	return !quorum_event || (unsigned)__builtin_popcount(ackers) >= confirmers;
}

/* Returns the index of the last entry that the member has applied for the reply's call; 0 if none. */
static uint64_t entry_of_reply(const struct timeline *t, const struct sight *reply)
{
	for (uint64_t i = reply->record; i-- > t->trace->first;) {
		const struct trace_record *r = trace_get(t->trace, i);

		if (r->kind == TRACE_APPLY && r->member == reply->member && r->apply.entry &&
		    r->apply.entry->payload &&
		    r->apply.entry->payload->call == record_of(t, reply)->reply.call)
			return r->apply.index;
	}
	return 0;
}

static bool has_commit(const struct timeline *t, const struct sight *effect, uint64_t index)
{
	for (uint64_t i = t->trace->first; i < effect->record; i++) {
		const struct trace_record *r = trace_get(t->trace, i);

		if (r->kind == TRACE_COMMIT && r->leads && r->commit.index >= index &&
		    is_drawn_before(t, i, effect))
			return true;
	}
	return false;
}

static bool has_causes(const struct timeline *t, const struct sight *sight, unsigned confirmers)
{
	const struct trace_record *r = record_of(t, sight);

	if (r->kind == TRACE_COMMIT && r->leads)
		return has_acks(t, sight);
	if (r->kind == TRACE_ROLE && r->role.state == STATE_LEADER)
		return has_votes(t, sight);
	if (r->kind == TRACE_SEND && r->msg.type == MSG_READ_INDEX_RESP)
		return has_confirmation(t, sight, confirmers);
	if (r->kind != TRACE_REPLY || !r->reply.response || r->reply.response->error)
		return true;
	uint64_t index = entry_of_reply(t, sight);

	if (index)
		return has_commit(t, sight, index);
	return r->reply.req->kind != REQ_RANGE || r->reply.req->range.serializable ||
	       has_confirmation(t, sight, confirmers);
}

/* --- all of them */

/* Returns what is wrong with the sight, or nullptr. */
static const char *fault_of(const struct timeline *t, const struct sight *sight,
			    unsigned confirmers)
{
	for (const struct sight *later = t->sights.v; later < t->sights.v + t->sights.n; later++) {
		if (later->member != sight->member || later->record <= sight->record)
			continue;
		if (is_false_order(sight, later))
			return "is below something later";
		if (leaves_after_change(t, sight, later))
			return "does not start above its sender's change";
	}
	if (leaves_wrong_line(t, sight))
		return "leaves a line that its sender did not have";
	if (sight->record >= t->step_record && !sight->is_marked &&
	    !has_causes(t, sight, confirmers))
		return "lacks a cause";
	return nullptr;
}

bool timeline_find_fault(const struct timeline *t, unsigned confirmers, struct buf *description)
{
	for (const struct sight *sight = t->sights.v; sight < t->sights.v + t->sights.n; sight++) {
		const char *fault = fault_of(t, sight, confirmers);

		if (!fault)
			continue;
		buf_printf(description, "in row %d, ", sight->y);
		trace_print(description, record_of(t, sight));
		buf_printf(description, " %s\n", fault);
		canvas_print(&t->rig->c, description);
		return true;
	}
	return false;
}
