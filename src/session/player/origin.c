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

/* Returns the first command at or after input i.  There must be one. */
static size_t next_command(const struct branch *b, size_t i)
{
	while (b->inputs.v[i]->kind != ITEM_COMMAND)
		i++;
	return i;
}

/* Returns the first command in the epoch of command `last` before which the counter had reached the
 * value; `last` if no earlier one is such. */
static size_t first_after_value(const struct branch *b, struct origin_query query, size_t last)
{
	const struct input *own = b->inputs.v[last];
	size_t low = own->done ? 0 : last, high = last;

	while (low < high) {
		size_t middle = low + (high - low) / 2, command = next_command(b, middle);
		const struct input *in = b->inputs.v[command];

		if (in->epoch == own->epoch && counter_before(in, query.counter) >= query.value)
			high = middle;
		else
			low = command + 1;
	}
	return low < last ? next_command(b, low) : last;
}

/* Had the cluster reached the revision before input i?  A restore from a backup lowers it. */
static bool was_reached_before(const struct branch *b, uint64_t revision, size_t i)
{
	while (i > 0 && !begins_cluster(b->inputs.v[i])) {
		const struct input *in = b->inputs.v[--i];

		if (in->kind != ITEM_COMMAND)
			continue;
		if (counter_before(in, ORIGIN_REVISION) >= revision)
			return true;
		i = first_after_value(b, (struct origin_query){ORIGIN_REVISION, 0}, i);
	}
	return false;
}

size_t player_find_origin(const struct player *p, struct origin_query query, size_t end)
{
	for (size_t i = end; i-- > 0;) {
		if (p->b->inputs.v[i]->kind != ITEM_COMMAND)
			continue;
		i = first_after_value(p->b, query, i);
		const struct input *in = p->b->inputs.v[i];

		if (counter_before(in, query.counter) >= query.value && !begins_cluster(in))
			continue;
		if (query.counter == ORIGIN_REVISION && was_reached_before(p->b, query.value, i))
			break;
		return i;
	}
	return NO_INPUT;
}

size_t player_step_of_input(const struct player *p, size_t i)
{
	return branch_step(p->b, (struct player_position){i + 1, 0});
}
