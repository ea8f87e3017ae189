#include "session/player/insert.h"

#include "commands/simulator/rows.h"
#include "session/player/exercises.h"
#include "session/player/typed_steps.h"
#include "session/script/escape.h"
#include "session/player/live.h"
#include "session/player/outputs.h"
#include "shell/interpreter/accounting.h"
#include "shell/interpreter/keep.h"

/* A command runs in the form in which it is saved, because its output may quote it. */
static struct input *input_of_item(const struct scope_item *it)
{
	scoped(buf) escaped = {0};

	if (it->kind != ITEM_COMMAND || scope_is_plain(it->text))
		return input_new(it->kind, it->text, it->line);
	escape_command(&escaped, it->text);
	return input_new(it->kind, buf_bytes(&escaped), it->line);
}

void branch_add_script(struct branch *b, const struct scope *s)
{
	size_t since = 0, commands = 0;

	for (size_t i = 0; i < s->items.n; i++) {
		const struct scope_item *it = &s->items.v[i];
		bool command = it->kind == ITEM_COMMAND;
		struct input *in = input_of_item(it);
		in->row = it->row || !command ? it->row : command_row_of(it->text);
		in->is_excused = it->is_excused;
		if (s->has_questions)
			in->recorded_size = recorded_output_size(it->output);
		branch_insert(b, b->inputs.n, in, it->kind == ITEM_QUESTION);
		if (!command)
			continue;
		if (!s->has_questions && commands >= s->settings)
			vec_push(&b->starts, since);
		commands++;
		since = b->inputs.n;
	}
}

bool player_leaves_lesson(const struct player *p, const struct command_row *row)
{
	if (!player_is_narrated(p) || !p->keeps_lessons || !row || row->sets)
		return false;
	/* Leaving a run of whatif would omit its fault. */
	return !row->changes_no_state || (p->resets_stepping && !p->b->is_whatif_run);
}

/* True if a new input takes the place of the undone ones, and so needs no branch of its own. */
static bool replaces_undone(const struct player *p)
{
	return p->keeps_unplayed && player_has_undone_additions(p);
}

/* True if a command that leaves a lesson must still begin its branch.  Inside a command, the branch
 * is there already, unless player_leave_inside only finished that command.  If that was in the last
 * step, the lesson's own branch continues: journals and pipes depend on that. */
static bool lacks_own_branch(const struct player *p)
{
	return !p->left_inside || branch_step(p->b, p->at) < p->b->starts.n;
}

static void add_begun(struct player *p, struct input *in, struct player_mark mark, bool begins_step)
{
	bool leaves = in->typed && player_leaves_lesson(p, in->row);

	if (!leaves && replaces_undone(p))
		player_branch_off_undone(p);
	if (p->at.input < (p->b->script ? branch_fresh(p->b) : p->b->inputs.n) ||
	    (leaves && lacks_own_branch(p)))
		player_fork(p, p->at);
	if (leaves)
		p->b->script = false;
	p->left_inside = false;
	begins_step = begins_step || leaves;
	in->begun = true;
	in->work = p->work++;
	in->mark = mark;
	branch_insert(p->b, p->at.input, in, begins_step);
	p->rewrites += p->at.input && player_is_displaced(p, p->at.input - 1);
}

/* --- lines that change nothing */

bool player_shows_rejected_status(const struct player *p, const struct command_line *l)
{
	return p->rejected_status && l->row == &cmd_show && command_line_has_argument(l, "exit");
}

static void copy_error(struct kept_error *to, const struct shell *from)
{
	buf_clear(&to->text);
	buf_put_bytes(&to->text, buf_bytes(&from->last_error));
	to->call = from->last_error_call;
	to->row = from->last_error_row;
	to->command = from->last_error_command;
	explanation_assign(&to->explanation, &from->explanation);
}

static void swap_error(struct shell *sh, struct kept_error *other)
{
	struct kept_error own = {sh->last_error, sh->last_error_call, sh->last_error_row,
				 sh->last_error_command, sh->explanation};

	sh->last_error = other->text;
	sh->last_error_call = other->call;
	sh->last_error_row = other->row;
	sh->last_error_command = other->command;
	sh->explanation = other->explanation;
	*other = own;
}

void player_reject_line(struct player *p, int status)
{
	p->rejected_status = status;
}

void player_explain_line(struct player *p, struct buf *out)
{
	if (p->line_error.text.n)
		buf_put_bytes(out, buf_bytes(&p->line_error.explanation.cause));
}

/* A copy that takes a line even if a command is under way, which it holds.  It leaves nothing in
 * the trace. */
struct shell *player_copy_aside(const struct player *p, bool looks)
{
	struct shell *sh = shell_copy(p->stage.sh);

	sh->w->trace = NULL;
	if (!looks)
		sh->trace = NULL;
	shell_hold(sh);
	buf_clear(&sh->late);
	sh->late_parts.n = 0;
	shell_clear_output(sh);
	sh->w->notes.n = 0;
	return sh;
}

