/* `run --endpoints`: checks a whole script, then connects and runs it. */
#include <inttypes.h>
#include <stdio.h>

#include "base/os/message.h"
#include "base/os/signals.h"
#include "etcd/api/version.h"
#include "modes/connect/client/cluster.h"
#include "modes/connect/commands/bridge.h"
#include "modes/connect/commands/confirm.h"
#include "modes/connect/commands/target.h"
#include "modes/connect/connect.h"
#include "session/script/line_reader.h"
#include "session/script/rows.h"
#include "session/script/scope.h"

enum {
	ANSWER_MAX = 80,
	TURN_MS = 10,
	QUIET_MS = 60,		   /* without events, after which a command has had all of them */
	REPLAY_QUIET_MS = 250,	   /* etcd serves a watch from the past every 100 ms */
	UNRECORDED_WAIT_MS = 1000, /* for quiet on a busy cluster */
	RECORDED_WAIT_MS = 10000   /* for events that the script has recorded */
};

struct script {
	const struct connect_options *options;
	const struct run_options *run;
	struct remote remote;
	struct bridge bridge;
	struct command_line line;
	struct heap *heap;
	/* The check runs before connecting, and again once the members are known. */
	bool connected, has_commands, writes, needs_confirmation;
	struct buf effects;	   /* of the commands that need confirmation, a line each */
	VEC(int64_t) deleted_keys; /* by each of them */
	const char *name;
	const struct scope_item *item;
	/* What its first lines require of the cluster; 0: nothing. */
	unsigned version;
	bool needs_one_member, needs_empty_store;
};

static bool uses_recording(const struct script *s)
{
	return s->run->mode == RUN_VERIFY || s->run->mode == RUN_UPDATE;
}

/* ---- checking ---- */

static bool read_version(struct script *s, struct bytes word, struct bytes prefix)
{
	if (!bytes_starts(word, prefix))
		return false;
	s->version = etcd_version_named(heap_dup(s->heap, word.p + prefix.n, word.n - prefix.n));
	return s->version != 0;
}

/* `set etcd V` and `new [--etcd=V] [--members=1]` state requirements and do nothing. */
static bool read_requirement(struct script *s, struct bytes text)
{
	const struct command_line *l = &s->line;

	if (!command_line_peek(&s->line, text))
		return false;
	if (l->row != &cmd_new)
		return l->row->sets && l->nargs == 2 && bytes_is(l->args[0], "etcd") &&
		       read_version(s, l->args[1], BYTES(""));
	s->needs_empty_store = true;
	for (size_t i = 0; i < l->nargs; i++) {
		if (bytes_is(l->args[i], "--members=1"))
			s->needs_one_member = true;
		else if (!read_version(s, l->args[i], BYTES("--etcd=")))
			return false;
	}
	return true;
}

static bool turn_while_counting(void *remote)
{
	remote_turn(remote, TURN_MS);
	return true;
}

static void note_effect(struct script *s)
{
	buf_printf(&s->effects, "%s:%zu: %s: ", s->name, s->item->line, s->line.row->name);
	int64_t keys =
	    confirm_describe(&s->effects, &s->remote, &s->line, turn_while_counting, &s->remote);
	vec_push(&s->deleted_keys, keys);
	buf_putc(&s->effects, '\n');
}

/* Returns the line without the "rN: " or "NAME: " of a background command, if it has one. */
static struct bytes without_label(struct bytes line)
{
	const char *space = memchr(line.p, ' ', line.n);

	if (!space || space == line.p || space[-1] != ':')
		return line;
	return bytes_between(space + 1, line.p + line.n);
}

/* A recording has no kinds, so only the form of a line can tell: "| Error: " or "| A: Error: ". */
static bool has_recorded_error(struct bytes recorded)
{
	const struct bytes error = BYTES("Error: ");
	size_t mark = strlen("| ");

	for (struct bytes line; scope_next_line(&recorded, &line);) {
		if (line.n <= mark || scope_line_kind(line) != LINE_OUTPUT)
			continue;
		struct bytes text = {line.p + mark, line.n - mark};

		if (bytes_starts(text, error) || bytes_starts(without_label(text), error))
			return true;
	}
	return false;
}

