/* A script or a session that can be moved through: see player.h; run.c has the machinery. */
#include "session/player/insert.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/die.h"
#include "session/player/forecast.h"
#include "session/player/long_runs.h"

enum { MEMORY_LIMIT = 24 << 20 };

/* --- birth and death */

/* A branch "main" without inputs. */
static void begin_history(struct player *p)
{
	p->b = branch_new("main");
	vec_push(&p->branches, p->b);
	p->at = (struct player_position){0, 0};
	p->under_way = false;
	p->work = 0;
	p->next_point = 1;
	p->next_passing = UINT64_MAX;
}

static void end_history(struct player *p)
{
	for (size_t i = 0; i < p->branches.n; i++)
		branch_free(p->branches.v[i]);
	vec_free(&p->branches);
	for (size_t i = 0; i < p->submissions.n; i++)
		submission_free(p->submissions.v[i]);
	vec_free(&p->submissions);
	p->hints = (struct hints){0};
	player_forget_whatif(p);
	free(p->name);
	p->name = NULL;
}

struct player *player_around(const struct stage *d)
{
	struct player *p = xcalloc(1, sizeof *p);

	p->cfg = d->base;
	p->stage = *d;
	p->trace = d->trace;
	p->looks = xcalloc(1, sizeof *p->looks);
	p->memory_limit = MEMORY_LIMIT;
	p->stop_typed = UINT64_MAX;
	begin_history(p);
	return p;
}

struct player *player_adopt(const struct stage *d)
{
	struct player *p = player_around(d);

	player_host_whatif(p);
	player_save_point(p, false);
	return p;
}

struct player *player_new(const struct config *cfg)
{
	struct stage d;

	stage_init(&d, cfg, trace_new(TRACE_STORY), true);
	struct player *p = player_adopt(&d);
	p->numbering = true;
	return p;
}

void player_reset(struct player *p)
{
	end_history(p);
	player_begin_world(p, true);
	begin_history(p);
	player_save_point(p, false);
}

void player_limit_memory(struct player *p, size_t bytes)
{
	p->memory_limit = bytes;
}

void player_release(struct player *p)
{
	end_history(p);
	recent_free(&p->recent);
	vec_free(&p->line_parts);
	buf_free(&p->opening);
	buf_free(&p->failures.messages);
	buf_free(&p->line_error.text);
	explanation_free(&p->line_error.explanation);
	buf_free(&p->looks->question);
	buf_free(&p->looks->narration);
	buf_free(&p->looks->answer);
	buf_free(&p->looks->next_answer);
	buf_free(&p->looks->next_commands);
	buf_free(&p->looks->title);
	buf_free(&p->looks->exercise_title);
	buf_free(&p->looks->end);
	free(p->looks);
	command_line_free(&p->line);
	free(p);
}

void player_free(struct player *p)
{
	if (!p)
		return;
	player_free(p->replica);
	stage_free(&p->stage);
	trace_free(p->trace);
	player_release(p);
}

void player_interrupt_on(struct player *p, volatile sig_atomic_t *flag)
{
	p->interrupt = flag;
}

void player_on_interrupt(struct player *p,
			 void (*told)(void *arg, bool typed, struct player_position at), void *arg)
{
	p->told_interrupt = told;
	p->told_interrupt_arg = arg;
}

void player_interrupt_typed(struct player *p, uint64_t events)
{
	p->stop_typed = events;
}

bool player_interrupt_at(struct player *p, struct player_position at)
{
	if (at.input >= p->b->inputs.n || p->b->inputs.v[at.input]->begun)
		return false;
	p->b->inputs.v[at.input]->stop_at = at.event;
	return true;
}

uint64_t player_interrupts(const struct player *p)
{
	return p->interrupts;
}

void player_rest_when(struct player *p, bool (*rest)(void *arg), void *arg)
{
	p->rest = rest;
	p->rest_arg = arg;
}

