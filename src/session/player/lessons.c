#include "session/player/lessons.h"

#include <stdlib.h>

#include "session/player/exercises.h"
#include "session/player/insert.h"
#include "session/player/typed_steps.h"
#include "session/script/naming.h"
#include "session/script/rows.h"

void player_reset_stepping(struct player *p, bool on)
{
	p->resets_stepping = on;
}

/* A corrected exercise may reject a stored command.  The command then stays in the branch and prints
 * its error, as a line of a script does. */
static enum shell_result insert_stored(struct player *p, const struct command_line *l,
				       struct buf *out, struct buf *err)
{
	size_t inputs = p->b->inputs.n;

	p->left_inside = true;
	enum shell_result result = player_insert(p, l, FROM_PERSON, out, err);
	if (p->b->inputs.n > inputs || !player_exercise(p))
		return result;
	struct input *in = input_new(ITEM_COMMAND, l->text, inputs + 1);

	in->typed = p->has_had_typed = true;
	p->left_inside = false;
	branch_insert(p->b, inputs, in, !p->b->script);
	player_run_to(p, player_end(p));
	buf_clear(err);
	return SHELL_OK;
}

bool player_replay_in_branch(struct player *p, const struct command_line *l, bool first,
			     struct buf *err)
{
	scoped(buf) out = {0};
	enum shell_result result;
	/* Such a branch shares no input, apart from the line of settings that storing may add. */
	bool leaves_script = first && l->row == &cmd_new && p->b->script && p->at.input <= 1;

	if (!stage_runs(l) || leaves_script) {
		result = player_line(p, l, &out, err);
	} else {
		if (first)
			player_fork(p, p->at);
		result = insert_stored(p, l, &out, err);
	}
	return result != SHELL_MALFORMED;
}

void player_without_resting(struct player *p, void (*read)(struct player *p))
{
	struct branch *b = p->b;
	struct player_position at = p->at;
	struct input *in = p->resting && p->under_way ? b->inputs.v[at.input] : NULL;
	bool is_new = in && in->typed && !in->done;
	bool begins_step = is_new && b->starts.n && b->starts.v[b->starts.n - 1] == at.input;
	size_t points = b->points.n;

	if (in)
		p->at.event = 0;
	if (is_new) {
		in->refs++;
		b->starts.n -= begins_step;
		b->points.n = 0; /* branch_remove would drop some */
		branch_remove(b, at.input, at.input + 1);
		b->points.n = points;
	}
	read(p);
	if (is_new)
		branch_insert(b, at.input, in, begins_step);
	p->at = at;
}

/* --- restored free play */

static bool has_only_typable_commands(const struct branch *b)
{
	for (size_t i = 0; i < b->inputs.n; i++) {
		const struct input *in = b->inputs.v[i];

		if (in->kind != ITEM_COMMAND || (in->row && in->row->layer == LAYER_PLAYER))
			return false;
	}
	return true;
}

static bool sets_version(const struct input *in)
{
	scoped(command_line) l = {0};

	return command_line_peek(&l, input_text(in)) && l.row && l.row->sets && l.nargs == 2 &&
	       bytes_is(l.args[0], "etcd");
}

/* Written free play may begin with a `new` for the session's options, and then `set etcd`. */
static size_t count_set_up(const struct branch *b)
{
	size_t n = b->inputs.n && b->inputs.v[0]->row == &cmd_new;

	return n + (n < b->inputs.n && sets_version(b->inputs.v[n]));
}

void player_resume_free_play(struct player *p)
{
	struct branch *b = p->b;

	if (!b->script || !has_only_typable_commands(b))
		return;
	size_t set_up = count_set_up(b);

	b->script = false;
	b->starts.n = 0;
	p->has_had_typed = true;
	for (size_t i = 0; i < b->inputs.n; i++) {
		struct input *in = b->inputs.v[i];

		in->line = 0;
		in->setup = i < set_up;
		in->typed = !in->setup;
		if (in->typed)
			vec_push(&b->starts, i);
	}
	free(p->name);
	p->name = NULL;
}

void player_pass_set_up(struct player *p)
{
	if (!p->b->script)
		player_run_to(p, player_floor(p));
}

size_t player_inputs_after_set_up(const struct player *p)
{
	return p->b->inputs.n - branch_step_end(p->b, 0).input;
}

const char *player_lesson_title(const struct player *p)
{
	bool has_title = p->branches.v[0]->script && p->looks->title.n;

	return has_title ? buf_str(&p->looks->title) : player_title(p);
}

/* --- an exercise that `new` has closed */

bool player_has_left_exercise(const struct player *p)
{
	return !player_exercise(p) && player_first_exercise(p);
}

/* The index of the branch's first `new`; the number of its inputs if it has none. */
static size_t first_new(const struct branch *b)
{
	size_t i = 0;

	while (i < b->inputs.n && b->inputs.v[i]->row != &cmd_new)
		i++;
	return i;
}

void player_return_to_exercise(struct player *p)
{
	/* After a run of whatif, `new` begins a branch that shares no input with the attempt. */
	if (player_has_left_exercise(p) && first_new(p->b) == 0)
		player_switch(p, p->branches.v[0]->name);
	if (player_has_left_exercise(p))
		player_seek(p, (struct player_position){first_new(p->b), 0});
}

/* --- a copy of the script */

/* As a command, the text of `say` would appear in CLIENT.  The new items point into `texts`. */
static void narrate_says(struct scope *s, struct buf *texts)
{
	for (size_t i = 0; i < s->items.n; i++)
		if (scope_item_is_say(&s->items.v[i])) {
			player_put_said(texts, s->items.v[i].text);
			buf_putc(texts, '\n');
		}
	struct bytes rest = buf_bytes(texts), text;

	for (size_t i = 0; i < s->items.n; i++)
		if (scope_item_is_say(&s->items.v[i]) && scope_next_line(&rest, &text))
			s->items.v[i] = (struct scope_item){
			    .kind = ITEM_NARRATION, .line = s->items.v[i].line, .text = text};
}

bool player_has_ended_script(const struct player *p)
{
	const struct branch *b = p->b;

	return b->script && !b->is_whatif_run && !player_missing_steps(p) &&
	       !branch_has_command(b, p->at.input, b->inputs.n);
}

struct player *player_copy_script(const struct player *p)
{
	struct player *copy = player_new(&p->stage.base);
	struct shell_hooks hooks = {.picture = p->stage.hooks.picture, .arg = copy};
	scoped(buf) text = {0}, said = {0}, err = {0};
	scoped(scope) scope = {0};

	player_set_hooks(copy, hooks, p->stage.format);
	player_set_catalog(copy, p->stage.catalog);
	player_interrupt_on(copy, p->interrupt);
	player_write(p, &text, true);
	if (player_has_typed_question(p)) /* a loaded lesson stays as its author wrote it */
		name_version(&text, player_default_version(p));
	bool is_parsed = scope_parse(&scope, player_title(p), buf_bytes(&text), &err);

	narrate_says(&scope, &said);
	if (is_parsed && player_load(copy, &scope, &err)) {
		player_set_title(copy, player_title(p));
	} else {
		player_free(copy);
		copy = NULL;
	}
	return copy;
}
