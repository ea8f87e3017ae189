/* The type of a script's line, which its first characters determine (scope.h). */
#ifndef SESSION_SCRIPT_LINE_KIND_H
#define SESSION_SCRIPT_LINE_KIND_H

#include "base/bytes.h"

enum line_kind {
	LINE_BLANK,
	LINE_NARRATION,
	LINE_QUESTION,
	LINE_ANSWER,
	LINE_OUTPUT,
	LINE_TRACE,
	LINE_COMMAND,
	LINE_CR,   /* not a record, and its last byte is a carriage return: another command */
	LINE_WRONG /* `|x`, `~x`: neither a command nor a record */
};

enum line_kind scope_line_kind(struct bytes line);
/* Returns true if the line would be a question, an answer or a recorded line without its
 * indentation. */
bool scope_has_indented_mark(struct bytes line);
/* Returns true if the line is a command that begins with a prompt or with etcdctl. */
bool scope_is_shell_command(struct bytes line);
/* Returns true if some line of a text has a prompt other than `> `. */
bool scope_has_shell_prompt(struct bytes text);

/* Zeroed at the start of a script. */
struct quotations {
	bool has_shell_lines, has_looked_ahead;
};
/* Returns true if a command's first line is a quotation, which has no further lines: `> txn` in a
 * text with a shell's commands.  following: the rest of the script, as far as it is known. */
bool scope_is_quotation(struct quotations *q, struct bytes line, struct bytes following);
struct extent;
/* Updates `q` for a command that is not a quotation, given its complete extent and its first
 * line. */
void scope_note_command(struct quotations *q, const struct extent *e, struct bytes line);
/* Returns true if a line after an unfinished command is no part of it: it is recorded output or
 * trace, which a password never is, or it shows that the command was prose. */
bool scope_ends_command(const struct extent *e, struct bytes line);

#endif
