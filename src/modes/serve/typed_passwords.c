/* Passwords in the commands of a person or a script get the same stand-ins as those of clients, so
 * that `user add root:secret` at the prompt lets a real etcdctl log in.  The line is written anew
 * from its words.  A stand-in stays as it is: recordings have them.
 */
#include "shell/interpreter/syntax/parse.h"
#include "commands/etcdctl/rows.h"
#include "commands/simulator/rows.h"
#include "session/script/password_words.h"
#include "session/script/scope.h"
#include "modes/serve/passwords.h"
#include "shell/interpreter/spelling.h"

/* The argument of `user add` that is NAME:PASSWORD, unless a flag decides the password. */
static bool is_new_user(const struct command_line *l, struct bytes word)
{
	scoped(parsed) p = {0};
	scoped(buf) ignored = {0};
	bool is = l->row == &cmd_user_add && parse_flags(&p, l->row, l->args, l->nargs, &ignored) &&
		  p.args.n && p.args.v[0].p == word.p;

	for (size_t i = 0; is && i < l->row->nflags; i++)
		if (strstr(l->row->flags[i].name, "password"))
			is = l->row->flags[i].type == FLAG_BOOL ? !flag_bool(&p, i)
								: flag_text(&p, i).n == 0;
	return is;
}

/* Arguments from here on are data, whatever they look like.  Behind `--` only another command has
 * flags, and of the requests of `grpc` only those about users have passwords. */
static size_t end_of_flags(const struct command_line *l)
{
	size_t i = 0;

	while (i < l->nargs && !bytes_is(l->args[i], "--"))
		i++;
	bool about_user =
	    l->row == &cmd_grpc && i + 1 < l->nargs &&
	    (bytes_is(l->args[i + 1], "user") || bytes_is(l->args[i + 1], "authenticate"));
	return about_user || runs_another_command(l) ? l->nargs : i;
}

/* Where the password begins in argument i. */
static ptrdiff_t password_at(const struct command_line *l, size_t i, size_t flags_end)
{
	struct bytes word = l->args[i];

	if (is_new_user(l, word))
		return password_after_name(word);
	return i < flags_end ? password_in_flag(l, i) : NO_PASSWORD;
}

static void put_stand_in(struct passwords *p, struct bytes password, struct buf *out)
{
	buf_put_bytes(out, password_is_stand_in(password)
			       ? password
			       : passwords_stand_in(p, password, PASSWORD_SET));
}

static void put_argument(struct passwords *p, struct bytes word, ptrdiff_t at, struct buf *out)
{
	size_t open = at == NO_PASSWORD ? word.n : (size_t)at;

	buf_putc(out, ' ');
	if (open || word.n == 0)
		spelling_put_word(out, (struct bytes){word.p, open});
	put_stand_in(p, bytes_from(word, open), out);
}

/* Filters and & stay as they were typed. */
static void put_filters(const struct command_line *l, struct buf *out)
{
	if (l->cut.npipes)
		buf_printf(out, " %.*s", (int)l->cut.filters.n, l->cut.filters.p);
	else if (l->cut.background)
		buf_puts(out, " &");
}

static void put_words(struct passwords *p, const struct command_line *l, struct buf *out)
{
	spelling_put_as(out, l->client);
	buf_puts(out, l->row->name);
	for (size_t i = 0, end = end_of_flags(l); i < l->nargs; i++)
		put_argument(p, l->args[i], password_at(l, i, end), out);
}

bool passwords_can_hide(const struct command_line *l, struct buf *err)
{
	if (!inner_command_may_have_password(l))
		return true;
	buf_printf(
	    err, "a password in a command run by %s would be recorded: type that command by itself",
	    l->row->name);
	return false;
}

bool passwords_hide(struct passwords *p, const struct command_line *l, struct buf *out)
{
	if (!l->row)
		return false;
	bool below = l->row->block && l->row->block(l->row, l->args, l->nargs) >= BLOCK_PASSWORD;
	bool any = below;
	for (size_t i = 0, end = end_of_flags(l); i < l->nargs && !any; i++)
		any = password_at(l, i, end) != NO_PASSWORD;
	if (!any)
		return false;
	put_words(p, l, out);
	put_filters(l, out);
	if (!below)
		buf_put_bytes(out, l->cut.rest);
	for (struct bytes rest = l->block, line; below && scope_next_line(&rest, &line);) {
		buf_putc(out, '\n');
		put_stand_in(p, line, out);
	}
	return true;
}
