#include "session/attempt/judge.h"

#include <inttypes.h>

#include "commands/etcdctl/rows.h"
#include "session/attempt/pattern.h"
#include "session/attempt/program.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/results.h"
#include "shell/interpreter/settle.h"

/* Large responses count as work too. */
enum { OUTPUT_BYTES_PER_EVENT = 32 };

struct judge judge_new(const struct exercise *e, size_t set_up, const struct shell *sh)
{
	return (struct judge){.exercise = e,
			      .next_record = sh->trace ? sh->trace->end : 0,
			      .variables = e->set_ups.v[set_up].variables,
			      .revision = world_newest_revision(sh->w)};
}

void judge_accept_revisions(struct judge *j, const struct shell *sh)
{
	j->revision = world_newest_revision(sh->w);
}

void judge_put_expanded(struct buf *out, const struct judge *j, struct bytes text)
{
	if (j->variables)
		program_expand(out, j->variables, text);
	else
		buf_put_bytes(out, text);
}

void judge_set_variables(const struct judge *j, struct program_memory *m, struct heap *heap)
{
	const struct outcome *o = &j->request;

	if (o->failed)
		return;
	if (o->response)
		program_take_response(m, heap, o->response);
	if (o->watched_after > 0)
		program_set_number(m, heap, "REV", o->watched_after);
}

/* Matches the command, or the text if `command` is NULL. */
static bool matches_either(const struct judge *j, struct bytes pattern, struct bytes text,
			   const struct spelling *command)
{
	scoped(buf) expanded = {0};

	if (j->variables && memchr(pattern.p, '$', pattern.n)) {
		judge_put_expanded(&expanded, j, pattern);
		pattern = buf_bytes(&expanded);
	}
	return command ? pattern_matches_command(pattern, command, j->answer)
		       : pattern_matches(pattern, text, j->answer);
}

static bool matches(const struct judge *j, struct bytes pattern, struct bytes text)
{
	return matches_either(j, pattern, text, NULL);
}

/* --- the history */

static bool is_marked(const struct judge *j, size_t condition)
{
	return j->marked[condition / 64] >> condition % 64 & 1;
}

static bool is_awaited(const struct judge *j, size_t i, enum condition_kind kind)
{
	const struct exercise_condition *c = &j->exercise->conditions.v[i];

	return c->kind == kind && !is_marked(j, i) && (c->link != LINK_THEN || is_marked(j, i - 1));
}

/* `text` is the command's output, or a trace line if `command` is NULL.  Conditions are visited
 * backwards, so that one item of the history marks only one link of a chain. */
static void observe(struct judge *j, const struct spelling *command, struct bytes text)
{
	for (size_t i = j->exercise->conditions.n; i-- > 0;) {
		const struct exercise_condition *c = &j->exercise->conditions.v[i];

		if (is_awaited(j, i, command ? CONDITION_RESPONSE : CONDITION_TRACE) &&
		    matches_either(j, c->subject, text, command) &&
		    (!command || matches(j, c->output, text)))
			j->marked[i / 64] |= UINT64_C(1) << i % 64;
	}
}

static void observe_trace(struct judge *j, const struct trace *t)
{
	scoped(buf) text = {0};

	if (j->next_record < t->first || j->next_record > t->end)
		j->next_record = t->first;
	for (; j->next_record < t->end; j->next_record++) {
		const struct trace_record *r = trace_get(t, j->next_record);

		if (r->level != TRACE_STORY)
			continue;
		buf_clear(&text);
		trace_print(&text, r);
		struct bytes line = buf_bytes(&text);
		pattern_next_word(&line); /* the time */
		observe(j, NULL, line);
	}
}

static int64_t watched_after(const struct world *w, uint32_t watcher)
{
	const struct watch_client *c = watcher ? world_watch(w, watcher) : NULL;

	return c && c->told_created && !c->asked_rev ? c->from - 1 : 0;
}

