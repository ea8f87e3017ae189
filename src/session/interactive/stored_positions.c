#include "session/interactive/stored_positions.h"

#include "base/minmax.h"

void stored_positions_add(struct stored_positions *s, size_t parent, size_t left,
			  const struct scope *own)
{
	/* Even in malformed data, a parent must precede its child. */
	struct stored_branch b = {.parent = min_size(parent, s->branches.n), .left = left};
	size_t omitted = 0;

	vec_push(&b.omitted, omitted);
	for (size_t i = own->items.n; i-- > 0;) {
		omitted += own->items.v[i].kind != ITEM_COMMAND;
		vec_push(&b.omitted, omitted);
	}
	vec_push(&s->branches, b);
}

size_t stored_positions_convert(const struct stored_positions *s, size_t branch, size_t left)
{
	size_t restored = left, not_inherited = 0;

	while (left && branch && branch <= s->branches.n) {
		const struct stored_branch *b = &s->branches.v[branch - 1];
		size_t own = b->omitted.n - 1;
		size_t skipped = min_size(not_inherited, own);
		size_t counted = min_size(left, own - skipped);

		restored -= b->omitted.v[skipped + counted] - b->omitted.v[skipped];
		left -= counted;
		not_inherited = not_inherited - skipped + b->left;
		branch = b->parent;
	}
	return restored;
}

void stored_positions_free(struct stored_positions *s)
{
	for (size_t i = 0; i < s->branches.n; i++)
		vec_free(&s->branches.v[i].omitted);
	vec_free(&s->branches);
}
