/* How a player runs inputs, and how it gets back to where it has been.
 *
 * Work is counted in inputs begun and events run.  Going forward leaves a checkpoint every
 * POINT_EVERY of it (some 600 puts), so a jump anywhere runs about that much again, some 5 ms.
 * Closer ones would cost: what is written after a checkpoint copies the nodes that it shares, and
 * so many puts begin to touch the same nodes twice.  Going back one step would run half of that
 * again each time; so the way back leaves checkpoints in passing at a half, three quarters ... of
 * it, and the next step back finds one near.  In a long session distant checkpoints thin out (budget.c).
 *
 * The trace ring always holds the records of the present step, as if one had come straight to it: a
 * checkpoint from which the ring cannot be continued is used only if it stands at or before the
 * beginning of the step.
 */
#include "session/player/state.h"
#include "commands/simulator/rows.h"

#include <stdlib.h>

#include "base/die.h"
#include "session/player/long_runs.h"

enum {
	POINT_EVERY = 16384,
	POINT_DELAY = 8192, /* a checkpoint that is due waits so long for the end of an input */
	POINT_PER_THING = 3,
	SHOW_EVERY = 16384,
	LARGE_ENTRY = 4 << 10,	 /* bytes, on average */
	LARGE_INPUT = 32 << 10,	 /* bytes */
	PASSING_MIN = 48,	 /* a way back shorter than this is just run */
	BYTES_PER_WORK = 1 << 10 /* copying so many takes about as long as an event */
};

/* --- checkpoints */

void player_read_trace(struct player *p)
{
	recent_read(&p->recent, p->trace, p->stage.worlds);
}

void player_save_point(struct player *p, bool passing)
{
	struct checkpoint *c = xcalloc(1, sizeof *c);

	player_read_trace(p);
	*c = (struct checkpoint){
	    .at = p->at,
	    .work = p->work,
	    .ntrace = p->trace->end,
	    .trace_event = p->trace->event,
	    .trace_ms = p->trace->now_ms,
	    .level = p->trace->level,
	    .under_way = p->under_way,
	    .passing = passing,
	    .refs = 1,
	    .footprint = footprint_of(p->stage.sh),
	    .stage = p->stage,
	};
	c->stage.sh = shell_copy(p->stage.sh);
	recent_copy(&c->recent, &p->recent);
	branch_add_point(p->b, c);
}

/* The work from a checkpoint to the next.  Where one copies thousands of things, it waits for more
 * work, so that the cost per event stays constant. */
static uint64_t point_interval(const struct checkpoint *c)
{
	bool slow_events = c->stage.sh->w->actors.n || c->footprint.entry_bytes > LARGE_ENTRY;
	uint64_t usual = slow_events ? POINT_EVERY / 4 : POINT_EVERY;
	uint64_t for_copy = things_copied(c->stage.sh) * POINT_PER_THING;

	return for_copy > usual ? for_copy : usual;
}

static void consider_point(struct player *p)
{
	const struct checkpoint *last = p->b->points.v[branch_point(p->b, p->at)];
	uint64_t every = point_interval(last);

	if (position_cmp(last->at, p->at) != 0 && p->work - last->work >= every) {
		player_save_point(p, false);
		branch_fit_budget(p->b, p->at, p->memory_limit);
		p->next_point = p->work + every;
	} else {
		p->next_point = last->work + every;
	}
	if (p->next_point <= p->work)
		p->next_point = p->work + 1;
}

/* Plans a checkpoint halfway to the goal, unless running there costs less than the copy. */
static void plan_passing(struct player *p)
{
	uint64_t left = p->goal_work > p->work ? p->goal_work - p->work : 0;
	bool pays =
	    left >= PASSING_MIN && left >= footprint_of(p->stage.sh).copy_bytes / BYTES_PER_WORK;

	p->next_passing = pays ? p->work + left / 2 : UINT64_MAX;
}

static void consider_passing(struct player *p)
{
	const struct checkpoint *last = p->b->points.v[branch_point(p->b, p->at)];

	if (position_cmp(last->at, p->at) != 0)
		player_save_point(p, true);
	plan_passing(p);
}

static void consider(struct player *p)
{
	if (p->trace->end - p->recent.read > TRACE_RING / 4)
		player_read_trace(p); /* before the ring forgets it */
	if (p->work >= p->next_point + (p->under_way ? POINT_DELAY : 0))
		consider_point(p);
	if (p->work >= p->next_passing)
		consider_passing(p);
}

/* --- going back to a checkpoint */

