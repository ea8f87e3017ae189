#include "session/interactive/write/passwords.h"

#include "commands/etcdctl/rows.h"
#include "session/script/password_words.h"
#include "session/player/live.h"
#include "session/interactive/session_state.h"

static bool omits_password(const struct command_line *l)
{
	bool has_flag = false;

	for (size_t i = 0; i < l->nargs; i++) {
		struct bytes word = l->args[i];
		if (!bytes_starts(word, BYTES("--")) && bytes_last(word, ':'))
			return false;
		has_flag = has_flag || bytes_is(word, "--no-password") ||
			   bytes_is(word, "--no-password=true");
	}
	return has_flag;
}

bool command_has_password(struct bytes command)
{
	struct command_line l = {0};
	bool known = command_line_peek(&l, command);
	bool found = l.row == &cmd_user_passwd ||
		     ((l.row == &cmd_user_add || inner_command_may_have_password(&l)) &&
		      !omits_password(&l));

	for (size_t i = 0; known && !found && i < l.nargs; i++)
		found = password_in_flag(&l, i) != NO_PASSWORD ||
			bytes_starts(l.args[i], BYTES("--docker-password"));
	command_line_free(&l);
	return found;
}

bool branch_has_password(const struct player *p, size_t first)
{
	for (size_t i = first; i < player_end(p).input; i++)
		if (command_has_password(player_input_text(p, i)))
			return true;
	return false;
}

bool any_branch_has_password(const struct player *p)
{
	struct buf script = {0};
	bool found = false;

	for (size_t i = 0; i < player_branches(p); i++)
		player_write_own(p, i, &script);
	for (struct bytes rest = buf_bytes(&script), line; !found && scope_next_line(&rest, &line);)
		found = command_has_password(line);
	buf_free(&script);
	return found;
}

void session_warn_of_password(struct session *s, const char *what, const char *verb)
{
	if (!s->host) /* `serve` replaces passwords with placeholders */
		buf_printf(session_warning(s), "note: %s %s a password in plain text", what, verb);
}
