/* show and trace: looking at the cluster in text. */
#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>

#include "kube/components/view.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/keep.h"
#include "shell/interpreter/screen_setting.h"
#include "commands/simulator/copies.h"
#include "commands/simulator/kube.h"
#include "commands/simulator/limits.h"
#include "commands/simulator/links.h"
#include "commands/simulator/logs_view.h"
#include "commands/simulator/show.h"
#include "commands/simulator/store_numbers.h"
#include "base/go/number.h"
#include "etcd/server/database.h"
#include "shell/output/locks.h"
#include "shell/output/metrics.h"
#include "shell/output/report.h"
#include "commands/simulator/endpoints/describe.h"
#include "sim/cluster/join.h"

enum { SHOW_WRITE_OUT, SHOW_SINCE, SHOW_FOLD, SHOW_KEEP, SHOW_FLAGS };

static const struct flag_row show_flags[SHOW_FLAGS] = {
    [SHOW_WRITE_OUT] = {.name = "write-out",
			.shorthand = 'w',
			.type = FLAG_STRING,
			.fallback = "simple",
			.values = "simple|json",
			.help = "set the format, for the views that support json"},
    [SHOW_SINCE] = {.name = "since",
		    .type = FLAG_INT64,
		    .help = "in `show writes`, start at this revision"},
    [SHOW_FOLD] = {.name = "fold",
		   .type = FLAG_BOOL,
		   .help = "in `show writes`, count the writes for Kubernetes heartbeats, leader "
			   "election and Event objects instead of listing them"},
    [SHOW_KEEP] = KEEP_FLAG,
};

/* One run of `show`. */
struct show_call {
	struct shell *s;
	struct job *j;
	const struct parsed *p;
	struct bytes name; /* of the view, as typed */
	struct buf *out;
};

