#include "session/interactive/paste_progress.h"

#include "base/split.h"

void paste_forget(struct paste_progress *p)
{
	buf_free(&p->text);
	buf_free(&p->typed);
	vec_free(&p->marks);
	*p = (struct paste_progress){0};
}

/* Reports the skipped lines that come before the next typed one.  Returns the mark after them, if that
 * line has one. */
static const struct paste_mark *report_skipped(struct paste_progress *p, struct line_reader *reader)
{
	for (; p->next_mark < p->marks.n && p->marks.v[p->next_mark].at <= p->at; p->next_mark++) {
		const struct paste_mark *m = &p->marks.v[p->next_mark];

		if (!m->skipped.n)
			return m;
		transcript_note_skip(&reader->note, m->line, m->skipped);
	}
	return NULL;
}

bool paste_take_line(struct paste_progress *p, struct line_reader *reader, struct bytes line)
{
	struct bytes rest = {buf_str(&p->typed) + p->at, p->typed.n - p->at}, expected;

	if (p->is_abandoned || !bytes_split(&rest, '\n', &expected))
		return false;
	const struct paste_mark *command = report_skipped(p, reader);

	/* The first line continues what the prompt held, and the user can edit an unended last one. */
	p->is_abandoned = p->at && rest.n && !bytes_eq(line, expected);
	p->at = p->typed.n - rest.n;
	if (p->is_abandoned) {
		line_reader_at(reader, 0);
	} else if (command) {
		line_reader_at(reader, command->line);
		p->next_mark++;
	}
	return !p->is_abandoned && rest.n;
}

void paste_end_command(struct paste_progress *p, struct line_reader *reader, struct buf *err)
{
	if (!p->text.n || (!p->is_abandoned && p->at < p->typed.n))
		return;
	if (!p->is_abandoned)
		report_skipped(p, reader);
	transcript_note_put(err, &reader->note, "pasted text");
	paste_forget(p);
}
