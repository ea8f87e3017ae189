/* Passwords in the commands of a person or a script get the same stand-ins as those of clients, so
 * that `user add root:secret` at the prompt lets a real etcdctl log in.  The line is written anew
 * from its words.  A stand-in stays as it is: recordings have them.
 */
#include "cmd/parse.h"
#include "rpc/words.h"
#include "script/scope.h"
#include "serve/passwords.h"

enum { NO_PASSWORD = -1 };

static ptrdiff_t behind(struct bytes word, char c)
{
	const char *at = word.n ? memchr(word.p, c, word.n) : NULL;

	return at ? at + 1 - word.p : NO_PASSWORD;
}

static bool has_flag(const struct command_line *l, struct bytes flag)
{
	for (size_t i = 0; i < l->nargs; i++)
		if (bytes_starts(l->args[i], flag))
			return true;
	return false;
}

/* Of `grpc`, only the requests about users have passwords; elsewhere such a word is a value. */
static bool may_have_passwords(const struct command_line *l)
{
	if (strcmp(l->row->name, "grpc") != 0)
		return true;
	for (size_t i = 0; i + 1 < l->nargs; i++)
		if (bytes_is(l->args[i], "--"))
			return bytes_is(l->args[i + 1], "user") ||
			       bytes_is(l->args[i + 1], "authenticate");
	return false;
}

/* Where the password begins in argument i. */
static ptrdiff_t password_at(const struct command_line *l, size_t i)
{
	struct bytes word = l->args[i], before = i ? l->args[i - 1] : BYTES("");

	if (bytes_is(before, "--password") || bytes_is(before, "--new-user-password"))
		return 0;
	if (bytes_starts(word, BYTES("--password=")) ||
	    bytes_starts(word, BYTES("--new-user-password=")))
		return behind(word, '=');
	if (bytes_is(before, "--user") || bytes_starts(word, BYTES("--user=")))
		return has_flag(l, BYTES("--password")) ? NO_PASSWORD : behind(word, ':');
	bool new_name = strcmp(l->row->name, "user add") == 0 && !bytes_starts(word, BYTES("-")) &&
			!(i && flag_width(l->row, l->args + i - 1, 2) == 2) &&
			!has_flag(l, BYTES("--new-user-password")) &&
			!has_flag(l, BYTES("--no-password"));
	return new_name ? behind(word, ':') : NO_PASSWORD;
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
		rpc_put_word(out, (struct bytes){word.p, open});
	put_stand_in(p, (struct bytes){word.p + open, word.n - open}, out);
}

static void put_filters(const struct words *line, struct buf *out)
{
	static const char *const names[] = {
	    [PIPE_HEAD] = "head -",	  [PIPE_TAIL] = "tail -", [PIPE_GREP] = "grep ",
	    [PIPE_GREP_NOT] = "grep -v ", [PIPE_COUNT] = "wc -l", [PIPE_CAT] = "cat"};

	for (const struct pipe *f = line->pipes; f < line->pipes + line->npipes; f++) {
		buf_printf(out, " | %s", names[f->kind]);
		if (f->kind == PIPE_HEAD || f->kind == PIPE_TAIL)
			buf_put_u64(out, f->count);
		if (f->kind == PIPE_GREP || f->kind == PIPE_GREP_NOT)
			rpc_put_word(out, f->text);
	}
	if (line->background)
		buf_puts(out, " &");
}

static void put_words(struct passwords *p, const struct command_line *l, struct buf *out)
{
	if (l->client.n) {
		buf_puts(out, "as ");
		rpc_put_word(out, l->client);
		buf_putc(out, ' ');
	}
	buf_puts(out, l->row->name);
	for (size_t i = 0; i < l->nargs; i++)
		put_argument(p, l->args[i], password_at(l, i), out);
}

bool passwords_hide(struct passwords *p, const struct command_line *l, struct buf *out)
{
	if (!l->row || !may_have_passwords(l))
		return false;
	bool below = l->row->block && l->row->block(l->row, l->args, l->nargs) >= BLOCK_PASSWORD;
	bool any = below;
	for (size_t i = 0; i < l->nargs && !any; i++)
		any = password_at(l, i) != NO_PASSWORD;
	if (!any)
		return false;
	put_words(p, l, out);
	put_filters(&l->cut, out);
	if (!below)
		buf_put_bytes(out, l->cut.rest);
	for (struct bytes rest = l->block, line; below && scope_next_line(&rest, &line);) {
		buf_putc(out, '\n');
		put_stand_in(p, line, out);
	}
	return true;
}