void player_on_the_way(struct player *p, void (*show)(void *arg, bool first), void *arg)
{
	p->show = show;
	p->show_arg = arg;
}

bool player_is_resting(const struct player *p)
{
	return p->resting;
}

void player_on_step_of_time(struct player *p, void (*told)(void *arg, struct bytes command),
			    void *arg)
{
	p->told = told;
	p->told_arg = arg;
}

void player_on_leave(struct player *p, void (*leave)(void *arg), void *arg)
{
	p->leave = leave;
	p->leave_arg = arg;
}

void player_set_hooks(struct player *p, struct shell_hooks hooks, const char *format)
{
	hooks.whatif = &p->whatif.host;
	p->stage.hooks = p->stage.sh->hooks = hooks;
	p->stage.format = p->stage.sh->format = format;
	for (size_t i = 0; i < p->branches.n; i++)
		for (size_t k = 0; k < p->branches.v[i]->points.n; k++) {
			struct stage *d = &p->branches.v[i]->points.v[k]->stage;
			d->hooks = d->sh->hooks = hooks;
			d->format = d->sh->format = format;
		}
}

/* --- scripts */

/* Ctrl-C between two commands leaves no mark on an input, so it is reported here. */
static void run_set_up(struct player *p, struct player_position stop)
{
	struct player_position end = branch_step_end(p->b, 0);
	bool stops_between = !stop.event && stop.input && position_cmp(stop, end) < 0;

	if (stop.event)
		player_interrupt_at(p, stop);
	player_run_to(p, stops_between ? stop : end);
	if (!p->stopped.is && position_cmp(p->at, end) < 0 && p->told_interrupt)
		p->told_interrupt(p->told_interrupt_arg, false, p->at);
}

/* The line `exercise NAME` is the set-up, and each further command a step. */
static void run_attempt(struct player *p, const struct scope *s)
{
	struct scope without_questions = *s;

	without_questions.has_questions = false;
	branch_add_script(p->b, &without_questions);
	p->b->starts.n = 0;
	for (size_t i = 0, commands = 0; i < p->b->inputs.n; i++) {
		struct input *in = p->b->inputs.v[i];

		in->setup = commands == 0;
		if (in->kind == ITEM_COMMAND && commands++)
			vec_push(&p->b->starts, i);
	}
	player_run_to(p, player_end(p));
}

void player_load_checked(struct player *p, const struct scope *s)
{
	bool is_attempt = command_row_of(scope_first_command(s)) == &cmd_open_exercise;

	end_history(p);
	p->numbering = is_attempt || !s->has_questions;
	player_begin_world(p, p->numbering);
	p->name = xstrdup(s->name);
	buf_clear(&p->looks->title);
	buf_clear(&p->opening);
	begin_history(p);
	player_save_point(p, false);
	p->b->script = !is_attempt;
	if (is_attempt)
		run_attempt(p, s);
	else
		branch_add_script(p->b, s);
	p->nsteps = p->b->starts.n;
	if (!p->numbering || s->settings)
		run_set_up(p, p->stop_set_up);
	p->stop_set_up = (struct player_position){0, 0};
	player_write_interrupt(p);
}

/* --- moving */

/* An input that was interrupted on the way is written as what it has been. */
static void jump(struct player *p, struct player_position target, bool afresh)
{
	if (p->leave && !afresh && position_cmp(target, p->at) < 0)
		p->leave(p->leave_arg);
	player_jump(p, target, afresh);
	player_write_interrupt(p);
}

struct player_position player_at(const struct player *p)
{
	return p->at;
}

bool player_seek(struct player *p, struct player_position at)
{
	if (position_cmp(at, player_end(p)) > 0)
		return false;
	p->may_show = true;
	jump(p, at, false);
	return true;
}

