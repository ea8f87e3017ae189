#include "session/exercise/without_answers.h"

#include "base/split.h"
#include "session/attempt/pattern.h"
#include "session/script/scope.h"
#include "shell/interpreter/syntax/words.h"

/* Returns a line of commands up to its comment. */
static struct bytes without_comment(struct bytes line)
{
	size_t n = 0, length;

	for (; n < line.n; n += length) {
		length = words_raw_length((struct bytes){line.p + n, line.n - n});
		if (length == 1 && line.p[n] == '#')
			break;
	}
	return (struct bytes){line.p, n};
}

/* line begins with `#!`. */
static void put_directive(struct buf *out, struct bytes line)
{
	struct bytes rest = {line.p + 2, line.n - 2}, keyword = pattern_next_word(&rest);

	if (bytes_is(keyword, "rival") || bytes_is(keyword, "setup"))
		buf_put_bytes(out, without_comment(line));
	else if (!bytes_is(keyword, "hint"))
		buf_put_bytes(out, line);
}

void exercise_put_without_answers(struct buf *out, const struct exercise *e)
{
	struct bytes rest = e->source, line;
	struct buf ignored = {0};
	struct scope scope;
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
	scope_free(&scope);
	buf_free(&ignored);
}