static void restore_trace(struct player *p, const struct checkpoint *c, bool continue_ring)
{
	if (continue_ring)
		trace_truncate(p->trace, c->ntrace);
	else
		stage_reset_trace(p->trace, c->ntrace);
	p->trace->level = c->level;
	p->trace->now_ms = c->trace_ms;
	p->trace->event = c->trace_event;
	p->trace->heap = p->stage.sh->w->heap;
}

static void restore(struct player *p, const struct checkpoint *c, bool continue_ring)
{
	struct shell_hooks hooks = p->stage.sh->hooks;
	struct shell *old = p->stage.sh;

	p->stage = c->stage;
	p->stage.sh = shell_copy(c->stage.sh);
	p->stage.hooks = p->stage.sh->hooks = hooks;
	shell_free(old);
	p->replica_inputs = 0;
	buf_clear(&p->line_error.text);
	p->rejected_status = 0;
	restore_trace(p, c, continue_ring);
	recent_free(&p->recent);
	recent_copy(&p->recent, &c->recent);
	p->at = c->at;
	p->under_way = c->under_way;
	p->work = c->work;
	p->next_point = c->work + 1;
	p->next_passing = UINT64_MAX;
}

/* --- running */

/* Records keep their requests in memory, and the ring holds those of thousands.  After a large one
 * it keeps only the steps that it must hold. */
static void trim_trace(struct player *p, const struct input *in)
{
	if (in->ntext < LARGE_INPUT)
		return;
	uint64_t end = player_step_record(p, player_traced_from(p, p->at));
	if (end > in->mark.ntrace) /* that step began in another world */
		return;
	player_read_trace(p);
	for (struct trace *t = p->trace; t->first < end && t->first < t->end; t->first++)
		t->ring.v[t->first & (t->ring.n - 1)] = (struct trace_record){0};
}

static void *copy_of(const void *from, size_t size)
{
	return size ? memcpy(xmalloc_unscanned(size), from, size) : NULL;
}

static void keep_output(struct input *in, struct output out)
{
	in->output = copy_of(out.text.p, out.text.n);
	in->noutput = out.text.n;
	in->parts = copy_of(out.parts, out.nparts * sizeof *out.parts);
	in->nparts = (uint32_t)out.nparts;
}

/* Returns the epoch of command i, given those of the commands before it. */
static uint32_t epoch_of(const struct branch *b, size_t i)
{
	const struct input *in = b->inputs.v[i];

	while (i-- > 0) {
		const struct input *previous = b->inputs.v[i];

		if (previous->kind == ITEM_COMMAND)
			return previous->epoch +
			       (in->new_world || in->mark.rev < previous->mark.rev);
	}
	return 0;
}

static void finish_input(struct player *p)
{
	struct input *in = p->b->inputs.v[p->at.input];

	if (!in->done) {
		if (in->kind == ITEM_COMMAND) {
			in->epoch = epoch_of(p->b, p->at.input);
			player_note_result(p, in);
		}
		in->done = true;
		in->events = p->at.event;
		in->next_number = p->stage.sh->w->next_number;
		if (!p->stopped.is)
			in->stop_at = UINT64_MAX; /* it ended before */
		if (in->kind == ITEM_COMMAND)
			keep_output(in, shell_output(p->stage.sh));
	}
	p->at = (struct player_position){p->at.input + 1, 0};
	p->under_way = false;
	trim_trace(p, in);
	consider(p);
}

void player_enter(struct player *p, bool shell_began, uint32_t world)
{
	struct input *in = p->b->inputs.v[p->at.input];

	if (world != p->stage.worlds && !in->done) {
		in->new_world = true;
		in->mark = player_look(p);
		in->roles = player_roles_now(p);
	}
	p->under_way = shell_began && shell_busy(p->stage.sh);
	if (!p->under_way)
		finish_input(p);
}

/* A line that cannot be begun says so where its output would stand; frees err. */
static void print_mistake(struct player *p, const struct input *in, struct buf *err)
{
	buf_printf(&p->stage.sh->out, "%s:%zu: %s\n", p->name ? p->name : "input", (size_t)in->line,
		   buf_str(err));
	player_note_rejection(p, in, buf_bytes(err));
	buf_free(err);
}

static bool read_command(struct player *p, struct input *in)
{
	struct buf err = {0};
	bool ok = command_line_read(&p->line, input_text(in), &err);

	shell_clear_output(p->stage.sh);
	input_was_read(in, &p->line);
	if (!ok)
		print_mistake(p, in, &err);
	return ok;
}

static bool begin_command(struct player *p, struct input *in)
{
	struct buf err = {0};

	p->begins_script_line = !in->typed || player_draws_as_script(p, &p->line);
	enum stage_result result = stage_begin(&p->stage, &p->line, &err);
	p->begins_script_line = false;
	if (result == STAGE_MALFORMED)
		print_mistake(p, in, &err);
	return result == STAGE_BEGUN;
}

