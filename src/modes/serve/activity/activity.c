#include "modes/serve/activity/activity.h"

#include <stdio.h>

#include "base/text.h"

enum { TEXT_MAX = 512 }; /* bytes kept of a line or a key */

static void free_line(struct activity_line *line)
{
	buf_free(&line->key);
	buf_free(&line->end);
	buf_free(&line->text);
}

void activity_free(struct activity *a)
{
	for (size_t i = 0; i < ACTIVITY_KEPT; i++)
		free_line(&a->ring[i]);
	buf_free(&a->filter);
	buf_free(&a->failure);
}

static bool is_selected(const struct activity *a, const struct activity_line *line)
{
	struct bytes word = buf_bytes(&a->filter);
	struct key_range keys = {buf_bytes(&line->key), buf_bytes(&line->end)};

	return (!line->client[0] && !keys.key.n) || follows_keys(word, line->client, keys);
}

static struct bytes shortened(struct bytes text)
{
	return (struct bytes){text.p, text.n < TEXT_MAX ? text.n : TEXT_MAX};
}

/* Takes over the line's buffers. */
static void keep(struct activity *a, struct activity_line line)
{
	struct activity_line *place = &a->ring[(a->total - 1) % ACTIVITY_KEPT];

	if (bytes_eq(buf_bytes(&place->text), buf_bytes(&line.text)))
		line.count += place->count;
	else
		place = &a->ring[a->total++ % ACTIVITY_KEPT];
	free_line(place);
	*place = line;
}

void activity_add(struct activity *a, enum activity_kind kind, struct activity_subject about,
		  const char *format, ...)
{
	struct activity_line line = {.kind = kind, .ms = a->now_ms, .count = 1};
	scoped(buf) raw = {0};
	va_list ap;

	if (kind == ACTIVITY_ROUTINE && !activity_is_verbose(a))
		return;
	va_start(ap, format);
	buf_vprintf(&raw, format, ap);
	va_end(ap);
	snprintf(line.client, sizeof line.client, "%s", about.client ? about.client : "");
	buf_put_bytes(&line.key, shortened(about.keys.key));
	buf_put_bytes(&line.end, shortened(about.keys.end));
	text_safe(&line.text, shortened(buf_bytes(&raw)), false);
	if (raw.n > TEXT_MAX)
		buf_puts(&line.text, "...");

	bool selected = is_selected(a, &line);
	if (selected && a->printed) {
		text_safe(a->printed, buf_bytes(&raw), false);
		buf_putc(a->printed, '\n');
	}
	if (kind == ACTIVITY_FAILURE) {
		a->reason = NULL;
		buf_clear(&a->failure);
		buf_put_bytes(&a->failure, buf_bytes(&line.text));
	}
	if (kind != ACTIVITY_ROUTINE || (selected && a->filter.n))
		keep(a, line);
	else
		free_line(&line);
}

const struct activity_line *activity_newest(const struct activity *a, size_t n)
{
	for (uint64_t age = 1; age <= a->total && age <= ACTIVITY_KEPT; age++) {
		const struct activity_line *line = &a->ring[(a->total - age) % ACTIVITY_KEPT];
		if (is_selected(a, line) && n-- == 0)
			return line;
	}
	return NULL;
}

void activity_put_line(struct buf *out, const struct activity_line *line)
{
	put_seconds(out, line->ms);
	buf_printf(out, "  %s", line->text.p);
	if (line->count > 1)
		buf_printf(out, " (%u times)", line->count);
	buf_putc(out, '\n');
}
