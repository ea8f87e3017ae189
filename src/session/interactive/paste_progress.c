#include "session/interactive/paste_progress.h"

#include "base/blanks.h"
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

/* Returns the offset in `typed` of the next line that is not blank, or the end.  The screen does not
 * pass a blank line on, unless a command is reading lines. */
static size_t after_blank_lines(const struct paste_progress *p)
{
	struct bytes rest = {buf_str(&p->typed) + p->at, p->typed.n - p->at};

	for (struct bytes line; bytes_split(&rest, '\n', &line);)
		if (!pasted_is_blank(line))
			return (size_t)(line.p - p->typed.p);
	return p->typed.n;
}

bool paste_take_line(struct paste_progress *p, struct line_reader *reader, struct bytes line)
{
	bool is_first = !p->at;

	if (p->typed.n && !pasted_is_blank(line))
		p->at = after_blank_lines(p);
	struct bytes rest = {buf_str(&p->typed) + p->at, p->typed.n - p->at}, expected;

	if (p->is_abandoned || !bytes_split(&rest, '\n', &expected))
		return false;
	const struct paste_mark *command = report_skipped(p, reader);

	/* The first line continues what the prompt held, and the user can edit an unended last one. */
	p->is_abandoned = !is_first && rest.n &&
			  !bytes_eq(without_leading_blanks(line), without_leading_blanks(expected));
	p->at = p->typed.n - rest.n;
	if (p->is_abandoned) {
		line_reader_at(reader, 0);
	} else if (command) {
		line_reader_at(reader, command->line);
		p->next_mark++;
	}
	return !p->is_abandoned && rest.n;
}

static void end_with_note(struct paste_progress *p, const struct line_reader *reader,
			  struct buf *err)
{
	transcript_note_put(err, &reader->note, "pasted text");
	paste_forget(p);
}

bool paste_is_at_shell_exit(const struct paste_progress *p, const struct line_reader *reader)
{
	if (!p->text.n || p->is_abandoned || !reader->note.exit_line)
		return false;
	return reader->pasted.prompted || after_blank_lines(p) < p->typed.n;
}

void paste_exit(struct paste_progress *p, const struct line_reader *reader, struct buf *err)
{
	end_with_note(p, reader, err);
	p->has_exited = true;
}

void paste_end_command(struct paste_progress *p, struct line_reader *reader, struct buf *err)
{
	if (!p->text.n || (!p->is_abandoned && after_blank_lines(p) < p->typed.n))
		return;
	p->at = p->typed.n;
	if (!p->is_abandoned)
		report_skipped(p, reader);
	end_with_note(p, reader, err);
}
