/* watch (etcd: watch_command.go), which here goes on beside the following commands. */
#include "commands/etcdctl/rows.h"
#include "commands/etcdctl/watch/watch.h"
#include "base/go/number.h"

enum { WATCH_INTERACTIVE = WATCH_COMMON, WATCH_FLAGS };

static const struct flag_row watch_flags[WATCH_FLAGS] = {
    WATCH_COMMON_FLAGS,
    [WATCH_INTERACTIVE] = {.name = "interactive",
			   .shorthand = 'i',
			   .type = FLAG_BOOL,
			   .help = "read \"watch KEY ...\" and \"progress\" commands, one per "
				   "line, until you type \"end\""},
};

/* "-i", "--interactive", "-i=1", "--interactive=T"; *on: what it says. */
static bool is_interactive_flag(struct bytes word, bool *on)
{
	static const char *const names[] = {"-i", "--interactive"};

	for (int k = 0; k < 2; k++) {
		size_t n = strlen(names[k]);
		if (word.n < n || memcmp(word.p, names[k], n) != 0)
			continue;
		*on = true;
		if (word.n == n ||
		    (word.p[n] == '=' &&
		     go_parse_bool((struct bytes){word.p + n + 1, word.n - n - 1}, on, NULL)))
			return true;
	}
	return false;
}

/* `watch` with -i, wherever it stands; of several the last one counts. */
static enum shell_block watch_block(const struct command_row *row, const struct bytes *words,
				    size_t n)
{
	bool on = false, said;

	(void)row;
	for (size_t i = 0; i < n && !bytes_is(words[i], "--"); i++)
		if (is_interactive_flag(words[i], &said))
			on = said;
	return on ? BLOCK_WATCH : BLOCK_NONE;
}

static void watch_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct watch_options o = {0};
	const char *wrong = watch_count_is_wrong(watch_arguments(p));

	if (flag_bool(p, WATCH_INTERACTIVE)) {
		watch_interactive(s, j, p);
		return;
	}
	if (wrong) {
		command_fail(s, j, STATUS_BAD_ARGS, "%s", wrong);
		return;
	}
	if (!command_client(s, j, p) || !watch_check_format(s, j))
		return;
	wrong = watch_read(s, p, &o);
	if (wrong) {
		command_fail(s, j, STATUS_BAD_ARGS, "%s", wrong);
		return;
	}
	watch_start(s, j, &o, NULL);
	watch_run_command(s, j, p);
}

const struct command_row cmd_watch = {
    .name = "watch",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .subject = SUBJECT_WATCH,
    .usage = "watch [options] [key or prefix] [range_end] [-- command ...]",
    .summary = "Starts a background watcher (w1, w2, ...) on a key or prefix",
    .description =
	"`unwatch w1` cancels the watcher w1. An event is printed on one line. It has etcdctl's "
	"format with -w json, -w fields, --hex, a filter, or the simulator's `set watch-output "
	"etcdctl`.",
    .example = "watch /registry/pods/ --prefix --rev=5",
    .stream = true,
    .runs_alone = true,
    .block = watch_block,
    .cost = "No log entry and no revision.",
    .versions = "3.4 has no --progress-notify.",
    .arguments = "@key @key",
    .flags = watch_flags,
    .nflags = WATCH_FLAGS,
    .run = watch_run,
};
