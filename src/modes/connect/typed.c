#include "modes/connect/typed.h"

#include <inttypes.h>
#include <poll.h>
#include <unistd.h>

#include "base/go/number.h"
#include "base/os/signals.h"
#include "commands/etcdctl/rows.h"
#include "commands/history/rows.h"
#include "commands/simulator/rows.h"
#include "modes/connect/commands/confirm.h"
#include "modes/connect/commands/target.h"
#include "modes/connect/past.h"
#include "modes/connect/verdict.h"
#include "session/interactive/rows.h"
#include "session/player/live.h"
#include "session/player/outputs.h"
#include "session/script/naming.h"
#include "session/script/rows.h"
#include "shell/interpreter/job.h"
#include "shell/interpreter/keep.h"
#include "shell/interpreter/scratch.h"
#include "shell/interpreter/settle.h"
#include "shell/interpreter/pipes.h"
#include "tui/app/rows.h"
#include "tui/app/ui.h"
#include "tui/panes/pane.h"

enum {
	CONFIRM_MS = 60000,
	CATCH_UP_MS = 5000,
	PREFIX_CATCH_UP_MS = 300,
	REPLAY_MS = 30000,
	WAITING_FRAME_MS = 500,
	ONE_ROW = 76
};

static const char keys_help[] =
    "SPACE        freeze the display, or return to the present\n"
    "Up Down      one second back or forward; [ ] ten seconds\n"
    "HOME END     the oldest second that is kept; the present\n"
    ":            type a command; `help` lists them\n"
    "TAB, 1 to 6  focus a pane; the arrows then scroll it, and ESC leaves it\n"
    "z            zoom; in the store, Right opens a prefix and ENTER shows a value\n"
    "/            find among the keys that are listed\n"
    "E T L        export the screen; next theme; next layout\n"
    "q            close or quit\n"
    "\n"
    "More: man etcdscope-connect\n";

/* ---- moving in time ---- */

/* NULL returns to the present. */
static void hold(struct live *lv, const struct observation *o)
{
	heap_freeze(lv->remote.heap);
	lv->past = o ? *o : (struct observation){0};
	lv->past.held = o != NULL;
}

static void step(struct live *lv, int64_t seconds)
{
	hold(lv, observer_step(&lv->observer, live_show(lv)->now_ms, seconds));
}

static bool moves_in_time(const struct command_row *row)
{
	return row->layer == LAYER_PLAYER || row == &cmd_next || row == &cmd_previous ||
	       row == &cmd_play || row == &cmd_pause;
}

/* Nothing may be sent in the past, and suspending a keep-alive would let its lease expire. */
static void stay_if_sending(struct live *lv, struct buf *err)
{
	const struct shell *shell = lv->bridge.shell;

	for (size_t i = 0; i < shell->bg.n && lv->past.held; i++) {
		const struct job *job = shell->bg.v[i];
		if (job->row->group != GROUP_ETCDCTL)
			continue;
		buf_printf(err, "cannot show the past while %s runs", job->row->name);
		if (job->number)
			buf_printf(err, ": `interrupt r%" PRIu64 "` ends it", job->number);
		hold(lv, NULL);
	}
}

static void move_in_time(struct live *lv, const struct command_line *l, struct buf *err)
{
	enum { LONG_STEP_S = 10 };
	const struct command_row *row = l->row;
	int64_t seconds = command_line_has_argument(l, "command") ? LONG_STEP_S : 1;
	bool toggles = (row == &cmd_next && (!l->nargs || command_line_has_argument(l, "step"))) ||
		       command_line_has_argument(l, "toggle");

	if (row == &cmd_back && l->nargs &&
	    (!go_parse_int(l->args[0], 10, &seconds, NULL) || seconds < 1))
		buf_puts(err, "on a real cluster, back takes a number of seconds");
	else if (row == &cmd_back || row == &cmd_previous)
		step(lv, -seconds);
	else if (row == &cmd_pause || (toggles && !lv->past.held))
		hold(lv, live_show(lv));
	else if (row == &cmd_next && !toggles)
		step(lv, seconds);
	else if (row == &cmd_goto && command_line_has_argument(l, "start"))
		step(lv, -INT32_MAX);
	else if (row == &cmd_goto && !command_line_has_argument(l, "end"))
		buf_puts(err, "on a real cluster, goto takes start or end; back takes seconds");
	else
		hold(lv, NULL);
	stay_if_sending(lv, err);
}

