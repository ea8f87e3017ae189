/* How free play starts: with the etcd version that the user chose.
 *
 * The choice is a recorded `set etcd` line and no part of the base configuration, so demos and
 * scripts that name no version still run on the default one.
 */
#include "base/decimal.h"
#include "commands/simulator/rows.h"
#include "etcd/api/version.h"
#include "session/interactive/session_state.h"
#include "session/script/naming.h"
#include "session/script/rows.h"
#include "session/player/lessons.h"

unsigned session_start_version(const struct session *s)
{
	const char *saved = session_setting(s, "etcd");

	return saved ? etcd_version_named(saved) : ETCD_DEFAULT;
}

void session_set_up(struct session *s)
{
	scoped(buf) line = {0}, ignored = {0};

	if (s->chosen_version && s->chosen_version != player_world(s->player)->cfg.etcd_version) {
		buf_printf(&line, "set etcd %s", etcd_release(s->chosen_version)->name);
		player_set_up(s->player, buf_bytes(&line), &ignored);
	}
	if (s->informer)
		player_set_up(s->player, BYTES("informer /registry/pods/"), &ignored);
	session_remember_place(s);
}

bool session_choose_version(struct session *s, unsigned version, struct buf *err)
{
	const char *name = etcd_release(version)->name;

	if (s->host || s->loads || player_has_typed(s->player) || player_world(s->player)->now_ms)
		return false;
	s->chosen_version = version;
	journal_setting(s->journal, JOURNAL_START_VERSION, name, err);
	player_reset(s->player);
	session_set_up(s);
	if (session_set_setting(s, "etcd", name, err))
		buf_printf(
		    s->screen ? &s->notice : session_warning(s),
		    "etcd %s, also in later sessions; scripts and demos keep their versions.",
		    name);
	session_sync(s, err);
	return true;
}

bool session_takes_version(struct session *s, const struct command_line *l, struct buf *err)
{
	return session_is_typed_at_terminal(s) && version_set_by(l) &&
	       session_choose_version(s, version_set_by(l), err);
}

bool session_repeats_version(const struct session *s, const struct command_line *l)
{
	return version_set_by(l) == player_world(s->player)->cfg.etcd_version && !s->loads &&
	       !player_is_after_typed(s->player);
}

static bool is_back_without_unit(const struct command_line *l)
{
	return l->row == &cmd_back &&
	       (!l->nargs || (l->nargs == 1 && decimal_is_integer(l->args[0])));
}

bool session_make_explicit(const struct session *s, const struct command_line *l, struct buf *text)
{
	struct bytes arguments = l->command;

	if (!session_is_typed_at_terminal(s))
		return false;
	if (s->chosen_version && l->row == &cmd_new && command_lacks_version(l))
		buf_printf(text, "new --etcd=%s", etcd_release(s->chosen_version)->name);
	else if (is_back_without_unit(l) && player_is_after_addition(s->player))
		buf_puts(text, "back command");
	else
		return false;
	while (arguments.n && *arguments.p != ' ' && *arguments.p != '\t')
		arguments = bytes_from(arguments, 1);
	buf_put_bytes(text, arguments);
	return true;
}

void session_reset_stepping(struct session *s, bool on)
{
	if (on == s->resets_stepping)
		return;
	s->resets_stepping = on;
	player_reset_stepping(s->player, on);
	journal_setting(s->journal, JOURNAL_RESET_STEPPING, on ? "branch" : "off", &s->warning);
}

static bool is_typed(const struct session *s)
{
	return (s->screen || s->remembers_version) && !s->sourcing;
}

/* Piped and sourced lines inherit `stepping on`: they may go on with `step`. */
bool session_choose_stepping(struct session *s, const struct command_line *l)
{
	bool matters = l->row == &cmd_stepping || player_world(s->player)->cfg.stepping ||
		       player_at(s->player).event;

	if (s->restoring || !l->row || l->row->layer != LAYER_SHELL || !matters)
		return false;
	session_reset_stepping(s, is_typed(s));
	return !s->sourcing && player_has_leftover_stepping(s->player, l);
}

void session_keep_unplayed(struct session *s, bool on)
{
	player_keep_unplayed(s->player, on);
	journal_setting(s->journal, JOURNAL_KEEP_UNPLAYED, on ? "on" : "off", &s->warning);
}

/* A sourced file leaves keeps_unplayed unchanged until it runs `back`, `goto`, `continue` or `branch`.
 * It then gets the branches that a pipe would get, because its later lines may name them. */
void session_choose_unplayed(struct session *s, const struct command_line *l)
{
	bool moves = l->row && l->row->layer == LAYER_PLAYER;

	if (s->restoring || is_typed(s) == player_keeps_unplayed(s->player))
		return;
	if (s->sourcing ? moves : player_has_undone_additions(s->player))
		session_keep_unplayed(s, is_typed(s));
}
