/* Typing at a position: what becomes of the line, and of what stood behind the position.
 *
 *   it changes nothing             printed, and forgotten (player_line)
 *   a person's, inside a lesson    a branch of free play: the lesson's text speaks of it alone
 *   nothing behind has run yet     one more input of this branch, inside the present step
 *   only undone additions have run likewise; they move to a branch (player_keep_unplayed)
 *   something behind has run       a branch: the old future is kept, the new one begins here
 *   in the middle of a command     a branch as well: what ran of the command becomes `step`s
 */
#include "session/player/insert.h"
#include "session/exercise/edit.h"
#include "session/player/inside.h"
#include "session/player/live.h"
#include "session/player/outputs.h"
#include "session/player/typed_steps.h"
#include "session/player/whatif.h"
#include "commands/simulator/rows.h"
#include "shell/interpreter/keep.h"

/* --- stepping that the user did not ask for */

/* The input that has turned stepping on; NULL if it is off. */
static const struct input *stepping_input(const struct player *p)
{
	for (size_t i = p->at.input; i > 0 && p->stage.sh->w->cfg.stepping; i--) {
		const struct input *in = p->b->inputs.v[i - 1];

		if (in->row == &cmd_stepping ||
		    (in->row == &cmd_set && strstr(in->text, " stepping ")))
			return in;
	}
	return NULL;
}

/* True if the command that left the lesson has been undone. */
static bool is_back_at_lesson(const struct player *p)
{
	size_t begun = player_inputs_begun(p);
	const struct branch *lesson = begun <= p->b->from_input ? player_script_ancestor(p) : NULL;

	return lesson && begun && branch_shares_input(p->b, lesson, begun - 1);
}

/* Is the command about to leave a lesson that has turned stepping on?  `step` keeps it on, and
 * `stepping` decides for itself. */
static bool inherits_stepping(const struct player *p, const struct command_row *row)
{
	if (!p->resets_stepping || !row || row == &cmd_step || row == &cmd_stepping)
		return false;
	bool leaves = player_leaves_lesson(p, row) || (!row->sets && is_back_at_lesson(p));

	return leaves && stepping_input(p) && !stepping_input(p)->typed;
}

/* Stepping that holds a command which was left in its middle lasts while `step` continues it. */
static bool ends_implied_stepping(const struct player *p, const struct command_row *row)
{
	const struct shell *sh = p->stage.sh;
	const struct input *in = stepping_input(p);

	if (!p->resets_stepping || !in || !in->implied || !row || row == &cmd_stepping)
		return false;
	return row != &cmd_step || !(sh->held || sim_pending(sh->w));
}

bool player_has_leftover_stepping(const struct player *p, const struct command_line *l)
{
	if ((p->keeps_lessons && p->resets_stepping) || !player_is_lesson(p) ||
	    !player_is_at_end(p) || player_missing_steps(p))
		return false;
	const struct input *in = stepping_input(p);

	return in && in->line && l->row != &cmd_step && l->row != &cmd_stepping && !l->row->sets &&
	       !player_only_looks(l);
}

/* It runs no event, so a fault that follows hits this instant. */
static void stop_stepping(struct player *p)
{
	player_retype(p, BYTES(STEPPING_OFF));
}

/* --- new, where a script is shown */

/* The script stays in its branch; this one begins with nothing but the new world, and is free
 * play. */
static enum shell_result leave_script(struct player *p, struct bytes text)
{
	size_t step = branch_step(p->b, p->at);

	player_fork(p, (struct player_position){0, 0});
	p->b->script = false;
	p->b->from_step = step;
	player_jump(p, (struct player_position){0, 0}, true);
	struct input *in = input_new(ITEM_COMMAND, text, 0);
	in->setup = in->free_play = true;
	branch_insert(p->b, 0, in, false);
	player_run_to(p, player_end(p));
	return SHELL_OK;
}

/* --- from outside */

static bool can_insert(const struct command_line *l, struct buf *err)
{
	if (stage_runs(l))
		return true;
	buf_printf(err, "%s is not allowed here: expected a command that acts on the cluster",
		   l->row->name);
	return false;
}

enum shell_result player_run(struct player *p, const struct command_line *l, struct buf *err)
{
	struct buf out = {0};

	if (!can_insert(l, err))
		return SHELL_MALFORMED;
	if (p->under_way)
		player_leave_inside(p);
	enum shell_result result = player_insert(p, l, FROM_SCRIPT, &out, err);
	player_write_interrupt(p);
	buf_free(&out);
	return result;
}

