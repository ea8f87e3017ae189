/* Runs each fault of a plan at each of its moments. */
#include "commands/whatif/whatif.h"

#include "commands/etcdctl/rows.h"
#include "commands/simulator/rows.h"
#include "commands/whatif/cell.h"
#include "commands/whatif/conclusion.h"
#include "commands/whatif/merge.h"
#include "commands/whatif/numbering.h"
#include "commands/whatif/plan.h"
#include "commands/whatif/script.h"
#include "commands/whatif/story.h"

/* The longest delay of gRPC between two attempts to connect. */
enum { RECONNECT_MAX_MS = 120000 };

struct explorer {
	struct whatif *w;
	struct plan plan;
	VEC(struct outcome) outcomes; /* by run */
	struct buf lines;
};

bool whatif_takes(const struct command_row *row)
{
	return row == &cmd_wait ||
	       (row && row->group == GROUP_ETCDCTL && !row->is_program && row != &cmd_watch);
}

/* --- one run */

/* Returns a new observer at the end of the run. */
static struct observer play(struct explorer *x, struct observer *at, const struct whatif_run *run)
{
	struct observer o = observer_copy(at);

	o.cluster.election.member = 0; /* a story begins with its fault */
	buf_clear(&x->lines);
	whatif_put_fault(&x->lines, x->w, run);
	observer_run_command(&o, buf_bytes(&x->lines), WHATIF_SECOND,
			     buf_bytes(&x->w->commands[WHATIF_SECOND].background));
	o.cluster.repair_event = o.sh->w->events;
	buf_clear(&x->lines);
	whatif_put_repair(&x->lines, x->w, run);
	observer_run(&o, buf_bytes(&x->lines));
	return o;
}

/* `outcome` is that of the run itself, which will do if its fault lasts as long as the key's. */
static void find_key(struct explorer *x, struct observer *at, struct whatif_run *run,
		     struct outcome outcome)
{
	struct whatif_run keyed = *run;

	keyed.fault_ms = x->plan.key_repair_ms - x->w->moments.v[run->moment].ms;
	if (keyed.fault_ms != run->fault_ms) {
		struct observer o = play(x, at, &keyed);

		outcome = outcome_at_end(&o, &x->plan.comparison);
		whatif_observer_free(&o);
	}
	cell_put_key(&run->key, outcome, &x->plan.comparison);
}

/* A late event is not a missed one, so the run lasts until the clients have reconnected. */
static struct outcome simulate(struct explorer *x, struct observer *at, struct whatif_run *run,
			       bool has_key)
{
	struct observer o = play(x, at, run);
	struct outcome outcome = outcome_at_end(&o, &x->plan.comparison);

	if (has_key)
		find_key(x, at, run, outcome);
	while (outcome_is_unsettled(&outcome) &&
	       run->settle_ms < x->plan.settle_ms + RECONNECT_MAX_MS) {
		observer_wait(&o, SECOND_MS);
		run->settle_ms += SECOND_MS;
		outcome = outcome_at_end(&o, &x->plan.comparison);
	}
	whatif_observer_free(&o);
	return outcome;
}

static void run_fault(struct explorer *x, struct observer *at, size_t moment, size_t fault)
{
	struct whatif *w = x->w;
	const struct whatif_moment *m = &w->moments.v[moment];
	struct whatif_run run = {.moment = moment,
				 .fault = w->faults.v[fault],
				 .fault_ms = w->fault_ms,
				 .settle_ms = x->plan.settle_ms};
	struct outcome outcome;

	run.fault.after_events = m->events;
	if (m->unaffected >> run.fault.member & 1) {
		const struct whatif_run *same = whatif_run_at(w, moment - 1, fault);

		outcome = x->outcomes.v[same - w->runs.v];
		run.settle_ms = same->settle_ms;
		buf_put_bytes(&run.key, buf_bytes(&same->key));
	} else {
		outcome = simulate(x, at, &run, numbering_has_key(w, moment, fault));
	}
	x->plan.comparison.shows_holders |= outcome_concerns_holders(&outcome, &x->plan.comparison);
	whatif_tell_story(&run, m, at, &outcome, &x->plan.comparison);
	vec_push(&w->runs, run);
	vec_push(&x->outcomes, outcome);
}

/* --- all runs */

static bool proceeds(const struct whatif_waiter *waiter, size_t runs)
{
	if (waiter->show)
		waiter->show(waiter->arg, runs == 1);
	return !waiter->interrupt || !*waiter->interrupt;
}

/* Moves an observer from the previous moment to this one. */
static void advance(struct explorer *x, struct observer *at, const struct whatif_moment *m)
{
	if (x->w->is_sampled) {
		observer_wait(at, m->ms - observer_elapsed_ms(at));
		return;
	}
	whatif_observer_free(at);
	*at = plan_observe(&x->plan, m);
}

