#include "session/player/excerpt.h"

#include <stdio.h>
#include <stdlib.h>

#include "session/player/branches.h"

/* Adds a branch with the first `end` inputs of `source`, of which its parent has `first`. */
static void add_branch(struct player *excerpt, const struct branch *source, size_t first,
		       size_t end)
{
	char name[sizeof source->name];

	snprintf(name, sizeof name, "%zu", excerpt->branches.n);
	struct branch *b = branch_fork(source, name, (struct player_position){end, 0});

	snprintf(b->parent, sizeof b->parent, "%s", excerpt->b ? excerpt->b->name : "");
	b->from_input = first;
	vec_push(&excerpt->branches, b);
	excerpt->b = b;
}

/* The lines are copied, so that they lack what was typed about them. */
static void add_rest_of_lesson(struct branch *b, const struct branch *lesson)
{
	for (size_t i = b->inputs.n; i < lesson->inputs.n; i++) {
		const struct input *in = lesson->inputs.v[i];

		if (in->line && !in->typed)
			vec_push(&b->inputs, input_new(in->kind, input_text(in), in->line));
	}
}

static bool is_loaded_script(const struct branch *b)
{
	return b->script && !b->is_whatif_run;
}

struct player *player_excerpt(const struct player *p)
{
	struct player *excerpt = xmalloc(sizeof *excerpt);
	const struct branch *source = p->b->submission ? p->b->submission->branch : p->b;
	const struct branch *b = source, *parent;
	size_t end = source == p->b ? player_written_inputs(p) : source->inputs.n, first = 0;
	VEC(size_t) ends = {0}; /* of the excerpt's branches, last first */

	vec_push(&ends, end);
	for (; !is_loaded_script(b) && (parent = player_parent_of(p, b)); b = parent) {
		while (end && !branch_shares_input(source, parent, end - 1))
			end--;
		if (b->script || parent->script)
			vec_push(&ends, end);
	}
	*excerpt = *p;
	excerpt->at = source == p->b ? p->at : source->left_at;
	excerpt->b = NULL;
	memset(&excerpt->branches, 0, sizeof excerpt->branches);
	for (size_t i = ends.n; i-- > 0; first = ends.v[i])
		if (!excerpt->b || ends.v[i] > first || i == 0)
			add_branch(excerpt, source, first, ends.v[i]);
	if (b != source && is_loaded_script(b) && !p->numbering)
		add_rest_of_lesson(excerpt->branches.v[0], b);
	vec_free(&ends);
	return excerpt;
}

void player_free_excerpt(struct player *excerpt)
{
	for (size_t i = 0; i < excerpt->branches.n; i++)
		branch_free(excerpt->branches.v[i]);
	vec_free(&excerpt->branches);
	free(excerpt);
}

bool player_excerpt_has(const struct player *p, bool (*test)(struct bytes command))
{
	struct player *excerpt = player_excerpt(p);
	bool found = false;

	for (size_t i = 0; i < excerpt->branches.n; i++) {
		const struct branch *b = excerpt->branches.v[i];

		for (size_t k = b->from_input; !found && k < b->inputs.n; k++)
			found = b->inputs.v[k]->kind == ITEM_COMMAND &&
				test(input_text(b->inputs.v[k]));
	}
	player_free_excerpt(excerpt);
	return found;
}
