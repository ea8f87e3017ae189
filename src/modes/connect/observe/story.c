#include "modes/connect/observe/story.h"

#include "base/text.h"

const char *story_add(struct story *s, const char *format, ...)
{
	const char **lines = s->now.story;
	scoped(buf) text = {0}, line = {0};
	va_list arguments;

	va_start(arguments, format);
	buf_vprintf(&text, format, arguments);
	va_end(arguments);
	buf_printf(&line, "%s  ", s->now.clock);
	size_t start = line.n;
	text_safe(&line, buf_bytes(&text), false);
	memmove(lines + 1, lines, (OBSERVED_STORY - 1) * sizeof *lines);
	lines[0] = heap_dup_bytes(s->heap, line.p, line.n);
	if (s->log)
		buf_printf(s->log, "%s\n", line.p);
	return lines[0] + start;
}

void story_log_change(struct story *s, const struct row *row)
{
	if (!s->log)
		return;
	buf_printf(s->log, "%s  ", s->now.clock);
	observation_put_change(s->log, row);
	buf_putc(s->log, '\n');
}
