#include "session/player/exercises.h"

#include "session/player/insert.h"

enum { STEPS_PER_LOOK = 256 }; /* of the search, between two reports of its progress */

void player_set_catalog(struct player *p, struct catalog *c)
{
	p->stage.catalog = p->b->points.v[0]->stage.catalog = c;
}

static bool is_of_attempt(const struct input *in)
{
	return in->row && in->row != &cmd_open_exercise && !in->row->sets;
}

bool player_has_attempt(const struct player *p, bool counts_loaded)
{
	if (!player_first_exercise(p))
		return false;
	for (const struct branch *b = p->b; b; b = player_parent_of(p, b))
		for (size_t i = 0; i < b->inputs.n; i++)
			if (is_of_attempt(b->inputs.v[i]) &&
			    (counts_loaded || !input_is_loaded(b->inputs.v[i])))
				return true;
	return false;
}

size_t player_inputs_after_loaded(const struct player *p)
{
	const struct branch *b = p->branches.v[0];
	size_t loaded = 0;

	while (loaded < b->inputs.n && input_is_loaded(b->inputs.v[loaded]))
		loaded++;
	return loaded > 1 ? b->inputs.n - loaded : SIZE_MAX;
}

void player_mark_restored(struct player *p, size_t n)
{
	struct branch *b = p->branches.v[0];

	for (size_t i = b->inputs.n; i > 0 && n > 0; n--)
		b->inputs.v[--i]->restored = true;
}

/* --- counterexamples */

/* The branch has a start of its own, since an exercise ignores the session's settings. */
static void begin_counterexample(struct player *p, struct submission *s, const struct scope *script)
{
	struct config session_cfg = p->cfg;

	player_keep_branch(p);
	player_fork(p, (struct player_position){0, 0});
	checkpoint_drop(p->b->points.v[--p->b->points.n]);
	p->b->script = true;
	p->b->submission = s;
	p->b->from_step = branch_step(s->branch, s->branch->left_at);
	config_init(&p->cfg);
	p->cfg.history = true;
	player_begin_world(p, false);
	p->cfg = session_cfg;
	p->at = (struct player_position){0, 0};
	p->work = 0;
	player_save_point(p, false);
	branch_add_script(p->b, script);
	for (size_t i = 0; i < p->b->starts.v[0]; i++)
		p->b->inputs.v[i]->setup = true;
	player_jump(p, branch_step_end(p->b, 0), true);
}

static void add_counterexample(struct player *p, struct submission *s)
{
	scoped(buf) ignored = {0};
	scoped(scope) script = {0};

	if (p->leave)
		p->leave(p->leave_arg);
	if (scope_parse(&script, "counterexample",
			buf_bytes(&search_result(s->search)->counterexample), &ignored)) {
		begin_counterexample(p, s, &script);
		if (!p->keeps_lessons)
			player_leave_counterexample(p);
	}
}

bool player_leave_counterexample(struct player *p)
{
	const struct submission *s = p->b->script ? p->b->submission : NULL;

	return s && player_switch(p, s->branch->name);
}

bool player_is_in_counterexample(const struct player *p, size_t i)
{
	return p->branches.v[i]->submission != NULL;
}

bool player_has_typed_in(const struct player *p, size_t i)
{
	const struct branch *b = p->branches.v[i];

	for (size_t k = player_shared_inputs(p, b); k < b->inputs.n; k++)
		if (b->inputs.v[k]->typed || b->inputs.v[k]->free_play)
			return true;
	return false;
}

/* --- the search */

static void drop_newest_submission(struct player *p)
{
	submission_free(p->submissions.v[--p->submissions.n]);
}

/* Runs the newest submission's search until it ends, rests or is interrupted. */
static bool continue_search(struct player *p)
{
	struct submission *s = p->submissions.v[p->submissions.n - 1];

	p->resting = false;
	for (uint64_t steps = 1; search_step(s->search); steps++) {
		if (p->interrupt && *p->interrupt) {
			*p->interrupt = 0;
			p->interrupts++;
			drop_newest_submission(p);
			return false;
		}
		if (p->rest && p->rest(p->rest_arg)) {
			p->resting = true;
			p->resume = continue_search;
			return true;
		}
		if (p->show && steps % STEPS_PER_LOOK == 0)
			p->show(p->show_arg, steps == STEPS_PER_LOOK);
	}
	s->is_running = false;
	if (search_result(s->search)->verdict == VERDICT_FAIL)
		add_counterexample(p, s);
	return true;
}

bool player_submit(struct player *p)
{
	struct submission *s = xcalloc(1, sizeof *s);

	if (p->submissions.n && p->submissions.v[p->submissions.n - 1]->is_running)
		drop_newest_submission(p); /* the player has moved while it rested */
	player_run_to(p, (struct player_position){player_inputs_begun(p), 0});
	*s = (struct submission){.search = search_new(&p->stage.attempt),
				 .exercise = p->stage.attempt.exercise,
				 .branch = p->b,
				 .input = p->at.input,
				 .is_running = true};
	vec_push(&p->submissions, s);
	return continue_search(p);
}

/* --- hints */

void player_next_hint(struct player *p)
{
	const struct exercise *e = player_exercise(p);
	struct hints *h = &p->hints;

	if (h->exercise != e)
		*h = (struct hints){.exercise = e};
	h->shown = h->shown % (e->hints.n + 1) + 1;
	if (h->shown > h->seen && h->shown <= e->hints.n)
		h->seen = h->shown;
	h->branch = p->b;
	h->at = p->at;
}
