#include "session/interactive/undo.h"

#include "session/script/rows.h"

/* In a journal or a sourced script, and with a host, `undo` is only another name of `back`. */
static bool is_undo(const struct session *s, const struct command_line *l)
{
	return l->row == &cmd_back && bytes_is(l->args[-1], "undo") && !s->restoring &&
	       !s->sourcing && !s->host;
}

/* In a pipe, comments describe the commands around them. */
bool undo_other_line(struct session *s, const struct command_line *l, struct buf *message)
{
	if (!is_undo(s, l) || l->nargs || !session_is_typed_at_terminal(s))
		return false;
	if (!s->undo_obstacle)
		return session_remove_annotation(s, message);
	buf_printf(message,
		   "Nothing was undone: %s. Type `undo` again to take back what came before it.",
		   s->undo_obstacle);
	return true;
}

enum session_result undo_finish(struct session *s, const struct command_line *l,
				struct undo_start start, struct buf *err)
{
	if (!is_undo(s, l))
		return SESSION_OK;
	bool is_typed = session_is_typed_at_terminal(s), is_inside = player_at(s->player).event > 0;
	bool drops_steps = !is_inside && player_has_script_from(s->player, start.inputs_begun) &&
			   !(is_typed && player_has_undone_additions(s->player));

	if (drops_steps && is_typed) {
		player_seek(s->player, start.at);
		session_write_place(s);
		buf_puts(err, "cannot undo here without dropping the script's later steps: type "
			      "`back` to step back");
		return SESSION_ERROR;
	}
	if (drops_steps)
		return SESSION_OK;
	if (s->after_command)
		s->after_command(s->after_command_arg, !is_inside);
	session_choose_unplayed(s, l);
	if (is_typed && player_undo_detour(s->player))
		session_write_place(s);
	else
		session_drop_later_commands(s);
	s->recording.next_backup = BACKUP_UNDONE;
	session_sync(s, err);
	s->recording.next_backup = BACKUP_SCRIPT;
	return SESSION_OK;
}
