#include "session/player/outputs.h"

#include "base/minmax.h"
#include "base/split.h"
#include "commands/whatif/command.h"
#include "session/player/state.h"

struct output player_input_output(const struct player *p, size_t i)
{
	const struct input *in = p->b->inputs.v[i];
	const struct shell *sh = p->stage.sh;

	if (i < p->at.input)
		return (struct output){
		    .text = {in->output, in->noutput}, .parts = in->parts, .nparts = in->nparts};
	/* The running clock is one long wait, which prints the background's lines only at its end. */
	return p->clock ? output_of(&sh->late, &sh->late_parts) : shell_output(sh);
}

struct output_parts *player_line_parts(struct player *p)
{
	return &p->line_parts;
}

struct player_input player_background_command(const struct player *p, uint64_t number)
{
	enum { INPUTS_SEARCHED = 256 };
	const struct input *later = NULL;
	size_t found = 0, oldest = p->at.input - min_size(p->at.input, INPUTS_SEARCHED);

	for (size_t i = p->at.input; i-- > oldest;) {
		const struct input *in = p->b->inputs.v[i];

		if (in->kind != ITEM_COMMAND)
			continue;
		if (in->next_number <= number)
			break;
		later = in;
		found = i;
	}
	if (!later || later->next_number != number + 1 || !later->ntext)
		return (struct player_input){0};
	return later->text[later->ntext - 1] == '&' ? player_input_at(p, found)
						    : (struct player_input){0};
}

/* SIZE_MAX if no command has begun. */
static size_t newest_command(const struct player *p)
{
	size_t end = player_inputs_begun(p);

	while (end && p->b->inputs.v[end - 1]->kind != ITEM_COMMAND)
		end--;
	return end - 1;
}

struct text_size player_recorded_size(const struct player *p, size_t i)
{
	struct text_size recorded = p->b->inputs.v[i]->recorded_size;

	if (p->b->inputs.v[i]->row == &cmd_whatif) /* its table has a screen of its own */
		return (struct text_size){0};
	return recorded.rows || i != newest_command(p)
		   ? recorded
		   : text_table_size(player_input_output(p, i).text);
}

struct text_size recorded_output_size(struct bytes lines)
{
	enum { MARK = sizeof "| " - 1, BYTES_READ = 8192 };
	scoped(buf) text = {0};

	for (struct bytes line; text.n < BYTES_READ && bytes_split(&lines, '\n', &line);)
		if (bytes_starts(line, BYTES("| "))) {
			buf_add(&text, line.p + MARK, line.n - MARK);
			buf_putc(&text, '\n');
		}
	struct text_size size = text_table_size(buf_bytes(&text));

	for (size_t i = 0; !size.columns && i < text.n; i++)
		size.rows += text.p[i] == '\n';
	return size;
}
