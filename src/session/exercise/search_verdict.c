/* The verdict on a schedule that has ended, and the counterexample. */
#include "session/exercise/explain.h"
#include "session/attempt/pattern.h"
#include "session/exercise/search_state.h"
#include "session/script/naming.h"

/* The newest move has started the program once too often.  Returns its line. */
static size_t put_endless(struct buf *out, const struct move *m)
{
	while (m->kind != MOVE_ERROR && m->kind != MOVE_RETRY)
		m = m->previous;
	buf_printf(out, "Your program started %d times without finishing. Line %zu ",
		   PROGRAM_STARTS_MAX, m->line);
	buf_puts(out, m->kind == MOVE_RETRY ? "keeps starting it again." : "fails. ");
	if (m->kind == MOVE_ERROR)
		pattern_put_words(out, m->previous->output);
	return m->line;
}

/* Returns the line of the program that the message blames; 0 if it blames none. */
static size_t put_failure(struct buf *out, const struct search *s, const struct run *r)
{
	const struct exercise_check *violated = s->result.violated;
	size_t line = program_find_unknown(s->result.program, s->nlines, out);

	if (line)
		return line;
	if (!violated)
		return put_endless(out, r->moves);
	if (s->result.tip)
		program_expand_known(out, r->judge.variables, bytes_of(s->result.tip->text));
	else
		buf_printf(out, "%s%s", violated->kind == CHECK_GOAL ? "Not met: " : "",
			   violated->text);
	return 0;
}

static void keep_counterexample(struct search *s, struct run *r,
				const struct exercise_check *violated)
{
	const struct exercise *e = s->exercise;
	struct search_result *result = &s->result;
	bool is_goal = violated && violated->kind == CHECK_GOAL;

	s->fewest_requests = r->requests;
	s->fewest_turns = r->turns;
	result->verdict = VERDICT_FAIL;
	result->violated = violated;
	result->goals_met = judge_goals(&r->judge, r->sh);
	result->tip = is_goal ? judge_first(&r->judge, r->sh, e->tips.v, e->tips.n) : NULL;
	result->set_up = s->set_up;
	buf_clear(&result->message);
	buf_clear(&result->counterexample);
	buf_clear(&result->wrong_result);
	buf_clear(&result->conditions);
	result->line = put_failure(&result->message, s, r);
	schedule_put_script(&result->counterexample, &r->judge, e->set_ups.v[s->set_up].commands,
			    r->moves, violated, result->message.p);
	name_version(&result->counterexample, s->etcd_version);
	schedule_set_rows(&result->rows, r->moves);
	if (violated)
		explain_wrong_result(&result->wrong_result, r->judge, r->sh, violated);
	explain_checks(&result->conditions, r->judge, r->sh);
}

static bool is_smallest(const struct search *s, const struct run *r)
{
	return r->requests != s->fewest_requests ? r->requests < s->fewest_requests
						 : r->turns < s->fewest_turns;
}

void search_end_schedule(struct search *s, struct run *r)
{
	const struct exercise *e = s->exercise;
	const struct exercise_check *violated = NULL;
	bool finished = r->starts <= PROGRAM_STARTS_MAX;

	/* A lag that no read met changes nothing, and a program may wait for a lag to end. */
	if (r->lagging && (!r->read_lagging || !finished))
		return;
	/* A correct program may need more starts than it has against so many turns. */
	if (s->pass == PASS_CONTENTION && !finished)
		return;
	while (finished && !e->counts_turns && r->turns < e->rivals.n)
		search_run_rival_line(s, r);
	if (!r->has_fault && r->sh->w->now_ms - s->start.sh->w->now_ms > s->longest_ms)
		s->longest_ms = r->sh->w->now_ms - s->start.sh->w->now_ms;
	if (finished)
		violated = judge_first(&r->judge, r->sh, e->nevers.v, e->nevers.n);
	if (finished && !violated)
		violated = first_unmet_goal(e, judge_goals(&r->judge, r->sh));
	s->result.schedules++;
	s->result.failures += violated || !finished;
	if ((violated || !finished) && is_smallest(s, r) && s->result.verdict != VERDICT_REJECTED)
		keep_counterexample(s, r, violated);
	s->events += r->judge.probe_events;
	if (r->judge.probe_too_long)
		search_reject(s, "a probe is too long: expected at most %d events", RUN_EVENTS_MAX);
}