bool player_add_step_of_time(struct player *p, struct bytes command)
{
	volatile sig_atomic_t *interrupt = p->interrupt;
	struct buf err = {0};

	if (p->told)
		p->told(p->told_arg, command);
	p->interrupt = NULL; /* it was announced as a whole */
	bool ok = player_pass_time(p, command, &err) == SHELL_OK;
	p->interrupt = interrupt;
	buf_free(&err);
	return ok;
}

/* At the end of free play time goes on, as a command that can be recorded.  A script ends. */
static bool live_on(struct player *p)
{
	struct buf line = {0};
	const struct world *w = p->stage.sh->w;

	if (p->b->script || !attempt_lets_time_pass(&p->stage.attempt))
		return false;
	if (w->cfg.stepping)
		buf_puts(&line, "step");
	else
		buf_printf(&line, "wait %lldms", (long long)(sim_next_ms(w) - w->now_ms));
	bool ok = player_add_step_of_time(p, buf_bytes(&line));
	buf_free(&line);
	return ok;
}

bool player_go_on(struct player *p)
{
	if (!p->resting)
		return false;
	if (p->resume)
		return p->resume(p) && p->resting;
	p->may_rest = true;
	player_run_to(p, p->way_to);
	player_write_interrupt(p);
	return p->resting;
}

bool player_step(struct player *p)
{
	size_t k = branch_step(p->b, p->at);
	bool at_end = position_cmp(p->at, branch_step_end(p->b, k)) >= 0;

	if (at_end && p->at.input == p->b->inputs.n)
		return live_on(p);
	p->may_rest = p->may_show = true;
	jump(p, branch_step_end(p->b, at_end ? k + 1 : k), false);
	return true;
}

bool player_skip_trailing_text(struct player *p)
{
	struct player_position end = branch_step_end(p->b, branch_step(p->b, p->at));

	return p->at.input < end.input && !branch_has_command(p->b, p->at.input, end.input) &&
	       player_seek(p, end);
}

static bool next_is_command(const struct player *p)
{
	return p->under_way || p->b->inputs.v[p->at.input]->kind == ITEM_COMMAND;
}

/* Passes over everything up to the next command; false if there is none. */
static bool go_to_command(struct player *p)
{
	while (p->at.input < p->b->inputs.n && !next_is_command(p))
		player_advance(p);
	return p->at.input < p->b->inputs.n;
}

bool player_step_event(struct player *p)
{
	if (!go_to_command(p))
		return live_on(p);
	player_advance(p);
	player_write_interrupt(p);
	return true;
}

uint64_t player_events_since(const struct player *p, struct player_position from)
{
	uint64_t events = p->at.event;

	for (size_t i = from.input; i < p->at.input; i++) {
		const struct input *in = p->b->inputs.v[i];
		if (in->kind == ITEM_COMMAND)
			events += in->events ? in->events : 1;
	}
	return events - from.event;
}

bool player_step_command(struct player *p)
{
	if (!go_to_command(p))
		return live_on(p);
	p->may_rest = p->may_show = true;
	player_run_to(p, (struct player_position){p->at.input + 1, 0});
	player_write_interrupt(p);
	return true;
}

static bool back_to(struct player *p, struct player_position target)
{
	if (position_cmp(target, player_floor(p)) < 0)
		return false;
	jump(p, target, false);
	return true;
}

bool player_back(struct player *p)
{
	size_t k = branch_step(p->b, p->at);

	struct player_position begin = k ? branch_step_begin(p->b, k) : player_floor(p);

	return position_cmp(p->at, begin) > 0 && back_to(p, begin);
}

/* The index of the last command that has begun, plus 1; 0: none has. */
static size_t last_command(const struct player *p)
{
	size_t i = p->at.input + (p->at.event > 0);

	while (i > 0 && p->b->inputs.v[i - 1]->kind != ITEM_COMMAND)
		i--;
	return i;
}

