/* What a person's keys and commands mean while real clients are there.
 *
 * Single events at the present are lines too (`stepping on`, `step`), so the present is always the
 * end of the recording, and a fault between two events is recorded as any other.
 */
#include <inttypes.h>

#include "commands/simulator/rows.h"
#include "tui/app/rows.h"
#include "tui/screen/stops.h"
#include "session/script/rows.h"
#include "commands/faults/faults.h"
#include "commands/whatif/command.h"
#include "modes/serve/control/cut.h"
#include "session/interactive/rows.h"
#include "session/player/live.h"
#include "session/player/outputs.h"
#include "shell/interpreter/pipes.h"

/* Clients renew a lease after a third of its time, by their own clock: at 4 times, all run out. */
enum { SLOWEST = -6, FASTEST = 1 };

/* ---- time ---- */

static void to_present(struct serving *sv)
{
	player_seek(sv->feed.player, player_end(sv->feed.player));
}

static void go_on(struct serving *sv)
{
	to_present(sv);
	buf_clear(&sv->asked);
	sv->pace.paused = false;
	if (serving_world(sv)->cfg.stepping)
		feed_printf(&sv->feed, "stepping off");
}

/* A request that waits enters as soon as the instant is at rest. */
static void prepare_step(struct serving *sv)
{
	if (!serving_world(sv)->cfg.stepping)
		feed_printf(&sv->feed, "stepping on");
	while (!sim_pending(serving_world(sv)) && admit_one(sv))
		;
}

/* The power of two that is nearest to "0.1" or "1/8". */
static bool set_speed(struct serving *sv, struct bytes word, struct buf *err)
{
	char *text = heap_dup(sv->scratch, word.p, word.n), *end;
	double speed = strtod(text, &end);

	if (*end == '/')
		speed /= strtod(end + 1, &end);
	for (int power = SLOWEST; !*end && power <= FASTEST; power++) {
		double ratio = speed * (1 << -SLOWEST) / (1 << (power - SLOWEST));
		if (ratio > 0.6 && ratio < 1.4) {
			sv->pace.speed = power;
			return true;
		}
	}
	buf_puts(err, "invalid speed: expected 1/64 to 2, as in play 0.25; above that, real "
		      "clients' leases would expire");
	return false;
}

/* True: the same was asked just before.  Else the caller warns. */
static bool is_repeated(struct serving *sv, struct bytes text)
{
	bool again = bytes_eq(buf_bytes(&sv->asked), text);

	buf_clear(&sv->asked);
	if (!again)
		buf_put_bytes(&sv->asked, text);
	return again;
}

/* ---- keys ---- */

bool person_holds_quit(void *serving)
{
	struct serving *sv = serving;

	if (sv->feed.recording.path || sv->saved.size || !sv->requests ||
	    is_repeated(sv, BYTES("quit")))
		return false;
	buf_puts(
	    &sv->told,
	    "The clients' writes are not saved. q again discards them; :save FILE saves them.\n");
	return true;
}

/* In the past the screen steps by itself; at its end the clients go on waiting. */
static bool step(struct serving *sv, bool whole_command)
{
	scoped(buf) command = {0};

	sv->pace.paused = true;
	if (!player_is_at_end(sv->feed.player))
		return false;
	prepare_step(sv);
	if (whole_command)
		buf_puts(&command, "step command");
	else
		stop_write_step(&command, sv->feed.player);
	feed_printf(&sv->feed, "%s", buf_str(&command));
	return true;
}

/* Is the line this command with exactly this argument (NULL: with none)? */
static bool line_is(const struct command_line *l, const struct command_row *row, const char *word)
{
	return l->row == row && (word ? l->nargs == 1 && bytes_is(l->args[0], word) : !l->nargs);
}

/* Returns true, with a message in err, if the command would set the speed of a manual clock. */
static bool reject_speed(const struct serving *sv, const struct command_line *l, struct buf *err)
{
	bool names_speed = l->row == &cmd_play && l->nargs && !line_is(l, &cmd_play, "toggle");

	if (!sv->options.has_manual_clock ||
	    !(names_speed || l->row == &cmd_faster || l->row == &cmd_slower))
		return false;
	buf_puts(err, "the clock is manual, so it has no speed: `wait 1` advances it by a second");
	return true;
}

/* False: the command of a key means the same as without clients. */
static bool press(struct serving *sv, const struct command_line *l)
{
	bool toggles = line_is(l, &cmd_next, NULL) || line_is(l, &cmd_next, "step") ||
		       line_is(l, &cmd_play, "toggle");

	if (line_is(l, &cmd_next, "event"))
		return step(sv, false);
	if (line_is(l, &cmd_next, "command"))
		return step(sv, true);
	if (toggles && !serving_runs(sv)) {
		go_on(sv);
	} else if (toggles || line_is(l, &cmd_goto, "end")) {
		to_present(sv);
		sv->pace.paused = true;
	} else if (line_is(l, &cmd_faster, NULL)) {
		sv->pace.speed += sv->pace.speed < FASTEST;
	} else if (line_is(l, &cmd_slower, NULL)) {
		sv->pace.speed -= sv->pace.speed > SLOWEST;
	} else {
		return false;
	}
	return true;
}

