/* The commands exercise, hint and submit, as a session runs them. */
#include "session/interactive/exercises.h"
#include "session/interactive/rows.h"
#include "session/interactive/session_state.h"
#include "session/interactive/typed.h"
#include "session/script/exercise/notes.h"
#include "session/script/player/exercises.h"
#include "session/script/rows.h"

static bool list_exercises(struct session *s, const struct typed *t)
{
	const struct exercise *e;

	for (size_t i = 0; (e = session_exercise(s, i)); i++) {
		if (e->number)
			buf_printf(t->out, "%2d", e->number);
		buf_printf(t->out, "%s  %-16s %-8s %-7s %s\n", e->number ? "" : "  ", e->name,
			   e->error ? "invalid" : exercise_kind_names[e->kind],
			   exercise_is_solved(e) ? "solved" : "", e->title);
	}
	return true;
}

bool session_open_exercise(struct session *s, const struct typed *t)
{
	if (t->l->nargs != 1)
		return typed_wrong(t);
	char *which = typed_word(t, 0);
	bool ok = session_load_exercise(s, which, t->err);
	free(which);
	return ok;
}

static bool give_hint(struct session *s, const struct typed *t)
{
	const struct exercise *e = player_exercise(s->player);

	if (t->l->nargs)
		return typed_wrong(t);
	if (!e) {
		buf_puts(t->err, "no exercise is open: `exercise` lists them");
		return false;
	}
	player_next_hint(s->player);
	if (!s->screen)
		notes_put_hint(t->out, e, player_attempt(s->player), player_hint(s->player).shown);
	return true;
}

bool session_submit_program(struct session *s, const struct typed *t)
{
	struct player *p = s->player;
	const struct exercise *e = player_exercise(p);

	if (!attempt_accepts(player_attempt(p), player_mutable_shell(p)->w, t->l, t->err))
		return false;
	if (!player_submit(p)) {
		buf_puts(t->err, "interrupted: the search has no verdict");
		return false;
	}
	struct player_submission submitted = player_submission(p);
	if (s->screen || submitted.is_running)
		return true;
	notes_put_search(t->out, e, submitted.result);
	if (submitted.result->verdict == VERDICT_FAIL && !submitted.is_counterexample) {
		buf_printf(t->out, "note: The smallest counterexample, which is also branch %s:\n",
			   player_branch_at(p, player_branches(p) - 1));
		buf_put_bytes(t->out, buf_bytes(&submitted.result->counterexample));
	}
	return true;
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
    .example = "exercise stale-read",
    .arguments = "@exercise",
    .on_session = list_exercises,
};

const struct command_row cmd_hint = {
    .name = "hint",
    .shortest = sizeof "hin" - 1,
    .group = GROUP_SESSION,
    .layer = LAYER_SESSION,
    .unnoted = true,
    .usage = "hint",
    .summary = "Shows the exercise's next hint, or its task again",
    .example = "hint",
    .on_session = give_hint,
};
