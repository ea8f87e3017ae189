/* show and trace: looking at the cluster in text. */
#include <ctype.h>
#include <inttypes.h>

#include "shell/interpreter/command.h"
#include "shell/interpreter/screen_setting.h"
#include "commands/simulator/copies.h"
#include "commands/simulator/kube.h"
#include "commands/simulator/limits.h"
#include "commands/simulator/links.h"
#include "commands/simulator/store_numbers.h"
#include "base/go/number.h"
#include "etcd/server/database.h"
#include "shell/output/locks.h"
#include "shell/output/report.h"
#include "commands/simulator/endpoints/describe.h"

enum { SHOW_WRITE_OUT, SHOW_SINCE, SHOW_FOLD, SHOW_FLAGS };

static const struct flag_row show_flags[SHOW_FLAGS] = {
    [SHOW_WRITE_OUT] =
	{.name = "write-out",
	 .shorthand = 'w',
	 .type = FLAG_STRING,
	 .fallback = "simple",
	 .values = "simple|json",
	 .help = "set the format; only counters, locks, net, numbers and writes support json"},
    [SHOW_SINCE] = {.name = "since",
		    .type = FLAG_INT64,
		    .help = "in `show writes`, start at this revision"},
    [SHOW_FOLD] = {.name = "fold",
		   .type = FLAG_BOOL,
		   .help = "in `show writes`, count the writes for Kubernetes heartbeats, leader "
			   "election and Event objects instead of listing them"},
};

static void counters(struct shell *s)
{
	const struct world *w = s->w;
	struct buf *out = command_out(s);
	unsigned at = world_counters_member(w), leader = world_leader(w);
	const struct member *m = world_member(w, at ? at : 1);
	const struct watch_client *c = world_watch(w, 1);

	if (w->sole_endpoint) {
		describe_counters(out, w, w->sole_endpoint);
		buf_putc(out, '\n');
		return;
	}
	buf_printf(out, "t %" PRId64 ".%03d term %" PRIu64 " leader ", w->now_ms / 1000,
		   (int)(w->now_ms % 1000), server_term(m));
	if (leader)
		buf_printf(out, "S%u", leader);
	else
		buf_puts(out, "none");
	buf_printf(out,
		   " log %" PRIu64 " committed %" PRIu64 " applied %" PRIu64 " revision %" PRId64
		   " events %" PRIu64 "\n",
		   server_last_index(m), server_commit_index(m), m->applied, m->store.current_rev,
		   c ? c->nevents : 0);
}

static void counters_json(struct shell *s)
{
	const struct member *m = world_member(s->w, world_counters_member(s->w));
	struct buf *out = command_out(s);

	buf_putc(out, '{');
	report_int(out, "time_ms", s->w->now_ms);
	report_uint(out, "term", server_term(m));
	report_member(out, "leader", world_leader(s->w));
	report_uint(out, "log", server_last_index(m));
	report_uint(out, "committed", server_commit_index(m));
	report_uint(out, "applied", m->applied);
	report_int(out, "revision", m->store.current_rev);
	buf_puts(out, "}\n");
}

/* How many voters make a majority, how many may be missing, and how many are missing now. */
static void quorum(struct shell *s)
{
	const struct world *w = s->w;
	const struct conf_state *conf = world_conf(w);
	unsigned majority = world_quorum(w), up = 0, voters = (unsigned)conf->nvoters;

	for (size_t i = 0; i < conf->nvoters; i++) {
		unsigned m = world_member_with_id(w, conf->voters[i]);
		up += m && world_member(w, m)->condition == MEMBER_UP;
	}
	buf_printf(command_out(s), "voters %u majority %u may fail %u up %u\n", voters, majority,
		   voters - majority, up);
}

static void quorums(struct shell *s)
{
	struct buf *out = command_out(s);

	buf_printf(out, "%-18s", "voting members");
	for (unsigned n = 1; n <= MEMBERS_MAX; n++)
		buf_printf(out, "%4u", n);
	buf_printf(out, "\n%-18s", "majority");
	for (unsigned n = 1; n <= MEMBERS_MAX; n++)
		buf_printf(out, "%4u", n / 2 + 1);
	buf_printf(out, "\n%-18s", "failures tolerated");
	for (unsigned n = 1; n <= MEMBERS_MAX; n++)
		buf_printf(out, "%4u", (n - 1) / 2);
	buf_putc(out, '\n');
}

