#include "session/player/origin.h"

#include "session/player/state.h"

static uint64_t counter_before(const struct input *in, enum origin_counter counter)
{
	if (counter == ORIGIN_EVENT)
		return in->mark.events;
	return counter == ORIGIN_COMMAND ? in->mark.commands : (uint64_t)in->mark.rev;
}

/* The mark of a new cluster is taken after its set-up. */
static bool begins_cluster(const struct input *in)
{
	return in->kind == ITEM_COMMAND && in->new_world && !in->rewinds;
}

/* Had the cluster reached the revision before input i?  A restore from a backup lowers it. */
static bool was_reached_before(const struct player *p, uint64_t revision, size_t i)
{
	while (i > 0 && !begins_cluster(p->b->inputs.v[i])) {
		const struct input *in = p->b->inputs.v[--i];

		if (in->kind == ITEM_COMMAND && counter_before(in, ORIGIN_REVISION) >= revision)
			return true;
	}
	return false;
}

size_t player_find_origin(const struct player *p, struct origin_query query, size_t end)
{
	for (size_t i = end; i-- > 0;) {
		const struct input *in = p->b->inputs.v[i];

		if (in->kind != ITEM_COMMAND ||
		    (counter_before(in, query.counter) >= query.value && !begins_cluster(in)))
			continue;
		if (query.counter == ORIGIN_REVISION && was_reached_before(p, query.value, i))
			break;
		return i;
	}
	return NO_INPUT;
}

size_t player_step_of_input(const struct player *p, size_t i)
{
	return branch_step(p->b, (struct player_position){i + 1, 0});
}
