/* Where a session stands: what all its files ask, and how the journal follows the player. */
#include <stdio.h>

#include "session/interactive/session_state.h"
#include "session/player/failures.h"

void session_remember_place(struct session *s)
{
	snprintf(s->seen_branch, sizeof s->seen_branch, "%s", player_branch_name(s->player));
	s->seen = player_at(s->player);
}

void session_write_place(struct session *s)
{
	struct player_position at = player_at(s->player);
	const char *branch = player_branch_name(s->player);

	if (s->opening)
		return;
	if (strcmp(branch, s->seen_branch) == 0 && at.input == s->seen.input &&
	    at.event == s->seen.event)
		return;
	journal_position(s->journal, branch, at, &s->warning);
	session_remember_place(s);
}

void session_drop_later_commands(struct session *s)
{
	journal_undo(s->journal, &s->warning);
	player_drop_later_commands(s->player);
	session_remember_place(s);
}

void session_note(struct session *s, struct bytes command)
{
	session_write_place(s);
	journal_begin(s->journal, command, &s->warning);
	journal_end(s->journal, false, &s->warning);
}

void session_note_step(struct session *s, struct bytes command)
{
	session_write_place(s);
	journal_begin(s->journal, command, &s->warning);
	journal_untyped(s->journal, &s->warning);
	journal_end(s->journal, false, &s->warning);
	s->seen.input++;
}

struct buf *session_warning(struct session *s)
{
	if (s->warning.n)
		buf_puts(&s->warning, "; ");
	return &s->warning;
}

void session_report_failures(struct session *s)
{
	struct player_failures failures = player_take_failures(s->player);

	if (!s->screen && !s->restoring) {
		if (failures.messages.n)
			buf_put_bytes(session_warning(s), buf_bytes(&failures.messages));
		s->reader.status.rejections += failures.rejections;
		s->has_violation |= failures.has_violation;
		if (failures.exit)
			s->script_exit = failures.exit;
	}
	buf_free(&failures.messages);
}

const struct report *session_report(const struct session *s)
{
	return &s->report;
}

bool session_add_to_report(struct session *s, enum report_kind kind, const char *message)
{
	if (s->is_reporting)
		report_add(&s->report, kind, BYTES(""), bytes_of(message));
	return s->is_reporting;
}

/* With real clients or a real cluster, a command's arguments may be passwords or hidden values. */
static struct bytes quotable_part(const struct session *s, const struct command_line *l)
{
	if (l && !s->host)
		return l->text;
	return l && l->row ? bytes_of(l->row->name) : BYTES("");
}

void session_move_to_report(struct session *s, enum report_kind kind, const struct command_line *l,
			    struct buf *message)
{
	if (!s->is_reporting)
		return;
	if (s->host && kind == REPORT_ERROR) /* it may say that a real write was not sent */
		kind = REPORT_LISTED_ERROR;
	report_add(&s->report, kind, quotable_part(s, l), buf_bytes(message));
	buf_clear(message);
}

struct buf *session_interruption(struct session *s, struct buf *err)
{
	s->told_of_interrupt = true;
	buf_puts(err, err->n ? "; interrupted: " : "interrupted: ");
	return err;
}

bool session_told_of_interrupt(const struct session *s)
{
	return s->told_of_interrupt;
}

struct player *session_player(struct session *s)
{
	return s->player;
}

bool session_lacks_journal(const struct session *s)
{
	return s->keeps_work && !journal_works(s->journal);
}

const char *session_notice(const struct session *s)
{
	return buf_str(&s->notice);
}

const char *session_setting(const struct session *s, const char *name)
{
	return settings_get(&s->settings, name);
}

bool session_set_setting(struct session *s, const char *name, const char *value, struct buf *err)
{
	settings_set(&s->settings, name, value);
	return settings_save(name, value, err);
}
