/* Which records of a scene's trace become moments, and the members' states before them (moments.h). */
#include "etcd/raft/raft.h"
#include "session/player/roles.h"
#include "tui/diagrams/moments_reader.h"
#include "tui/layout/scene.h"
#include "tui/model/entry.h"

enum { STARTS_MAX = STEPS_TRACED_MAX + 1 };

static enum lifeline line_now(const struct member *m)
{
	enum role role = member_role(m);

	if (m->condition == MEMBER_PAUSED)
		return LIFELINE_PAUSED;
	return role == ROLE_LEADER ? LIFELINE_LEADS
	       : role == ROLE_DOWN ? LIFELINE_DOWN
				   : LIFELINE_FOLLOWS;
}

/* The line of a member where the picture begins: of the last record before that says it; if there
 * is none, as it was when that step began; if there is none since either, as it is now. */
static enum lifeline line_before(const struct scene *s, const struct trace *t, uint64_t at,
				 struct member_roles at_step, unsigned member)
{
	if (s->w->sole_endpoint)
		return LIFELINE_FOLLOWS;
	uint64_t i = at, since = at;

	for (; i > t->first && at - i < MOMENTS_LOOK_BACK; i--) {
		const struct trace_record *r = trace_get(t, i - 1);
		if (r->member == member && moments_line_after(r) != LIFELINE_SAME)
			return moments_line_after(r);
	}
	for (; since < t->end; since++) {
		const struct trace_record *r = trace_get(t, since);
		if (r->member == member && moments_line_after(r) != LIFELINE_SAME)
			return at_step.leaders >> member & 1  ? LIFELINE_LEADS
			       : at_step.paused >> member & 1 ? LIFELINE_PAUSED
			       : at_step.down >> member & 1   ? LIFELINE_DOWN
							      : LIFELINE_FOLLOWS;
	}
	return line_now(world_member(s->w, member));
}

/* Where the steps begin that the trace holds; returns their number. */
static size_t list_starts(const struct scene *s, const struct trace *t, struct step_start *starts)
{
	size_t n = 0, now = player_step_number(s->p);

	for (size_t k = player_first_traced(s->p); k <= now && n < STARTS_MAX; k++) {
		uint64_t record = player_step_record(s->p, k);
		if (record >= t->first || k == now) /* the oldest records may be gone */
			starts[n++] = (struct step_start){k, record < t->first ? t->first : record};
	}
	return n;
}

/* From the request for an entry to its first apply and its reply; `end` is 0 if the request is too old. */
static struct record_span records_of_entry(const struct scene *s, uint64_t index)
{
	const struct trace *t = player_trace(s->p);
	const struct made *made = recent_entry(player_recent(s->p), index);
	const struct entry *e = entry_at(s->w, index);
	uint64_t call = e && e->payload ? e->payload->call : 0;
	struct record_span span = {0};
	bool has_request = false;

	call = made ? made->call : call;
	for (uint64_t i = t->end; i > t->first && t->end - i < MOMENTS_LOOK_BACK; i--) {
		const struct trace_record *r = trace_get(t, i - 1);
		bool asks = call && r->kind == TRACE_REQUEST && r->request.call == call;

		has_request = has_request || asks;
		if (asks || (made && r->event == made->at) ||
		    (call && r->kind == TRACE_REPLY && r->reply.call == call))
			span = (struct record_span){i - 1, span.end ? span.end : i};
	}
	return has_request || !call ? span : (struct record_span){0};
}

/* Widens the span to whole steps. */
static struct record_span steps_around(const struct player *p, struct record_span inner)
{
	struct record_span span = {UINT64_MAX, UINT64_MAX};

	for (size_t k = player_step_number(p); k > 0 && k >= player_first_traced(p); k--) {
		uint64_t start = player_step_record(p, k);

		if (start >= inner.end)
			span.end = start;
		if (start <= inner.first)
			return (struct record_span){start, span.end};
	}
	return (struct record_span){0};
}

struct record_span timeline_span(const struct scene *s)
{
	if (!s->selection.kind || s->selection.kind == SELECT_MEMBER)
		return (struct record_span){s->mark.ntrace, UINT64_MAX};
	size_t step = s->ninputs ? player_step_of_input(s->p, s->inputs[0]) : 0;
	struct record_span inner = {0};

