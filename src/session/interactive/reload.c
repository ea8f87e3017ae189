/* reload: opens the current file again after an edit, at the same step. */
#include "base/path.h"
#include "base/text.h"
#include "session/interactive/rows.h"
#include "session/interactive/session_state.h"
#include "session/interactive/typed.h"
#include "session/player/whatif.h"

/* A branch of free play or a run of `whatif` has steps of its own, so the script's branch counts. */
static size_t step_in_script(const struct player *p)
{
	return player_left_script(p) || player_replays_whatif_run(p) ? player_branch_line(p, 0).at
								     : player_step_number(p);
}

static void return_to_step(struct player *p, size_t step)
{
	size_t last = player_steps(p);

	if (step && last)
		player_goto(p, step < last ? step : last, 0);
}

static void put_confirmation(struct buf *out, const struct player *p, const char *path)
{
	buf_puts(out, "Reloaded ");
	text_safe(out, bytes_of(base_name(path)), false);
	if (player_steps(p))
		buf_printf(out, " at step %zu of %zu", player_step_number(p), player_steps(p));
}

static bool run_reload(struct session *s, const struct typed *t)
{
	scoped(buf) path = {0}; /* a copy, because the load replaces open_file */
	scoped(buf) message = {0};
	size_t step = step_in_script(s->player);

	if (t->l->nargs)
		return typed_wrong(t);
	if (s->host) {
		buf_puts(t->err, "reload is not available while serving clients");
		return false;
	}
	if (!s->open_file.n) {
		buf_puts(t->err, "no file is open: `demo FILE` opens one");
		return false;
	}
	buf_put_bytes(&path, buf_bytes(&s->open_file));
	if (!session_load_file(s, path.p, &message)) {
		buf_put_bytes(t->err, buf_bytes(&message));
		return false;
	}
	s->has_reloaded = true;
	return_to_step(s->player, step);
	put_confirmation(t->err, s->player, path.p);
	if (message.n)
		buf_printf(t->err, ". %s", message.p);
	return true;
}

bool session_has_reloaded(const struct session *s)
{
	return s->has_reloaded;
}

const struct command_row cmd_reload = {
    .name = "reload",
    .group = GROUP_SESSION,
    .layer = LAYER_SESSION,
    .unnoted = true, /* the journal gets an ordinary load and position */
    .usage = "reload",
    .summary = "Reads the open lesson's file again after you have edited it",
    .description =
	"It returns to the same step, or to the final one if the lesson has become shorter. "
	"If the file cannot be read or has a syntax error, nothing changes. Commands that you "
	"have typed are removed from the session, and saved in a file that a message names.",
    .example = "reload",
    .on_session = run_reload,
};