/* ---- looking at the observation ---- */

static bool may_wait_for_mirror(const struct live *lv)
{
	return !lv->past.held && lv->observer.mirror.phase != MIRROR_STOPPED &&
	       !live_is_interrupted(lv);
}

/* Returns whether the changes since --rev have arrived.  The screen does not wait for them. */
static bool wait_for_replay(struct live *lv)
{
	const struct observation *o = &lv->observer.story.now;
	int64_t end_ms = lv->remote.now_ms + (lv->console ? REPLAY_MS : 0);

	while (o->replay_end && may_wait_for_mirror(lv) && lv->remote.now_ms < end_ms)
		live_turn(lv);
	return !o->replay_end;
}

/* Lets the mirror reach the newest revision that a response has named.  Under a prefix, that
 * revision may never come. */
static void catch_up(struct live *lv)
{
	if (!wait_for_replay(lv))
		return;
	const struct observation *o = &lv->observer.story.now;
	int64_t start_ms = lv->remote.now_ms, revision = lv->bridge.newest_revision;

	while (may_wait_for_mirror(lv) && (o->store_problem || o->store.current_rev < revision) &&
	       lv->remote.now_ms - start_ms <
		   (*o->prefix && !o->store_problem ? PREFIX_CATCH_UP_MS : CATCH_UP_MS))
		live_turn(lv);
}

/* For `why`: an error that did not come from the cluster. */
static void remember_error(struct live *lv, struct bytes text)
{
	struct shell *shell = lv->bridge.shell;

	buf_clear(&shell->last_error);
	buf_put_bytes(&shell->last_error, text);
	shell->last_error_call = 0;
	shell->last_error_row = NULL;
	shell->last_error_cause = (struct error_cause){0};
}

/* The bridge's shell has the last error, the watchers and the background commands.  The command must
 * send nothing. */
static void inspect_bridge(struct live *lv, const struct command_line *l, struct buf *out)
{
	shell_run(lv->bridge.shell, l);
	bridge_take_output(&lv->bridge, out);
	player_set_line_status(session_player(lv->session), lv->bridge.shell->exit_status);
}

static void explain(struct live *lv, const struct command_line *l, struct buf *out)
{
	size_t printed = out->n;

	if (!l->nargs && !lv->bridge.shell->last_error.n && verdict_explain(live_show(lv), out))
		pipes_filter_all(out, NULL, printed, &l->cut);
	else
		inspect_bridge(lv, l, out);
}

static void list_jobs(struct live *lv, const struct command_line *l, struct buf *out)
{
	inspect_bridge(lv, l, out);
	player_mutable_shell(session_player(lv->session))->exit_status =
	    lv->bridge.shell->exit_status;
}

/* These commands run on the session's world, which has no connection. */
static void run_offline(struct live *lv, const struct command_line *l, struct buf *out)
{
	struct shell *shell = player_mutable_shell(session_player(lv->session));

	shell_run(shell, l);
	buf_put_bytes(out, buf_bytes(&shell->out));
	player_set_line_status(session_player(lv->session), shell->exit_status);
	if (shell->exit_status)
		remember_error(lv, buf_bytes(&shell->last_error));
}

