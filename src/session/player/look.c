/* What a player shows: the story of the present step, the command that ran last, branches. */
#include "session/player/live.h"
#include "session/player/branches.h"
#include "base/text.h"
#include "session/exercise/notes.h"
#include "session/player/lessons.h"
#include "session/script/rows.h"
#include "sim/cluster/sim.h"

#include <stdio.h>

const struct shell *player_shell(const struct player *p)
{
	return p->stage.sh;
}

const struct stage *player_stage(const struct player *p)
{
	return &p->stage;
}

struct shell *player_mutable_shell(struct player *p)
{
	return p->stage.sh;
}

const struct world *player_world(const struct player *p)
{
	return p->stage.sh->w;
}

const struct trace *player_trace(const struct player *p)
{
	return p->trace;
}

const struct recent *player_recent(struct player *p)
{
	player_read_trace(p);
	return &p->recent;
}

/* An input that has begun belongs to its step, even before its first event. */
static struct player_position begun_at(const struct player *p)
{
	return (struct player_position){p->at.input, p->at.event ? p->at.event : p->under_way};
}

bool player_has_finished_stepping(const struct player *p)
{
	const struct shell *sh = p->stage.sh;

	if (!p->at.input) /* as in a player that only draws another's shell */
		return false;
	if (player_is_narrated(p) || p->under_way || sh->held || sim_pending(sh->w))
		return false;
	return account_is_continued(&sh->account) &&
	       sh->account.command.step_number == sh->commands;
}

/* Returns the input of the account's command, or the oldest input that the trace still holds. */
static const struct input *continued_input(const struct player *p)
{
	uint32_t command = p->stage.sh->account.command.start.number;
	size_t oldest = branch_step_begin(p->b, player_first_traced(p)).input;
	size_t i = p->at.input - 1;

	while (i > oldest && p->b->inputs.v[i]->mark.commands >= command)
		i--;
	return p->b->inputs.v[i];
}

struct player_mark player_mark(const struct player *p)
{
	const struct input *first =
	    player_has_finished_stepping(p) ? continued_input(p) : player_marked(p, begun_at(p));

	return first ? first->mark : player_look(p);
}

bool player_is_at_end(const struct player *p)
{
	return p->at.input == p->b->inputs.n;
}

size_t player_step_number(const struct player *p)
{
	return branch_step(p->b, begun_at(p));
}

static size_t count_steps(const struct player *p, const struct branch *b)
{
	return b->script && !b->submission && !b->is_whatif_run ? p->nsteps : b->starts.n;
}

size_t player_steps(const struct player *p)
{
	return p->b->script ? count_steps(p, p->b) : 0;
}

size_t player_missing_steps(const struct player *p)
{
	size_t steps = player_steps(p);

	return steps > p->b->starts.n ? steps - p->b->starts.n : 0;
}

size_t player_omitted_steps(const struct player *p)
{
	const struct branch *lesson = player_script_ancestor(p);
	size_t shared = p->nsteps;

	if (!lesson)
		return player_missing_steps(p);
	if (lesson->submission || lesson->is_whatif_run)
		return 0;
	for (const struct branch *b = p->b; b != lesson; b = player_parent_of(p, b)) {
		if (!b->from_input)
			return 0; /* it shares nothing with the lesson, as after `new` */
		if (b->from_step < shared)
			shared = b->from_step;
	}
	return p->nsteps - shared;
}

size_t player_first_traced(const struct player *p)
{
	return player_traced_from(p, p->at);
}

static const char *exercise_title(const struct player *p, const struct exercise *e)
{
	struct buf *title = &p->looks->exercise_title;

	buf_clear(title);
	if (player_submission(p).is_counterexample && e->number)
		buf_printf(title, "Exercise %d counterexample", e->number);
	else if (player_submission(p).is_counterexample)
		buf_puts(title, "Counterexample");
	else
		exercise_put_title(title, e);
	return buf_str(title);
}

const char *player_title(const struct player *p)
{
	if (player_exercise(p))
		return exercise_title(p, player_exercise(p));
	if (p->name && !p->b->script)
		return TITLE_OF_FREE_PLAY;
	if (p->looks->title.n)
		return buf_str(&p->looks->title);
	return p->name ? p->name : TITLE_OF_FREE_PLAY;
}

