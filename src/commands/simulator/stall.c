/* stall: a watcher's client stops reading, so that its channel at the member fills up. */
#include "shell/interpreter/command.h"

enum { STALL_OFF, STALL_FLAGS };

static const struct flag_row flags[STALL_FLAGS] = {
    [STALL_OFF] = {.name = "off", .type = FLAG_BOOL, .help = "resume reading"},
};

static void stall_run(struct shell *s, struct job *j, const struct parsed *p)
{
	uint32_t w;

	if (!command_arguments(s, j, p, 1, 1))
		return;
	w = command_watcher(s, j, p->args.v[0]);
	if (!w)
		return;
	sim_stall(s->w, w, !flag_bool(p, STALL_OFF));
	command_end(j);
}

const struct command_row cmd_stall = {
    .name = "stall",
    .group = GROUP_WATCHERS,
    .usage = "stall [--off] <wN>",
    .summary = "Makes a watcher's client stop reading its responses",
    .description =
	"The responses queue in a channel at the member. When the channel is full (128 responses "
	"by default), etcd marks the watcher as a victim and keeps retrying the delivery.",
    .example = "stall w1",
    .arguments = "@watcher",
    .flags = flags,
    .nflags = STALL_FLAGS,
    .run = stall_run,
};