/* Within one event, the trace comes before the responses. */
static void observe_shell(struct judge *j, struct shell *sh)
{
	const struct command_result *results;
	size_t n = results_take(sh, &results);

	if (j->exercise->reads_trace && sh->trace)
		observe_trace(j, sh->trace);
	for (size_t i = 0; i < n; i++) {
		const struct command_result *r = &results[i];

		j->events += r->output.n / OUTPUT_BYTES_PER_EVENT;
		if (!r->is_rejected)
			observe(j, r->spelling, r->output);
		if (r->command == j->request.command)
			j->request = (struct outcome){r->command, r->ended,
						      r->failed,  r->response,
						      r->output,  watched_after(sh->w, r->watcher)};
	}
}

/* --- running */

bool judge_begin(struct judge *j, struct shell *sh, const struct command_line *l, bool may_reject)
{
	if (!may_reject)
		shell_run(sh, l);
	else if (!shell_try(sh, l))
		return false;
	if (l->row->group == GROUP_ETCDCTL)
		j->request = (struct outcome){.command = sh->commands};
	observe_shell(j, sh);
	return true;
}

static void step_within_limit(struct shell *sh, uint64_t *events)
{
	if (++*events > RUN_EVENTS_MAX)
		shell_interrupt(sh);
	shell_step(sh);
}

void judge_step(struct judge *j, struct shell *sh)
{
	step_within_limit(sh, &j->events);
	observe_shell(j, sh);
}

void judge_run(struct judge *j, struct shell *sh, struct bytes command)
{
	scoped(command_line) l = {0};
	scoped(buf) ignored = {0};

	if (command_line_read(&l, command, &ignored) && l.row)
		judge_begin(j, sh, &l, false);
	while (shell_busy(sh))
		judge_step(j, sh);
}

/* --- checks */

static struct shell *copy_for_probe(struct shell *sh)
{
	struct shell *copy = shell_copy(sh);

	copy->trace = copy->w->trace = NULL;
	copy->keeps_results = false;
	copy->format = "simple";
	shell_hold(copy);
	shell_release_held(copy);
	if (copy->w->cfg.stepping) {
		struct config cfg = copy->w->cfg;
		cfg.stepping = false;
		sim_configure(copy->w, &cfg);
	}
	return copy;
}

/* Runs a probe's commands in a copy, whose output is then that of the last one.  Unless `revision` is
 * 0, they read at that revision. */
static void run_probe(struct judge *j, struct shell *copy, const struct exercise_condition *c,
		      int64_t revision)
{
	scoped(buf) command = {0}, ignored = {0};
	uint64_t events = 0;

	copy->hooks = (struct shell_hooks){.picture = j->exercise->draw, .arg = copy};
	for (size_t i = 0; i < c->commands.n; i++) {
		buf_clear(&command);
		judge_put_expanded(&command, j,
				   j->exercise->commands.v[c->commands.first + i].text);
		if (revision)
			buf_printf(&command, " --rev=%" PRId64, revision);
		shell_begin(copy, command_keep(copy, buf_bytes(&command)), &ignored);
		while (shell_busy(copy))
			step_within_limit(copy, &events);
	}
	j->probe_events += events;
	j->probe_too_long |= events > RUN_EVENTS_MAX;
}

static struct bytes own_output(const struct shell *sh)
{
	return output_before_late(shell_output(sh)).text;
}

static bool ends_with_put(const struct exercise *e, const struct exercise_condition *probe)
{
	return command_row_of(e->commands.v[probe->commands.first + probe->commands.n - 1].text) ==
	       &cmd_put;
}

bool judge_matches(struct judge *j, struct shell *sh, size_t i, struct buf *output)
{
	const struct exercise_condition *c = &j->exercise->conditions.v[i];

	if (c->kind == CONDITION_UNDISTURBED)
		return !j->disturbed;
	if (c->kind == CONDITION_ANSWER)
		return pattern_matches(BYTES("$ANSWER"), c->subject, j->answer);
	if (c->kind != CONDITION_PROBE)
		return is_marked(j, i);
	struct shell *copy = copy_for_probe(sh);
	run_probe(j, copy, c, 0);
	/* A pattern may name the watch events of a put, or leave them out. */
	struct bytes whole =
	    ends_with_put(j->exercise, c) ? shell_output(copy).text : own_output(copy);
	bool matched = matches(j, c->output, own_output(copy)) ||
		       (whole.n > own_output(copy).n && matches(j, c->output, whole));
	if (output)
		buf_put_bytes(output, whole);
	shell_free(copy);
	return matched;
}