enum shell_result player_type(struct player *p, struct bytes text, struct buf *err)
{
	struct command_line l = {0};
	enum shell_result result =
	    command_line_read(&l, text, err) ? player_run(p, &l, err) : SHELL_MALFORMED;

	command_line_free(&l);
	return result;
}

enum shell_result player_pass_time(struct player *p, struct bytes text, struct buf *err)
{
	if (ends_implied_stepping(p, &cmd_step))
		stop_stepping(p);
	enum shell_result result = player_insert_text(p, text, FROM_KEY, err);

	player_write_interrupt(p);
	return result;
}

/* Any line but a `new` that leaves a script, and a `whatif` that is no input. */
static enum shell_result run_typed(struct player *p, const struct command_line *l, struct buf *out,
				   struct buf *err)
{
	bool new = l->row == &cmd_new, inside = p->under_way;
	const struct attempt *attempt = &p->stage.attempt;
	if (!new && !command_edits_program(l->row) &&
	    !attempt_accepts(attempt, p->stage.sh, l, err))
		return SHELL_MALFORMED;
	if (player_shows_rejected_status(p, l) && line_has_keep(l)) {
		buf_puts(err, "`show exit` cannot be kept here, because a script does not repeat a "
			      "rejected or interrupted command");
		return SHELL_MALFORMED;
	}
	bool inherits = inherits_stepping(p, l->row);
	bool resets = inherits || ends_implied_stepping(p, l->row);
	bool looks = player_only_looks(l) && !attempt_observes(attempt, l->row) &&
		     !player_look_becomes_step(p, l);
	bool may_be_rejected =
	    (inside || resets) && !player_only_looks(l) && attempt_lets_time_pass(attempt);
	if (!new && (looks || may_be_rejected) && !player_try_aside(p, l, out))
		return SHELL_OK;
	size_t forks = p->forks;
	if (inside)
		player_leave_inside(p);
	if (inherits && p->forks == forks)
		player_fork(p, p->at);
	if (inherits || ends_implied_stepping(p, l->row))
		stop_stepping(p);
	p->left_inside = inside || inherits;
	enum shell_result result = player_insert(p, l, FROM_PERSON, out, err);

	player_retract_whatif_story(p);
	player_write_interrupt(p);
	return result;
}

/* A look that fails is a slip, and only on a copy can `whatif` show its progress and be interrupted.  So
 * the look runs on a copy first, and again as an input if it has succeeded. */
static enum shell_result run_look(struct player *p, const struct command_line *l, bool is_saved,
				  struct buf *out, struct buf *err)
{
	size_t printed = out->n;

	if (l->row != &cmd_whatif)
		player_try_aside(p, l, out);
	else if (!player_type_whatif(p, l, out, err))
		return SHELL_MALFORMED;
	if (!is_saved || p->line_status)
		return SHELL_OK;
	if (out->n)
		out->p[out->n = printed] = 0;
	output_cut(&p->line_parts, printed);
	return run_typed(p, l, out, err);
}

enum shell_result player_line(struct player *p, const struct command_line *l, struct buf *out,
			      struct buf *err)
{
	bool new = l->row == &cmd_new;

	if (!can_insert(l, err) || (new && !stage_check_new(&p->stage, l, err)))
		return SHELL_MALFORMED;
	if (new && p->b->script)
		return leave_script(p, l->text);
	if (player_look_becomes_step(p, l))
		return run_look(p, l, true, out, err);
	if (l->row == &cmd_whatif)
		return run_look(p, l, line_has_keep(l) && !whatif_opens_run(l), out, err);
	return run_typed(p, l, out, err);
}

struct shell *player_rehearse(struct player *p, const struct command_line *l)
{
	struct buf ignored = {0};
	bool is_allowed = attempt_accepts(&p->stage.attempt, p->stage.sh, l, &ignored);

	buf_free(&ignored);
	if (!is_allowed)
		return NULL;
	struct shell *sh = player_copy_aside(p, false);

	if (inherits_stepping(p, l->row) || ends_implied_stepping(p, l->row))
		sh->w->cfg.stepping = false;
	else if (p->under_way && !p->resets_stepping)
		sh->w->cfg.stepping = true;
	shell_run(sh, l);
	while (shell_busy(sh) && !(p->interrupt && *p->interrupt))
		shell_step(sh);
	return sh;
}

enum shell_result player_set_up(struct player *p, struct bytes text, struct buf *err)
{
	enum shell_result result = player_insert_text(p, text, FROM_SETUP, err);

	player_write_interrupt(p);
	return result;
}