/* Drawing finds out what is missing, and a listing may bring up more prefixes and values. */
static void fetch_for_picture(struct live *lv, const struct command_line *l)
{
	enum { ROUNDS_MAX = 8 };
	const struct key_browser *b = &lv->observer.browser;

	catch_up(lv);
	for (int i = 0; i < ROUNDS_MAX && !live_is_interrupted(lv); i++) {
		live_show(lv);
		shell_run(player_mutable_shell(session_player(lv->session)), l);
		bool lists = b->wanted_children;
		live_fetch_shown(lv);
		if (!lists)
			break;
	}
	live_show(lv);
}

static void put_loading_error(const struct live *lv, const struct observation *o, struct buf *err)
{
	if (o->store_problem)
		buf_puts(err, o->store_problem);
	else if (o->held)
		buf_puts(err, "the past was still arriving at the time shown: `continue` returns "
			      "to the present");
	else
		buf_printf(err,
			   "the past is still arriving (revision %" PRId64 " of %" PRId64
			   "): wait and try again, or connect with a later --rev.%s",
			   o->store.current_rev, o->replay_end,
			   mirror_replay_needs(&lv->observer.mirror));
}

/* A single pane is printed without its title, so it could not say that the past is still loading. */
static void show(struct live *lv, const struct command_line *l, struct buf *out, struct buf *err)
{
	struct bytes name = l->nargs ? l->args[0] : BYTES("");
	enum pane_number pane = pane_named(heap_dup(lv->remote.heap, name.p, name.n));

	if (!bytes_is(name, "screen") && (pane == PANE_STAGE || pane == PANE_COUNT)) {
		buf_puts(err, "on a real cluster, show takes screen or a pane: ");
		pane_put_names(err);
		return;
	}
	fetch_for_picture(lv, l);
	const struct observation *o = live_show(lv);
	bool lacks_past = o->replay_end || (lv->remote.options->revision && o->store_problem);
	if (lacks_past && (pane == PANE_STORE || pane == PANE_WATCH))
		put_loading_error(lv, o, err);
	else
		run_offline(lv, l, out);
}

/* Returns why the line would print an incomplete script, or what to change; else NULL. */
static const char *script_obstacle(const struct live *lv, const struct command_line *l,
				   const struct past *past)
{
	const struct mirror *mirror = &lv->observer.mirror;

	if (l->row != &cmd_diff || !command_line_has_argument(l, "--script"))
		return NULL;
	if (past->lacks_start && past->names_start)
		return PAST_LACKS_START;
	if (!mirror->hid_secret && !mirror->skipped_keys && !past->missing)
		return NULL;
	if (lv->remote.options->hide_values)
		return "connect without --hide-values";
	return past->missing ? "some earlier values could not be fetched"
			     : "connect with a narrower --prefix, or with --show-secrets";
}

static bool read_history(struct live *lv, const struct command_line *l, struct buf *out,
			 struct buf *err)
{
	catch_up(lv);
	if (live_show(lv)->store_problem || live_show(lv)->replay_end) {
		put_loading_error(lv, live_show(lv), err);
		return false;
	}
	struct past past = past_for_command(lv, l);
	const char *obstacle = script_obstacle(lv, l, &past);
	if (obstacle) {
		buf_printf(err, "diff --script needs every key and value: %s", obstacle);
	} else {
		struct shell *shell = player_mutable_shell(session_player(lv->session));
		world_member(shell->w, 1)->store = past.store;
		shell->scratch->warnings = err;
		run_offline(lv, l, out);
		shell->scratch->warnings = NULL;
		buf_put_bytes(err, buf_bytes(&past.note));
	}
	buf_free(&past.note);
	return !obstacle;
}

static enum session_result export(struct live *lv, const struct command_line *l, struct buf *out,
				  struct buf *err)
{
	scoped(command_line) screen = {0};

	if (lv->console && command_line_peek(&screen, BYTES("show screen")))
		fetch_for_picture(lv, &screen);
	return session_run_here(lv->session, l, out, err);
}

