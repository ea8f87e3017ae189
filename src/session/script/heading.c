#include "session/script/heading.h"

#include <limits.h>

#include "base/split.h"

/* Removes a prefix from the text.  Returns false if the text does not begin with it. */
static bool skip(struct bytes *text, struct bytes prefix)
{
	if (!bytes_starts(*text, prefix))
		return false;
	*text = bytes_from(*text, prefix.n);
	return true;
}

/* Removes the leading spaces, and as many digits as an int can hold.  Returns false if there is no digit. */
static bool take_number(struct bytes *text, int *number)
{
	while (skip(text, BYTES(" ")))
		continue;
	size_t length = text->n;

	*number = 0;
	while (text->n && *text->p >= '0' && *text->p <= '9' && *number < INT_MAX / 10) {
		*number = 10 * *number + (*text->p++ - '0');
		text->n--;
	}
	return text->n < length;
}

static void read_title(struct heading *h, struct bytes text)
{
	const struct bytes separator = BYTES(" - ");
	const char *end = bytes_find(text, separator);

	h->title = (struct bytes){text.p, end ? (size_t)(end - text.p) : text.n};
	if (end)
		h->summary = (struct bytes){end + separator.n, text.n - h->title.n - separator.n};
}

struct heading heading_parse(struct bytes narration)
{
	struct heading h = {.title = BYTES(""), .summary = BYTES("")};
	struct bytes line = BYTES(""), before_colon;

	bytes_split(&narration, '\n', &line);
	if (skip(&line, BYTES("Demo ")))
		h.kind = HEADING_DEMO;
	else if (skip(&line, BYTES("Incident ")))
		h.kind = HEADING_INCIDENT;
	else
		return h;
	h.is_numbered = take_number(&line, &h.number) && bytes_starts(line, BYTES(":"));
	if (bytes_split(&line, ':', &before_colon) && line.n)
		read_title(&h, line);
	return h;
}

bool heading_names_lesson(struct heading h)
{
	return h.is_numbered || h.title.n;
}
