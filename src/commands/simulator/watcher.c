/* watcher: a watch with what etcd's API can do beyond etcdctl; informer, which lists first. */
#include "shell/interpreter/background.h"
#include "shell/interpreter/watch_start.h"

enum {
	WATCHER_FROM_KEY = WATCH_COMMON,
	WATCHER_FILTER,
	WATCHER_FRAGMENT,
	WATCHER_NAME,
	WATCHER_REQUIRE_LEADER,
	WATCHER_FLAGS
};

static const struct flag_row flags[WATCHER_FLAGS] = {
    WATCH_COMMON_FLAGS,
    [WATCHER_FROM_KEY] = {.name = "from-key",
			  .type = FLAG_BOOL,
			  .help = "watch all keys greater than or equal to the given key"},
    [WATCHER_FILTER] = {.name = "filter",
			.type = FLAG_STRING,
			.values = "noput|nodelete",
			.help = "omit put events or delete events"},
    [WATCHER_FRAGMENT] = {.name = "fragment",
			  .type = FLAG_BOOL,
			  .help = "split responses that are too large for one message"},
    [WATCHER_NAME] =
	{.name = "name",
	 .type = FLAG_STRING,
	 .help = "give the watcher a name that other commands accept instead of w1, w2, ..."},
    [WATCHER_REQUIRE_LEADER] = {.name = "require-leader",
				.type = FLAG_BOOL,
				.fallback = "true",
				.help =
				    "end the watch if its member has no leader, as etcdctl does; "
				    "with =false it waits silently, as in Go clients by default"},
};

static bool read_filter(struct shell *s, struct job *j, struct bytes filter,
			struct watch_options *o)
{
	o->no_put = bytes_is(filter, "noput");
	o->no_delete = bytes_is(filter, "nodelete");
	if (o->no_put || o->no_delete || filter.n == 0)
		return true;
	return command_refuse(s, j, "invalid --filter \"%.*s\": expected noput or nodelete",
			      (int)filter.n, filter.p);
}

static bool read_name(struct shell *s, struct job *j, struct bytes name, struct watch_options *o)
{
	bool plain = true;

	if (name.n == 0)
		return true;
	for (size_t i = 0; i < name.n; i++)
		plain = plain && name.p[i] > ' ' && name.p[i] < 0x7f;
	if (!plain || name.n > 32 || background_number(name, 'w', &(uint64_t){0}))
		return command_refuse(s, j,
				      "invalid --name \"%.*s\": expected at most 32 ASCII "
				      "characters without spaces, and not a name such as w1",
				      (int)name.n, name.p);
	for (size_t i = 0; i < s->w->watches.n; i++) {
		const struct watch_client *c = &s->w->watches.v[i];
		if (c->gone || !c->name || !bytes_is(name, c->name))
			continue;
		return command_refuse(s, j, "w%u is already named \"%.*s\": choose another name",
				      c->number, (int)name.n, name.p);
	}
	o->name = name;
	return true;
}

static void watcher_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct watch_options o = {0};
	const char *wrong;

	if (!command_arguments(s, j, p, 1, 2) || !command_client(s, j, p) ||
	    !read_filter(s, j, flag_text(p, WATCHER_FILTER), &o) ||
	    !read_name(s, j, flag_text(p, WATCHER_NAME), &o))
		return;
	wrong = watch_read(s, p, &o);
	if (wrong) {
		command_fail(s, j, STATUS_BAD_ARGS, "%s", wrong);
		return;
	}
	o.leader_optional = !flag_bool(p, WATCHER_REQUIRE_LEADER);
	o.fragment = flag_bool(p, WATCHER_FRAGMENT);
	if (flag_bool(p, WATCHER_FROM_KEY))
		o.range = command_from_key(s, p->args.v[0]);
	watch_start(s, j, &o, NULL);
}

static void run_informer(struct shell *s, struct job *j, const struct parsed *p)
{
	struct watch_options o = {.informer = true};

	if (!command_arguments(s, j, p, 1, 1) || !command_client(s, j, p))
		return;
	o.range = command_prefix(s, p->args.v[0]);
	o.shown = command_keep(s, p->args.v[0]);
	watch_start(s, j, &o, NULL);
}

const struct command_row cmd_watcher = {
    .name = "watcher",
    .hidden = true,
    .group = GROUP_WATCHERS,
    .subject = SUBJECT_WATCH,
    .usage = "watcher [options] <key or prefix> [range_end]",
    .summary =
	"Starts a watch with API options that etcdctl lacks, such as filters and fragmentation",
    .example = "watcher /registry/pods/ --prefix --filter=nodelete",
    .stream = true,
    .arguments = "@key @key",
    .flags = flags,
    .nflags = WATCHER_FLAGS,
    .run = watcher_run,
};

const struct command_row cmd_informer = {
    .name = "informer",
    .group = GROUP_WATCHERS,
    .subject = SUBJECT_WATCH,
    .usage = "informer <prefix>",
    .summary = "Caches the keys under a prefix, then watches them for changes",
    .description = "Like a Kubernetes client, the informer lists the keys at some revision N and "
		   "then watches from revision N+1. If a revision that the watch needs has been "
		   "compacted, its member has no leader, or a list times out, the informer lists "
		   "the keys again.",
    .example = "informer /registry/pods/",
    .stream = true,
    .arguments = "@key",
    .run = run_informer,
};
