#include "session/script/password_words.h"

#include "commands/etcdctl/rows.h"
#include "commands/simulator/rows.h"

static ptrdiff_t offset_after(struct bytes word, char c)
{
	const char *at = word.n ? memchr(word.p, c, word.n) : NULL;

	return at ? at + 1 - word.p : NO_PASSWORD;
}

ptrdiff_t password_after_name(struct bytes word)
{
	return offset_after(word, ':');
}

ptrdiff_t password_in_flag(const struct command_line *l, size_t i)
{
	struct bytes word = l->args[i], before = i ? l->args[i - 1] : BYTES("");

	if (bytes_is(before, "--password") || bytes_is(before, "--new-user-password"))
		return 0;
	if (bytes_starts(word, BYTES("--password=")) ||
	    bytes_starts(word, BYTES("--new-user-password=")))
		return offset_after(word, '=');
	return bytes_is(before, "--user") || bytes_starts(word, BYTES("--user="))
		   ? password_after_name(word)
		   : NO_PASSWORD;
}

bool runs_another_command(const struct command_line *l)
{
	return l->row == &cmd_lock || l->row == &cmd_watch || l->row == &cmd_etcdutl;
}

static bool may_be_inner_password(const struct command_line *l, size_t i)
{
	static const char *const marks[] = {"--user", "password", " add ", "ETCDCTL_USER",
					    "ETCDCTL_PASSWORD"};
	struct bytes word = l->args[i];

	if (password_in_flag(l, i) != NO_PASSWORD)
		return false;
	for (size_t k = 0; k < sizeof marks / sizeof *marks; k++)
		if (bytes_find(word, bytes_of(marks[k])) &&
		    (offset_after(word, ' ') > 0 || word.p[0] == 'E'))
			return true;
	return i && word.n && bytes_starts(BYTES("add"), word) && l->args[i - 1].n &&
	       bytes_starts(BYTES("user"), l->args[i - 1]);
}

bool inner_command_may_have_password(const struct command_line *l)
{
	for (size_t i = 0; i < l->nargs && runs_another_command(l); i++)
		if (may_be_inner_password(l, i))
			return true;
	return false;
}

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
	scoped(command_line) l = {0};
	bool known = command_line_peek(&l, command);
	bool found = l.row == &cmd_user_passwd ||
		     ((l.row == &cmd_user_add || inner_command_may_have_password(&l)) &&
		      !omits_password(&l));

	for (size_t i = 0; known && !found && i < l.nargs; i++)
		found = password_in_flag(&l, i) != NO_PASSWORD ||
			bytes_starts(l.args[i], BYTES("--docker-password"));
	return found;
}