/* Where conditions are evaluated: in a shell now, or in a copy at a past revision. */
struct viewpoint {
	struct shell *sh;
	int64_t revision; /* 0: now */
	bool is_unreadable;
};

static bool matches_from(struct judge *j, struct viewpoint *at, size_t i)
{
	const struct exercise_condition *c = &j->exercise->conditions.v[i];

	if (!at->revision)
		return judge_matches(j, at->sh, i, NULL);
	run_probe(j, at->sh, c, at->revision);
	at->is_unreadable |= at->sh->exit_status != STATUS_OK;
	return matches(j, c->output, own_output(at->sh));
}

static bool holds_from(struct judge *j, struct viewpoint *at, const struct exercise_check *check)
{
	const struct exercise_condition *all = j->exercise->conditions.v;
	size_t end = check->conditions.first + check->conditions.n, last;
	bool holds = false;

	/* `then` joins the conditions first to last, and the last is marked only after the others. */
	for (size_t first = check->conditions.first; first < end; first = last + 1) {
		for (last = first; last + 1 < end && all[last + 1].link == LINK_THEN;)
			last++;
		if (all[first].link == LINK_OR && holds)
			return true;
		holds = (holds || all[first].link == LINK_OR) &&
			matches_from(j, at, last) != all[first].negated;
	}
	return holds;
}

static bool is_judged_at_each_revision(const struct exercise *e, const struct exercise_check *check)
{
	for (size_t i = 0; i < check->conditions.n; i++)
		if (!e->conditions.v[check->conditions.first + i].only_reads)
			return false;
	return check->kind == CHECK_NEVER;
}

/* A never that holds after a program's set-up describes the end, so only a change to true counts. */
static bool has_become_true(struct judge *j, struct shell *sh, const struct exercise_check *check)
{
	struct shell *copy = copy_for_probe(sh);
	bool held = j->exercise->kind == EXERCISE_SAFE, found = false;

	/* The first read lets the writes in flight finish. */
	run_probe(j, copy, &j->exercise->conditions.v[check->conditions.first], 0);
	int64_t newest = copy->exit_status == STATUS_OK ? world_newest_revision(copy->w) : 0;
	for (int64_t revision = j->revision; revision <= newest && !found; revision++) {
		struct viewpoint past = {.sh = copy, .revision = revision};
		bool holds = holds_from(j, &past, check);

		if (past.is_unreadable) /* compacted */
			continue;
		found = holds && !held && revision > j->revision;
		held = holds;
	}
	shell_free(copy);
	return found;
}

bool judge_holds(struct judge *j, struct shell *sh, const struct exercise_check *check)
{
	return holds_from(j, &(struct viewpoint){.sh = sh}, check) ||
	       (is_judged_at_each_revision(j->exercise, check) && has_become_true(j, sh, check));
}

bool judge_will_hold(struct judge *j, struct shell *sh, const struct exercise_check *check)
{
	struct shell *copy = copy_for_probe(sh);
	struct trace *trace = trace_new(TRACE_STORY);
	struct judge later = *j;

	trace->heap = copy->w->heap;
	copy->trace = copy->w->trace = trace;
	copy->keeps_results = true;
	later.next_record = 0;
	shell_settle_or_flush(copy, true);
	while (shell_busy(copy))
		judge_step(&later, copy);
	bool holds = judge_holds(&later, copy, check);

	j->probe_too_long |= later.probe_too_long || later.events > RUN_EVENTS_MAX;
	shell_free(copy);
	trace_free(trace);
	return holds;
}

const struct exercise_check *judge_first(struct judge *j, struct shell *sh,
					 const struct exercise_check *checks, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (judge_holds(j, sh, &checks[i]))
			return &checks[i];
	return NULL;
}

uint32_t judge_goals(struct judge *j, struct shell *sh)
{
	uint32_t met = 0;

	for (size_t i = 0; i < j->exercise->goals.n; i++)
		met |= (uint32_t)judge_holds(j, sh, &j->exercise->goals.v[i]) << i;
	return met;
}

const struct exercise_check *first_unmet_goal(const struct exercise *e, uint32_t met)
{
	for (size_t i = 0; i < e->goals.n; i++)
		if (!(met >> i & 1))
			return &e->goals.v[i];
	return NULL;
}
