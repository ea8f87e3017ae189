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
/* Returns an indented comment or recorded line from its mark on, and any other line as it is.  Not for
 * the further lines of a command, where such a line is text. */
struct bytes scope_unindent(struct bytes line);
/* Returns the indentation that a command's recorded lines may have: its own.  It is 0 for prose and for a line of a
 * transcript, below which an indented `|` may begin a table. */
size_t scope_margin(struct bytes command);
/* scope_unindent for the next line after a command, whose scope_margin is *margin.  A recorded line
 * with another indentation stays as it is, and so does one after a blank line, which clears *margin. */
struct bytes scope_unindent_next(size_t *margin, struct bytes line);
/* Zeroed at the start of a script. */
struct quotations {
	bool has_shell_lines, has_looked_ahead;
};
/* Whether a command's first line is a quotation, which has no further lines: `> txn` in a text with a
 * shell's commands.  Call it for every command.  following: the rest of the script, as far as it is known. */
bool scope_is_quotation(struct quotations *q, struct bytes line, struct bytes following);
/* Whether a line after an unfinished command is no part of it: it is recorded output or trace, which a
 * password never is, or it shows that the command was prose. */
struct extent;
bool scope_ends_command(const struct extent *e, struct bytes line);

#endif
