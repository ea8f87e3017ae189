/* The exercise commands that are recorded, and that need more than the player to run. */
#include "base/go/number.h"
#include "session/exercise/open.h"
#include "session/interactive/session_state.h"
#include "session/interactive/typed.h"
#include "session/exercise/edit.h"
#include "session/exercise/notes.h"
#include "session/player/exercises.h"
#include "session/script/rows.h"

bool session_open_exercise(struct session *s, const struct typed *t)
{
	if (!exercise_check_arguments(t->l, t->err))
		return false;
	unsigned version = exercise_version(player_stage(s->player), t->l);
	char *which = typed_word(t, 0);
	bool ok = session_load_exercise_on(s, which, version, t->err);
	free(which);
	return ok;
}

bool session_submit_program(struct session *s, const struct typed *t)
{
	struct player *p = s->player;
	const struct exercise *e = player_exercise(p);

	if (!attempt_accepts(player_attempt(p), player_shell(p), t->l, t->err))
		return false;
	if (!player_submit(p)) {
		buf_puts(session_interruption(s, t->err), "the search has no verdict");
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

/* Puts `edit N LINE` into the screen's prompt.  False: that is not possible. */
static bool offer_line(struct session *s, const struct command_line *l)
{
	enum { OFFERED_MAX = 240 }; /* bytes; the prompt would cut a longer line */
	const struct attempt *a = player_attempt(s->player);
	scoped(buf) text = {0};
	uint64_t line;

	if (!s->screen || s->sourcing || !l->nargs || !go_parse_uint(l->args[0], 10, &line, NULL) ||
	    !line || line > a->nlines || a->lines[line - 1].n > OFFERED_MAX ||
	    bytes_find(a->lines[line - 1], BYTES("\n")))
		return false;
	buf_printf(&text, "edit %d ", (int)line);
	buf_put_bytes(&text, a->lines[line - 1]);
	command_row_of(BYTES("type"))->on_screen(s->screen, text.p);
	return true;
}

static bool only_lists_program(const struct session *s, const struct command_line *l)
{
	return l->row == &cmd_edit && l->nargs <= 1 &&
	       attempt_takes_program(player_attempt(s->player));
}

bool session_refuses_edit(const struct session *s, const struct typed *t)
{
	return command_edits_program(t->l->row) && !only_lists_program(s, t->l) &&
	       !edit_is_valid(player_stage(s->player), t->l, t->err);
}

bool session_edit_program(struct session *s, const struct typed *t)
{
	if (!only_lists_program(s, t->l))
		return player_line(s->player, t->l, t->out, t->err) == SHELL_OK;
	if (!offer_line(s, t->l))
		notes_put_program(t->out, player_attempt(s->player));
	return true;
}

bool session_return_for_edit(struct session *s, struct bytes line)
{
	const char *program = player_program_branch(s->player);

	return program && command_edits_program(command_row_of(line)) &&
	       player_switch(s->player, program);
}
