/* Creates, invalidates and frees an exercise.  parse.c fills it. */
#include "session/attempt/exercise.h"

#include "base/blanks.h"
#include "base/split.h"
#include "base/text.h"
#include "session/attempt/pattern.h"

const char *const exercise_kind_names[] = {"predict", "make", "repair", "safe"};

/* Whether the line is `#! KEYWORD ...`. */
static bool has_keyword(struct bytes line, const char *keyword)
{
	if (!bytes_starts(line, BYTES("#!")))
		return false;
	line = bytes_from(line, 2);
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
	scoped(buf) text = {0}, safe = {0};
	va_list ap;

	if (e->error)
		return false;
	buf_printf(&text, "%s:%zu: ", e->path, line);
	va_start(ap, fmt);
	buf_vprintf(&text, fmt, ap);
	va_end(ap);
	text_safe(&safe, buf_bytes(&text), false);
	e->error = heap_dup_bytes(e->arena, safe.p, safe.n);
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
