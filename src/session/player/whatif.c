#include "session/player/whatif.h"

#include "base/text.h"
#include "commands/whatif/print.h"
#include "commands/whatif/script.h"
#include "session/player/branches.h"
#include "session/player/insert.h"
#include "session/player/inside.h"
#include "session/player/past.h"

/* --- the last command */

/* The time that SPACE lets pass is not a command of the user.  kubectl and watch count, so that whatif rejects them
 * instead of showing an older command. */
static bool is_candidate(const struct input *in)
{
	return (whatif_takes(in->row) ||
		(in->row && (in->row->group == GROUP_ETCDCTL || in->row->is_program))) &&
	       !in->by_key &&
	       (in->events || !in->done || (in->ntext && in->text[in->ntext - 1] == '&'));
}

/* The latest input that whatif takes, of those that led to the present cluster; else SIZE_MAX. */
static size_t last_candidate(const struct player *p)
{
	for (size_t i = player_inputs_begun(p); i > 0;) {
		const struct input *in = p->b->inputs.v[i - 1];

		if (is_candidate(in))
			return i - 1;
		if (in->new_world && !in->rewinds)
			break;
		i = in->rewinds ? in->rewind_to : i - 1;
	}
	return SIZE_MAX;
}

struct shell *player_rewind_for_whatif(void *player, struct buf *command, struct buf *err)
{
	struct player *p = player;
	struct command_line l = {0};
	size_t input = last_candidate(p);

	if (input == SIZE_MAX)
		return NULL;
	command_line_read(&l, input_text(p->b->inputs.v[input]), err);
	whatif_put_plain_command(command, &l);
	command_line_free(&l);
	return player_stage_before(p, input).sh;
}

static bool is_allowed(const struct player *p)
{
	return !player_exercise(p) || player_has_solved(p);
}

/* --- the table */

/* The position, without the narration that follows the last command. */
static struct player_position after_command(const struct branch *b, struct player_position at)
{
	while (!at.event && at.input && b->inputs.v[at.input - 1]->kind != ITEM_COMMAND)
		at.input--;
	return at;
}

static bool has_table_at(const struct player *p, const struct branch *b, struct player_position at)
{
	return p->whatif.table && p->whatif.branch == b &&
	       position_cmp(p->whatif.after, after_command(b, at)) == 0;
}

const struct whatif *player_whatif(const struct player *p)
{
	return has_table_at(p, p->b, p->at) ? p->whatif.table : NULL;
}

bool player_whatif_is_step(const struct player *p)
{
	return !p->whatif.is_typed;
}

uint64_t player_whatif_number(const struct player *p)
{
	return p->whatif.tables;
}

enum whatif_news player_take_whatif_news(struct player *p)
{
	enum whatif_news news = p->whatif.news;

	p->whatif.news = WHATIF_NO_NEWS;
	return news;
}

void player_show_whatif(struct player *p, void (*show)(void *arg, bool first), void *arg)
{
	p->whatif.waiter = (struct whatif_waiter){.show = show, .arg = arg};
}

void player_list_whatif(struct player *p)
{
	p->whatif.prints_list = true;
}

void player_put_listed_output(const struct player *p, struct buf *out)
{
	const struct whatif *w = player_whatif(p);
	scoped(buf) table = {0};

	if (w)
		whatif_put_table(&table, w);
	if (w && bytes_eq(player_output(p), buf_bytes(&table))) /* no filter has changed it */
		whatif_put_list(out, w);
	else
		buf_put_bytes(out, player_output(p));
}

void player_forget_whatif(struct player *p)
{
	whatif_free(p->whatif.table);
	p->whatif.table = NULL;
}

static void keep_after(struct player *p, struct whatif *table, struct player_position after)
{
	struct player_whatif *w = &p->whatif;

	whatif_free(w->table);
	w->table = table;
	w->tables++;
	w->branch = p->b;
	w->after = after;
	w->from_input = table->is_past ? last_candidate(p) : SIZE_MAX;
}

static void keep_typed(void *player, struct whatif *table)
{
	struct player *p = player;

	keep_after(p, table, after_command(p->b, p->at));
	p->whatif.news = WHATIF_MADE_TABLE;
	p->whatif.is_typed = true;
}