static bool exports_picture(const struct command_line *l)
{
	for (const struct bytes *word = l->args; word < l->args + l->nargs; word++) {
		const char *dot = bytes_last(*word, '.');
		struct bytes extension = {dot, dot ? (size_t)(word->p + word->n - dot) : 0};
		if (!bytes_is(*word, "--force") && !bytes_is(extension, ".txt") &&
		    !bytes_is(extension, ".ans") && !bytes_is(extension, ".svg"))
			return false;
	}
	return true;
}

/* ---- sending ---- */

/* Returns false if the command was confirmed, and would delete no more keys than were announced.
 * "Alone": repeating a line of several commands would send the earlier ones again. */
static bool ask_to_confirm(struct live *lv, const struct command_line *l, bool confirmed,
			   struct buf *err)
{
	scoped(buf) effect = {0};
	int64_t keys = confirm_describe(&effect, &lv->remote, l, live_wait, lv);
	bool asks = !confirmed || confirm_is_outdated(lv->announced_keys, keys);

	if (asks) {
		buf_printf(err, "%s%s Not sent: to confirm, enter this %s again, alone.",
			   confirmed ? "The keys may have changed. " : "", effect.p, l->row->name);
		buf_put_bytes(&lv->unconfirmed, l->text);
		lv->announced_keys = keys;
		lv->confirm_by_ms = lv->remote.now_ms + CONFIRM_MS;
		lv->question_unread = true;
	}
	return asks || live_is_interrupted(lv);
}

/* A member serves requests in any order.  A write that overtook the mirror's first count would not be
 * observed, and a compaction would discard what the mirror has yet to read.  False: the command
 * must not be sent, because of an interrupt or of the error in `err`. */
static bool wait_for_mirror(struct live *lv, const struct command_line *l, struct buf *err)
{
	const struct mirror *mirror = &lv->observer.mirror;

	while (mirror_awaits_first_revision(mirror) &&
	       lv->remote.now_ms - mirror->call.start_ms < CATCH_UP_MS && live_wait(lv))
		;
	if (l->row == &cmd_compact)
		catch_up(lv);
	if (l->row == &cmd_compact && lv->observer.story.now.replay_end) {
		buf_puts(err, "not sent: ");
		put_loading_error(lv, &lv->observer.story.now, err);
		return false;
	}
	return !live_is_interrupted(lv);
}

static bool may_send(struct live *lv, const struct command_line *l, bool confirmed, struct buf *err)
{
	struct dry_run d = {.heap = lv->remote.heap};

	if (lv->past.held && l->row != &cmd_wait) {
		buf_puts(err, "the screen shows the past, so nothing was sent: `continue` returns "
			      "to the present");
		return false;
	}
	if (lv->question_unread) {
		buf_puts(err, "not sent, because an earlier pasted command needs confirmation");
		return false;
	}
	bool allowed = target_check(l, lv->remote.options, &lv->remote, err) &&
		       dry_run_check(&d, l, lv->remote.options->allow, err);
	if (allowed && d.needed != ACCESS_READ && lv->unread_error.n) {
		buf_printf(err, "not sent, because it was pasted after an error: %s",
			   lv->unread_error.p);
		allowed = false;
	}
	if (allowed && d.needed != ACCESS_READ)
		allowed = wait_for_mirror(lv, l, err);
	bool asks = allowed && confirm_is_needed(&d) && ask_to_confirm(lv, l, confirmed, err);
	vec_free(&d.deletes);
	return allowed && !asks;
}

/* May the line hold a password or a Secret? */
static bool is_sensitive(const struct live *lv, const struct command_line *l)
{
	bool secret = mentions_secret(l->text);

	for (size_t i = 0; i < l->nargs; i++)
		secret |= mentions_secret(l->args[i]);
	if (lv->remote.options->hide_values && (l->row == &cmd_put || l->row == &cmd_txn))
		return true;
	return (secret && !lv->remote.options->show_secrets) ||
	       command_line_has_argument(l, "--user") ||
	       command_line_has_argument(l, "--password") || l->row == &cmd_user_add ||
	       l->row == &cmd_user_passwd;
}

