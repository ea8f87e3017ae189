/* watch -i (etcd: watch_command.go, watchInteractiveFunc): lines are read, each starts a watcher or
 * asks for progress.  All its watchers share one stream, so an answer goes to all of them.
 *
 * The block holds what is typed at once; the session goes on behind its `end`, and `progress wN` is
 * what one types into it later.
 */
#include "base/split.h"
#include "shell/interpreter/scratch.h"
#include "commands/etcdctl/txn_parse.h"
#include "commands/etcdctl/watch/watch.h"

/* etcdctl prints it and reads on. */
static void refuse(struct shell *s, struct bytes line, const char *why)
{
	command_warn(s, "Invalid command %.*s (%s)\n", (int)line.n, line.p, why);
}

/* etcdctl ends, and its watchers with it. */
static void leave(struct shell *s, struct job *j, const char *why)
{
	watch_end_command(s, (uint32_t)j->id);
	command_fail(s, j, STATUS_BAD_ARGS, "%s", why);
}

static void ask_progress(struct shell *s, const struct job *j)
{
	for (size_t i = 0; i < s->w->watches.n; i++) {
		const struct watch_client *c = &s->w->watches.v[i];
		if (c->session != (uint32_t)j->id || c->gone || c->state == WATCH_IS_CANCELED)
			continue;
		sim_progress(s->w, c->number);
		return;
	}
}

static void read_on(struct shell *s, struct job *j);

static void created(struct shell *s, struct job *j)
{
	watch_created(s, j);
	command_end(j);
	read_on(s, j);
}

/* `watch KEY ...`, parsed. */
static void start(struct shell *s, struct job *j, const struct parsed *p, struct bytes line)
{
	struct watch_options o = {.session = (uint32_t)j->id};
	const char *wrong = watch_count_is_wrong(watch_arguments(p));

	if (wrong) {
		leave(s, j, wrong);
		return;
	}
	wrong = watch_read(s, p, &o);
	if (wrong) {
		refuse(s, line, wrong);
		return;
	}
	watch_start(s, j, &o, created);
	watch_run_command(s, j, p);
}

static void start_line(struct shell *s, struct job *j, const struct txn_words *w, struct bytes line)
{
	struct parsed p = {.own_only = true, .etcd_version = s->w->cfg.etcd_version};
	struct buf err = {0};

	if (w->words.n < 2)
		refuse(s, line, "command type or key is not provided");
	else if (!parse_flags(&p, j->row, w->words.v + 1, w->words.n - 1, &err))
		leave(s, j, buf_str(&err));
	else
		start(s, j, &p, line);
	parsed_free(&p);
	buf_free(&err);
}

static void run_line(struct shell *s, struct job *j, struct bytes line)
{
	struct txn_words w = {0};

	if (bytes_starts(line, BYTES("$ "))) /* the prompt that etcd's guide prints here */
		line = (struct bytes){line.p + 2, line.n - 2};
	if (!txn_cut_words(&w, line))
		refuse(s, line, "a quoted word has a bad escape");
	else if (w.words.n == 0)
		command_warn(s, "Invalid command:  (watch and progress supported)\n");
	else if (bytes_is(w.words.v[0], "watch"))
		start_line(s, j, &w, line);
	else if (bytes_is(w.words.v[0], "progress"))
		ask_progress(s, j);
	else
		refuse(s, line, "only support watch");
	txn_words_free(&w);
}

/* Line by line, until one waits for its watcher, or ends the command. */
static void read_on(struct shell *s, struct job *j)
{
	struct bytes line;

	while (j->wait == WAIT_NOTHING && !j->failed && bytes_split(&j->kept, '\n', &line)) {
		struct buf text = {0};
		words_expand(&text, line);
		run_line(s, j, buf_bytes(&text));
		buf_free(&text);
	}
}

void watch_interactive(struct shell *s, struct job *j, const struct parsed *p)
{
	if (p->args.n) {
		command_fail_own(s, j, STATUS_BAD_ARGS,
				 "watch -i takes no key: type `watch KEY` on the following lines");
		return;
	}
	if (!command_client(s, j, p) || !watch_check_format(s, j))
		return;
	j->kept = command_keep(s, p->block);
	j->id = (int64_t)s->w->watches.n + 1; /* the number of its first watcher */
	command_end(j);
	read_on(s, j);
}
