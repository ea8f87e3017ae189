/* Recognises the looks of typed_steps.h, among lines and among inputs. */
#include "session/player/typed_steps.h"

#include "commands/whatif/command.h"
#include "session/player/exercises.h"
#include "session/player/live.h"
#include "session/player/state.h"
#include "shell/interpreter/keep.h"

bool player_only_looks(const struct command_line *l)
{
	const struct command_row *row = l->row;

	if (!row || row->layer == LAYER_STAGE)
		return false;
	for (size_t i = 0; i < l->nargs && !bytes_is(l->args[i], "--"); i++)
		if (bytes_is(l->args[i], "--help"))
			return true;
	return (row->group == GROUP_LOOKING || row->looks) && !line_has_keep(l) &&
	       (!row->changes_from || l->nargs < row->changes_from);
}

bool line_is_plain_look(const struct command_line *l)
{
	if (!l->row || l->row->group != GROUP_LOOKING || l->row->layer != LAYER_SHELL ||
	    !player_only_looks(l))
		return false;
	return !command_line_has_argument(l, "--help") && !command_line_has_argument(l, "-h") &&
	       !(l->row == &cmd_whatif && whatif_opens_run(l));
}

bool player_draws_as_script(const struct player *p, const struct command_line *l)
{
	return line_has_keep(l) || (line_is_plain_look(l) && !player_first_exercise(p));
}

const char *player_displaceable_look(const struct player *p, size_t i)
{
	const struct input *in = p->b->inputs.v[i];

	if (!in->typed || !in->row || in->row->group != GROUP_LOOKING ||
	    annotations_have_question(in->annotations) || player_first_exercise(p))
		return NULL;
	scoped(command_line) l = {0};

	return command_line_peek(&l, input_text(in)) && line_is_plain_look(&l) ? in->text : NULL;
}

static bool acts(const struct input *in)
{
	return in->kind == ITEM_COMMAND && in->row && in->row->group != GROUP_LOOKING;
}

bool player_is_displaced(const struct player *p, size_t i)
{
	const struct branch *b = p->b;

	return i + 1 < b->inputs.n && acts(b->inputs.v[i + 1]) && player_displaceable_look(p, i);
}