void player_set_title(struct player *p, const char *title)
{
	buf_clear(&p->looks->title);
	text_safe(&p->looks->title, bytes_of(title), false);
}

/* --- story */

void player_put_said(struct buf *out, struct bytes command)
{
	struct command_line l = {0};
	const char *separator = "";

	if (command_line_peek(&l, command))
		for (size_t i = 0; i < l.nargs; i++)
			for (struct bytes rest = l.args[i], line; scope_next_line(&rest, &line);) {
				buf_puts(out, separator);
				text_safe(out, line, false);
				separator = " ";
			}
	command_line_free(&l);
}

/* The texts of one kind from input i to input end, a line each.  Narration includes the text of each
 * `say` and `ask`.  The texts of a step that the branch has cut short are left out. */
static const char *collect(const struct player *p, struct buf *out, enum item_kind kind, size_t i,
			   size_t end)
{
	buf_clear(out);
	for (; i < end; i++) {
		const struct input *in = p->b->inputs.v[i];
		bool is_said = kind == ITEM_NARRATION && in->row && in->row->annotates;

		if ((in->kind != kind && !is_said) || player_describes_cut_step(p, i))
			continue;
		if (out->n)
			buf_putc(out, '\n');
		if (is_said && strcmp(in->row->annotates, "#?") == 0)
			buf_puts(out, "? ");
		if (is_said)
			player_put_said(out, input_text(in));
		else
			buf_put_bytes(out, kind == ITEM_COMMAND ? scope_shown(input_text(in))
								: input_text(in));
	}
	return buf_str(out);
}

static const char *story(const struct player *p, struct buf *out, enum item_kind kind, size_t k)
{
	return collect(p, out, kind, branch_step_begin(p->b, k).input,
		       branch_step_end(p->b, k).input);
}

const char *player_question(const struct player *p)
{
	return story(p, &p->looks->question, ITEM_QUESTION, player_step_number(p));
}

const char *player_narration(const struct player *p)
{
	return story(p, &p->looks->narration, ITEM_NARRATION, player_step_number(p));
}

const char *player_answer(const struct player *p)
{
	return story(p, &p->looks->answer, ITEM_ANSWER, player_step_number(p));
}

const char *player_next_question(const struct player *p)
{
	size_t k = player_step_number(p) + 1;

	if (k > p->b->starts.n)
		return "";
	const struct input *in = p->b->inputs.v[p->b->starts.v[k - 1]];
	return in->kind == ITEM_QUESTION ? in->text : "";
}

const char *player_next_answer(const struct player *p)
{
	size_t k = player_step_number(p) + 1;

	return k > p->b->starts.n ? "" : story(p, &p->looks->next_answer, ITEM_ANSWER, k);
}

const char *player_end_text(const struct player *p)
{
	struct buf *b = &p->looks->end;

	buf_clear(b);
	if (p->at.input < p->b->inputs.n || p->under_way || player_is_in_empty_branch(p))
		return "";
	if (p->b->script && p->b->parent[0])
		buf_printf(b, "This is the end of branch %s: `branch %s` goes back.", p->b->name,
			   p->b->parent);
	else if (p->b->script)
		buf_puts(b, "This is the end.");
	return buf_str(b);
}

/* --- commands */

static const struct input *last_command(const struct player *p)
{
	for (size_t i = p->at.input + p->under_way; i > 0; i--)
		if (p->b->inputs.v[i - 1]->kind == ITEM_COMMAND)
			return p->b->inputs.v[i - 1];
	return NULL;
}

bool player_is_after_addition(const struct player *p)
{
	const struct input *last = p->b->script ? last_command(p) : NULL;

	return last && input_is_addition(last);
}

bool player_continues_script(const struct player *p)
{
	return !player_is_narrated(p) && player_is_after_addition(p);
}

const char *player_command_text(const struct player *p)
{
	return last_command(p) ? last_command(p)->text : "";
}

const char *player_command_alone(const struct player *p)
{
	if (p->stage.attempt.command)
		return p->stage.attempt.command;
	const struct input *in = last_command(p);

	return in ? in->text + in->command_at : "";
}