	if (s->touch.nentries && !selection_replay_event(s->selection, s->p)) {
		inner = records_of_entry(s, s->touch.entries[0]);
	} else if (step && step >= player_first_traced(s->p)) {
		inner.first = player_step_record(s->p, step);
		inner.end = inner.first + 1;
	}
	return inner.end ? steps_around(s->p, inner) : inner;
}

/* What arrived later is then still in flight. */
void moments_end_at(struct moments *m, uint64_t record)
{
	while (m->list.n && m->list.v[m->list.n - 1].record >= record)
		m->list.n--;
	for (struct moment *kept = m->list.v; kept != m->list.v + m->list.n; kept++)
		if (kept->kind == MOMENT_MESSAGE && kept->other >= m->list.n) {
			kept->other = NO_MOMENT;
			kept->lost = false;
		}
}

/* A flight does not say when it was sent, so its due time tells it from later ones on its link. */
static bool is_in_network(const struct world *w, const struct trace_record *sent)
{
	int64_t latest_ms = sent->ms + w->link[sent->member][sent->peer].delay_max_ms;

	for (size_t i = w->net_head; i < w->net.n && w->net.v[i].due_ms <= latest_ms; i++) {
		const struct flight *f = &w->net.v[i];

		if (f->from == sent->member && f->to == sent->peer && f->m.type == sent->msg.type &&
		    f->m.term == sent->msg.term && f->m.commit == sent->msg.commit)
			return true;
	}
	return false;
}

static bool has_net_command_after(const struct trace *t, uint64_t record)
{
	for (uint64_t i = record; i < t->end; i++)
		if (trace_get(t, i)->kind == TRACE_FAULT &&
		    trace_get(t, i)->fault.kind == FAULT_NET)
			return true;
	return false;
}

/* Only its delay tells a heartbeat from equal ones, and a later `net` command makes that unknown. */
static bool has_unknown_fate(const struct moment *all, size_t i, const struct world *w,
			     const struct trace *t)
{
	const struct moment *m = &all[i];

	if (m->kind == MOMENT_ARRIVAL)
		return m->other == NO_MOMENT; /* its message has been dropped */
	if (m->kind != MOMENT_MESSAGE || !m->routine ||
	    !moments_is_periodic_heartbeat(&trace_get(t, m->record)->msg))
		return false;
	if (m->other != NO_MOMENT)
		return all[m->other].ms > m->ms && has_net_command_after(t, m->record);
	return !is_in_network(w, trace_get(t, m->record)) || has_net_command_after(t, m->record);
}

static void drop_stale_heartbeats(struct moments *m, const struct world *w, const struct trace *t)
{
	struct moment *all = m->list.v;
	size_t kept = 0;

	for (size_t i = 0; i < m->list.n; i++) {
		bool drops = has_unknown_fate(all, i, w, t);

		if (all[i].other != NO_MOMENT)
			all[all[i].other].other = drops ? NO_MOMENT : kept;
		if (!drops)
			all[kept++] = all[i];
	}
	m->list.n = kept;
}

void moments_of_scene(struct moments *m, const struct scene *s, uint64_t most, bool hides_renewals)
{
	const struct trace *t = player_trace(s->p);
	struct step_start starts[STARTS_MAX];

	*m = (struct moments){.hides_renewals = hides_renewals || s->v->clients,
			      .followed = s->v->followed,
			      .folded = s->kube && !s->v->unfolded,
			      /* They hold where no record says that they have changed. */
			      .walls = world_cut_neighbours(s->w)};
	if (!t)
		return;
	size_t n = list_starts(s, t, starts);
	uint64_t first = n && starts[0].record < t->end ? starts[0].record : t->end;
	if (m->folded) /* few of the records are shown */
		most = TRACE_RING / 4;
	if (n && starts[0].step == 0 && player_first_step_input(s->p)) /* set-up is not drawn */
		first = n > 1 && starts[1].record < t->end ? starts[1].record : t->end;
	m->cut =
	    t->end - first > most || t->first > player_step_record(s->p, player_first_traced(s->p));
	if (t->end - first > most)
		first = t->end - most;
	size_t step = 0;
	for (size_t k = 0; k < n && starts[k].record <= first; k++)
		step = starts[k].step;
	for (unsigned i = 1; i <= s->w->nmembers; i++)
		m->line[i] = (uint8_t)line_before(s, t, first, player_step_roles(s->p, step), i);
	moments_read(m, s->w, t, first, starts, n);
	drop_stale_heartbeats(m, s->w, t);
}
