/* Commands for a watcher: unwatch ends it, and drop cuts its connection. */
#include "commands/simulator/rows.h"
#include "shell/interpreter/command.h"

static void unwatch_run(struct shell *s, struct job *j, const struct parsed *p);

const struct command_row cmd_unwatch = {
    .name = "unwatch",
    .modes = IN_ANY_MODE,
    .group = GROUP_WATCHERS,
    .usage = "unwatch <wN>",
    .summary = "Cancels a watcher",
    .example = "unwatch w1",
    .offers = {{OFFER_WATCHER, "@", "end the watch"}},
    .arguments = "@watcher",
    .run = unwatch_run,
};

const struct command_row cmd_drop = {
    .name = "drop",
    .group = GROUP_WATCHERS,
    .subject = SUBJECT_WATCH,
    .with_two_members = &cmd_drop_message,
    .usage = "drop <wN> | <sender> <receiver>",
    .summary = "Disconnects a watcher, or loses one message between two members",
    .description =
	"A dropped watcher gets no events until you reconnect it with `resume`. Watchers are named "
	"w1, w2 and so on in the order of their creation; r2 names a waiting lock's watcher. "
	"`drop S1 S2` loses the oldest Raft message in flight from S1 to S2, and prints which "
	"message that was. Without latency, a message is in flight only between two steps: type "
	"`stepping on`, a request and `step until send` first.",
    .example = "drop w1",
    .offers = {{OFFER_CONNECTED_WATCHER, "@", "cut its connection"}},
    .arguments = "@watcher",
    .run = unwatch_run,
};

static void drop(struct shell *s, uint32_t watcher, struct bytes name)
{
	const struct watch_client *c = world_watch(s->w, watcher);

	if (c->state == WATCH_IS_CUT && watch_is_relay(c))
		command_note(s, "%.*s was already disconnected", (int)name.n, name.p);
	else if (c->state == WATCH_IS_CUT)
		command_note(s, "w%u was already disconnected; `resume w%u` reconnects it", watcher,
			     watcher);
	sim_drop(s->w, watcher);
}

static void unwatch_run(struct shell *s, struct job *j, const struct parsed *p)
{
	uint32_t w;

	if (!command_arguments(s, j, p, 1, 1))
		return;
	if (j->row == &cmd_unwatch && command_watcher_never_was(s, p->args.v[0])) {
		command_end(j); /* as it is to be */
		return;
	}
	w = (j->row == &cmd_drop ? command_watcher_or_waiter : command_watcher)(s, j, p->args.v[0]);
	if (!w)
		return;
	if (j->row == &cmd_unwatch)
		sim_unwatch(s->w, w);
	else
		drop(s, w, p->args.v[0]);
	command_end(j);
}
