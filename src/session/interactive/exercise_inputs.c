/* The exercise commands that are recorded, and that need more than the player to run. */
#include "session/interactive/session_state.h"
#include "session/interactive/typed.h"
#include "session/script/exercise/notes.h"
#include "session/script/player/exercises.h"

bool session_open_exercise(struct session *s, const struct typed *t)
{
	if (t->l->nargs != 1)
		return typed_wrong(t);
	char *which = typed_word(t, 0);
	bool ok = session_load_exercise(s, which, t->err);
	free(which);
	return ok;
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