static void keep_of_input(void *player, struct whatif *table)
{
	struct player *p = player;

	keep_after(p, table, (struct player_position){p->at.input + 1, 0});
	p->whatif.is_typed = false;
}

static const struct whatif *shown(void *player)
{
	return player_whatif(player);
}

void player_host_whatif(struct player *p)
{
	p->whatif.host = (struct whatif_host){
	    .arg = p, .rewind = player_rewind_for_whatif, .keep = keep_of_input, .shown = shown};
	p->stage.hooks.whatif = p->stage.sh->hooks.whatif = &p->whatif.host;
}

/* --- opening a run */

/* Begins a branch in the state from which the table's runs start. */
static void fork_for_run(struct player *p)
{
	size_t input = p->whatif.from_input == SIZE_MAX ? p->at.input : p->whatif.from_input;
	size_t step = branch_step(p->b, p->at), forks = p->forks;

	if (p->leave)
		p->leave(p->leave_arg);
	player_keep_branch(p);
	if (p->under_way && p->whatif.from_input == SIZE_MAX) {
		player_leave_inside(p);
		input = p->at.input;
	}
	while (p->whatif.from_input != SIZE_MAX && input &&
	       p->b->inputs.v[input - 1]->kind != ITEM_COMMAND)
		input--; /* the command's own question */
	if (p->forks == forks)
		player_fork(p, (struct player_position){input, 0});
	p->b->from_step = step;
	p->b->script = p->b->is_whatif_run = true;
	player_jump(p, player_end(p), true);
}

/* An exercise limits the commands until it is solved, and those of a program for good. */
static bool exercise_allows(const struct player *p, const struct scope *run, struct buf *err)
{
	size_t from = p->whatif.from_input;

	if (!player_exercise(p))
		return true;
	if (attempt_takes_program(player_attempt(p))) {
		buf_puts(err, "a run cannot be opened inside a program: `new` leaves the exercise");
		return false;
	}
	if (from == SIZE_MAX)
		return true;
	struct stage past = player_stage_before(p, from);
	bool allows = past_stage_runs(&past, run);

	stage_free(&past);
	if (!allows)
		buf_puts(err, "this run begins before the exercise was solved, where it is not "
			      "allowed: type a command first, and then whatif again");
	return allows;
}

static bool open_run(struct player *p, const struct whatif_run *run, struct buf *out,
		     struct buf *err)
{
	scoped(buf) text = {0};
	struct scope script;

	whatif_put_steps(&text, p->whatif.table, run);
	bool opens = scope_parse(&script, "whatif", buf_bytes(&text), err) &&
		     exercise_allows(p, &script, err);
	if (opens) {
		fork_for_run(p);
		branch_add_script(p->b, &script);
		buf_printf(out, "Branch %s replays this run in 3 steps; `branch %s` returns.\n",
			   p->b->name, p->b->parent);
	}
	scope_free(&script);
	p->whatif.news = opens ? WHATIF_OPENED_RUN : WHATIF_NO_NEWS;
	return opens;
}

bool player_restore_whatif_run(struct player *p, const struct scope *stored, size_t first,
			       struct buf *err)
{
	struct scope run = *stored;
	struct command_line l = {0};
	bool ok = true;

	run.items.v += first;
	run.items.n -= first;
	for (size_t i = 0; ok && i < run.items.n; i++)
		ok = run.items.v[i].kind != ITEM_COMMAND ||
		     (command_line_peek(&l, run.items.v[i].text) && stage_runs(&l));
	command_line_free(&l);
	if (!ok || p->at.event) {
		buf_puts(
		    err,
		    "invalid session data: expected a run of commands that act on the cluster");
		return false;
	}
	if (!first)
		player_fork(p, p->at);
	for (size_t i = p->b->from_input; i < p->b->inputs.n; i++)
		p->b->inputs.v[i]->typed = false; /* player_leave_inside had inserted it */
	struct branch *parent = player_parent_of(p, p->b);

	if (!parent->script) /* a return must not step back over the command that the run repeats */
		parent->left_at = (struct player_position){parent->inputs.n, 0};
	p->b->script = p->b->is_whatif_run = true;
	branch_add_script(p->b, &run);
	return true;
}

