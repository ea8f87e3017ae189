#include "session/interactive/write/passwords.h"

#include "session/script/password_words.h"
#include "session/player/live.h"
#include "session/interactive/session_state.h"

bool branch_has_password(const struct player *p, size_t first)
{
	for (size_t i = first; i < player_end(p).input; i++)
		if (command_has_password(player_input_text(p, i)))
			return true;
	return false;
}

void session_warn_of_password(struct session *s, const char *what, const char *verb)
{
	if (!s->host) /* `serve` replaces passwords with placeholders */
		buf_printf(session_warning(s), "note: %s %s a password in plain text", what, verb);
}