static bool check_requests(struct script *s, struct buf *err)
{
	struct dry_run d = {.heap = s->heap};

	if (!target_check(&s->line, s->options, s->connected ? &s->remote : NULL, err))
		return false;
	if (s->connected && !s->needs_confirmation)
		return true;
	bool allowed = dry_run_check(&d, &s->line, s->options->allow, err);
	if (allowed && d.usage_error && !has_recorded_error(s->item->output)) {
		buf_printf(err, "%s; nothing was sent", d.usage_error);
		allowed = false;
	}
	s->writes |= d.needed != ACCESS_READ;
	s->needs_confirmation |= confirm_is_needed(&d);
	if (s->connected && confirm_is_needed(&d))
		note_effect(s);
	vec_free(&d.deletes);
	return allowed;
}

static bool check_command(struct script *s, struct bytes text, struct buf *err)
{
	if (!command_line_read(&s->line, text, err))
		return false;
	const struct command_row *row = s->line.row;
	if (!row || row->layer == LAYER_QUIT ||
	    (row->layer == LAYER_SCREEN && row->group != GROUP_KEYS))
		return true;
	if (row->layer == LAYER_SHELL && row->group != GROUP_LOOKING)
		return check_requests(s, err);
	buf_printf(err, "%s needs a session: pipe the lines into `etcdscope connect`", row->name);
	return false;
}

static bool check_line(struct script *s, struct line_reader *reader, struct bytes text,
		       struct buf *err)
{
	if (!s->has_commands && pasted_is_plain(text) && read_requirement(s, text))
		return true;
	s->has_commands = true;
	bool ok = line_reader_read(reader, text, BYTES(""), false, err);

	while (ok && line_reader_next_any(reader))
		ok = check_command(s, reader->command.text, err);
	return ok;
}

static bool check_script(struct script *s, const struct scope *scope, struct buf *err)
{
	/* As if typed: the check must not skip a line that could run. */
	scoped(line_reader) reader = {.is_typed = true,
				      .commands.script =
					  strcmp(scope->name, "-") == 0 ? NULL : scope->name};
	scoped(buf) why = {0};

	s->name = scope->name;
	s->has_commands = false;
	s->deleted_keys.n = 0;
	buf_clear(&s->effects);
	for (size_t i = 0; i < scope->items.n && !err->n; i++) {
		const struct scope_item *item = &scope->items.v[i];
		s->item = item;
		if (item->kind == ITEM_COMMAND && !check_line(s, &reader, item->text, &why))
			scope_error(err, scope->name, item->line, buf_str(&why));
		else if (item->trace.n && uses_recording(s))
			scope_error(err, scope->name, item->line,
				    "a real cluster has no trace: remove the ~ lines");
	}
	return !err->n;
}

static bool check_cluster(const struct script *s, const char *name, struct buf *err)
{
	const struct remote *r = &s->remote;
	bool needs_empty = s->needs_empty_store || (uses_recording(s) && s->writes);
	bool needs_version = s->version && s->run->mode == RUN_UPDATE;

	if ((needs_version || needs_empty) && !r->knows_version)
		buf_printf(err,
			   "%s cannot run: checking its requirements needs Status, which this user "
			   "may not read",
			   name);
	else if (needs_version && s->version != r->version)
		buf_printf(err,
			   "%s is for etcd %s, and the cluster runs %s: change the version in the "
			   "script to update it",
			   name, etcd_release(s->version)->name, etcd_release(r->version)->name);
	else if (s->needs_one_member && r->nmembers != 1)
		buf_printf(err, "%s is for one member, and the cluster has %u", name, r->nmembers);
	else if (needs_empty && !remote_revision(r))
		buf_printf(err, "%s cannot run: no member reports a leader", name);
	else if (needs_empty && remote_revision(r) != 1)
		buf_printf(err,
			   "%s needs a new cluster at revision 1, and this one is at %" PRId64
			   "; nothing was written",
			   name, remote_revision(r));
	else if (s->version && r->knows_version && s->version != r->version)
		message_printf("%s: note: the script is for etcd %s, and the cluster runs %s", name,
			       etcd_release(s->version)->name, etcd_release(r->version)->name);
	return !err->n;
}

static bool ask(const struct script *s, struct buf *err)
{
	struct bytes effects = buf_bytes(&s->effects), line;
	char answer[ANSWER_MAX];

	while (scope_next_line(&effects, &line))
		message_put(line);
	fputs("Run the script on the real cluster? Type yes: ", stderr);
	if (!fgets(answer, sizeof answer, stdin) || strcmp(answer, "yes\n") != 0)
		buf_printf(err, "%s was not confirmed, so none of its commands was sent", s->name);
	return !err->n;
}

