/* Narration and questions that a user types while playing.  They are attached to the inputs, so they
 * move no position and begin no branch.  They appear only in what is written. */
#include <stdlib.h>

#include "session/player/branches.h"

static bool is_before_first_command(const struct player *p, size_t inputs)
{
	return !inputs || (!p->name && p->b->inputs.v[inputs - 1]->setup);
}

/* The lines that follow so many inputs of the current branch. */
static struct buf *annotations_after(struct player *p, size_t inputs)
{
	if (is_before_first_command(p, inputs))
		return &p->opening;
	struct input *in = p->b->inputs.v[inputs - 1];
	if (!in->annotations)
		in->annotations = xcalloc(1, sizeof *in->annotations);
	return in->annotations;
}

const struct buf *player_annotations_here(const struct player *p)
{
	size_t inputs = player_inputs_begun(p);

	return is_before_first_command(p, inputs) ? &p->opening
						  : p->b->inputs.v[inputs - 1]->annotations;
}

void player_annotate(struct player *p, struct bytes line)
{
	struct buf *to = annotations_after(p, player_inputs_begun(p));
	bool asks = scope_line_kind(line) == LINE_QUESTION;
	bool is_first_question = asks && !player_has_asked(p);

	if (asks && !p->stage.numbering) { /* a question would end the lesson's set-up */
		buf_putc(to, '#');
		line = bytes_from(line, strlen("#?"));
	}
	buf_put_bytes(to, line);
	buf_putc(to, '\n');
	/* The first question can add a bare `#?` earlier in the script (needs_question_at). */
	p->rewrites += is_first_question || to == &p->opening || p->at.input < p->b->inputs.n;
}

bool player_remove_annotation(struct player *p, struct buf *removed)
{
	size_t inputs = player_inputs_begun(p);
	struct buf *lines = annotations_after(p, inputs);
	bool has_line = lines->n > 0;

	if (has_line) {
		const char *newline = bytes_last((struct bytes){lines->p, lines->n - 1}, '\n');
		size_t kept = newline ? (size_t)(newline + 1 - lines->p) : 0;

		buf_add(removed, lines->p + kept, lines->n - 1 - kept);
		lines->p[lines->n = kept] = 0;
		p->rewrites++;
	}
	if (!lines->n && lines != &p->opening) {
		buf_free(lines);
		free(lines);
		p->b->inputs.v[inputs - 1]->annotations = NULL;
	}
	return has_line;
}

bool player_branch_is_annotated(const struct player *p, size_t i)
{
	const struct branch *b = p->branches.v[i];

	for (size_t k = b->from_input; k < b->inputs.n; k++)
		if (b->inputs.v[k]->annotations)
			return true;
	return i == 0 && p->opening.n;
}

/* --- in stored lessons */

size_t player_own_inputs(const struct player *p, size_t branch)
{
	const struct branch *b = p->branches.v[branch];

	return b->inputs.n - player_shared_inputs(p, b);
}

struct bytes player_annotations(const struct player *p, size_t branch, size_t left)
{
	const struct branch *b = p->branches.v[branch];

	if (left == b->inputs.n)
		return buf_bytes(&p->opening);
	const struct buf *lines = b->inputs.v[b->inputs.n - left - 1]->annotations;

	return lines ? buf_bytes(lines) : BYTES("");
}

static bool are_comments(struct bytes lines)
{
	if (!lines.n || lines.p[lines.n - 1] != '\n')
		return false;
	for (struct bytes line; scope_next_line(&lines, &line);)
		if (!bytes_starts(line, BYTES("#")))
			return false;
	return true;
}

bool player_restore_annotations(struct player *p, size_t left, struct bytes lines)
{
	const struct branch *b = p->b;
	size_t own = b->inputs.n - b->from_input;
	/* Text after the first question of a run of whatif must stay in that branch. */
	size_t left_max = b->parent[0] && own ? own - 1 : own;
	size_t inputs = b->inputs.n - (left < left_max ? left : left_max);

	if (!are_comments(lines))
		return false;
	buf_put_bytes(annotations_after(p, inputs), lines);
	return true;
}