const struct command_row *player_command_row(const struct player *p)
{
	if (p->stage.attempt.row)
		return p->stage.attempt.row;
	return last_command(p) ? last_command(p)->row : NULL;
}

const char *player_next_text(const struct player *p)
{
	for (size_t i = p->at.input + p->under_way; i < p->b->inputs.n; i++)
		if (p->b->inputs.v[i]->kind == ITEM_COMMAND)
			return p->b->inputs.v[i]->text;
	return "";
}

const char *player_next_commands(const struct player *p)
{
	size_t k = player_step_number(p) + 1;

	return k > p->b->starts.n ? "" : story(p, &p->looks->next_commands, ITEM_COMMAND, k);
}

const char *player_next_command(const struct player *p)
{
	size_t k = player_step_number(p) + 1;

	if (k > p->b->starts.n)
		return "";
	for (size_t i = branch_step_end(p->b, k).input; i > branch_step_begin(p->b, k).input; i--)
		if (p->b->inputs.v[i - 1]->kind == ITEM_COMMAND)
			return p->b->inputs.v[i - 1]->text;
	return "";
}

/* --- branches */

const char *player_branch_name(const struct player *p)
{
	return p->b->name;
}

size_t player_branches(const struct player *p)
{
	return p->branches.n;
}

const char *player_branch_at(const struct player *p, size_t i)
{
	return p->branches.v[i]->name;
}

static size_t count_commands(const struct branch *b, size_t end)
{
	size_t n = 0;

	for (size_t i = 0; i < end; i++)
		n += b->inputs.v[i]->kind == ITEM_COMMAND;
	return n;
}

size_t player_branch_typed(const struct player *p, size_t i)
{
	const struct branch *b = p->branches.v[i];
	size_t n = 0;

	for (size_t k = b->from_input; k < b->inputs.n; k++)
		n += b->inputs.v[k]->typed;
	return n;
}

size_t player_typed_with_shared(const struct player *p)
{
	size_t n = 0;

	for (size_t k = 0; k < p->b->inputs.n; k++)
		n += p->b->inputs.v[k]->typed;
	return n;
}

size_t player_undone_commands(const struct player *p)
{
	size_t n = 0;

	for (size_t i = player_inputs_begun(p); i < p->b->inputs.n; i++) {
		const struct input *in = p->b->inputs.v[i];

		n += in->kind == ITEM_COMMAND && in->begun && (in->typed || in->line);
	}
	return n;
}

bool player_is_after_typed(const struct player *p)
{
	for (size_t i = player_inputs_begun(p); i > 0; i--)
		if (p->b->inputs.v[i - 1]->typed)
			return true;
	return false;
}

bool player_lacks_typed_of(const struct player *p, size_t i)
{
	const struct branch *b = p->branches.v[i];

	for (size_t k = 0; k < b->inputs.n; k++) {
		const struct input *in = b->inputs.v[k];

		if (!branch_shares_input(b, p->b, k) && (in->typed || in->annotations))
			return true;
	}
	return false;
}

size_t player_typed(const struct player *p)
{
	size_t n = 0;

	for (size_t i = 0; i < p->branches.n; i++)
		n += player_branch_typed(p, i);
	return n;
}

bool player_has_typed(const struct player *p)
{
	for (size_t i = p->has_had_typed ? p->branches.n : 0; i-- > 0;) {
		const struct branch *b = p->branches.v[i];

		for (size_t k = b->inputs.n; k > b->from_input; k--)
			if (b->inputs.v[k - 1]->typed)
				return true;
	}
	return false;
}

/* "; left main in step 2, after `put a 1`" */
static void describe_origin(const struct player *p, const struct branch *b, struct buf *out)
{
	size_t i = player_shared_inputs(p, b);

	buf_printf(out, "; left %s in step %zu", b->parent, b->from_step);
	while (i > 0 && b->inputs.v[i - 1]->kind != ITEM_COMMAND)
		i--;
	if (i == 0)
		return;
	struct bytes rest = input_text(b->inputs.v[i - 1]), line = {0};
	scope_next_line(&rest, &line);
	buf_puts(out, ", after `");
	buf_put_bytes(out, line);
	buf_puts(out, rest.n ? " ...`" : "`");
}

