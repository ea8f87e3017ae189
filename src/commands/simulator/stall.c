/* stall: a watcher's client stops reading, so that its channel at the member fills up. */
#include "shell/interpreter/command.h"

enum { STALL_OFF, STALL_RESET, STALL_FLAGS };

static const struct flag_row flags[STALL_FLAGS] = {
    [STALL_OFF] = {.name = "off", .type = FLAG_BOOL, .help = "resume reading"},
    [STALL_RESET] = {.name = "reset", .type = FLAG_BOOL, .help = "the same as --off"},
};

static void stall_run(struct shell *s, struct job *j, const struct parsed *p)
{
	uint32_t w;

	if (!command_arguments(s, j, p, 1, 1))
		return;
	w = command_watcher_or_waiter(s, j, p->args.v[0]);
	if (!w)
		return;
	bool stalls = !flag_bool(p, STALL_OFF) && !flag_bool(p, STALL_RESET);

	if (world_watch(s->w, w)->stalled == stalls)
		command_note(s, "%.*s was %s stalled", (int)p->args.v[0].n, p->args.v[0].p,
			     stalls ? "already" : "not");
	sim_stall(s->w, w, stalls);
	command_end(j);
}

const struct command_row cmd_stall = {
    .name = "stall",
    .group = GROUP_WATCHERS,
    .subject = SUBJECT_WATCH,
    .usage = "stall [--off] <wN>",
    .summary = "Makes a watcher's client stop reading its responses",
    .description =
	"The member buffers the unread responses in a channel. When the channel is full "
	"(128 responses by default), etcd marks the watcher as blocked (a victim, in "
	"etcd's terms) and keeps trying to deliver its events. If the stream ends, the client "
	"notices only when the stall ends: it then reconnects, or gets its unread events and the "
	"error.",
    .example = "stall w1",
    .arguments = "@watcher",
    .flags = flags,
    .nflags = STALL_FLAGS,
    .run = stall_run,
};
