#include "session/script/line_kind.h"

#include "base/blanks.h"
#include "base/split.h"
#include "session/script/extent.h"
#include "shell/interpreter/syntax/command_line.h"
#include "shell/paste/paste.h"

static enum line_kind kind_by_mark(struct bytes line)
{
	char next = line.n > 1 ? line.p[1] : 0;

	switch (line.p[0]) {
	case '#':
		return next == '?' ? LINE_QUESTION : next == '=' ? LINE_ANSWER : LINE_NARRATION;
	case '|':
		return line.n == 1 || next == ' ' || next == '"' ? LINE_OUTPUT : LINE_WRONG;
	case '~':
		return next == ' ' ? LINE_TRACE : LINE_WRONG;
	default:
		return LINE_COMMAND;
	}
}

enum line_kind scope_line_kind(struct bytes line)
{
	size_t i = 0;

	while (i < line.n && (line.p[i] == ' ' || line.p[i] == '\t'))
		i++;
	if (i == line.n)
		return LINE_BLANK;
	enum line_kind kind = kind_by_mark(line);
	if (line.p[line.n - 1] == '\r' && kind != LINE_OUTPUT && kind != LINE_TRACE)
		return LINE_CR;
	return kind;
}

bool scope_has_indented_mark(struct bytes line)
{
	struct bytes rest = without_leading_blanks(line);

	if (rest.n == line.n || !rest.n || pasted_prompt(line))
		return false;
	enum line_kind kind = kind_by_mark(rest);

	return kind == LINE_QUESTION || kind == LINE_ANSWER || kind == LINE_OUTPUT ||
	       kind == LINE_TRACE;
}

bool scope_is_shell_command(struct bytes line)
{
	return scope_line_kind(line) == LINE_COMMAND &&
	       (pasted_prompt(line) || pasted_is_shells(line));
}

bool scope_has_shell_prompt(struct bytes text)
{
	for (struct bytes line; bytes_split(&text, '\n', &line);)
		if (scope_line_kind(line) == LINE_COMMAND && pasted_prompt(line) &&
		    !pasted_has_bare_prompt(line))
			return true;
	return false;
}

bool scope_is_quotation(struct quotations *q, struct bytes line, struct bytes following)
{
	if (!pasted_has_bare_prompt(line))
		return false;
	if (!q->has_shell_lines && !q->has_looked_ahead)
		q->has_shell_lines = scope_has_shell_prompt(following);
	q->has_looked_ahead = true;
	return q->has_shell_lines && !shell_continues(line);
}

void scope_note_command(struct quotations *q, const struct extent *e, struct bytes line)
{
	if (!e->is_plain && !q->has_shell_lines && !pasted_has_bare_prompt(line))
		q->has_shell_lines = scope_is_shell_command(line);
}

bool scope_ends_command(const struct extent *e, struct bytes line)
{
	enum line_kind kind = scope_line_kind(line);

	if (kind == LINE_COMMAND)
		return extent_proves_prose(e, line);
	return e->block < BLOCK_PASSWORD &&
	       (kind == LINE_TRACE || (kind == LINE_OUTPUT && line.n > 1));
}