static void counters(const struct show_call *q)
{
	const struct world *w = q->s->w;
	struct buf *out = q->out;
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

static void counters_json(const struct show_call *q)
{
	const struct member *m = world_member(q->s->w, world_counters_member(q->s->w));
	struct buf *out = q->out;

	buf_putc(out, '{');
	report_int(out, "time_ms", q->s->w->now_ms);
	report_uint(out, "term", server_term(m));
	report_member(out, "leader", world_leader(q->s->w));
	report_uint(out, "log", server_last_index(m));
	report_uint(out, "committed", server_commit_index(m));
	report_uint(out, "applied", m->applied);
	report_int(out, "revision", m->store.current_rev);
	buf_puts(out, "}\n");
}

/* How many voters make a majority, how many may be missing, and how many are missing now. */
static void quorum(const struct show_call *q)
{
	const struct world *w = q->s->w;
	const struct conf_state *conf = world_conf(w);
	unsigned majority = world_quorum(w), up = 0, voters = (unsigned)conf->nvoters;

	for (size_t i = 0; i < conf->nvoters; i++) {
		unsigned m = world_member_with_id(w, conf->voters[i]);
		up += m && world_member(w, m)->condition == MEMBER_UP &&
		      !member_is_joining(world_member(w, m));
	}
	buf_printf(q->out, "voters %u majority %u may fail %u up %u\n", voters, majority,
		   voters - majority, up);
}

static void quorums(const struct show_call *q)
{
	struct buf *out = q->out;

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
static void files(const struct show_call *q)
{
	const struct world *w = q->s->w;
	struct buf *out = q->out;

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

static void net(const struct show_call *q)
{
	size_t before = q->out->n;

	links_print(q->out, q->s->w, false);
	if (q->out->n == before)
		buf_puts(q->out, "all links: no delay, nothing is lost\n");
}

static void net_json(const struct show_call *q)
{
	links_print(q->out, q->s->w, true);
}

static void exit_status(const struct show_call *q)
{
	buf_printf(q->out, "exit status %d\n", q->s->status_before);
}

static void limits(const struct show_call *q)
{
	limits_print(q->out, &q->s->w->cfg);
}

static const struct member *shown_member(const struct shell *s)
{
	const struct world *w = endpoint_backend(s->w, s->w->cfg.view);

	return world_member(w, world_view(w));
}

static void numbers_json(const struct show_call *q)
{
	store_numbers_put_json(q->out, &shown_member(q->s)->store);
}

/* What fills the store that is shown, and the file that it lies in. */
static void numbers(const struct show_call *q)
{
	enum { TOP = 10 };
	const struct member *m = shown_member(q->s);
	unsigned address = endpoint_at(q->s->w, q->s->w->cfg.view) ? q->s->w->cfg.view : m->number;

	if (q->s->w->sole_endpoint && address != ADDRESS_E1)
		buf_printf(q->out, "store of %s\n", address_name(q->s->w->sole_endpoint));
	else
		buf_printf(q->out, "store of %s, in a file of %" PRId64 " bytes\n",
			   address_name(address), m->file_size);
	store_numbers_put(q->out, &m->store, TOP);
}

static void locks(const struct show_call *q)
{
	print_locks(q->out, q->s->w, shown_member(q->s));
}

static void locks_json(const struct show_call *q)
{
	print_locks_json(q->out, q->s->w, shown_member(q->s));
}

static void metrics(const struct show_call *q)
{
	if (q->p->args.n < 2) {
		metrics_put_table(q->out, q->s->w);
		return;
	}
	unsigned number = command_need_member(q->s, q->j, q->p->args.v[1]);

	if (!number)
		return;
	const struct member *m = world_member(q->s->w, number);

	if (metrics_why_unavailable(m))
		command_fail(
		    q->s, q->j, STATUS_BAD_ARGS,
		    "S%u %s, so it serves no metrics: `show metrics` shows which members do",
		    number, metrics_why_unavailable(m));
	else
		metrics_put_page(q->out, q->s->w, m);
}

static void copies(const struct show_call *q)
{
	if (q->p->args.n < 2 || !q->p->args.v[1].n)
		command_fail(q->s, q->j, STATUS_BAD_ARGS, "usage: show copies <text>");
	else
		copies_put(q->out, q->s->w, q->p->args.v[1]);
}

/* Fails the command and returns false unless it can show a view of Kubernetes. */
static bool can_show_kube(const struct show_call *q)
{
	if (!kube_is_on(q->s->w))
		command_fail(q->s, q->j, STATUS_BAD_ARGS,
			     "`show %.*s` needs Kubernetes: type `kube on` first", (int)q->name.n,
			     q->name.p);
	else if (q->p->args.n > 1)
		command_fail(q->s, q->j, STATUS_BAD_ARGS,
			     "usage: show kube | show writes [--since=REV] [--fold]");
	else
		return true;
	return false;
}

static void kube(const struct show_call *q)
{
	if (!can_show_kube(q))
		return;
	kube_put_actors(q->out, q->s->w);
	size_t from = q->out->n;
	kube_put_stale_cache_note(q->out, q->s->w);
	command_mark(q->s, from, OUTPUT_NOTE);
}

static void writes(const struct show_call *q)
{
	if (can_show_kube(q))
		kube_put_writes(q->out, q->s->w, flag_int(q->p, SHOW_SINCE),
				flag_bool(q->p, SHOW_FOLD),
				bytes_is(flag_text(q->p, SHOW_WRITE_OUT), "json"));
}

static void fail_unknown_view(const struct show_call *q);

static void draw(const struct show_call *q, const char *what, int columns, int rows)
{
	const struct shell_hooks *hooks = &q->s->hooks;

	if (!hooks->picture || !hooks->picture(hooks->arg, what, columns, rows, q->out))
		fail_unknown_view(q);
}

static void draw_in_given_size(const struct show_call *q, const char *what)
{
	int columns = 80, rows = 24;

	if (q->p->args.n == 2 && !read_size(q->p->args.v[1], &columns, &rows))
		command_fail(q->s, q->j, STATUS_BAD_ARGS,
			     "invalid size \"%.*s\": expected COLUMNSxROWS from 20x5 to 1000x500, "
			     "as in `show screen 80x24`",
			     (int)q->p->args.v[1].n, q->p->args.v[1].p);
	else
		draw(q, what, columns, rows);
}

/* A view that the screen's code draws (tui/screen/picture.h). */
static void picture(const struct show_call *q)
{
	draw_in_given_size(q, command_keep(q->s, q->name).p);
}

static void store(const struct show_call *q)
{
	const struct world *w = q->s->w;

	if (w->sole_endpoint && bytes_is(q->name, "store") && !endpoint_at(w, w->cfg.view))
		describe_endpoint(q->out, w, w->sole_endpoint);
	else
		picture(q);
}

/* A view whose argument is a size or a member.  For a member, draws the picture `prefix` + its name. */
static void picture_or_member(const struct show_call *q, const char *prefix)
{
	struct bytes argument = q->p->args.n == 2 ? q->p->args.v[1] : BYTES("");
	char what[16];

	if (!argument.n || !isalpha((unsigned char)*argument.p)) {
		picture(q);
		return;
	}
	unsigned member = command_need_member(q->s, q->j, argument);

	snprintf(what, sizeof what, "%sS%u", prefix, member);
	if (member)
		draw(q, what, 0, 0);
}

static void members(const struct show_call *q)
{
	picture_or_member(q, "");
}

static void wal(const struct show_call *q)
{
	picture_or_member(q, "wal ");
}

static void print_logs(const struct show_call *q, enum logs_format format)
{
	if (command_mode() == IN_CONNECT) {
		command_fail(q->s, q->j, STATUS_BAD_ARGS,
			     "a client cannot read a real member's log: read it on that machine, "
			     "and pipe it into `etcdscope why`");
		return;
	}
	unsigned member = q->p->args.n == 2 ? command_need_member(q->s, q->j, q->p->args.v[1]) : 0;

	if (!q->j->failed)
		logs_view_print(q->s, member, format);
}

static void logs(const struct show_call *q)
{
	print_logs(q, LOGS_SIMPLE);
}

static void logs_json(const struct show_call *q)
{
	print_logs(q, LOGS_JSON);
}

/* Any name that is not in the table: a member, its role, or an endpoint. */
static void member_or_endpoint(const struct show_call *q)
{
	const struct world *w = q->s->w;
	bool is_role = bytes_is(q->name, "leader") || bytes_is(q->name, "follower");
	unsigned endpoint = endpoint_named(w, q->name);
	unsigned member = is_role ? command_member(w, q->name) : 0;

	if (endpoint)
		describe_endpoint(q->out, w, endpoint);
	else if (member)
		draw_in_given_size(q, address_name(member));
	else
		picture(q);
}

static const struct show_view {
	const char *name;
	const char *number; /* of a pane, which `show` also takes; else NULL */
	const char *summary;
	void (*print)(const struct show_call *q);
	void (*json)(const struct show_call *q); /* NULL: it has no JSON format */
	bool explanatory;			 /* its text may change between releases */
	bool pictures_session;			 /* see show_view_pictures_session */
} views[] = {
#define VIEW(word, text, ...) {.name = word, .summary = text, __VA_ARGS__},
#define DRAWN(word, function, columns, ...) VIEW(word, __VA_ARGS__)
#include "commands/simulator/views.def"
};

enum { VIEWS = sizeof views / sizeof *views };

/* The pane that has what a word names; else the word itself. */
static struct bytes usual_name(struct bytes word)
{
	static const char *const names[][2] = {{"log|raft|cluster|status", "members"},
					       {"keys", "store"},
					       {"watchers|watches", "watch"},
					       {"lease", "leases"}};

	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		if (choice_index(names[i][0], word) >= 0)
			return bytes_of(names[i][1]);
	return word;
}

/* The last row stands for every other name. */
static const struct show_view *view_named(struct bytes name)
{
	const struct show_view *v = views;

	while (v < views + VIEWS - 1 && !bytes_is(name, v->name) &&
	       !(v->number && bytes_is(name, v->number)))
		v++;
	return v;
}

bool show_view_is_unknown(struct bytes name)
{
	bool has_number = name.n && isdigit((unsigned char)name.p[name.n - 1]);

	return view_named(usual_name(name))->print == member_or_endpoint && !has_number &&
	       choice_index("leader|follower", name) < 0;
}

bool show_view_is_explanatory(struct bytes name)
{
	return view_named(usual_name(name))->explanatory;
}

bool show_view_pictures_session(struct bytes name)
{
	return view_named(usual_name(name))->pictures_session;
}

void show_put_views(struct buf *out)
{
	for (const struct show_view *v = views; v < views + VIEWS; v++)
		buf_printf(out, "%-9s %s%s\n", v->name, v->summary, v->json ? " (json)" : "");
}

void show_put_view_names(struct buf *out)
{
	for (const struct show_view *v = views; v < views + VIEWS; v++)
		if (v->print != member_or_endpoint) /* "@member" completes all of them */
			buf_printf(out, "%s\n", v->name);
}

static void put_help_table(struct buf *out)
{
	struct buf lines = {0};

	show_put_views(&lines);
	for (const char *p = buf_str(&lines); *p; p += strcspn(p, "\n") + 1)
		buf_printf(out, "  %.*s\n", (int)strcspn(p, "\n"), p);
	buf_free(&lines);
}

static void put_json_names(struct buf *out)
{
	for (const struct show_view *v = views; v < views + VIEWS; v++)
		if (v->json)
			buf_printf(out, "%s%s", out->n ? ", " : "", v->name);
}

static void fail_unknown_view(const struct show_call *q)
{
	command_fail(
	    q->s, q->j, STATUS_BAD_ARGS,
	    "unknown view \"%.*s\": expected members, store, watch, leases, locks, a member, "
	    "or another view of `help show`",
	    (int)q->name.n, q->name.p);
}

static void fail_format(const struct show_call *q, struct bytes format)
{
	struct buf names = {0};

	put_json_names(&names);
	command_fail(q->s, q->j, STATUS_BAD_ARGS,
		     "invalid format \"%.*s\" for `show %.*s`: expected simple, or json for %s",
		     (int)format.n, format.p, (int)q->name.n, q->name.p, buf_str(&names));
	buf_free(&names);
}

static void run_show(struct shell *s, struct job *j, const struct parsed *p)
{
	struct show_call q = {.s = s,
			      .j = j,
			      .p = p,
			      .name = p->args.n ? usual_name(p->args.v[0]) : BYTES("counters"),
			      .out = command_out(s)};
	struct bytes format = flag_text(p, SHOW_WRITE_OUT);
	const struct show_view *view = view_named(q.name);

	command_end(j);
	if (!command_arguments(s, j, p, 0, 2))
		return;
	if (bytes_is(format, "simple"))
		view->print(&q);
	else if (bytes_is(format, "json") && view->json)
		view->json(&q);
	else
		fail_format(&q, format);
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
			     "invalid trace level \"%.*s\": expected story, raft or all",
			     (int)p->args.v[0].n, p->args.v[0].p);
	else if (s->trace)
		s->trace->level = (enum trace_level)level;
}

const struct command_row cmd_show = {
    .name = "show",
    .modes = IN_ANY_MODE,
    .group = GROUP_LOOKING,
    .usage = "show [what] [COLUMNSxROWS] [--keep]",
    .summary = "Prints the cluster's state, a pane or the screen as text",
    .description = "The default argument is `counters`. `help show` lists all arguments.",
    .example = "show counters",
    .arguments = "@view|@member @shown",
    .flags = show_flags,
    .nflags = SHOW_FLAGS,
    .table = put_help_table,
    .run = run_show,
};

const struct command_row cmd_trace = {
    .name = "trace",
    .group = GROUP_LOOKING,
    .usage = "trace [story | raft | all | --keep]",
    .summary = "Prints the log of internal events, or sets its level of detail",
    .description =
	"The level `story` records requests, messages, commits and faults. The level `raft` adds "
	"the log lines of etcd's Raft library, and the level `all` adds every tick and heartbeat.",
    .example = "trace raft",
    .changes_from = 1,
    .arguments = "story|raft|all",
    .flags = keep_flags,
    .nflags = 1,
    .run = run_trace,
};
