#include "session/player/past.h"

static void finish_command(struct stage *d, const struct input *in, uint64_t events)
{
	for (; shell_busy(d->sh); events++) {
		if (in->stop_at == events)
			shell_interrupt(d->sh);
		stage_step(d);
	}
}

static void repeat_input(struct stage *d, const struct input *in)
{
	scoped(command_line) l = {0};
	scoped(buf) ignored = {0};

	if (in->kind == ITEM_QUESTION || in->free_play)
		stage_question(d);
	if (in->kind == ITEM_COMMAND && command_line_read(&l, input_text(in), &ignored) &&
	    stage_runs(&l) && (!l.row || l.row->group != GROUP_LOOKING) &&
	    stage_begin(d, &l, &ignored) == STAGE_BEGUN)
		finish_command(d, in, 0);
}

struct stage player_stage_before(const struct player *p, size_t input)
{
	const struct checkpoint *c =
	    p->b->points.v[branch_point(p->b, (struct player_position){input, 0})];
	size_t first = input;
	struct stage d;

	while (first > c->at.input && !p->b->inputs.v[first - 1]->rewinds)
		first--;
	if (first > c->at.input) {
		d = player_stage_before(p, p->b->inputs.v[first - 1]->rewind_to);
	} else {
		d = c->stage;
		d.sh = shell_copy(c->stage.sh);
		d.hooks = d.sh->hooks = (struct shell_hooks){0};
		d.trace = d.sh->trace = d.sh->w->trace = NULL;
		if (c->under_way)
			finish_command(&d, p->b->inputs.v[first++], c->at.event);
	}
	for (; first < input; first++)
		repeat_input(&d, p->b->inputs.v[first]);
	return d;
}

bool past_stage_runs(struct stage *d, const struct scope *script)
{
	scoped(command_line) l = {0};
	scoped(buf) ignored = {0};
	bool runs = true;

	for (size_t i = 0; runs && i < script->items.n; i++) {
		const struct scope_item *it = &script->items.v[i];

		runs =
		    it->kind != ITEM_COMMAND || (command_line_read(&l, it->text, &ignored) &&
						 stage_begin(d, &l, &ignored) != STAGE_MALFORMED);
		while (shell_busy(d->sh))
			stage_step(d);
	}
	return runs;
}
