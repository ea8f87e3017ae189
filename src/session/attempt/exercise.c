/* Creates, invalidates and frees an exercise.  parse.c fills it. */
#include "session/attempt/exercise.h"

#include "base/blanks.h"
#include "base/split.h"
#include "base/text.h"
#include "session/attempt/pattern.h"
#include "shell/interpreter/syntax/words.h"

const char *const exercise_kind_names[] = {"predict", "make", "repair", "safe"};

/* Whether the line is `#! KEYWORD ...`. */
static bool has_keyword(struct bytes line, const char *keyword)
{
	if (!bytes_starts(line, BYTES("#!")))
		return false;
	line = (struct bytes){line.p + 2, line.n - 2};
	return bytes_is(pattern_next_word(&line), keyword);
}

size_t exercise_heading_line(struct bytes text)
{
	struct bytes first = {0}, line;

	for (size_t number = 1; bytes_split(&text, '\n', &line); number++)
		if (has_keyword(without_outer_whitespace(line), "exercise"))
			return number;
		else if (number == 1)
			first = line;
	/* With CR line ends, the whole file is its first line. */
	return bytes_find(first, BYTES("\r#! exercise ")) != NULL;
}

bool exercise_is_text(struct bytes text)
{
	return exercise_heading_line(text) > 0;
}

bool exercise_fail(struct exercise *e, size_t line, const char *fmt, ...)
{
	struct buf text = {0}, safe = {0};
	va_list ap;

	if (e->error)
		return false;
	buf_printf(&text, "%s:%zu: ", e->path, line);
	va_start(ap, fmt);
	buf_vprintf(&text, fmt, ap);
	va_end(ap);
	text_safe(&safe, buf_bytes(&text), false);
	e->error = heap_dup_bytes(e->arena, safe.p, safe.n);
	buf_free(&text);
	buf_free(&safe);
	return false;
}

void exercise_free(struct exercise *e)
{
	vec_free(&e->commands);
	vec_free(&e->tasks);
	vec_free(&e->set_ups);
	vec_free(&e->rivals);
	vec_free(&e->allowed);
	vec_free(&e->conditions);
	vec_free(&e->goals);
	vec_free(&e->nevers);
	vec_free(&e->tips);
	vec_free(&e->hints);
	heap_free(e->arena);
	free(e);
}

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

void exercise_put_without_answers(struct buf *out, const struct exercise *e)
{
	struct bytes rest = e->source, line;
	size_t next = 0, parsed = e->set_up.first; /* the later commands are copies */

	for (size_t number = 1; bytes_split(&rest, '\n', &line); number++) {
		bool is_directive = bytes_starts(line, BYTES("#!")), has_command = false;

		if (has_keyword(line, "rival") || has_keyword(line, "setup"))
			buf_put_bytes(out, without_comment(line));
		else if (number == 1 || bytes_starts(line, BYTES("#?")) ||
			 (is_directive && !has_keyword(line, "hint")))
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