/* Asks again if a command would now delete more keys than were announced. */
static bool confirm(struct script *s, const struct scope *scope, struct buf *err)
{
	bool grown = true;

	while (grown && ask(s, err)) {
		VEC(int64_t) announced;
		vec_copy(&announced, &s->deleted_keys);
		remote_turn(&s->remote, 0); /* the timeouts count from now */
		grown = false;
		check_script(s, scope, err);
		for (size_t i = 0; !err->n && i < announced.n && i < s->deleted_keys.n; i++)
			grown |= confirm_is_outdated(announced.v[i], s->deleted_keys.v[i]);
		if (grown)
			message_put(BYTES("the keys may have changed"));
		vec_free(&announced);
	}
	return !err->n;
}

/* ---- running ---- */

static int compare_keys(const void *a, const void *b)
{
	return bytes_cmp(*(const struct bytes *)a, *(const struct bytes *)b);
}

/* Replaces what differs between clusters by the simulator's values. */
static void normalize(const struct world *w, struct response *r)
{
	const struct member *simulated = world_member(w, 1);

	if (r->header.cluster_id && r->kind != REQ_STATUS) /* its member ID identifies the leader */
		r->header = (struct response_header){.cluster_id = simulated->cluster_id,
						     .member_id = simulated->id,
						     .revision = r->header.revision,
						     .raft_term = 1};
	if (r->kind == REQ_LEASE_TIME_TO_LIVE && r->time_to_live.nkeys) {
		void *keys = heap_dup(w->heap, r->time_to_live.keys,
				      r->time_to_live.nkeys * sizeof(struct bytes));
		qsort(keys, r->time_to_live.nkeys, sizeof(struct bytes), compare_keys);
		r->time_to_live.keys = keys;
	}
	if (r->kind == REQ_MEMBER_LIST && r->member_list.n == 1) {
		struct member_info *only = heap_alloc(w->heap, sizeof *only);
		*only = (struct member_info){.id = simulated->id,
					     .name = w->peers->name,
					     .peer_url = w->peers->peer_url,
					     .client_url = w->peers->client_url};
		r->member_list.members = only;
	}
}

static int prepare(void *script, const struct scope *scope, struct buf *err)
{
	struct script *s = script;
	int status =
	    check_script(s, scope, err) ? remote_open(&s->remote, s->options, err) : PROGRAM_USAGE;

	if (status != PROGRAM_FINE)
		return status;
	s->connected = true;
	if (!check_cluster(s, scope->name, err) || !check_script(s, scope, err) ||
	    (s->needs_confirmation && !confirm(s, scope, err)))
		return PROGRAM_USAGE;
	signals_begin(false);
	bridge_init(&s->bridge, &s->remote);
	s->bridge.shell->format = s->run->format;
	s->bridge.next_lease = remote_revision(&s->remote) == 1 ? 1 : 0;
	s->bridge.rewrite = uses_recording(s) ? normalize : NULL;
	return PROGRAM_FINE;
}

/* Returns the signal that has asked the script to stop, or 0. */
static int stop_signal(void)
{
	return *signals_interrupt() ? SIGINT : signals_ending();
}

static void turn(struct script *s)
{
	remote_turn(&s->remote, TURN_MS);
	bridge_turn(&s->bridge);
}

static bool turn_unless_stopped(void *script)
{
	turn(script);
	return !stop_signal();
}

static size_t count_lines(struct bytes text, struct bytes prefix)
{
	struct bytes line;
	size_t n = 0;

	while (scope_next_line(&text, &line))
		n += bytes_starts(line, prefix);
	return n;
}

/* etcd does not say when a watcher has all events of a write. */
static void await_events(struct script *s, struct bytes recorded)
{
	struct bridge *b = &s->bridge;
	size_t expected = s->run->mode == RUN_VERIFY ? count_lines(recorded, BYTES("|")) : 0;
	size_t printed = count_lines(buf_bytes(&b->shell->out), BYTES(""));
	int64_t start_ms = s->remote.now_ms,
		quiet_ms = b->shell->started_watch ? REPLAY_QUIET_MS : QUIET_MS;

	for (b->last_event_ms = start_ms; b->watches.n; turn(s)) {
		bool complete = printed + b->shell->w->notes.n >= expected;
		if (s->remote.now_ms - start_ms >=
			(complete ? UNRECORDED_WAIT_MS : RECORDED_WAIT_MS) ||
		    (complete && s->remote.now_ms - b->last_event_ms >= quiet_ms))
			return;
	}
}

