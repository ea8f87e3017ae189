#include "session/player/branches.h"

#include <stdio.h>

static void name_branch(const struct player *p, char name[24])
{
	size_t n = p->branches.n; /* 1: "b" ... 25: "z", then b2 ... */

	if (n <= 25)
		snprintf(name, 24, "%c", (char)('a' + n));
	else
		snprintf(name, 24, "%c%zu", (char)('b' + (n - 1) % 25), (n - 1) / 25 + 1);
}

static struct branch *add_branch(struct player *p, struct player_position at)
{
	char name[24];

	name_branch(p, name);
	struct branch *added = branch_fork(p->b, name, at);

	vec_push(&p->branches, added);
	return added;
}

/* Tables, hints and verdicts are found by branch and position, so they must follow their commands. */
static void move_later_results(struct player *p, struct player_position at, const struct branch *to)
{
	if (p->whatif.branch == p->b && position_cmp(p->whatif.after, at) > 0)
		p->whatif.branch = to;
	if (p->hints.branch == p->b && position_cmp(p->hints.at, at) > 0)
		p->hints.branch = to;
	for (size_t i = 0; i < p->submissions.n; i++) {
		struct submission *s = p->submissions.v[i];

		if (s->branch == p->b && s->input > at.input)
			s->branch = to;
	}
}

/* Makes the current, empty branch leave its parent earlier. */
static void shorten_branch(struct player *p, struct player_position at)
{
	struct branch *parent = player_parent_of(p, p->b);

	move_later_results(p, at, parent);
	while (p->b->inputs.n > at.input)
		branch_remove_last(p->b);
	parent->left_at = p->at;
	p->b->from_input = at.input;
	p->b->from_step = branch_step(parent, at);
	p->rewrites++;
}

void player_fork(struct player *p, struct player_position at)
{
	p->forks++;
	if (player_is_in_empty_branch(p) && !p->b->is_kept) {
		shorten_branch(p, at);
		return;
	}
	p->b->left_at = p->at;
	p->b = add_branch(p, at);
}

void player_keep_branch(struct player *p)
{
	p->b->is_kept |= !p->reuses_empty_branches;
}

void player_reuse_empty_branches(struct player *p, bool on)
{
	p->reuses_empty_branches = on;
}

struct branch *player_parent_of(const struct player *p, const struct branch *b)
{
	for (size_t i = 0; i < p->branches.n; i++)
		if (strcmp(p->branches.v[i]->name, b->parent) == 0)
			return p->branches.v[i];
	return NULL;
}

const struct branch *player_script_ancestor(const struct player *p)
{
	const struct branch *b = p->b;

	while (b && !b->script)
		b = player_parent_of(p, b);
	return b == p->b ? NULL : b;
}

size_t player_shared_inputs(const struct player *p, const struct branch *b)
{
	const struct branch *parent = player_parent_of(p, b);
	size_t n = parent ? b->from_input : 0;

	while (n > 0 && !branch_shares_input(b, parent, n - 1))
		n--;
	return n;
}

/* --- undone additions in the middle of a script */

void player_keep_unplayed(struct player *p, bool on)
{
	p->keeps_unplayed = on;
}

bool player_keeps_unplayed(const struct player *p)
{
	return p->keeps_unplayed;
}

bool player_has_undone_additions(const struct player *p)
{
	const struct branch *b = p->b;
	size_t step_end = branch_step_end(b, branch_step(b, p->at)).input, end = p->at.input;

	if (!b->script || p->at.input < b->from_input)
		return false;
	while (end < step_end && input_is_addition(b->inputs.v[end]))
		end++;
	return end > p->at.input && end < b->inputs.n && !b->inputs.v[end]->begun;
}

void player_branch_off_undone(struct player *p)
{
	struct player_position end = {branch_fresh(p->b), 0};
	struct branch *undone = add_branch(p, end);

	undone->from_input = p->at.input;
	undone->left_at = p->at;
	move_later_results(p, p->at, undone);
	branch_remove(p->b, p->at.input, end.input);
	p->rewrites++;
}

/* --- the empty branch of `undo` */

void player_begin_empty_branch(struct player *p)
{
	player_fork(p, p->at);
	p->b->began_empty = true;
}

bool player_has_script_from(const struct player *p, size_t first)
{
	for (size_t i = first; i < p->b->inputs.n; i++)
		if (p->b->inputs.v[i]->line && p->b->inputs.v[i]->kind != ITEM_BLANK)
			return true;
	return false;
}

void player_drop_later_commands(struct player *p)
{
	if (p->under_way)
		return;
	if (p->keeps_unplayed && player_has_undone_additions(p))
		player_branch_off_undone(p);
	else if (p->at.input < p->b->inputs.n)
		player_begin_empty_branch(p);
}

bool player_is_in_empty_branch(const struct player *p)
{
	return p->b->began_empty && player_shared_inputs(p, p->b) == p->b->inputs.n;
}

bool player_describes_cut_step(const struct player *p, size_t i)
{
	const struct branch *origin = p->b, *parent;
	enum item_kind kind = p->b->inputs.v[i]->kind;

	if (kind != ITEM_ANSWER && kind != ITEM_NARRATION)
		return false;
	while ((parent = player_parent_of(p, origin)) && branch_shares_input(p->b, parent, i))
		origin = parent;
	size_t step = branch_step(origin, (struct player_position){i + 1, 0});

	while (step && ++i < branch_step_end(origin, step).input) {
		const struct input *in = origin->inputs.v[i];

		if (in->kind == ITEM_COMMAND && in->line && !branch_shares_input(origin, p->b, i))
			return true;
	}
	return false;
}