struct branch_line player_branch_line(const struct player *p, size_t i)
{
	const struct branch *b = p->branches.v[i];
	struct player_position at = b == p->b ? p->at : b->left_at;
	struct branch_line l = {.parent = SIZE_MAX,
				.left = b->from_step,
				.steps = count_steps(p, b),
				.at = branch_step(b, at),
				.inputs_ahead = b->inputs.n - at.input,
				.event = at.event};

	for (size_t k = 0; b->parent[0] && k < p->branches.n; k++)
		if (strcmp(p->branches.v[k]->name, b->parent) == 0)
			l.parent = k;
	return l;
}

void player_branch_describe(const struct player *p, size_t i, struct buf *out)
{
	const struct branch *b = p->branches.v[i];
	size_t n = count_commands(b, b->inputs.n);
	size_t step = branch_step(b, b == p->b ? p->at : b->left_at);

	buf_printf(out, "step %zu of %zu, %zu command%s", step, count_steps(p, b), n,
		   n == 1 ? "" : "s");
	if (b->parent[0])
		describe_origin(p, b, out);
}

bool player_input_is_typed(const struct player *p, size_t i)
{
	return p->b->inputs.v[i]->typed;
}

struct player_input player_input_at(const struct player *p, size_t i)
{
	const struct input *in = p->b->inputs.v[i];

	if (in->kind != ITEM_COMMAND || (p->clock == CLOCK_IN_LAST_STEP && i == p->at.input))
		return (struct player_input){0};
	return (struct player_input){in->text, in->row, in->mark.commands + 1};
}

const struct command_facts *player_input_facts(const struct player *p, size_t i)
{
	return player_input_at(p, i).text ? input_facts(p->b->inputs.v[i]) : NULL;
}

size_t player_inputs_begun(const struct player *p)
{
	return p->at.input + p->under_way;
}

size_t player_step_input(const struct player *p)
{
	return branch_step_begin(p->b, player_step_number(p)).input;
}

bool player_is_lesson(const struct player *p)
{
	const struct branch *b = p->b;

	return b->script && b->starts.n && b->inputs.v[b->starts.v[0]]->kind == ITEM_QUESTION;
}

bool player_has_bare_question(const struct player *p)
{
	for (size_t k = 0; k < p->b->starts.n; k++) {
		const struct input *in = p->b->inputs.v[p->b->starts.v[k]];

		if (in->kind == ITEM_QUESTION && !in->ntext)
			return true;
	}
	return false;
}

/* A lesson that was saved with options, such as --seed, has a `new` above its heading. */
struct heading player_heading(const struct player *p)
{
	for (size_t i = 0; i < p->b->inputs.n; i++) {
		struct input *in = p->b->inputs.v[i];

		if (in->kind == ITEM_NARRATION)
			return heading_parse(input_text(in));
		if (in->kind == ITEM_COMMAND && input_facts(in)->row != &cmd_new)
			break;
	}
	return heading_parse(BYTES(""));
}

size_t player_first_step_input(const struct player *p)
{
	return branch_step_end(p->b, 0).input;
}

int player_line_status(const struct player *p)
{
	return p->line_status;
}

bool player_is_fresh(const struct player *p)
{
	return p->stage.fresh;
}

struct player_mark player_command_mark(const struct player *p)
{
	for (size_t i = player_inputs_begun(p); i > player_step_input(p); i--)
		if (p->b->inputs.v[i - 1]->kind == ITEM_COMMAND)
			return p->b->inputs.v[i - 1]->mark;
	return player_mark(p);
}

bool player_is_inside_step(const struct player *p)
{
	if (p->at.event || !player_is_lesson(p))
		return p->at.event && p->clock == CLOCK_STOPPED;
	size_t end = branch_step_end(p->b, player_step_number(p)).input;

	return branch_has_command(p->b, p->at.input, end);
}

bool player_step_has_run_nothing(const struct player *p)
{
	return player_is_lesson(p) &&
	       (!player_step_number(p) ||
		!branch_has_command(p->b, player_step_input(p), player_inputs_begun(p)));
}
