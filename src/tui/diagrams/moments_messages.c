/* Raft messages in the sequence diagram: which are shown, their labels, and whether they arrived. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/minmax.h"
#include "sim/cluster/world.h"
#include "tui/diagrams/moments_reader.h"
#include "tui/model/caption/caption.h"

static bool same_message(const struct trace_msg *a, const struct trace_msg *b)
{
	return a->type == b->type && a->term == b->term && a->index == b->index &&
	       a->commit == b->commit && a->first == b->first && a->last == b->last &&
	       a->reject == b->reject && a->has_context == b->has_context;
}

static bool has_entries(const struct trace_msg *m)
{
	return m->type == MSG_APP && m->first <= m->last;
}

/* With an empty MsgAppResp a member tells a leader of an older term that there is a newer one. */
static bool tells_term(const struct trace_msg *m)
{
	return m->type == MSG_APP_RESP && !m->reject && m->index == 0;
}

/* It tells its receiver nothing that it does not know. */
static bool is_quiet(struct moment_reader *a, const struct trace_record *r)
{
	const struct trace_msg *m = &r->msg;
	uint64_t *known;
	bool quiet;

	switch (m->type) {
	case MSG_APP_RESP:
		known = &a->acked[r->member];
		quiet = !m->reject && m->index <= *known && !tells_term(m);
		break;
	case MSG_APP:
		known = &a->told[r->peer];
		quiet = !has_entries(m) && m->commit <= *known;
		break;
	case MSG_HEARTBEAT:
		a->asked[r->peer] = true;
		return false;
	case MSG_HEARTBEAT_RESP:
		quiet = !a->asked[r->member] && !m->has_context;
		a->asked[r->member] = false;
		return quiet;
	default:
		return false;
	}
	uint64_t now = m->type == MSG_APP ? m->commit : m->reject ? 0 : m->index;
	if (now > *known)
		*known = now;
	return quiet;
}

static void put_entries(struct moment *out, const struct trace_msg *m)
{
	if (m->first == m->last)
		snprintf(out->text, MOMENT_TEXT, "MsgApp %llu", (unsigned long long)m->first);
	else
		snprintf(out->text, MOMENT_TEXT, "MsgApp %llu..%llu", (unsigned long long)m->first,
			 (unsigned long long)m->last);
	out->look = LOOK_ENTRY;
	out->first_entry = m->first;
	out->last_entry = m->last;
}

/* %llu is the commit index of a MsgApp, else the index. */
static const struct {
	uint8_t type;
	const char *name;
} message_names[] = {
    {MSG_APP, "commit %llu"},	     {MSG_APP_RESP, "ack %llu"},
    {MSG_PRE_VOTE, "pre-vote?"},     {MSG_VOTE, "vote?"},
    {MSG_HEARTBEAT, "heartbeat"},    {MSG_HEARTBEAT_RESP, "ack"},
    {MSG_READ_INDEX, "ReadIndex?"},  {MSG_READ_INDEX_RESP, "ReadIndex %llu"},
    {MSG_TIMEOUT_NOW, "TimeoutNow"}, {MSG_SNAP, "snapshot %llu"},
    {MSG_PROP, "forward"},
};

static void put_message_text(struct moment *out, const struct trace_msg *m)
{
	bool answer = m->type == MSG_VOTE_RESP || m->type == MSG_PRE_VOTE_RESP;

	if (has_entries(m)) {
		put_entries(out, m);
		return;
	}
	if (tells_term(m)) {
		snprintf(out->text, MOMENT_TEXT, "term %llu!", (unsigned long long)m->term);
		return;
	}
	if (answer || (m->type == MSG_APP_RESP && m->reject)) {
		snprintf(out->text, MOMENT_TEXT, "%s",
			 !answer     ? "reject"
			 : m->reject ? "no"
				     : "yes");
		return;
	}
	for (size_t i = 0; i < sizeof message_names / sizeof *message_names; i++) {
		if (message_names[i].type != m->type)
			continue;
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
		snprintf(out->text, MOMENT_TEXT, message_names[i].name,
			 (unsigned long long)(m->type == MSG_APP ? m->commit : m->index));
#pragma GCC diagnostic pop
		return;
	}
	snprintf(out->text, MOMENT_TEXT, "%s", message_type_name((enum message_type)m->type) + 3);
}

/* An acknowledgement that the commit did not wait for. */
static bool is_late_ack(const struct moment_reader *a, const struct trace_msg *m)
{
	return m->type == MSG_APP_RESP && !m->reject && m->index <= a->committed && !tells_term(m);
}

/* An empty MsgApp is minor, unless it is a probe for a committed entry: that begins a repair. */
static bool is_minor(const struct moment_reader *a, const struct trace_msg *m, bool is_probe)
{
	if (is_probe)
		return m->index > m->commit;
	return (m->type == MSG_APP && !has_entries(m)) || is_late_ack(a, m);
}

static bool is_routine(const struct trace_msg *m)
{
	return m->type == MSG_PRE_VOTE || m->type == MSG_PRE_VOTE_RESP ||
	       m->type == MSG_HEARTBEAT || m->type == MSG_HEARTBEAT_RESP;
}

/* While a read waits, the periodic heartbeats repeat its question.  They and their acks are minor until
 * the read counts one. */