/* Fills the CLIENT pane.  A usage error quotes its argument, and a mistyped flag may be --user.
 * False: the output is hidden. */
static bool show_in_pane(struct live *lv, const struct command_line *l, struct bytes output)
{
	struct observation *o = &lv->observer.story.now;
	bool mistyped = lv->bridge.shell->exit_status && !lv->bridge.shell->last_error_call;
	const char *end = memchr(l->text.p, '\n', l->text.n);
	size_t first_line = end ? (size_t)(end - l->text.p) : l->text.n;

	o->command = mistyped || is_sensitive(lv, l)
			 ? l->row->name
			 : heap_dup_bytes(lv->remote.heap, l->text.p, first_line);
	if (mistyped && is_sensitive(lv, l)) {
		live_set_output(lv, BYTES("(hidden: the error may quote a password or Secret)"));
		return false;
	}
	lv->bridge.saw_secret |= mentions_secret(output);
	return live_set_output(lv, output);
}

/* A command that waits, such as a keep-alive, prints as it goes. */
static void print_while_waiting(struct live *lv, struct buf *earlier)
{
	struct shell *shell = lv->bridge.shell;

	if (!lv->console || !shell->fg || shell->fg->wait != WAIT_TIME)
		return;
	shell_filter(shell, shell->fg, &shell->out, &shell->parts);
	buf_put_bytes(&lv->log, buf_bytes(earlier));
	buf_clear(earlier);
	bridge_take_output(&lv->bridge, &lv->log);
}

/* A command waits longest when the cluster is failing, so the verdict must stay current. */
static void draw_while_waiting(struct live *lv, const struct command_line *l)
{
	scoped(buf) notice = {0};

	if (lv->console || lv->remote.now_ms - lv->drawn_ms < WAITING_FRAME_MS)
		return;
	lv->drawn_ms = lv->remote.now_ms;
	live_show(lv);
	buf_printf(&notice, "`%s` is running. Ctrl-C ends it.", l->row->name);
	ui_draw_during_command(lv->screen, notice.p);
}

/* In a line of several commands or a paste, the next one replaces this one in the pane. */
static void report_failure(struct live *lv, const struct command_line *l, const char *output)
{
	scoped(buf) message = {0};

	buf_printf(&message, "`%s`: %s", l->row->name, *output ? output : "failed");
	session_add_to_report(lv->session, REPORT_LISTED_ERROR, message.p);
}

static void run_on_cluster(struct live *lv, const struct command_line *l, struct buf *out)
{
	struct shell *shell = lv->bridge.shell;
	scoped(buf) output = {0};
	struct output_parts parts = {0};

	bridge_begin(&lv->bridge, l);
	lv->drawn_ms = lv->remote.now_ms;
	while (shell_busy(shell)) {
		if (live_is_interrupted(lv))
			shell_interrupt(shell);
		print_while_waiting(lv, out);
		draw_while_waiting(lv, l);
		live_turn(lv);
	}
	bridge_take_parts(&lv->bridge, &output, &parts);
	bool fits_pane = show_in_pane(lv, l, buf_bytes(&output)) && output.n <= ONE_ROW &&
			 strcspn(buf_str(&output), "\n") + 1 >= output.n;
	if (lv->console || !fits_pane)
		output_append(out, player_line_parts(session_player(lv->session)),
			      output_of(&output, &parts));
	else if (shell->exit_status)
		report_failure(lv, l, buf_str(&output));
	player_mutable_shell(session_player(lv->session))->exit_status = shell->exit_status;
	player_set_line_status(session_player(lv->session), shell->exit_status);
	lv->failed_command = shell->exit_status ? l->row->name : NULL;
	vec_free(&parts);
}

