#include "session/script/line_kind.h"

#include <ctype.h>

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

struct bytes scope_unindent(struct bytes line)
{
	struct bytes rest = without_leading_blanks(line);

	if (rest.n == line.n || !rest.n)
		return line;
	enum line_kind kind = kind_by_mark(rest);
	bool is_prompt = kind == LINE_TRACE && !(rest.n > 2 && isdigit((unsigned char)rest.p[2]));
	bool is_marked = kind != LINE_COMMAND && kind != LINE_WRONG && !is_prompt;

	/* An indented directive of an exercise is commented out. */
	return is_marked && !bytes_starts(rest, BYTES("#!")) ? rest : line;
}

size_t scope_margin(struct bytes command)
{
	size_t margin = count_leading_blanks(command);

	if (!margin || pasted_prompt(command) || pasted_is_shells(command))
		return 0;
	return command_row_of(command) || !pasted_is_prose(command) ? margin : 0;
}

struct bytes scope_unindent_next(size_t *margin, struct bytes line)
{
	struct bytes rest = scope_unindent(line);

	if (count_leading_blanks(line) == line.n)
		*margin = 0;
	return rest.n == line.n || rest.p[0] == '#' || line.n - rest.n == *margin ? rest : line;
}

static bool is_shell_line(struct bytes line)
{
	return scope_line_kind(line) == LINE_COMMAND && !pasted_is_plain(line) &&
	       !pasted_has_bare_prompt(line) && (pasted_prompt(line) || pasted_is_shells(line));
}

bool scope_is_quotation(struct quotations *q, struct bytes line, struct bytes following)
{
	struct bytes next;

	if (!pasted_has_bare_prompt(line)) {
		q->has_shell_lines = q->has_shell_lines || is_shell_line(line);
		return false;
	}
	while (!q->has_shell_lines && !q->has_looked_ahead && bytes_split(&following, '\n', &next))
		q->has_shell_lines = is_shell_line(next);
	q->has_looked_ahead = true;
	return q->has_shell_lines && !shell_continues(line);
}

bool scope_ends_command(const struct extent *e, struct bytes line)
{
	if (e->margin && count_leading_blanks(line) == e->margin)
		line = scope_unindent(line);
	enum line_kind kind = scope_line_kind(line);

	if (kind == LINE_COMMAND)
		return extent_proves_prose(e, line);
	return e->block < BLOCK_PASSWORD &&
	       (kind == LINE_TRACE || (kind == LINE_OUTPUT && line.n > 1));
}
