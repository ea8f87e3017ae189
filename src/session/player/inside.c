#include "session/player/inside.h"

#include "session/player/insert.h"

enum { RETYPED_MAX = 1000 };

void player_retype(struct player *p, struct bytes text)
{
	scoped(buf) ignored = {0};

	player_insert_text(p, text, FROM_SCRIPT, &ignored);
	player_write_interrupt(p);
}

/* In the middle of a command, a new one is typed.  As a script it reads: stepping on, the command,
 * and `step` for each further event; so the branch is that. */
void player_leave_inside(struct player *p)
{
	const struct input *in = p->b->inputs.v[p->at.input];
	uint64_t events = p->at.event;

	if (events > RETYPED_MAX || !in->row || !attempt_lets_time_pass(&p->stage.attempt)) {
		player_run_to(p, (struct player_position){p->at.input + 1, 0});
		return;
	}
	size_t step = branch_step(p->b, p->at);
	player_fork(p, (struct player_position){p->at.input, 0});
	p->b->from_step = step;
	size_t first = p->b->inputs.n;
	player_jump(p, player_end(p), true);
	player_write_interrupt(p);
	if (!p->stage.sh->w->cfg.stepping) {
		player_retype(p, BYTES("stepping on"));
		p->b->inputs.v[p->at.input - 1]->implied = true;
	}
	bool is_step = in->row->stopped_as == STOPPED_STEPS;
	if (!is_step)
		player_retype(p, input_text(in));
	for (uint64_t i = is_step ? 0 : 1; i < events; i++)
		player_retype(p, BYTES("step"));
	/* The step may have begun with this command. */
	if (p->b->script && p->b->starts.n < step)
		vec_push(&p->b->starts, first);
}
