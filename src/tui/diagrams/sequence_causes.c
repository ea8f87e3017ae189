#include "tui/diagrams/sequence_causes.h"

#include <stdlib.h>

#include "base/die.h"
#include "base/idmap.h"
#include "etcd/api/request.h"

/* What the shown rows say of one member, up to the moment that is being read. */
struct member_view {
	enum lifeline line;
	uint64_t term;		    /* in which it last became a candidate */
	bool has_votes;		    /* all that it has got in that term are shown */
	size_t hidden_confirmation; /* the last hidden arrival that a read waited for; 0: none */
	struct peer_view {
		uint64_t acked;	   /* the index of its last ack that is shown */
		unsigned reads;	   /* its ReadIndex requests that have no response yet */
		size_t first_read; /* when the first of those arrived */
	} peers[LANES_MAX];
};

struct cause_finder {
	const struct moment *moments;
	const struct trace *trace;
	bool *is_shown;	       /* by moment; of a message, its end */
	uint64_t committed;    /* by the last leader's commit that is shown */
	struct idmap requests; /* by call: the moment of its last request */
	struct idmap entries;  /* by call: the index of its log entry */
	struct member_view members[LANES_MAX];
};

static void read_arrival(struct cause_finder *f, size_t i, const struct trace_msg *msg)
{
	const struct moment *m = &f->moments[i];
	struct member_view *receiver = &f->members[m->to];
	struct peer_view *sender = &receiver->peers[m->from];
	bool is_shown = f->is_shown[m->other];

	if (msg->type == MSG_APP_RESP && !msg->reject && is_shown)
		sender->acked = max_u64(sender->acked, msg->index);
	if (msg->type == MSG_VOTE_RESP && !msg->reject && msg->term == receiver->term && !is_shown)
		receiver->has_votes = false;
	if ((msg->is_awaited || msg->type == MSG_READ_INDEX_RESP) && !is_shown)
		receiver->hidden_confirmation = i;
	if (msg->type == MSG_READ_INDEX && !sender->reads++)
		sender->first_read = i;
}

/* Each of the following reads an effect, and returns true if all that it needed is shown. */

static bool read_role(struct member_view *member, const struct trace_role *role)
{
	bool is_elected = role->state == STATE_LEADER && role->state_before == STATE_CANDIDATE;
	bool has_votes = member->has_votes;

	*member = (struct member_view){.line = member->line,
				       .term = role->term,
				       .has_votes = role->state == STATE_CANDIDATE,
				       .hidden_confirmation = member->hidden_confirmation};
	return !is_elected || has_votes;
}

static bool read_commit(struct cause_finder *f, size_t i, const struct trace_record *r)
{
	if (!r->leads)
		return true;
	if (f->is_shown[i])
		f->committed = r->commit.index;
	for (unsigned voter = 1; voter < LANES_MAX; voter++)
		if (r->commit.voters >> voter & 1 && voter != r->member &&
		    f->members[r->member].peers[voter].acked < r->commit.index)
			return false;
	return true;
}

static bool read_read_index_response(struct member_view *leader, unsigned to)
{
	struct peer_view *asker = &leader->peers[to];

	if (!asker->reads) /* the request is older than the moments */
		return false;
	asker->reads--;
	return leader->hidden_confirmation < asker->first_read;
}

static bool read_reply(const struct cause_finder *f, const struct trace_record *r)
{
	const struct trace_reply *reply = &r->reply;
	uint64_t index = idmap_get(&f->entries, reply->call);
	uint64_t request = idmap_get(&f->requests, reply->call);

	if (!r->member || !reply->response || reply->response->error)
		return true;
	if (index != IDMAP_NONE)
		return index <= f->committed;
	if (request == IDMAP_NONE) /* it is older than the moments */
		return false;
	return reply->req->kind == REQ_LEASE_KEEP_ALIVE ||
	       f->members[r->member].hidden_confirmation <= request;
}

/* Returns false if the moment lacks a cause. */
static bool read_moment(struct cause_finder *f, size_t i)
{
	const struct moment *m = &f->moments[i];
	const struct trace_record *r = trace_get(f->trace, m->record);
	const struct entry *applied = r->kind == TRACE_APPLY ? r->apply.entry : nullptr;

	if (r->kind == TRACE_ROLE)
		return read_role(&f->members[r->member], &r->role);
	if (r->kind == TRACE_COMMIT)
		return read_commit(f, i, r);
	if (r->kind == TRACE_SEND && r->msg.type == MSG_READ_INDEX_RESP)
		return read_read_index_response(&f->members[r->member], r->peer);
	if (r->kind == TRACE_REPLY)
		return read_reply(f, r);
	if (r->kind == TRACE_RECV)
		read_arrival(f, i, &r->msg);
	else if (r->kind == TRACE_REQUEST)
		idmap_set(&f->requests, r->request.call, i);
	else if (applied && applied->payload && applied->payload->call)
		idmap_set(&f->entries, applied->payload->call, r->apply.index);
	return true;
}

enum omission : uint8_t { OMITS_NOTHING, OMITS_CAUSE, OMITS_START };

/* A message to a client is a moment when it arrives, so its sender may have stopped since. */
static enum omission omission_of(struct cause_finder *f, size_t i)
{
	const struct moment *m = &f->moments[i];
	enum lifeline *line = &f->members[m->from].line;
	bool has_causes = read_moment(f, i);

	if (m->line != LIFELINE_SAME)
		*line = m->line;
	if (m->has_left_earlier || (m->kind == MOMENT_MESSAGE && lifeline_is_stopped(*line)))
		return OMITS_START;
	return has_causes ? OMITS_NOTHING : OMITS_CAUSE;
}

static void mark_item(struct sequence *q, struct sequence_item *item, enum omission omission)
{
	const struct moment *m = sequence_moment(q, item);
	struct sequence_row *row = &q->rows.v[item->row];

	item->is_marked = item->part == ARROW_END || omission == OMITS_START ||
			  (omission == OMITS_CAUSE && row->is_current);
	if (item->is_marked && m->kind == MOMENT_WORD)
		row->marks |= 1U << m->from;
}

void sequence_mark_omissions(struct sequence *q, const struct trace *trace)
{
	struct cause_finder f = {.moments = q->m.list.v,
				 .trace = trace,
				 .is_shown = xcalloc(q->m.list.n + 1, sizeof *f.is_shown)};
	enum omission *omissions = xcalloc(q->m.list.n + 1, sizeof *omissions);

	for (unsigned lane = 0; lane < LANES_MAX; lane++)
		f.members[lane].line = q->m.line[lane];
	for (size_t i = 0; i < q->items.n; i++)
		if (q->items.v[i].part != ARROW_START)
			f.is_shown[q->items.v[i].moment] = q->rows.v[q->items.v[i].row].y >= 0;
	for (size_t i = 0; i < q->m.list.n; i++)
		omissions[i] = omission_of(&f, i);
	for (size_t i = 0; i < q->items.n; i++)
		mark_item(q, &q->items.v[i], omissions[q->items.v[i].moment]);
	idmap_free(&f.requests);
	idmap_free(&f.entries);
	free(f.is_shown);
	free(omissions);
}
