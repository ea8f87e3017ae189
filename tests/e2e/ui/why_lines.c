#include "why_lines.h"

#include "base/split.h"

static bool strip_label(struct bytes *line, const char *label)
{
	struct bytes start = bytes_of(label);

	if (!bytes_starts(*line, start))
		return false;
	*line = (struct bytes){line->p + start.n, line->n - start.n};
	return true;
}

/* Removes the line's label. */
static enum why_line_kind classify(struct bytes *line, enum why_line_kind previous)
{
	if (strip_label(line, "At that time: "))
		return WHY_CAUSE;
	if (strip_label(line, "At ") || strip_label(line, "Earlier, at "))
		return WHY_HEADING;
	if (strip_label(line, "Also: ") || strip_label(line, "Next: ") ||
	    strip_label(line, "See: "))
		return WHY_PRESENT;
	if (strip_label(line, "Now: ") || previous == WHY_CAUSE)
		return WHY_OUTCOME;
	return previous == WHY_HEADING ? WHY_CAUSE : WHY_PRESENT;
}

bool why_read_line(struct why_reader *r)
{
	if (!r->rest.n || !bytes_split(&r->rest, '\n', &r->line))
		return false;
	r->kind = classify(&r->line, r->kind);
	if (r->kind == WHY_HEADING)
		r->heading = r->line;
	return true;
}