bool player_try_aside(struct player *p, const struct command_line *l, struct buf *out)
{
	if (l->row && l->row->layer == LAYER_STAGE) /* a shell cannot run it */
		return true;
	bool looks = player_only_looks(l), had_error = p->line_error.text.n > 0;
	struct shell *sh = player_copy_aside(p, looks);

	accounting_explain(sh); /* an error of this instant has no explanation yet */
	if (had_error)
		swap_error(sh, &p->line_error);
	if (p->rejected_status) {
		sh->status_before = p->rejected_status;
		sh->looked = true;
	}
	bool changes = shell_try(sh, l) && !looks;

	if (had_error || sh->exit_status)
		copy_error(&p->line_error, sh);
	p->line_status = sh->exit_status;
	p->is_usage_error = sh->is_usage_error;
	if (!changes && sh->exit_status)
		p->rejected_status = sh->exit_status;
	if (!changes)
		output_append(out, &p->line_parts, shell_output(sh));
	shell_free(sh);
	return changes;
}

/* --- typing between two inputs */

/* Requests have no numbers in a lesson's set-up.  It ends with a command that no question follows. */
static bool ends_set_up(const struct player *p, const struct command_line *l, enum source source)
{
	if (p->stage.numbering || !p->name || !l->row)
		return false;
	bool forks = p->at.input < branch_fresh(p->b) && !replaces_undone(p);

	return p->at.input == p->b->inputs.n || forks ||
	       (source == FROM_PERSON && player_leaves_lesson(p, l->row));
}

/* Begins the line.  Unless it becomes an input, the shell keeps the previous command's result. */
static enum stage_result begin_line(struct player *p, const struct command_line *l,
				    enum source source, struct buf *out, struct buf *err)
{
	struct buf previous = p->stage.sh->out;
	struct output_parts previous_parts = p->stage.sh->parts;
	int status = p->stage.sh->exit_status;
	bool numbering = p->stage.numbering;

	p->stage.sh->out = (struct buf){0};
	p->stage.sh->parts = (struct output_parts){0};
	copy_error(&p->line_error, p->stage.sh);
	if (ends_set_up(p, l, source))
		stage_question(&p->stage);
	p->begins_script_line = player_draws_as_script(p, l);
	enum stage_result result =
	    source == FROM_PERSON ? stage_try(&p->stage, l, err) : stage_begin(&p->stage, l, err);
	p->begins_script_line = false;
	struct shell *sh = p->stage.sh;
	p->line_status = sh->exit_status;
	p->is_usage_error = sh->is_usage_error;
	p->rejected_status = result == STAGE_REJECTED ? sh->exit_status : 0;
	if (result == STAGE_REJECTED)
		swap_error(sh, &p->line_error);
	else
		buf_clear(&p->line_error.text);
	if (result == STAGE_BEGUN || result == STAGE_DONE) {
		buf_free(&previous);
		vec_free(&previous_parts);
		return result;
	}
	if (result == STAGE_REJECTED)
		output_append(out, &p->line_parts, shell_output(sh));
	buf_free(&sh->out);
	vec_free(&sh->parts);
	sh->out = previous;
	sh->parts = previous_parts;
	sh->exit_status = status;
	p->stage.numbering = sh->w->numbering = numbering;
	return result;
}

enum shell_result player_insert(struct player *p, const struct command_line *l, enum source source,
				struct buf *out, struct buf *err)
{
	struct player_mark mark = player_look(p);
	struct member_roles roles = player_roles_now(p);
	uint32_t world = p->stage.worlds;
	bool was_numbering = p->stage.numbering;
	enum stage_result result = begin_line(p, l, source, out, err);

	if (result == STAGE_REJECTED || result == STAGE_MALFORMED)
		return result == STAGE_REJECTED ? SHELL_OK : SHELL_MALFORMED;
	struct input *in = input_new(ITEM_COMMAND, l->text, 0);
	input_was_read(in, l);
	in->typed = source == FROM_PERSON;
	in->setup = source == FROM_SETUP;
	in->by_key = source == FROM_KEY;
	in->roles = roles;
	in->free_play = p->stage.numbering && !was_numbering;
	p->rewrites +=
	    in->free_play || (p->at.input && input_quits(p->b->inputs.v[p->at.input - 1]));
	if (in->typed) {
		p->has_had_typed = true;
		in->stop_at = p->stop_typed;
		p->stop_typed = UINT64_MAX;
	}
	add_begun(p, in, mark, source != FROM_SETUP && !p->b->script);
	size_t end = p->at.input + 1;
	player_enter(p, result == STAGE_BEGUN, world);
	p->may_rest = source == FROM_PERSON;
	p->may_show = p->may_rest || !p->told; /* a session shows only what a person waits for */
	player_run_to(p, (struct player_position){end, 0});
	p->line_status = p->stage.sh->exit_status;
	p->is_usage_error = p->stage.sh->is_usage_error;
	if (source == FROM_PERSON)
		output_append(out, &p->line_parts, shell_output(p->stage.sh));
	return SHELL_OK;
}

enum shell_result player_insert_text(struct player *p, struct bytes text, enum source source,
				     struct buf *err)
{
	scoped(command_line) l = {0};
	scoped(buf) out = {0};

	return command_line_read(&l, text, err) ? player_insert(p, &l, source, &out, err)
						: SHELL_MALFORMED;
}

void player_ask(struct player *p, struct bytes text)
{
	struct input *in = input_new(ITEM_QUESTION, text, 0);

	in->roles = player_roles_now(p);
	add_begun(p, in, player_look(p), true);
	stage_question(&p->stage);
	in->done = true;
	p->at.input++;
}