static bool run_faults(struct explorer *x, const struct whatif_waiter *waiter, struct buf *err)
{
	struct observer at = plan_observe(&x->plan, &x->w->moments.v[0]);

	for (size_t moment = 0; moment < x->w->moments.n && !err->n; moment++) {
		if (moment)
			advance(x, &at, &x->w->moments.v[moment]);
		for (size_t fault = 0; fault < x->w->faults.n && !err->n; fault++) {
			run_fault(x, &at, moment, fault);
			if (!proceeds(waiter, x->w->runs.n))
				buf_puts(err, "whatif was interrupted");
			else if (observer_is_exhausted(&at))
				plan_put_too_large(err);
		}
	}
	whatif_observer_free(&at);
	return !err->n;
}

static bool explore(struct whatif *w, struct shell *from, bool needs_every_moment,
		    const struct whatif_waiter *waiter, struct buf *err)
{
	struct explorer x = {.w = w};

	plan_init(&x.plan, w, from);
	bool ok = plan_search(&x.plan, needs_every_moment, err) && run_faults(&x, waiter, err);
	if (ok) {
		for (size_t i = 0; i < w->runs.n; i++)
			cell_describe(&w->runs.v[i], &x.outcomes.v[i], &x.plan.comparison);
		whatif_merge(w, x.plan.start.sh->w, x.plan.endpoints);
		whatif_conclude(w, x.outcomes.v, &x.plan.comparison);
	}
	plan_free(&x.plan);
	vec_free(&x.outcomes);
	buf_free(&x.lines);
	return ok;
}

/* --- the commands */

static bool check_command(const struct command_line *l, size_t index, struct buf *err)
{
	if (l->row == &cmd_watch)
		buf_puts(err, "whatif follows the watchers that exist: start one with `watch k`, "
			      "and then type `whatif put k v`");
	else if (index == WHATIF_SECOND && (!whatif_takes(l->row) || l->row == &cmd_wait))
		buf_printf(err,
			   "whatif cannot run %s as its second command: expected a command of "
			   "etcdctl, as in `whatif put k v; get k`",
			   l->row ? l->row->name : "an empty line");
	else if (!whatif_takes(l->row))
		buf_printf(err,
			   "whatif cannot run %s: expected a command of etcdctl or wait, as in "
			   "`whatif put k v`",
			   l->row ? l->row->name : "an empty line");
	else if (l->text.n > WHATIF_COMMAND_BYTES_MAX)
		buf_printf(err, "the command is too long for whatif: expected at most %d bytes",
			   WHATIF_COMMAND_BYTES_MAX);
	return !err->n;
}

static bool take_command(struct whatif *w, size_t index, struct bytes text, struct buf *err)
{
	struct whatif_command *c = &w->commands[index];
	scoped(command_line) l = {0};
	bool ok = command_line_read(&l, text, err) && check_command(&l, index, err);

	if (ok) {
		size_t block = l.block.p ? l.cut.rest.n : 0;

		buf_put_bytes(&c->text, text);
		buf_add(&c->background, text.p, text.n - block);
		buf_puts(&c->background, " &");
		buf_add(&c->background, text.p + text.n - block, block);
	}
	return ok;
}

struct whatif *whatif_new(struct shell *from, struct whatif_query query,
			  const struct whatif_waiter *waiter, struct buf *err)
{
	if (from->w->sole_endpoint) {
		buf_puts(err, "whatif injects faults into members, and this cluster has none");
		return NULL;
	}
	struct whatif *w = xcalloc(1, sizeof *w);

	if (take_command(w, WHATIF_FIRST, query.first, err) &&
	    (!query.second.n || take_command(w, WHATIF_SECOND, query.second, err)) &&
	    explore(w, from, query.needs_every_moment, waiter, err))
		return w;
	whatif_free(w);
	return NULL;
}

static void free_cells(struct whatif *w)
{
	for (size_t i = 0; i < w->runs.n; i++) {
		buf_free(&w->runs.v[i].text);
		buf_free(&w->runs.v[i].story);
		buf_free(&w->runs.v[i].key);
	}
	for (size_t i = 0; i < w->rows.n; i++) {
		buf_free(&w->rows.v[i].name);
		buf_free(&w->rows.v[i].label);
		buf_free(&w->rows.v[i].detail);
	}
	for (size_t i = 0; i < w->columns.n * WHATIF_HEADER_LINES; i++)
		buf_free(&w->columns.v[i / WHATIF_HEADER_LINES].header[i % WHATIF_HEADER_LINES]);
	vec_free(&w->runs);
	vec_free(&w->rows);
	vec_free(&w->columns);
	vec_free(&w->numbered_moments);
	vec_free(&w->numbered_faults);
}

void whatif_free(struct whatif *w)
{
	if (!w)
		return;
	free_cells(w);
	for (size_t i = 0; i < w->moments.n; i++)
		whatif_moment_free(&w->moments.v[i]);
	for (size_t i = 0; i < WHATIF_COMMANDS_MAX; i++) {
		buf_free(&w->commands[i].text);
		buf_free(&w->commands[i].background);
	}
	vec_free(&w->moments);
	vec_free(&w->faults);
	buf_free(&w->subject);
	buf_free(&w->unchanged);
	buf_free(&w->conclusion);
	buf_free(&w->key);
	buf_free(&w->repair);
	free(w);
}
