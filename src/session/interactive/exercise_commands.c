/* The commands exercise, hint and goals. */
#include "session/interactive/exercises.h"
#include "session/interactive/rows.h"
#include "session/interactive/session_state.h"
#include "session/interactive/typed.h"
#include "session/exercise/explain.h"
#include "session/exercise/notes.h"
#include "session/player/exercises.h"
#include "session/script/rows.h"

static const char no_exercise[] = "no exercise is open: `exercise` lists them";

static bool list_exercises(struct session *s, const struct typed *t)
{
	const struct exercise *e;

	if (s->screen && !s->host && !s->sourcing)
		return session_run(s, BYTES("demos exercises"), t->out, t->err) != SESSION_ERROR;
	for (size_t i = 0; (e = session_exercise(s, i)); i++) {
		if (e->number)
			buf_printf(t->out, "%2d", e->number);
		buf_printf(t->out, "%s  %-16s %-8s %-7s %s\n", e->number ? "" : "  ", e->name,
			   e->error ? "invalid" : exercise_kind_names[e->kind],
			   exercise_is_solved(e) ? "solved" : "", e->title);
	}
	return true;
}

static bool give_hint(struct session *s, const struct typed *t)
{
	const struct exercise *e = player_exercise(s->player);

	if (t->l->nargs)
		return typed_wrong(t);
	if (!e) {
		buf_puts(t->err, no_exercise);
		return false;
	}
	player_next_hint(s->player);
	if (!s->screen)
		notes_put_hint(t->out, e, player_attempt(s->player), player_hint(s->player).shown);
	return true;
}

static bool show_goals(struct session *s, const struct typed *t)
{
	const struct search_result *result = player_submission(s->player).result;
	const struct attempt *a = player_attempt(s->player);
	struct shell *sh = player_mutable_shell(s->player);

	if (t->l->nargs)
		return typed_wrong(t);
	if (result && result->verdict == VERDICT_FAIL)
		buf_printf(t->out, "At the end of the counterexample:\n%s", result->conditions.p);
	else if (!a->exercise)
		buf_puts(t->err, no_exercise);
	else if (a->exercise->kind != EXERCISE_PREDICT)
		explain_checks(t->out, a->judge, sh);
	else if (a->commands && !a->is_running)
		explain_check(t->out, a->judge, sh, &a->exercise->goals.v[a->commands - 1]);
	else
		buf_puts(t->err,
			 "a prediction shows its condition after the answer: type `submit WORD`");
	return !t->err->n;
}

const struct command_row cmd_exercise = {
    .name = "exercise",
    .shortest = sizeof "exe" - 1,
    .group = GROUP_SESSION,
    .layer = LAYER_SESSION,
    .unnoted = true,
    .with_arguments = &cmd_open_exercise,
    .usage = "exercise [name | number]",
    .summary = "Lists the exercises, or opens one",
    .description = "A saved solution has its etcd version after the name, as in --etcd=3.4. A "
		   "version in the exercise's set-up overrides that.",
    .example = "exercise stale-read",
    .arguments = "@exercise",
    .on_session = list_exercises,
};

const struct command_row cmd_hint = {
    .name = "hint",
    .shortest = sizeof "hin" - 1,
    .group = GROUP_SESSION,
    .layer = LAYER_SESSION,
    .looks = true,
    .unnoted = true,
    .usage = "hint",
    .summary = "Shows the exercise's next hint, or its task again",
    .example = "hint",
    .on_session = give_hint,
};

const struct command_row cmd_goals = {
    .name = "goals",
    .shortest = NO_ABBREVIATION,
    .hidden = true,
    .group = GROUP_SESSION,
    .layer = LAYER_SESSION,
    .looks = true,
    .unnoted = true,
    .usage = "goals",
    .summary = "Shows which lines of the exercise's conditions match",
    .example = "goals",
    .on_session = show_goals,
};
