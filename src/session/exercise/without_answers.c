#include "session/exercise/without_answers.h"

#include "base/split.h"
#include "session/attempt/pattern.h"
#include "session/exercise/parse.h"
#include "session/script/scope.h"
#include "shell/paste/paste.h"

/* Returns a valid line of one or more commands up to the first `#` at which all are complete. */
static struct bytes without_comment(struct bytes line)
{
	scoped(pasted) syntax = {.is_program = true, .allows_deviations = true};
	scoped(pasted_commands) all = {0}, before = {0};
	scoped(buf) ignored = {0};
	struct bytes start = {line.p, 0};

	pasted_read(&syntax, line, &all, &ignored);
	for (size_t last = all.v.n - 1; start.n < line.n; start.n++)
		if (line.p[start.n] == '#' && pasted_read(&syntax, start, &before, &ignored) &&
		    before.v.n == all.v.n &&
		    bytes_eq(pasted_command(&before, last), pasted_command(&all, last)))
			break;
	return start;
}

/* line begins with `#!`. */
static void put_directive(struct buf *out, struct bytes line)
{
	struct bytes rest = {line.p + 2, line.n - 2}, keyword = pattern_next_word(&rest), output;

	while (bytes_is(keyword, "and") || bytes_is(keyword, "or") || bytes_is(keyword, "not"))
		keyword = pattern_next_word(&rest);
	struct bytes commands = rest;

	if (bytes_is(keyword, "rival") || bytes_is(keyword, "setup") ||
	    (bytes_is(keyword, "probe") && parse_split_at_arrow(&commands, true, &output))) {
		buf_add(out, line.p, line.n - rest.n);
		buf_put_bytes(out, without_comment(commands));
		buf_add(out, rest.p + commands.n, rest.n - commands.n);
	} else if (!bytes_is(keyword, "hint")) {
		buf_put_bytes(out, line);
	}
}

void exercise_put_without_answers(struct buf *out, const struct exercise *e)
{
	struct bytes rest = e->source, line;
	scoped(buf) ignored = {0};
	scoped(scope) scope = {0};
	size_t next = 0, parsed = e->set_up.first; /* the later commands are copies */

	scope_parse(&scope, e->path, e->source, &ignored);
	for (size_t number = 1, item = 0; bytes_split(&rest, '\n', &line); number++) {
		/* A line that begins no item is output, or part of a command. */
		bool is_item = item < scope.items.n && scope.items.v[item].line == number;
		bool is_directive = is_item && bytes_starts(line, BYTES("#!")), has_command = false;

		item += is_item;
		if (is_directive)
			put_directive(out, line);
		else if (number == 1 || (is_item && bytes_starts(line, BYTES("#?"))))
			buf_put_bytes(out, line);
		/* As they were parsed, the commands have no comment, prompt or output. */
		for (; next < parsed && e->commands.v[next].line == number; next++)
			if (!is_directive) {
				buf_puts(out, has_command ? "\n" : "");
				buf_put_bytes(out, e->commands.v[next].text);
				has_command = true;
			}
		buf_putc(out, '\n');
	}
}
