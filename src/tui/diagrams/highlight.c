#include "tui/diagrams/highlight.h"

#include <string.h>

#include "sim/cluster/sim.h"
#include "tui/layout/scene.h"

/* The newest moment of the highest priority is highlighted. */
enum priority {
	PRIORITY_NONE,
	PRIORITY_ARRIVAL,
	PRIORITY_MINOR,
	PRIORITY_MAJOR,
	PRIORITY_DATA,
	PRIORITY_OUTCOME,
	PRIORITY_ELECTION
};

bool scene_tells_one_event(const struct scene *s)
{
	return player_is_inside_step(s->p) ||
	       (!s->outline.has_fixed_layout && scene_is_stepping(s));
}

static const struct trace_record *record_of(const struct scene *s, const struct moment *m)
{
	return trace_get(player_trace(s->p), m->record);
}

/* A restart or a healed link is not an outcome: the step tells the catch-up that follows it. */
static bool is_outcome(const struct scene *s, const struct moment *m)
{
	const struct trace_record *record = record_of(s, m);

	if (record->kind == TRACE_REPLY)
		return s->call && record->reply.call == s->call->id;
	if (record->kind == TRACE_ROLE)
		return m->line != LIFELINE_SAME;
	return m->look == LOOK_DOWN || m->look == LOOK_GONE || m->walls;
}

static bool delivers_data(const struct scene *s, const struct moment *m)
{
	const struct trace_record *record = record_of(s, m);

	if (record->kind != TRACE_SEND || m->lost)
		return false;
	return m->look == LOOK_ENTRY || record->msg.type == MSG_SNAP;
}

static enum priority priority_of(const struct scene *s, const struct moment *m, bool wants_outcome)
{
	if (m->kind == MOMENT_ARRIVAL)
		return PRIORITY_ARRIVAL;
	if ((wants_outcome || m->look == LOOK_DOWN) && is_outcome(s, m))
		return m->look == LOOK_LEADER ? PRIORITY_ELECTION : PRIORITY_OUTCOME;
	if (player_has_finished_stepping(s->p)) /* the highlight stays on the last event */
		return PRIORITY_MAJOR;
	if (!scene_tells_one_event(s) && delivers_data(s, m))
		return PRIORITY_DATA;
	return m->minor ? PRIORITY_MINOR : PRIORITY_MAJOR;
}

/* Returns the index of the first moment of the step or, if only that is told, of its newest event. */
static size_t first_candidate(const struct moments *moments, const struct scene *s)
{
	uint64_t first_event = scene_tells_one_event(s) ? s->w->events : 0;
	size_t first = moments->list.n;

	for (; first > 0; first--) {
		const struct moment *m = &moments->list.v[first - 1];

		if (m->record < s->mark.ntrace || record_of(s, m)->event < first_event)
			break;
	}
	return first;
}

/* Returns NULL if there is no moment from `first` on. */
static const struct moment *choose(const struct moments *moments, size_t first,
				   const struct scene *s)
{
	bool wants_outcome = scene_tells_one_event(s) || !s->w->cfg.stepping || !sim_pending(s->w);
	const struct moment *chosen = NULL;
	enum priority highest = PRIORITY_NONE;

	for (size_t i = first; i < moments->list.n; i++) {
		enum priority priority = priority_of(s, &moments->list.v[i], wants_outcome);

		if (priority >= highest) {
			highest = priority;
			chosen = &moments->list.v[i];
		}
	}
	return chosen;
}

/* One sentence tells the copies of a broadcast, or the same action of several members. */
static bool is_told_with(const struct scene *s, const struct moment *m, const struct moment *chosen)
{
	const struct trace_record *a = record_of(s, m);
	const struct trace_record *b = record_of(s, chosen);

	if (a->kind != b->kind || m->minor != chosen->minor)
		return false;
	if (a->event == b->event)
		return true;
	return m->from != chosen->from && m->ms == chosen->ms && m->routine == chosen->routine &&
	       strcmp(m->text, chosen->text) == 0;
}

void moments_highlight(struct moments *moments, const struct scene *s)
{
	bool is_paused = scene_is_stepping(s) || player_has_finished_stepping(s->p) ||
			 player_is_inside_step(s->p);

	if (s->selection.kind || (s->subject != SUBJECT_RAFT && !is_paused))
		return;
	size_t first = first_candidate(moments, s);
	const struct moment *chosen = choose(moments, first, s);

	for (size_t i = first; chosen && i < moments->list.n; i++) {
		const struct moment *m = &moments->list.v[i];
		size_t drawn = m->kind == MOMENT_ARRIVAL ? m->other : i;

		if (is_told_with(s, m, chosen))
			moments->list.v[drawn].is_highlighted = true;
	}
}