/* The world's own disk. */
static void files(struct shell *s)
{
	const struct world *w = s->w;
	struct buf *out = command_out(s);

	for (size_t i = 0; i < w->files.n; i++) {
		const struct store_image *db = w->files.v[i].image;
		buf_printf(out, "%s  %" PRId64 " bytes  snapshot of revision %" PRId64 "%s",
			   w->files.v[i].name, db->file_size + SNAPSHOT_DIGEST,
			   db->store.current_rev, db == w->files.v[i].written ? "" : "  damaged");
		if (db->counted)
			buf_printf(out, "  %" PRId64 " of them free", db->counted->free);
		buf_putc(out, '\n');
	}
	for (size_t i = 0; i < w->dirs.n; i++) {
		const struct data_dir *d = &w->dirs.v[i];
		buf_printf(out,
			   "%s/  member %s %" PRIx64 " of cluster %" PRIx64 "  revision %" PRId64
			   "  %s\n",
			   d->name, d->member_name, d->id, d->origin->cluster_id,
			   d->image->store.current_rev,
			   d->unfinished ? "left by a restore that failed"
			   : d->cluster	 ? "started"
					 : "not started");
	}
	if (w->files.n + w->dirs.n == 0)
		buf_puts(out, "no files: snapshot save FILE makes one\n");
}

/* "80x24" */
static bool read_size(struct bytes w, int *columns, int *rows)
{
	const char *x = memchr(w.p, 'x', w.n);
	uint64_t a, b;

	if (!x || !go_parse_uint((struct bytes){w.p, (size_t)(x - w.p)}, 10, &a, NULL) ||
	    !go_parse_uint((struct bytes){x + 1, (size_t)(w.p + w.n - x - 1)}, 10, &b, NULL))
		return false;
	*columns = (int)a;
	*rows = (int)b;
	return a >= 20 && a <= 1000 && b >= 5 && b <= 500;
}

static void net(struct shell *s)
{
	size_t before = command_out(s)->n;

	links_print(command_out(s), s->w, false);
	if (command_out(s)->n == before)
		buf_puts(command_out(s), "all links: no delay, nothing is lost\n");
}

static void net_json(struct shell *s)
{
	links_print(command_out(s), s->w, true);
}

static void exit_status(struct shell *s)
{
	buf_printf(command_out(s), "exit status %d\n", s->status_before);
}

static void limits(struct shell *s)
{
	limits_print(command_out(s), &s->w->cfg);
}

static const struct member *shown_member(const struct shell *s)
{
	const struct world *w = endpoint_backend(s->w, s->w->cfg.view);

	return world_member(w, world_view(w));
}

static void numbers_json(struct shell *s)
{
	store_numbers_put_json(command_out(s), &shown_member(s)->store);
}

/* What fills the store that is shown, and the file that it lies in. */
static void numbers(struct shell *s)
{
	enum { TOP = 10 };
	const struct member *m = shown_member(s);
	unsigned address = endpoint_at(s->w, s->w->cfg.view) ? s->w->cfg.view : m->number;

	if (s->w->sole_endpoint && address != ADDRESS_E1)
		buf_printf(command_out(s), "store of %s\n", address_name(s->w->sole_endpoint));
	else
		buf_printf(command_out(s), "store of %s, in a file of %" PRId64 " bytes\n",
			   address_name(address), m->file_size);
	store_numbers_put(command_out(s), &m->store, TOP);
}

static void locks(struct shell *s)
{
	print_locks(command_out(s), shown_member(s), s->w->now_ms);
}

static void locks_json(struct shell *s)
{
	print_locks_json(command_out(s), shown_member(s), s->w->now_ms);
}

/* Things that are text of their own; all else is a picture of the screen, which knows its names. */
static const struct view {
	const char *name, *about;
	void (*print)(struct shell *s);
	void (*json)(struct shell *s); /* NULL: it has no such form */
} views[] = {
    {"counters", "one line: time, term, leader, log indexes, revision, watch events", counters,
     counters_json},
    {"quorum", "the number of failures tolerated, and of running members", quorum, NULL},
    {"quorums", "quorum size and failure tolerance for clusters of 1 to 9 members", quorums, NULL},
    {"numbers", "space used per prefix, largest values and most often written keys", numbers,
     numbers_json},
    {"locks", "each lock or election, with its holder and its waiting clients", locks, locks_json},
    {"net", "links with latency or loss", net, net_json},
    {"files", "snapshots and data directories", files, NULL},
    {"exit", "the exit status of the last command", exit_status, NULL},
    {"limits", "etcd's limits and timeouts, with their current values", limits, NULL},
};