static void rank_read_heartbeat(struct moment_reader *a, struct sent_message *f)
{
	struct moment *all = a->m->list.v;
	uint64_t *read_event = &a->read_event[f->from];

	if (f->msg.type == MSG_HEARTBEAT) {
		*read_event = *read_event ? *read_event : a->r->event;
		all[f->moment].minor = *read_event != a->r->event;
	} else if (a->read_heartbeat[f->from]) {
		f->answers = a->read_heartbeat[f->from] - 1;
		all[f->moment].minor = all[f->answers].minor;
	}
}

void moments_read_send(struct moment_reader *a)
{
	const struct trace_record *r = a->r;
	struct sent_message f = {r->msg, r->member, r->peer, NO_MOMENT, NO_MOMENT, r->ms};

	if (!is_quiet(a, r)) {
		f.moment = a->m->list.n;
		struct moment *m = moment_add(a, MOMENT_MESSAGE, r->member, r->peer);
		bool is_probe = caption_is_probe(a->trace, a->record);

		if (is_probe)
			snprintf(m->text, MOMENT_TEXT, "probe %" PRIu64, r->msg.index);
		else
			put_message_text(m, &r->msg);
		m->minor = is_minor(a, &r->msg, is_probe);
		m->is_ack = r->msg.type == MSG_APP_RESP || r->msg.type == MSG_HEARTBEAT_RESP;
		m->rejects = r->msg.reject;
		m->leaves_cut_off = r->msg.link_is_cut;
		m->elects = r->msg.type == MSG_VOTE_RESP && !r->msg.reject;
		m->routine = is_routine(&r->msg);
		a->first_half[r->member] = 0;
		if (r->msg.has_context)
			rank_read_heartbeat(a, &f);
	}
	vec_push(&a->flights, f);
}

bool moments_is_periodic_heartbeat(const struct trace_msg *m)
{
	return (m->type == MSG_HEARTBEAT || m->type == MSG_HEARTBEAT_RESP) && !m->has_context;
}

void moments_forget_overdue_heartbeats(struct moment_reader *a)
{
	size_t kept = 0;

	for (size_t i = 0; i < a->flights.n; i++) {
		const struct sent_message *f = &a->flights.v[i];

		if (!moments_is_periodic_heartbeat(&f->msg) ||
		    f->ms + a->w->link[f->from][f->to].delay_ms > a->r->ms)
			a->flights.v[kept++] = *f;
	}
	a->flights.n = kept;
}

/* The oldest message on its way that is this one; SIZE_MAX: none, its sending is too long ago. */
static size_t find_flight(const struct moment_reader *a, unsigned from, unsigned to)
{
	for (size_t i = 0; i < a->flights.n; i++) {
		const struct sent_message *f = &a->flights.v[i];
		if (f->from == from && f->to == to && same_message(&f->msg, &a->r->msg))
			return i;
	}
	return SIZE_MAX;
}

void moments_read_arrival(struct moment_reader *a)
{
	const struct trace_record *r = a->r;
	bool lost = r->kind == TRACE_LOST;
	unsigned from = lost ? r->member : r->peer, to = lost ? r->peer : r->member;
	size_t i = find_flight(a, from, to);

	if (i == SIZE_MAX)
		return;
	size_t sent = a->flights.v[i].moment, heartbeat = a->flights.v[i].answers;
	vec_remove(&a->flights, i);
	if (!lost && r->msg.type == MSG_READ_INDEX)
		a->read_event[to] = 0;
	if (lost && r->msg.type == MSG_APP) /* its receiver has not been told after all */
		a->told[to] = 0;
	if (lost && r->msg.type == MSG_APP_RESP)
		a->acked[from] = 0;
	if (sent == NO_MOMENT)
		return;
	size_t here = a->m->list.n;
	struct moment *m = moment_add(a, MOMENT_ARRIVAL, from, to);
	m->other = sent;
	m->lost = lost;
	memcpy(m->text, a->m->list.v[sent].text, MOMENT_TEXT);
	m->look = a->m->list.v[sent].look;
	a->m->list.v[sent].other = here;
	a->m->list.v[sent].lost = lost;
	a->m->list.v[sent].hits_wall = r->msg.link_is_cut;
	if (r->msg.type == MSG_APP_RESP)
		a->m->list.v[sent].minor = is_late_ack(a, &r->msg);
	if (r->msg.type == MSG_HEARTBEAT_RESP && r->msg.has_context && !lost)
		a->m->list.v[sent].minor = !r->msg.is_awaited;
	if (r->msg.is_awaited && heartbeat != NO_MOMENT)
		a->m->list.v[heartbeat].minor = false;
	if (r->msg.type == MSG_HEARTBEAT && r->msg.has_context && !lost)
		a->read_heartbeat[to] = sent + 1;
}

void moments_read_earlier_flights(struct moment_reader *a, uint64_t first)
{
	enum { RECORDS_READ = 512 };

	for (uint64_t i = first - min_u64(first - a->trace->first, RECORDS_READ); i < first; i++) {
		const struct trace_record *r = a->r = trace_get(a->trace, i);

		if (r->kind == TRACE_RECV || r->kind == TRACE_LOST)
			moments_read_arrival(a);
		else if (r->kind == TRACE_SEND && !moments_is_periodic_heartbeat(&r->msg))
			vec_push(&a->flights, ((struct sent_message){r->msg, r->member, r->peer,
								     NO_MOMENT, NO_MOMENT, r->ms}));
	}
}
