/* progress: how far are watchers, is asked of their members (etcdctl: a line of watch -i). */
#include "shell/interpreter/command.h"

/* Watchers of one stream are asked about once. */
static bool is_first_of_stream(const struct world *w, const struct watch_client *c)
{
	for (size_t i = 0; c->session && i + 1 < c->number; i++) {
		const struct watch_client *x = &w->watches.v[i];
		if (x->session == c->session && !x->gone && x->state != WATCH_IS_CANCELED)
			return false;
	}
	return true;
}

static void progress_run(struct shell *s, struct job *j, const struct parsed *p)
{
	uint32_t number;

	if (!command_arguments(s, j, p, 0, 1))
		return;
	if (p->args.n) {
		number = command_watcher(s, j, p->args.v[0]);
		if (!number)
			return;
		sim_progress(s->w, number);
	}
	for (size_t i = 0; p->args.n == 0 && i < s->w->watches.n; i++) {
		const struct watch_client *c = &s->w->watches.v[i];
		if (!c->gone && c->state != WATCH_IS_CANCELED && is_first_of_stream(s->w, c))
			sim_progress(s->w, c->number);
	}
	if (!s->w->watches.n)
		command_note(s, "there is no watcher to notify; `watch KEY` starts one");
	command_end(j);
}

const struct command_row cmd_progress = {
    .name = "progress",
    .modes = IN_ANY_MODE,
    .group = GROUP_WATCHERS,
    .usage = "progress [wN]",
    .summary = "Requests a progress notification for one watcher, or for all",
    .description = "The notification reports the member's current revision. From etcd 3.5 on, a "
		   "watcher that is still catching up (unsynced) gets no notification.",
    .example = "progress w1",
    .arguments = "@watcher",
    .run = progress_run,
};