void player_print_whatif_steps(struct player *p)
{
	p->whatif.prints_steps = true;
}

bool player_replays_whatif_run(const struct player *p)
{
	return p->b->script && p->b->is_whatif_run;
}

bool player_left_whatif_run(const struct player *p)
{
	const struct branch *left = player_script_ancestor(p);

	return left && left->is_whatif_run;
}

static void put_line_of_table(struct buf *out, const struct whatif *w)
{
	buf_puts(out, cmd_whatif.name);
	if (w->is_past)
		return;
	buf_putc(out, ' ');
	buf_put_bytes(out, buf_bytes(&w->commands[WHATIF_FIRST].text));
	if (whatif_has_second(w)) {
		buf_puts(out, WHATIF_SEPARATOR);
		buf_put_bytes(out, buf_bytes(&w->commands[WHATIF_SECOND].text));
	}
}

size_t player_put_whatif_behind_run(const struct player *p, struct buf *line)
{
	if (!p->whatif.is_typed || !(player_replays_whatif_run(p) || player_left_whatif_run(p)))
		return SIZE_MAX;
	for (size_t i = 0; i < p->branches.n; i++) {
		const struct branch *b = p->branches.v[i];

		if (b != p->b && has_table_at(p, b, b->left_at)) {
			put_line_of_table(line, p->whatif.table);
			return i;
		}
	}
	return SIZE_MAX;
}

void player_restore_whatif_table(struct player *p, struct bytes line)
{
	scoped(command_line) l = {0};
	scoped(buf) ignored = {0};

	if (command_line_read(&l, line, &ignored) && l.row == &cmd_whatif && !whatif_opens_run(&l))
		player_type_whatif(p, &l, &ignored, &ignored);
	p->whatif.news = WHATIF_NO_NEWS;
}

void player_put_whatif_steps(const struct player *p, size_t first, struct buf *out)
{
	if (!p->whatif.prints_steps || !player_replays_whatif_run(p))
		return;
	for (size_t i = first; i < p->at.input; i++) {
		const struct input *in = p->b->inputs.v[i];

		buf_puts(out, in->kind == ITEM_COMMAND ? "> " : "");
		text_safe(out, input_text(in), true);
		buf_putc(out, '\n');
		buf_add(out, in->output, in->noutput);
	}
}

bool player_has_changed_whatif_run(const struct player *p)
{
	for (size_t i = p->b->from_input; player_replays_whatif_run(p) && i < p->b->inputs.n; i++) {
		const struct input *in = p->b->inputs.v[i];

		if (in->typed && in->row && !in->row->changes_no_state)
			return true;
	}
	return false;
}

void player_retract_whatif_story(struct player *p)
{
	if (!player_has_changed_whatif_run(p))
		return;
	for (size_t i = branch_fresh(p->b); i < p->b->inputs.n; i++)
		if (p->b->inputs.v[i]->kind == ITEM_NARRATION)
			input_set_text(p->b->inputs.v[i],
				       BYTES("Typed commands have changed this run."));
}

static void note_opened(void *player, const struct whatif_run *run)
{
	struct player *p = player;

	p->whatif.opened = run;
}

bool player_type_whatif(struct player *p, const struct command_line *l, struct buf *out,
			struct buf *err)
{
	if (!is_allowed(p)) {
		buf_puts(err, WHATIF_IN_EXERCISE);
		return false;
	}
	struct shell *sh = player_copy_aside(p, true);
	struct whatif_host host = p->whatif.host;
	host.prints_list = p->whatif.prints_list;
	host.keep = keep_typed;
	host.open = note_opened;
	host.waiter = p->whatif.waiter;
	host.waiter.interrupt = p->interrupt;
	sh->hooks.whatif = &host;
	p->whatif.opened = NULL;
	shell_run(sh, l);
	p->line_status = sh->exit_status;
	if (sh->exit_status) /* an earlier line's error does not explain this one */
		buf_clear(&p->line_error.text);
	output_append(out, &p->line_parts, shell_output(sh));
	shell_free(sh);
	if (p->interrupt && *p->interrupt) {
		*p->interrupt = 0;
		p->interrupts++;
	}
	return !p->whatif.opened || open_run(p, p->whatif.opened, out, err);
}