/* ---- commands that change the cluster ---- */

/* A client learns that a person has ended its watcher. */
static void notice_unwatched(struct serving *sv)
{
	for (size_t i = 0; i < sv->watchers.n; i++) {
		uint32_t number = (uint32_t)sv->watchers.v[i].id;
		if (world_watch(serving_world(sv), number)->gone)
			vec_push(&sv->feed.news.notes, (struct watch_note){.watcher = number,
									   .kind = NOTE_CANCELED,
									   .reason = ERR_CANCELED});
	}
}

static void put_note(const struct serving *sv, const char *text, struct buf *out)
{
	size_t begin = out->n;

	buf_printf(out, "note: %s\n", text);
	output_mark(player_line_parts(sv->feed.player),
		    (struct output_part){.begin = begin, .end = out->n, .kind = OUTPUT_NOTE});
}

static enum session_result run_at_present(struct serving *sv, const struct command_line *l,
					  struct buf *out, struct buf *err)
{
	uint32_t worlds = player_worlds(sv->feed.player);
	scoped(command_line) rewritten = {0};
	scoped(buf) text = {0};
	enum session_result result = SESSION_ERROR;

	if (l->row->stopped_as == STOPPED_STEPS)
		prepare_step(sv);
	bool same = !script_rewrite(sv, l, &text);
	sv->feed.present = true;
	if (same || command_line_read(&rewritten, buf_bytes(&text), err))
		result = session_run_here(sv->session, same ? l : &rewritten, out, err);
	sv->feed.present = false;
	feed_catch_up(&sv->feed);
	if (worlds != player_worlds(sv->feed.player))
		anew_begin(sv);
	if (result == SESSION_OK && l->row == &cmd_grpc_proxy_start)
		put_note(sv, "a proxy opens no port; only typed commands can use it", out);
	notice_unwatched(sv);
	if (l->row == &cmd_heal && !l->nargs)
		cut_heal(sv);
	return result;
}

static void warn(const struct serving *sv, bool past, struct buf *err)
{
	buf_puts(err, past ? "This changes the past. " : "This replaces the cluster. ");
	if (sv->told_revision)
		buf_printf(err,
			   "Clients cannot go back: they lose their connections and what they "
			   "wrote%s; the store is compacted above revision %" PRId64
			   ", so that they list again. ",
			   past ? " since" : "", sv->told_revision);
	else
		buf_puts(err, "Later history is discarded, and connections close. ");
	buf_printf(err, "Repeat the command to confirm%s.",
		   past ? "; `continue` returns to the present" : "");
}

static bool selects_kine(const struct command_line *l)
{
	if (l->row != &cmd_new && !l->row->sets)
		return false;
	for (size_t i = 0; i < l->nargs; i++)
		if (bytes_is(l->args[i], "--store=kine") || bytes_is(l->args[i], "kine"))
			return true;
	return false;
}

static enum session_result change(struct serving *sv, const struct command_line *l, struct buf *out,
				  struct buf *err)
{
	bool past = !player_is_at_end(sv->feed.player);
	const char *pinned = script_overridden_setting(sv, l);

	if (!passwords_can_hide(l, err))
		return SESSION_ERROR;
	if (pinned) {
		buf_printf(err, "--%s=", pinned);
		config_get(&serving_world(sv)->cfg, pinned, err);
		buf_printf(err, " fixes the %s: start serve without it to choose another",
			   strcmp(pinned, "etcd") == 0 ? "version" : pinned);
		return SESSION_ERROR;
	}
	if (selects_kine(l)) {
		buf_puts(err, "clients cannot connect to the model of kine: use it without serve");
		return SESSION_ERROR;
	}
	if (past && !save_can_cut(sv, err))
		return SESSION_ERROR;
	if ((past || (l->row == &cmd_new && sv->told_revision)) && !is_repeated(sv, l->text)) {
		warn(sv, past, err);
		return SESSION_ERROR;
	}
	buf_clear(&sv->asked);
	if (past) {
		if (!save_before_cut(sv, err))
			return SESSION_ERROR;
		feed_cut(&sv->feed);
		if (!serving_world(sv)
			 ->numbering) /* the set-up of a script; answers are found by rN */
			feed_question(&sv->feed, BYTES("What do the clients do?"));
		anew_begin(sv);
	}
	return run_at_present(sv, l, out, err);
}

/* ---- all commands ---- */

