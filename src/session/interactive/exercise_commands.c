/* The commands exercise and hint. */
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
		buf_puts(t->err, "no exercise is open: `exercise` lists them");
		return false;
	}
	player_next_hint(s->player);
	if (!s->screen)
		notes_put_hint(t->out, e, player_attempt(s->player), player_hint(s->player).shown);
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
