#include "session/player/rerun.h"

#include <stdlib.h>

#include "base/die.h"
#include "session/player/branches.h"

/* Returns how far b has run.  Event 1 stands for any point in an unfinished command. */
static struct player_position frontier(const struct branch *b)
{
	size_t begun = branch_fresh(b);

	if (begun && !b->inputs.v[begun - 1]->done)
		return (struct player_position){begun - 1, 1};
	return (struct player_position){begun, 0};
}

static void forget_results(struct branch *b)
{
	branch_drop_points(b, 0);
	for (size_t i = 0; i < b->inputs.n; i++)
		input_forget_result(b->inputs.v[i]);
}

static void go_to(struct player *p, struct player_position target)
{
	player_jump(p, target, true);
	while (position_cmp(p->at, target) < 0) /* an interrupted input ends a run early */
		player_run_to(p, target);
}

/* Submits each of the current branch's programs again.  The old submissions stay, because their
 * counterexamples refer to them. */
static void resubmit(struct player *p)
{
	for (size_t i = 0, n = p->submissions.n; i < n; i++) {
		if (p->submissions.v[i]->branch != p->b)
			continue;
		struct submission *s = xmalloc(sizeof *s);

		*s = *p->submissions.v[i];
		go_to(p, (struct player_position){s->input, 0});
		s->search = search_all(&p->stage.attempt);
		vec_push(&p->submissions, s);
	}
}

/* The parent must have run again already. */
static void rerun_branch(struct player *p, struct branch *b, struct player_position end)
{
	const struct branch *parent = player_parent_of(p, b);

	if (parent)
		branch_share_points(b, parent,
				    (struct player_position){player_shared_inputs(p, b), 0});
	p->b = b;
	go_to(p, end);
	resubmit(p);
	go_to(p, b->left_at);
	b->left_at = p->at;
}

void player_rerun(struct player *p)
{
	struct branch *current = p->b;
	struct player_position *ends = xcalloc(p->branches.n, sizeof *ends);

	current->left_at = p->at;
	player_forget_whatif(p);
	/* Branches share inputs, so find all ends before forgetting any result. */
	for (size_t i = 0; i < p->branches.n; i++)
		ends[i] = frontier(p->branches.v[i]);
	for (size_t i = 0; i < p->branches.n; i++)
		forget_results(p->branches.v[i]);
	p->aside = true; /* its interrupts have been reported already */
	for (size_t i = 0; i < p->branches.n; i++)
		rerun_branch(p, p->branches.v[i], ends[i]);
	p->b = current;
	go_to(p, current->left_at);
	p->stopped = (struct stopped){0};
	p->aside = false;
	free(ends);
}
