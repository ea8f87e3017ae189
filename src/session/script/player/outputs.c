#include "session/script/player/outputs.h"

#include "session/script/player/state.h"

struct bytes player_input_output(const struct player *p, size_t i)
{
	const struct input *in = p->b->inputs.v[i];

	return i < p->at.input ? (struct bytes){in->output, in->noutput} : player_output(p);
}
