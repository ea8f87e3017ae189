/* back and goto as lines of a script.
 *
 * On the time line of a script such a line is an input like any other: behind it the world is what
 * it was where the line goes back to.  What stood between stays on the time line, and one can step
 * back to it.
 */
#include "session/player/state.h"

#include "base/go/number.h"

typedef VEC(size_t) index_list;

/* The inputs that made the world what it is before input `end`, newest first. */
static void path_before(const struct player *p, size_t end, index_list *path)
{
	for (size_t i = end; i > 0;) {
		const struct input *in = p->b->inputs.v[i - 1];
		if (!in->rewinds)
			vec_push(path, i - 1);
		i = in->rewinds ? in->rewind_to : i - 1;
	}
}

static bool begins_step(const struct player *p, size_t input)
{
	for (size_t k = 0; k < p->b->starts.n; k++)
		if (p->b->starts.v[k] == input)
			return true;
	return false;
}

/* The beginning of the last step or command but N - 1, of those that led here. */
static bool find_back(const struct player *p, const struct command_line *l, size_t *to,
		      struct buf *err)
{
	const struct bytes *w = l->args;
	size_t n = l->nargs;
	bool commands = n && bytes_is(w[0], "command");
	size_t i = n && (commands || bytes_is(w[0], "step"));
	uint64_t times = 1;
	index_list path = {0};

	if ((i < n && !go_parse_uint(w[i], 10, &times, NULL)) || times == 0 || i + 1 < n) {
		buf_puts(err, "invalid arguments for back in a loaded script: expected back "
			      "[step|command] [N]");
		return false;
	}
	path_before(p, p->at.input, &path);
	for (size_t k = 0; k < path.n && times; k++) {
		*to = path.v[k];
		times -= commands ? p->b->inputs.v[*to]->kind == ITEM_COMMAND : begins_step(p, *to);
	}
	vec_free(&path);
	if (times || *to < player_floor(p).input)
		buf_puts(err, "there is nothing before this");
	return err->n == 0;
}

/* The end of step K, as it stands on the line. */
static bool find_goto(const struct player *p, const struct command_line *l, size_t *to,
		      struct buf *err)
{
	uint64_t step = 0;

	if (l->nargs == 1 && go_parse_uint(l->args[0], 10, &step, NULL) && step &&
	    step < p->b->starts.n && p->b->starts.v[step] <= p->at.input) {
		*to = p->b->starts.v[step];
		return true;
	}
	buf_puts(err, "invalid arguments for goto in a loaded script: expected the number of a "
		      "completed step");
	return false;
}

bool player_find_rewind(const struct player *p, struct input *in, struct buf *err)
{
	size_t to = 0;
	bool found = false;

	if (in->row->rewinds == REWIND_BY_STEPS)
		found = find_back(p, &p->line, &to, err);
	else if (in->row->rewinds == REWIND_TO_STEP)
		found = find_goto(p, &p->line, &to, err);
	else
		buf_printf(err, "%s has no effect in a script that is stepped through",
			   in->row->name);
	in->rewind_to = (uint32_t)to;
	return found;
}