enum { VIEWS = sizeof views / sizeof *views };

static const struct view *view_named(struct bytes name)
{
	for (int i = 0; i < VIEWS; i++)
		if (bytes_is(name, views[i].name))
			return &views[i];
	return NULL;
}

static void put_views(struct buf *out)
{
	struct buf pictures = {0};

	for (int i = 0; i < VIEWS; i++)
		buf_printf(out, "  %-9s %s\n", views[i].name, views[i].about);
	buf_puts(
	    out,
	    "  copies    `copies TEXT` finds TEXT in stores, WALs and snapshots\n"
	    "  writes    which key each revision changed and who wrote it (needs `kube on`)\n"
	    "  kube      Kubernetes components and each node's containers (needs `kube on`)\n");
	word_list_put("@picture", &pictures);
	for (const char *p = buf_str(&pictures); *p; p += strcspn(p, "\n") + 1)
		buf_printf(out, "  %.*s\n", (int)strcspn(p, "\n"), p);
	buf_puts(out, "  S1        the log, peers and disk of the named member\n");
	buf_free(&pictures);
}

/* Only the names, for a message. */
static void put_names(struct buf *out)
{
	struct buf lines = {0};

	put_views(&lines);
	for (const char *p = buf_str(&lines); *p; p += strcspn(p, "\n") + 1) {
		const char *name = p + strspn(p, " ");
		buf_printf(out, "%s%.*s", out->n ? ", " : "", (int)strcspn(name, " "), name);
	}
	buf_free(&lines);
}

static void no_such_view(struct shell *s, struct job *j, struct bytes name)
{
	struct buf names = {0};

	put_names(&names);
	command_fail(s, j, STATUS_BAD_ARGS, "nothing to show as \"%.*s\": there are %s",
		     (int)name.n, name.p, buf_str(&names));
	buf_free(&names);
}

static void show_picture(struct shell *s, struct job *j, const struct parsed *p, struct bytes name)
{
	int columns = 80, rows = 24;
	unsigned role =
	    bytes_is(name, "leader") || bytes_is(name, "follower") ? command_member(s->w, name) : 0;
	const char member[] = {'S', (char)('0' + role), '\0'};

	if (p->args.n == 2 && !read_size(p->args.v[1], &columns, &rows))
		command_fail(s, j, STATUS_BAD_ARGS,
			     "a size is COLUMNSxROWS, 20x5 to 1000x500: show screen 80x24");
	else if (!s->hooks.picture ||
		 !s->hooks.picture(s->hooks.arg, role ? member : command_keep(s, name).p, columns,
				   rows, command_out(s)))
		no_such_view(s, j, name);
}

static void show_wal_of(struct shell *s, struct job *j, struct bytes name)
{
	unsigned member = command_need_member(s, j, name);
	struct buf picture = {0};

	buf_printf(&picture, "wal S%u", member);
	if (member &&
	    (!s->hooks.picture || !s->hooks.picture(s->hooks.arg, picture.p, 0, 0, command_out(s))))
		no_such_view(s, j, BYTES("wal"));
	buf_free(&picture);
}

static bool has_member_argument(const struct parsed *p)
{
	return p->args.n == 2 && p->args.v[1].n && isalpha((unsigned char)*p->args.v[1].p);
}

static void show_kube(struct shell *s, struct job *j, const struct parsed *p, struct bytes name)
{
	if (!kube_is_on(s->w))
		command_fail(s, j, STATUS_BAD_ARGS,
			     "show %.*s is about Kubernetes: kube on comes first", (int)name.n,
			     name.p);
	else if (p->args.n > 1)
		command_fail(s, j, STATUS_BAD_ARGS,
			     "usage: show kube | show writes [--since=REV] [--fold]");
	else if (bytes_is(name, "kube"))
		kube_put_actors(command_out(s), s->w);
	else
		kube_put_writes(command_out(s), s->w, flag_int(p, SHOW_SINCE),
				flag_bool(p, SHOW_FOLD),
				bytes_is(flag_text(p, SHOW_WRITE_OUT), "json"));
}