/* Runs to the beginning of another input without being there. */
static void take_world_of(struct player *p, size_t to)
{
	struct player_position here = p->at, target = {to, 0};
	uint64_t work = p->work;

	restore(p, p->b->points.v[branch_point(p->b, target)], false);
	while (position_cmp(p->at, target) < 0 && player_advance(p))
		;
	p->at = here;
	p->work = work;
	player_read_trace(p);
	/* The records so far are not this world's past.  New ones get numbers that none has had. */
	stage_reset_trace(p->trace, (uint64_t)(here.input + 1) << 32);
	p->recent.read = p->trace->end;
	shell_clear_output(p->stage.sh);
}

static void begin_rewind(struct player *p, struct input *in)
{
	struct buf err = {0};

	in->rewinds = in->rewinds || player_find_rewind(p, in, &err);
	if (in->rewinds)
		take_world_of(p, in->rewind_to);
	else
		print_mistake(p, in, &err);
}

/* Behind the line the world is another one: what changes from here on is compared with it. */
static void end_rewind(struct player *p, struct input *in)
{
	if (in->rewinds && !in->done) {
		in->new_world = true;
		in->mark = player_look(p);
		in->roles = player_roles_now(p);
	}
	p->under_way = false;
	finish_input(p);
	if (in->rewinds && position_cmp(p->b->points.v[branch_point(p->b, p->at)]->at, p->at) != 0)
		player_save_point(p, false);
}

static void begin_input(struct player *p)
{
	struct input *in = p->b->inputs.v[p->at.input];
	uint32_t world = p->stage.worlds;

	if (!in->begun) {
		in->begun = true;
		in->work = p->work;
		in->mark = player_look(p);
		in->roles = player_roles_now(p);
	}
	p->work++;
	buf_clear(&p->line_error.text);
	p->rejected_status = 0;
	if (in->kind == ITEM_QUESTION || in->free_play)
		stage_question(&p->stage);
	bool ok = in->kind == ITEM_COMMAND && read_command(p, in);
	if (ok && !in->typed && in->row && in->row->layer == LAYER_PLAYER) {
		begin_rewind(p, in);
		end_rewind(p, in);
		return;
	}
	player_enter(p, ok && stage_runs(&p->line) && begin_command(p, in), world);
}

static void run_event(struct player *p)
{
	struct input *in = p->b->inputs.v[p->at.input];

	player_consider_interrupt(p, in);
	stage_step(&p->stage);
	p->at.event++;
	p->work++;
	if (shell_busy(p->stage.sh)) {
		consider(p);
		return;
	}
	/* Ctrl-C came too late for the command, but what was to follow it stops. */
	if (!in->done)
		player_poll_interrupt(p);
	finish_input(p);
}

bool player_advance(struct player *p)
{
	if (!p->under_way) {
		if (p->at.input == p->b->inputs.n)
			return false;
		begin_input(p);
	}
	if (p->under_way)
		run_event(p);
	return true;
}

void player_begin_command(struct player *p)
{
	for (bool begun = p->under_way; !begun && p->at.input < p->b->inputs.n;) {
		begun = p->b->inputs.v[p->at.input]->kind == ITEM_COMMAND;
		begin_input(p);
	}
}

void player_show_progress(struct player *p)
{
	p->shown_events += SHOW_EVERY - p->shown_events % SHOW_EVERY;
	if (p->show)
		p->show(p->show_arg, p->shown_events == SHOW_EVERY);
}

void player_run_to(struct player *p, struct player_position target)
{
	uint64_t before = p->interrupts;
	bool may_rest = p->may_rest && p->rest, may_show = (p->may_show || p->batches) && p->show;

	if (!p->batches)
		p->shown_events = 0;
	p->may_rest = p->may_show = p->resting = false;
	p->resume = NULL;
	while (position_cmp(p->at, target) < 0 && player_advance(p)) {
		if (p->interrupts != before && !p->under_way)
			break;
		if (may_show && ++p->shown_events % SHOW_EVERY == 0)
			p->show(p->show_arg, p->shown_events == SHOW_EVERY);
		if (may_rest && p->rest(p->rest_arg)) {
			p->resting = position_cmp(p->at, target) < 0;
			p->way_to = target;
			break;
		}
	}
	p->next_passing = UINT64_MAX;
}

/* --- jumping */

