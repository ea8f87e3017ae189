#include "session/script/echo.h"

#include "commands/etcdctl/rows.h"
#include "shell/paste/paste.h"

void echo_free(struct echo *e)
{
	buf_free(&e->key);
}

static bool has_flag(const struct command_line *l, const char *flag)
{
	for (size_t i = 0; i < l->nargs; i++)
		if (bytes_is(l->args[i], flag))
			return true;
	return false;
}

static bool takes_value(const struct command_line *l, struct bytes flag)
{
	static const char *const common[] = {"-w",     "--write-out", "--endpoints", "--user",
					     "--cert", "--cacert",    "--key"};

	for (size_t i = 0; i < sizeof common / sizeof *common; i++)
		if (bytes_is(flag, common[i]))
			return true;
	for (size_t i = 0; flag.n > 2 && i < l->row->nflags; i++)
		if (bytes_is(bytes_from(flag, 2), l->row->flags[i].name))
			return l->row->flags[i].type != FLAG_BOOL;
	return false;
}

void echo_expect(struct echo *e, const struct command_line *l, bool has_prompt)
{
	e->has_key = e->is_foreign = e->expects_key = false;
	e->expects_value = l->row == &cmd_get && has_flag(l, "--print-value-only");
	e->hides_commands = has_prompt && !e->expects_value;
	if (!l->row || e->expects_value)
		return;
	bool reads = l->row == &cmd_get || l->row == &cmd_watch;
	if (!reads && !has_flag(l, "--prev-kv"))
		return;
	buf_clear(&e->key);
	e->is_range = has_flag(l, "--prefix");
	e->has_values = !has_flag(l, "--keys-only");
	for (size_t i = 0; i < l->nargs && !e->has_key; i++) {
		if (bytes_starts(l->args[i], BYTES("-"))) {
			i += takes_value(l, l->args[i]);
		} else {
			buf_put_bytes(&e->key, l->args[i]);
			e->has_key = true;
		}
	}
}

void echo_follow_event(struct echo *e, struct bytes line, bool may_begin_event)
{
	if (e->expects_key) {
		buf_clear(&e->key);
		buf_put_bytes(&e->key, line);
		e->has_key = e->has_values = e->hides_commands = true;
		e->is_range = false;
	}
	e->expects_key = may_begin_event && !e->expects_key &&
			 (bytes_is(line, "PUT") || bytes_is(line, "DELETE"));
}

bool echo_is_key(const struct echo *e, struct bytes line, bool is_answer)
{
	if (!e->has_key || !bytes_starts(line, buf_bytes(&e->key)))
		return false;
	return line.n == e->key.n ||
	       (e->is_range && !memchr(line.p, ' ', line.n) &&
		(e->key.n || is_answer || e->is_foreign || pasted_is_prose(line)));
}
