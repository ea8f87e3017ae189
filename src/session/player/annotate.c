/* Narration and questions that a user types while playing.  They are attached to the inputs, so they
 * move no position and begin no branch.  Only write.c reads them. */
#include "session/player/state.h"

static bool is_before_first_command(const struct player *p)
{
	size_t begun = player_inputs_begun(p);

	return !begun || (!p->name && p->b->inputs.v[begun - 1]->setup);
}

static struct buf *annotations_here(struct player *p)
{
	if (is_before_first_command(p))
		return &p->opening;
	struct input *in = p->b->inputs.v[player_inputs_begun(p) - 1];
	if (!in->annotations)
		in->annotations = xcalloc(1, sizeof *in->annotations);
	return in->annotations;
}

void player_annotate(struct player *p, struct bytes line)
{
	struct buf *to = annotations_here(p);
	bool asks = scope_line_kind(line) == LINE_QUESTION;

	if (asks && !p->stage.numbering) { /* a question would end the lesson's set-up */
		buf_putc(to, '#');
		line = (struct bytes){line.p + strlen("#?"), line.n - strlen("#?")};
	}
	buf_put_bytes(to, line);
	buf_putc(to, '\n');
	p->rewrites += asks || to == &p->opening || p->at.input < p->b->inputs.n;
}