/* The work at a position; 0 if it is not known yet. */
static uint64_t work_at(const struct player *p, struct player_position at)
{
	if (at.input >= p->b->inputs.n || !p->b->inputs.v[at.input]->begun)
		return 0;
	return p->b->inputs.v[at.input]->work + at.event;
}

enum { STEPS_TRACED = 32, STEPPING_TRACED = STEPS_TRACED_MAX - STEPS_TRACED };

/* Whether the first command of step k is `step`.  Narration may precede it. */
static bool begins_with_step(const struct branch *b, size_t k)
{
	for (size_t i = branch_step_begin(b, k).input; i < branch_step_end(b, k).input; i++)
		if (b->inputs.v[i]->kind == ITEM_COMMAND)
			return input_facts(b->inputs.v[i])->row == &cmd_step;
	return false;
}

/* Goes back from step k over `step` commands, towards the command that they continue. */
static size_t start_of_stepping(const struct player *p, size_t k)
{
	size_t first = k;

	if (player_is_narrated(p))
		return k;
	while (first > 1 && k - first < STEPPING_TRACED && begins_with_step(p->b, first))
		first--;
	return first;
}

size_t player_traced_from(const struct player *p, struct player_position at)
{
	size_t now = branch_step(p->b, at);
	size_t k = now ? start_of_stepping(p, (now - 1) / STEPS_TRACED * STEPS_TRACED + 1) : 0;
	size_t first = k ? branch_step_begin(p->b, k).input : 0;

	for (size_t i = at.input + (at.event > 0); i > first; i--)
		if (p->b->inputs.v[i - 1]->new_world)
			return branch_step(p->b, (struct player_position){i - 1, 1});
	return k;
}

/* The checkpoint to begin from with an empty ring: not behind the first step that it shall hold,
 * unless more records lie between than the ring holds anyway. */
static size_t point_for_ring(const struct player *p, size_t i, struct player_position target)
{
	struct player_position begin = branch_step_begin(p->b, player_traced_from(p, target));
	const struct checkpoint *c = p->b->points.v[i];

	for (; i > 0; i--) {
		const struct checkpoint *k = p->b->points.v[i];
		if (position_cmp(k->at, begin) <= 0 || k->ntrace + TRACE_RING / 2 <= c->ntrace)
			break;
	}
	return i;
}

const struct input *player_marked(const struct player *p, struct player_position at)
{
	size_t k = branch_step(p->b, at);
	size_t first = k ? p->b->starts.v[k - 1] : player_floor(p).input;
	size_t i = at.input + (at.event > 0);

	if (i <= first)
		return NULL;
	while (--i > first)
		if (p->b->inputs.v[i]->new_world || p->b->inputs.v[i]->typed)
			break;
	return p->b->inputs.v[i];
}

/* Does the ring hold all that it shall hold at the target, up to the checkpoint?  Its records point
 * into the heap of the world that made them, which lives as long as that world or a copy. */
static bool ring_serves(const struct player *p, const struct checkpoint *c,
			struct player_position target)
{
	size_t k = player_traced_from(p, target);
	uint64_t need = k ? player_step_record(p, k) : 0;

	if (c->stage.sh->w->heap != p->stage.sh->w->heap || c->ntrace > p->trace->end ||
	    c->ntrace < p->trace->first)
		return false;
	return p->trace->first <= need || p->trace->first + TRACE_RING / 2 <= c->ntrace;
}

/* --- from the start */

void player_begin_world(struct player *p, bool numbering)
{
	struct shell_hooks hooks = p->stage.hooks;
	const char *format = p->stage.format;
	struct catalog *catalog = p->stage.catalog;

	stage_reset_trace(p->trace, 0);
	recent_free(&p->recent);
	p->recent = (struct recent){0};
	stage_free(&p->stage);
	p->replica_inputs = 0;
	p->trace->level = TRACE_STORY;
	stage_init(&p->stage, &p->cfg, p->trace, numbering);
	p->stage.hooks = p->stage.sh->hooks = hooks;
	p->stage.format = p->stage.sh->format = format;
	p->stage.catalog = catalog;
}

/* --- jumping */

void player_jump(struct player *p, struct player_position target, bool afresh)
{
	size_t i = branch_point(p->b, target);
	const struct checkpoint *c = p->b->points.v[i];
	bool forward = !afresh && position_cmp(p->at, target) <= 0;

	if (!forward && !afresh && ring_serves(p, c, target)) {
		restore(p, c, true);
	} else {
		c = p->b->points.v[point_for_ring(p, i, target)];
		if (!forward || position_cmp(c->at, p->at) > 0)
			restore(p, c, false);
	}
	p->goal_work = work_at(p, target);
	if (!forward)
		plan_passing(p);
	player_run_to(p, target);
}
