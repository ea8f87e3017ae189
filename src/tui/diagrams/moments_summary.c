/* The short form of the timeline (moments.h): a broadcast is one arrow, and only the
 * acknowledgements that made the majority remain. */
#include <string.h>

#include "tui/diagrams/moments.h"

static bool is_event(const struct moment *x)
{
	return x->kind == MOMENT_WALL || x->line != LIFELINE_SAME || x->look > LOOK_ENTRY ||
	       x->lost || x->rejects;
}

/* True if every message of these moments left and arrived among them at once, without a fault. */
static bool is_uneventful(const struct moments *m, size_t first, size_t end)
{
	for (size_t i = first; i < end; i++) {
		const struct moment *x = &m->list.v[i];

		if (is_event(x))
			return false;
		if (x->kind != MOMENT_WORD &&
		    (x->other < first || x->other >= end || m->list.v[x->other].ms != x->ms))
			return false;
	}
	return true;
}

static void hide_message(struct moments *m, struct moment *message)
{
	message->covered = true;
	if (message->other != NO_MOMENT)
		m->list.v[message->other].covered = true;
}

static bool is_same_broadcast(const struct moment *a, const struct moment *b)
{
	return a->from == b->from && a->to && b->to && a->to != b->to &&
	       (a->to > a->from) == (b->to > b->from) && strcmp(a->text, b->text) == 0;
}

/* The arrow that reaches farther stands for both; returns it. */
static struct moment *merge(struct moments *m, struct moment *a, struct moment *b)
{
	bool b_is_farther = (b->to > a->to) == (a->to > a->from);
	struct moment *kept = b_is_farther ? b : a, *hidden = b_is_farther ? a : b;

	kept->also_to |= (uint16_t)(hidden->also_to | 1U << hidden->to);
	kept->also_flying |=
	    (uint16_t)(hidden->also_flying | (unsigned)(hidden->other == NO_MOMENT) << hidden->to);
	hide_message(m, hidden);
	return kept;
}

static void summarise_step(struct moments *m, size_t first, size_t end)
{
	struct moment *previous = NULL;

	for (size_t i = first; i < end; i++) {
		struct moment *x = &m->list.v[i];

		if (x->kind != MOMENT_MESSAGE)
			previous = NULL;
		else if (x->minor)
			hide_message(m, x);
		else
			previous =
			    previous && is_same_broadcast(previous, x) ? merge(m, previous, x) : x;
	}
}

void moments_summarise(struct moments *m)
{
	for (size_t first = 0, end = 0; first < m->list.n; first = end) {
		while (end < m->list.n && m->list.v[end].step == m->list.v[first].step)
			end++;
		if (is_uneventful(m, first, end))
			summarise_step(m, first, end);
	}
}

bool moments_merge_broadcasts(struct moments *m, size_t first)
{
	struct moment *v = m->list.v, *previous = NULL;

	for (size_t i = first; i < m->list.n; i++)
		if (is_event(&v[i]) || v[i].ms != v[first].ms ||
		    (v[i].kind == MOMENT_ARRIVAL && v[i].other < first))
			return false;
	for (struct moment *x = v + first; x < v + m->list.n; x++) {
		if (x->kind != MOMENT_MESSAGE)
			previous = NULL;
		else if (!x->covered)
			previous =
			    previous && is_same_broadcast(previous, x) ? merge(m, previous, x) : x;
	}
	return true;
}