static bool exports(const struct command_line *l, const char *ending)
{
	for (size_t i = 0; l->row == &cmd_export && i < l->nargs; i++) {
		const char *dot = bytes_last(l->args[i], '.');
		if (dot && bytes_is(bytes_between(dot, l->args[i].p + l->args[i].n), ending))
			return true;
	}
	return false;
}

static void follow(struct activity *a, const struct command_line *l, struct buf *err)
{
	if (l->nargs > 1) {
		buf_puts(err, "usage: follow CLIENT | PREFIX | off");
		return;
	}
	buf_clear(&a->filter);
	if (!bytes_is(l->args[0], "off"))
		buf_put_bytes(&a->filter, l->args[0]);
}

/* `why`.  Returns false if the simulator's own explanation applies. */
static bool explain_clients(const struct serving *sv, struct buf *out)
{
	const struct player *p = sv->feed.player;
	bool is_manual = sv->options.has_manual_clock;
	bool has_own_error = player_shell(p)->exit_status;
	bool tells_waiting = is_manual && sv->calls.n && !has_own_error;

	if (sv->violated || !player_is_at_end(p))
		return false;
	bool is_timeout = sv->activity.failure.n && activity_explain(&sv->activity, out);
	/* Without a quorum, the simulator's explanation has the cause. */
	bool has_quorum = serving_runs(sv) && sim_leader_has_quorum(serving_world(sv));
	bool tells_unready =
	    (is_timeout || (has_quorum && !has_own_error)) && status_put_unready(sv, out);

	if (is_manual && (tells_waiting || is_timeout || tells_unready))
		status_put_manual_clock(sv, out);
	return sv->activity.failure.n || tells_waiting || tells_unready;
}

/* Returns whether it has run the command; err says if that failed. */
static bool run_about_clients(struct serving *sv, const struct command_line *l, struct buf *out,
			      struct buf *err)
{
	if (l->row == &cmd_show)
		return status_show(sv, l, out, err);
	if (l->row == &cmd_cut)
		return cut_command(sv, l, err);
	if (l->row == &cmd_follow && l->nargs)
		follow(&sv->activity, l, err);
	else if (l->row == &cmd_why && !l->nargs)
		return explain_clients(sv, out);
	else
		return false;
	return true;
}

static bool run_filtered(struct serving *sv, const struct command_line *l, struct buf *out,
			 struct buf *err)
{
	size_t from = out->n;

	if (!run_about_clients(sv, l, out, err))
		return false;
	if (!err->n)
		pipes_filter_all(out, NULL, from, &l->cut);
	return true;
}

/* True: it is one that means something else here; err says if it has failed. */
static bool run_own(struct serving *sv, const struct command_line *l, struct buf *out,
		    struct buf *err)
{
	if (l->row == &cmd_continue || l->row == &cmd_play) {
		if (l->nargs == 0 || set_speed(sv, l->args[0], err))
			go_on(sv);
	} else if (l->row == &cmd_pause) {
		sv->pace.paused = true;
	} else if (l->row == &cmd_save || l->row == &cmd_record || exports(l, ".scope")) {
		save_command(sv, l, err);
	} else if (l->row == &cmd_whatif && whatif_opens_run(l)) {
		buf_puts(err, "a run cannot be opened while serving clients: type `save FILE`, run "
			      "`etcdscope demo FILE`, and repeat whatif at its end");
	} else if (sv->feed.forgot && (l->row == &cmd_share || exports(l, ".html"))) {
		buf_puts(err,
			 "this session is too long for this command: `save FILE` writes all of it");
	} else if (l->row->stopped_as == STOPPED_STEPS && !l->nargs &&
		   !player_is_at_end(sv->feed.player)) {
		sv->pace.paused = true;
		player_step_event(sv->feed.player);
	} else {
		return run_filtered(sv, l, out, err);
	}
	return true;
}

enum session_result person_types(void *serving, const struct command_line *l, struct buf *out,
				 struct buf *err)
{
	struct serving *sv = serving;
	enum session_result result;

	player_set_line_status(sv->feed.player, 0);
	if (l->row->layer == LAYER_PLAYER)
		buf_clear(&sv->asked);
	if (reject_speed(sv, l, err) || press(sv, l) || run_own(sv, l, out, err))
		result = err->n ? SESSION_ERROR : SESSION_OK;
	else if (l->row == &cmd_new || (l->row->layer == LAYER_SHELL && !player_only_looks(l)))
		result = change(sv, l, out, err);
	else
		result = session_run_here(sv->session, l, out, err);
	int status = player_line_status(sv->feed.player);

	if (status)
		buf_clear(&sv->activity.failure);
	if (player_line_is_usage_error(sv->feed.player))
		return result;
	loop_settle(sv); /* it may run the requests of clients */
	player_set_line_status(sv->feed.player, status);
	return result;
}
