/* What a player shows of an exercise (view.h). */
#include "session/player/state.h"

const struct attempt *player_attempt(const struct player *p)
{
	return &p->stage.attempt;
}

const struct exercise *player_exercise(const struct player *p)
{
	return p->b->submission && p->b->script ? p->b->submission->exercise
						: p->stage.attempt.exercise;
}

static const struct submission *submitted_here(const struct player *p)
{
	if (p->under_way)
		return NULL;
	for (size_t i = p->submissions.n; i-- > 0;) {
		const struct submission *s = p->submissions.v[i];
		if (s->branch == p->b && s->input == p->at.input)
			return s;
	}
	return NULL;
}

struct player_submission player_submission(const struct player *p)
{
	bool is_counterexample = p->b->submission && p->b->script;
	const struct submission *s = is_counterexample ? p->b->submission : submitted_here(p);

	if (!s)
		return (struct player_submission){0};
	return (struct player_submission){.result = search_result(s->search),
					  .is_running = s->is_running,
					  .is_counterexample = is_counterexample};
}

const char *player_program_branch(const struct player *p)
{
	return p->b->submission && !p->stage.attempt.exercise ? p->b->submission->branch->name
							      : NULL;
}

bool player_has_solved(const struct player *p)
{
	struct player_submission s = player_submission(p);

	if (s.result)
		return !s.is_running && s.result->verdict == VERDICT_PASS;
	return p->stage.attempt.exercise && p->stage.attempt.state == ATTEMPT_SOLVED;
}

struct player_hint player_hint(const struct player *p)
{
	const struct hints *h = &p->hints;

	if (!h->exercise || h->exercise != player_exercise(p))
		return (struct player_hint){0};
	bool is_current = h->branch == p->b && position_cmp(h->at, p->at) == 0;
	return (struct player_hint){.shown = is_current ? h->shown : 0, .seen = h->seen};
}
