#include "session/player/replica.h"

#include "session/player/state.h"

struct player *replica_new(const struct stage *stage, bool numbering)
{
	struct stage copy;

	stage_init(&copy, &stage->base, trace_new(TRACE_STORY), numbering);
	copy.format = copy.sh->format = stage->format;
	copy.catalog = stage->catalog;
	return player_adopt(&copy);
}

void replica_repeat(struct player *replica, struct bytes text)
{
	scoped(command_line) line = {0};
	scoped(buf) ignored = {0};
	bool is_command = text.n && command_line_read(&line, text, &ignored);

	if (!text.n)
		player_ask(replica, text);
	else if (is_command && line.row && line.row->layer == LAYER_PLAYER)
		line.row->on_player(replica, &line, &ignored, &ignored);
	else if (is_command)
		player_line(replica, &line, &ignored, &ignored);
}

bool replica_agrees(const struct player *replica, const struct stage *stage)
{
	const struct world *a = replica->stage.sh->w, *b = stage->sh->w;

	return a->events == b->events && a->now_ms == b->now_ms;
}

bool player_begins_script_line(const struct player *p)
{
	return p->begins_script_line;
}

struct player *player_pictured(struct player *p)
{
	if (!p->begins_script_line)
		return p;
	if (!p->replica_inputs) {
		player_free(p->replica);
		p->replica = replica_new(&p->stage, p->numbering);
	}
	for (; p->replica_inputs < p->at.input; p->replica_inputs++) {
		const struct input *in = p->b->inputs.v[p->replica_inputs];

		if (in->kind == ITEM_QUESTION)
			replica_repeat(p->replica, BYTES(""));
		else if (in->kind == ITEM_COMMAND)
			replica_repeat(p->replica, input_text(in));
	}
	return replica_agrees(p->replica, &p->stage) ? p->replica : p;
}
