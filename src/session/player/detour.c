#include "session/player/detour.h"

#include "commands/simulator/rows.h"
#include "session/player/state.h"

/* The input that begins the step of input i; NULL in the set-up and in a step with a question. */
static const struct input *typed_step_of(const struct branch *b, size_t i)
{
	size_t step = branch_step(b, (struct player_position){i + 1, 0});
	const struct input *first = step ? b->inputs.v[b->starts.v[step - 1]] : NULL;

	return first && first->kind == ITEM_COMMAND ? first : NULL;
}

static bool begins_typed_step(const struct branch *b, size_t i)
{
	return i < b->inputs.n && typed_step_of(b, i) == b->inputs.v[i];
}

/* This must not depend on `typed`, because a reloaded page types all commands of a branch again. */
static bool is_added_stepping(const struct input *in)
{
	return input_is_addition(in) && in->row == &cmd_stepping;
}

/* Whether input i is the `stepping off` between a lesson and its detour. */
static bool ends_stepping_of_lesson(const struct branch *b, size_t i)
{
	const struct input *in = b->inputs.v[i];

	return is_added_stepping(in) && bytes_is(input_text(in), STEPPING_OFF) && i > 0 &&
	       !typed_step_of(b, i - 1);
}

bool detour_begins_step(const struct player *p, size_t i)
{
	const struct branch *b = p->b;
	bool has_loaded_lesson = p->name && !p->numbering;

	/* A `new` in a lesson is the set-up of a branch that has none of the lesson's lines. */
	if (!has_loaded_lesson || i >= b->inputs.n || b->inputs.v[0]->setup)
		return false;
	if (begins_typed_step(b, i))
		return i == 0 || !ends_stepping_of_lesson(b, i - 1);
	return is_added_stepping(b->inputs.v[i]) && begins_typed_step(b, i + 1);
}