/* ---- all commands ---- */

static enum session_result dispatch(struct live *lv, const struct command_line *l, bool confirmed,
				    struct buf *out, struct buf *err)
{
	if (version_set_by(l)) /* saved scripts begin with it */
		return SESSION_OK;
	if (l->cut.npipes && (moves_in_time(l->row) || (l->row == &cmd_keys && !lv->console)))
		buf_printf(err, "%s takes no filter here", l->row->name);
	else if (moves_in_time(l->row))
		move_in_time(lv, l, err);
	else if (l->row == &cmd_keys && !lv->console)
		buf_puts(out, keys_help);
	else if (l->row == &cmd_export && !exports_picture(l))
		buf_puts(err,
			 "on a real cluster, export writes only the screen: .txt, .ans or .svg");
	else if (l->row == &cmd_export)
		return export(lv, l, out, err);
	else if (l->row->layer != LAYER_SHELL)
		return session_run_here(lv->session, l, out, err);
	else if (line_has_keep(l))
		buf_puts(err,
			 "--keep is for recordings, which a real cluster does not have: omit it");
	else if (l->row == &cmd_why)
		explain(lv, l, out);
	else if (l->row == &cmd_jobs)
		list_jobs(lv, l, out);
	else if (l->row == &cmd_help)
		run_offline(lv, l, out);
	else if (l->row == &cmd_show)
		show(lv, l, out, err);
	else if (l->row->group == GROUP_LOOKING)
		return read_history(lv, l, out, err) ? SESSION_OK : SESSION_ERROR;
	else if (may_send(lv, l, confirmed, err))
		run_on_cluster(lv, l, out);
	return err->n ? SESSION_ERROR : SESSION_OK;
}

/* For a command that has succeeded, but probably not as it was meant. */
static void put_warning(const struct command_line *l, struct buf *err)
{
	if (l->row == &cmd_back && bytes_is(l->args[-1], "undo")) /* the name as it was typed */
		buf_puts(err, "warning: nothing was undone: `undo` only shows the past. See "
			      "\"Undoing a mistake\" in `man etcdscope-connect`");
	else if (l->row->layer == LAYER_SHELL) /* session_run_here warns of the others */
		command_line_warn(l, err);
}

enum session_result live_run_command(void *live, const struct command_line *l, struct buf *out,
				     struct buf *err)
{
	struct live *lv = live;
	bool confirmed = bytes_eq(buf_bytes(&lv->unconfirmed), l->text) &&
			 lv->remote.now_ms <= lv->confirm_by_ms;

	if (l->row->layer != LAYER_SCREEN)
		buf_clear(&lv->unconfirmed);
	live_show(lv);
	struct command_line line = *l;
	if (line.row == &cmd_history) /* no commands are recorded, so it lists all changes */
		line.row = &cmd_key_history;
	enum session_result result = dispatch(lv, &line, confirmed, out, err);
	if (result == SESSION_ERROR)
		remember_error(lv, buf_bytes(err));
	live_show(lv);
	if (!*signals_interrupt()) {
		if (result == SESSION_OK && !player_line_status(session_player(lv->session)))
			put_warning(l, err);
		return result;
	}
	if (lv->console && isatty(STDIN_FILENO))
		*signals_interrupt() = 0;
	buf_puts(err, err->n ? "" : "interrupted; a write that was sent may still take effect");
	return SESSION_ERROR;
}

void live_end_line(void *live, const char *error)
{
	struct live *lv = live;

	if (!lv->unread_error.n && error)
		buf_puts(&lv->unread_error, error);
	else if (!lv->unread_error.n && lv->failed_command)
		buf_printf(&lv->unread_error, "%s failed", lv->failed_command);
	lv->failed_command = NULL;
	lv->typed_ahead = poll(&(struct pollfd){.fd = STDIN_FILENO, .events = POLLIN}, 1, 0) > 0;
}