static void show_copies(struct shell *s, struct job *j, const struct parsed *p)
{
	if (p->args.n < 2 || !p->args.v[1].n)
		command_fail(s, j, STATUS_BAD_ARGS, "usage: show copies <text>");
	else
		copies_put(command_out(s), s->w, p->args.v[1]);
}

static void run_show(struct shell *s, struct job *j, const struct parsed *p)
{
	struct bytes name = p->args.n ? p->args.v[0] : BYTES("counters"),
		     form = flag_text(p, SHOW_WRITE_OUT);
	const struct view *view = view_named(name);

	command_end(j);
	if (!command_arguments(s, j, p, 0, 2))
		return;
	if (!bytes_is(form, "simple") &&
	    !(bytes_is(form, "json") && (view ? view->json != NULL : bytes_is(name, "writes"))))
		command_fail(s, j, STATUS_BAD_ARGS,
			     "show has no form \"%.*s\" of %.*s: simple exists, and json of "
			     "counters, locks, net, numbers and writes",
			     (int)form.n, form.p, (int)name.n, name.p);
	else if (bytes_is(name, "writes") || bytes_is(name, "kube"))
		show_kube(s, j, p, name);
	else if (bytes_is(name, "copies"))
		show_copies(s, j, p);
	else if (endpoint_named(s->w, name))
		describe_endpoint(command_out(s), s->w, endpoint_named(s->w, name));
	else if (s->w->sole_endpoint && bytes_is(name, "store") &&
		 !endpoint_at(s->w, s->w->cfg.view))
		describe_endpoint(command_out(s), s->w, s->w->sole_endpoint);
	else if (bytes_is(name, "wal") && has_member_argument(p))
		show_wal_of(s, j, p->args.v[1]);
	else if (!view)
		show_picture(s, j, p, name);
	else if (bytes_is(form, "json"))
		view->json(s);
	else
		view->print(s);
}

static void print_records(struct shell *s, enum trace_level level)
{
	for (uint64_t i = s->trace->first; i < s->trace->end; i++) {
		const struct trace_record *r = trace_get(s->trace, i);
		if (r->level > level)
			continue;
		trace_print(command_out(s), r);
		buf_putc(command_out(s), '\n');
	}
}

/* `trace` prints what is kept; with a level it changes what is kept from now on. */
static void run_trace(struct shell *s, struct job *j, const struct parsed *p)
{
	int level;

	command_end(j);
	if (!command_arguments(s, j, p, 0, 1))
		return;
	if (p->args.n == 0) {
		if (s->trace)
			print_records(s, s->trace->level);
		return;
	}
	level = trace_level_of(command_keep(s, p->args.v[0]).p);
	if (level < 0)
		command_fail(s, j, STATUS_BAD_ARGS,
			     "no trace level \"%.*s\": story, raft and all exist",
			     (int)p->args.v[0].n, p->args.v[0].p);
	else if (s->trace)
		s->trace->level = (enum trace_level)level;
}

const struct command_row cmd_show = {
    .name = "show",
    .modes = IN_ANY_MODE,
    .group = GROUP_LOOKING,
    .usage = "show [what] [COLUMNSxROWS]",
    .summary = "Prints the cluster's state, a pane or the screen as text",
    .description = "The default argument is `counters`. `help show` lists all arguments.",
    .example = "show counters",
    .arguments = "counters|quorum|quorums|numbers|locks|net|files|exit|limits|copies|writes|kube|@"
		 "picture|@member",
    .flags = show_flags,
    .nflags = SHOW_FLAGS,
    .table = put_views,
    .run = run_show,
};

const struct command_row cmd_trace = {
    .name = "trace",
    .group = GROUP_LOOKING,
    .usage = "trace [story | raft | all]",
    .summary = "Prints the log of internal events, or sets its level of detail",
    .description =
	"The level `story` records requests, messages, commits and faults. The level `raft` adds "
	"the log lines of etcd's Raft library, and the level `all` adds every tick and heartbeat.",
    .example = "trace raft",
    .changes_from = 1,
    .arguments = "story|raft|all",
    .run = run_trace,
};
