/* Cutting a player's only branch at either end (live.h). */
#include "session/player/live.h"

#include "session/player/state.h"

void player_expect_questions(struct player *p)
{
	struct stage *start = &p->b->points.v[0]->stage;

	p->numbering = p->stage.numbering = p->stage.sh->w->numbering = false;
	start->numbering = start->sh->w->numbering = false;
}

uint32_t player_worlds(const struct player *p)
{
	return p->stage.worlds;
}

struct bytes player_input_text(const struct player *p, size_t i)
{
	return input_text(p->b->inputs.v[i]);
}

size_t player_input_bytes(const struct player *p, size_t i)
{
	size_t bytes = 0;

	for (; i < p->b->inputs.n; i++) {
		const struct input *in = p->b->inputs.v[i];
		bytes += sizeof *in + in->ntext + in->noutput;
	}
	return bytes;
}

size_t player_checkpoints(const struct player *p)
{
	return p->b->points.n;
}

static void replace_branch(struct player *p, struct branch *b)
{
	check_that(p->branches.n == 1);
	branch_free(p->b);
	p->b = p->branches.v[0] = b;
}

/* What the branch has from a checkpoint on, which lies between two inputs.  The checkpoints get
 * their new positions, so the old branch can only be freed afterwards. */
static struct branch *tail_of(struct branch *b, size_t point)
{
	struct branch *tail = branch_new(b->name);
	size_t first = b->points.v[point]->at.input;

	for (size_t i = first; i < b->inputs.n; i++) {
		b->inputs.v[i]->refs++;
		vec_push(&tail->inputs, b->inputs.v[i]);
	}
	vec_push(&tail->starts, 0);
	for (size_t i = 0; i < b->starts.n; i++)
		if (b->starts.v[i] > first)
			vec_push(&tail->starts, b->starts.v[i] - first);
	for (size_t i = point; i < b->points.n; i++) {
		b->points.v[i]->refs++;
		b->points.v[i]->at.input -= first;
		vec_push(&tail->points, b->points.v[i]);
	}
	tail->points.v[0]->passing = false;
	return tail;
}

/* A few large commands may pass without a checkpoint, so this leaves one for the next time. */
size_t player_forget_past(struct player *p, size_t n)
{
	size_t point = branch_point(p->b, (struct player_position){n, 0}) + 1;

	while (point < p->b->points.n && p->b->points.v[point]->under_way)
		point++;
	if (point == p->b->points.n)
		player_save_point(p, false);
	size_t first = p->b->points.v[point]->at.input;
	if (first == p->b->inputs.n)
		return 0;
	replace_branch(p, tail_of(p->b, point));
	p->at.input -= first;
	return first;
}

void player_forget_future(struct player *p)
{
	player_seek(p, (struct player_position){p->at.input, 0});
	struct branch *head = branch_fork(p->b, p->b->name, p->at);
	head->parent[0] = 0;
	head->from_step = head->from_input = 0;
	replace_branch(p, head);
}

void player_on_discard(struct player *p, void (*discarded)(void *arg), void *arg)
{
	p->discarded = discarded;
	p->discarded_arg = arg;
}

void player_set_line_status(struct player *p, int status)
{
	p->line_status = status;
	p->is_usage_error = false;
}

bool player_line_is_usage_error(const struct player *p)
{
	return p->is_usage_error;
}
