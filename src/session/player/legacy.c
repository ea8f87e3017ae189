#include "session/player/legacy.h"

/* Each of these counters only grows. */
static uint64_t activity(const struct world *w)
{
	return w->events + w->next_call + w->ntrace + w->watches.n;
}

static bool was_left_out(const struct shell *sh, uint64_t activity_before)
{
	return sh->exit_status != 0 && !shell_busy(sh) && activity(sh->w) == activity_before;
}

bool legacy_shell_try(struct shell *sh, const struct command_line *l)
{
	uint64_t before = activity(sh->w);

	shell_run(sh, l);
	sh->settling = false; /* of the command that is running, not of this line */
	return !was_left_out(sh, before);
}

enum stage_result legacy_stage_try(struct stage *d, const struct command_line *l, struct buf *err)
{
	uint64_t before = activity(d->sh->w);
	bool fresh = d->fresh;
	enum stage_result result = stage_begin(d, l, err);

	if (result != STAGE_BEGUN || !was_left_out(d->sh, before))
		return result;
	d->fresh = fresh;
	return STAGE_REJECTED;
}
