#include "session/exercise/search.h"

#include "commands/etcdctl/rows.h"
#include "session/exercise/open.h"
#include "session/exercise/search_state.h"

/* --- the order of the moves.  A function that gets a run owns it, and pushes what is left to do. */

static size_t count_writing_lines(const struct search *s)
{
	size_t n = 0;

	for (size_t i = 0; i < s->nlines; i++)
		n += s->lines[i].row == &cmd_put || s->lines[i].row == &cmd_txn ||
		     s->lines[i].row == &cmd_del;
	return n;
}

/* The rival outlasts a program that repeats its attempts as lines, but not a loop with a generous limit. */
static void contend(struct search *s, struct run r)
{
	if (r.turns <= count_writing_lines(s) && search_writes_next(s, &r)) {
		r.judge.disturbed = true;
		search_run_rival_line(s, &r);
	}
	search_push(s, SEND_REQUEST, r);
}

static void choose_order(struct search *s, struct run r)
{
	bool is_late = r.late_due_ms > r.sh->w->now_ms;
	bool may_fail = s->pass == PASS_FAULTS && !r.has_fault;

	search_find_request(s, &r);
	if (search_has_ended(s, &r) && !is_late) {
		if (!may_fail) /* the others were in earlier passes */
			search_end_schedule(s, &r);
		shell_free(r.sh);
		return;
	}
	if (s->pass == PASS_CONTENTION) {
		contend(s, r);
		return;
	}
	if (is_late)
		search_deliver_late(s, search_copy_run(&r));
	if (may_fail)
		search_start_lag(s, &r);
	if (r.turns < s->exercise->rivals.n) {
		struct run rival_first = search_copy_run(&r);

		rival_first.judge.disturbed = true;
		search_run_rival_line(s, &rival_first);
		search_push(s, CHOOSE_ORDER, rival_first);
	}
	if (search_has_ended(s, &r)) {
		shell_free(r.sh);
		return;
	}
	const struct command_row *row = s->lines[r.line].row;
	bool gets_faults = may_fail && row->group == GROUP_ETCDCTL && row != &cmd_watch;
	if (gets_faults)
		search_forward_write(s, &r);
	search_push(s, gets_faults ? INJECT_FAULTS : SEND_REQUEST, r);
}

/* --- the search */

static void begin_pass(struct search *s, size_t set_up)
{
	struct config cfg;
	struct stage stage;

	shell_free(s->start.sh);
	config_init(&cfg);
	stage_init(&stage, &cfg, s->trace, false);
	exercise_open_set_up(&stage, s->exercise, set_up, s->etcd_version);
	s->set_up = set_up;
	s->start = (struct run){.sh = stage.sh,
				.judge = stage.attempt.judge,
				.rival.variables = stage.attempt.judge.variables,
				.starts = 1};
	search_push(s, CHOOSE_ORDER, search_copy_run(&s->start));
}

static void begin_next_pass(struct search *s)
{
	const struct exercise *e = s->exercise;

	if (s->pass == PASS_ORDERS && s->set_up + 1 < e->set_ups.n) {
		begin_pass(s, s->set_up + 1);
	} else if (s->pass < PASS_CONTENTION && e->counts_turns) {
		s->pass = PASS_CONTENTION;
		begin_pass(s, 0);
	} else if (s->pass < PASS_FAULTS && e->has_faults) {
		s->pass = PASS_FAULTS;
		begin_pass(s, 0);
	}
}

struct search *search_new(const struct attempt *a)
{
	struct search *s = xcalloc(1, sizeof *s);

	s->exercise = a->exercise;
	s->etcd_version = a->etcd_version;
	s->arena = heap_new();
	s->trace = a->exercise->reads_trace ? trace_new(TRACE_STORY) : NULL;
	s->fewest_requests = SIZE_MAX;
	s->result.goals_met = UINT32_MAX >> (GOALS_MAX - a->exercise->goals.n);
	for (size_t i = 0; i < a->nlines; i = ++s->nlines) {
		s->result.program[i] = (struct bytes){
		    heap_dup_bytes(s->arena, a->lines[i].p, a->lines[i].n), a->lines[i].n};
		command_line_read(&s->lines[i], s->result.program[i], &s->text);
	}
	s->result.nlines = s->nlines;
	begin_pass(s, 0);
	return s;
}

/* Frees all but the result. */
static void end_search(struct search *s)
{
	for (size_t i = 0; i < s->stack.n; i++) {
		shell_free(s->stack.v[i].run.sh);
		shell_free(s->stack.v[i].stepped.sh);
	}
	vec_free(&s->stack);
	shell_free(s->start.sh);
	s->start = (struct run){0};
	trace_free(s->trace);
	s->trace = NULL;
	while (s->nlines)
		command_line_free(&s->lines[--s->nlines]);
	buf_free(&s->text);
}

void search_free(struct search *s)
{
	if (!s)
		return;
	end_search(s);
	buf_free(&s->result.message);
	buf_free(&s->result.counterexample);
	buf_free(&s->result.wrong_result);
	buf_free(&s->result.conditions);
	schedule_set_rows(&s->result.rows, NULL);
	heap_free(s->arena);
	free(s);
}

bool search_step(struct search *s)
{
	if (!s->stack.n)
		return false;
	struct frame f = s->stack.v[--s->stack.n];

	if (f.action == CHOOSE_ORDER)
		choose_order(s, f.run);
	else if (f.action == SEND_REQUEST)
		search_send_request(s, f.run);
	else
		search_inject_faults(s, f);
	if (s->result.schedules > SCHEDULES_MAX || s->events > SEARCH_EVENTS_MAX)
		search_reject(
		    s, "the search is too large: expected at most %d schedules and %d events",
		    SCHEDULES_MAX, SEARCH_EVENTS_MAX);
	if (!s->stack.n && s->result.verdict == VERDICT_PASS)
		begin_next_pass(s);
	if (!s->stack.n || s->result.verdict == VERDICT_REJECTED)
		end_search(s);
	return s->stack.n > 0;
}

const struct search_result *search_result(const struct search *s)
{
	return &s->result;
}

struct search *search_all(const struct attempt *a)
{
	struct search *s = search_new(a);

	while (search_step(s))
		;
	return s;
}
