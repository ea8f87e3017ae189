/* A command line, cut once, where it is entered: every floor below gets this struct and looks at
 * its row, never at the name of a command. */
#ifndef CMD_SYNTAX_COMMAND_LINE_H
#define CMD_SYNTAX_COMMAND_LINE_H

#include "shell/interpreter/table.h"
#include "shell/interpreter/syntax/words.h"

struct command_line {
	struct bytes text;	       /* as entered, with the lines of its block; not owned */
	struct bytes command;	       /* the same without `as NAME` */
	const struct command_row *row; /* NULL: the line is empty, or wrong */
	const struct bytes *args;      /* the words behind the command's name */
	size_t nargs;
	struct bytes client; /* of `as NAME`; n == 0: the usual one */
	struct bytes block;  /* the lines below it, without their `end`; p NULL: none */
	struct words cut;    /* what args point into; filters, &.  The last field. */
};

/* Reads a text, which must outlive its use; what was in l before is forgotten, its memory used
 * again.  False: err says what is wrong and what would be right. */
bool command_line_read(struct command_line *l, struct bytes text, struct buf *err);
/* Finds its row and arguments only, whatever lines follow, and leaves @repeat as it is.  False: it
 * names no command. */
bool command_line_peek(struct command_line *l, struct bytes text);
/* The same where only the row of a line that does not run now is wanted; NULL: it has none. */
const struct command_row *command_row_of(struct bytes text);
/* Returns false, with a message in err, if the line's command cannot take its filters, as in
 * `watch k | wc -l`.  l->row must be set.  command_line_read calls it; command_line_peek does not. */
bool command_line_check_filters(const struct command_line *l, struct buf *err);
/* Returns true for a watch or a keep-alive that is piped into head.  l->row must be set. */
bool command_line_is_ended_by_head(const struct command_line *l);
/* Appends a warning if etcdctl would accept the line but ignore a part of it. */
void command_line_warn(const struct command_line *l, struct buf *out);
/* Returns true if an argument begins with `prefix`. */
bool command_line_has_argument(const struct command_line *l, const char *prefix);
void command_line_free(struct command_line *l);
/* Whether the word has a form such as S2, s2,s3 or leader.  That member need not exist. */
bool word_names_member(struct bytes word);

/* Does a command line open a block: one that ends with `end` (txn without if/then, watch -i), or
 * the line or two of a password (user add, user passwd)? */
enum shell_block shell_opens_block(struct bytes line);
/* Does it need another line?  rest: what stands behind the command line so far. */
bool shell_block_goes_on(enum shell_block kind, struct bytes rest);
/* Does it go on in the next line (a lone backslash at its end)?  Then the two are one text, newline
 * between. */
bool shell_continues(struct bytes line);

#endif