/* Errors are ordinary output where they are being recorded or compared, or were recorded before. */
static bool accepts_errors(const struct script *s, struct bytes recorded)
{
	return uses_recording(s) || s->run->mode == RUN_TRANSCRIPT || has_recorded_error(recorded);
}

/* A write can fail without an error response: its login fails, this version lacks one of its flags,
 * or a keep-alive gets a TTL of 0.  A command that fails before any request counts as a write. */
static bool may_write(const struct script *s, const struct command_line *l)
{
	struct dry_run d = {.heap = s->heap};
	scoped(buf) ignored = {0};

	dry_run_check(&d, l, s->options->allow, &ignored);
	vec_free(&d.deletes);
	return s->options->allow != ACCESS_READ && (d.needed != ACCESS_READ || !d.sends);
}

static void put_interruption(struct buf *err, const struct bridge *b)
{
	bool in_doubt = b->lost_request;

	for (size_t i = 0; i < b->calls.n; i++)
		in_doubt |= access_needed(b->calls.v[i].call.request) != ACCESS_READ;
	buf_printf(err, "interrupted%s; the remaining lines were not run",
		   in_doubt ? ": the outcome of this write is unknown" : "");
}

static bool run_command(void *script, const struct command_line *l, struct bytes recorded,
			struct shell *result, struct buf *err)
{
	struct script *s = script;
	struct bridge *b = &s->bridge;

	if (stop_signal()) {
		buf_puts(err, "interrupted: this command and the remaining lines were not run");
		return false;
	}
	b->shell->w->numbering = result->w->numbering;
	bridge_begin(b, l);
	while ((shell_busy(b->shell) || b->calls.n) && !s->remote.fatal.n) {
		if (stop_signal()) {
			put_interruption(err, b);
			return false;
		}
		turn(s);
	}
	await_events(s, recorded);
	bridge_take_parts(b, &result->out, &result->parts);
	result->exit_status = b->shell->exit_status;
	b->failed_write |= result->exit_status && may_write(s, l);
	b->failed_write &= !accepts_errors(s, recorded);
	if (s->remote.fatal.n)
		buf_puts(err, s->remote.fatal.p);
	else if (b->lost_request)
		buf_printf(err,
			   "%s: the request was not sent, or its outcome is unknown; the remaining "
			   "lines were not run",
			   b->shell->exit_status && b->shell->last_error.n ? b->shell->last_error.p
									   : "no response");
	else if (b->failed_write)
		buf_printf(err, "%sthe remaining lines were not run",
			   result->out.n ? result->out.p : "the write failed; ");
	else if (b->saw_secret && !s->options->show_secrets &&
		 (s->run->mode == RUN_UPDATE || s->run->mode == RUN_TRANSCRIPT))
		buf_puts(err, "the response names a Secret: recording it needs --show-secrets");
	return !err->n;
}

static bool is_requirement(void *script, struct bytes text)
{
	return read_requirement(script, text);
}

int connect_run_script(const struct options *common, const struct connect_options *o,
		       struct buf *err)
{
	struct run_options run = common->run;
	struct script s = {.options = o, .run = &run};
	const struct run_target target = {
	    .arg = &s, .prepare = prepare, .skips = is_requirement, .run = run_command};

	if (common->nwords != 1 || run.trace != TRACE_NONE) {
		buf_puts(err, "run --endpoints takes one script and no --trace");
		return PROGRAM_USAGE;
	}
	command_set_mode(IN_CONNECT);
	run.target = &target;
	s.heap = heap_new();
	int status = run_files(&run, common->words, 1);
	if (status == PROGRAM_FINE && s.bridge.shell) {
		remote_require_login(&s.remote, turn_unless_stopped, &s);
		buf_put_bytes(err, buf_bytes(&s.remote.fatal));
	}
	if (s.bridge.lost_request || s.bridge.failed_write || s.remote.fatal.n)
		status = PROGRAM_FAILED;
	if (s.bridge.shell) {
		bridge_free(&s.bridge);
		signals_end();
	}
	if (s.remote.options)
		remote_close(&s.remote);
	heap_free(s.heap);
	buf_free(&s.effects);
	vec_free(&s.deleted_keys);
	command_line_free(&s.line);
	if (stop_signal()) /* so that a calling shell stops too */
		raise(stop_signal());
	return status;
}