bool player_back_event(struct player *p)
{
	size_t i = last_command(p);

	if (p->at.event > 1)
		return back_to(p, (struct player_position){p->at.input, p->at.event - 1});
	if (i == 0)
		return false;
	uint64_t events = p->at.event ? 1 : p->b->inputs.v[i - 1]->events;
	return back_to(p, (struct player_position){i - 1, events ? events - 1 : 0});
}

bool player_back_command(struct player *p)
{
	size_t i = last_command(p);

	return i > 0 && back_to(p, (struct player_position){i - 1, 0});
}

bool player_goto(struct player *p, size_t step, uint64_t event)
{
	if (step > p->b->starts.n)
		return false;
	p->may_show = true;
	if (event == 0) {
		jump(p, branch_step_end(p->b, step), false);
		return true;
	}
	jump(p, step ? branch_step_begin(p->b, step) : player_floor(p), false);
	if (event == UINT64_MAX)
		return true;
	for (; event > 0; event--) {
		if (!go_to_command(p) ||
		    branch_step(p->b, (struct player_position){p->at.input, 1}) != step)
			return false;
		player_advance(p);
	}
	return true;
}

bool player_switch(struct player *p, const char *branch)
{
	for (size_t i = 0; i < p->branches.n; i++) {
		struct branch *b = p->branches.v[i];
		if (strcmp(b->name, branch) != 0)
			continue;
		if (b != p->b) {
			if (p->leave)
				p->leave(p->leave_arg);
			p->b->left_at = p->at;
			p->b = b;
			jump(p, b->left_at, true);
		}
		return true;
	}
	return false;
}

void player_leave_empty_branch(struct player *p)
{
	if (!player_is_in_empty_branch(p))
		return;
	player_parent_of(p, p->b)->left_at = p->at;
	player_switch(p, p->b->parent);
}

void player_prepare_forward(struct player *p)
{
	if (p->at.input == p->b->inputs.n)
		player_leave_empty_branch(p);
}

/* Returns the input of `script` at which the next command left it; SIZE_MAX if that command did not. */
static size_t detour_start(const struct player *p, const struct branch *script)
{
	size_t n = p->at.input;

	if (!script->script || branch_shares_input(p->b, script, n))
		return SIZE_MAX;
	/* The player may have inserted commands before it, such as `stepping off`. */
	for (; n && !branch_shares_input(p->b, script, n - 1); n--) {
		const struct input *in = p->b->inputs.v[n - 1];

		if (in->typed || in->by_key || in->setup)
			return SIZE_MAX;
	}
	return n < script->inputs.n && input_is_addition(script->inputs.v[n]) ? SIZE_MAX : n;
}

bool player_undo_detour(struct player *p)
{
	if (p->under_way || p->at.input == p->b->inputs.n)
		return false;
	for (const struct branch *b = p->b, *parent; (parent = player_parent_of(p, b));
	     b = parent) {
		/* The parent then continues with what an earlier `undo` took back. */
		if (b->began_empty && !branch_shares_input(p->b, parent, p->at.input))
			return false;
		size_t n = detour_start(p, parent);

		if (n != SIZE_MAX)
			return player_switch(p, parent->name) &&
			       (p->at.input == n || player_seek(p, (struct player_position){n, 0}));
	}
	return false;
}

void player_keep_lessons(struct player *p, bool on)
{
	p->keeps_lessons = on;
}

bool player_left_script(const struct player *p)
{
	return player_script_ancestor(p) != NULL;
}

const char *player_lesson_branch(const struct player *p)
{
	const struct branch *b = player_script_ancestor(p);

	while (b && (!b->script || b->is_whatif_run))
		b = player_parent_of(p, b);
	return b ? b->name : NULL;
}

bool player_left_lesson(const struct player *p)
{
	return player_lesson_branch(p) != NULL;
}

bool player_back_to_script(struct player *p)
{
	const struct branch *b = p->b->script && p->b->is_whatif_run ? player_parent_of(p, p->b)
								     : player_script_ancestor(p);

	return b && player_switch(p, b->name);
}
