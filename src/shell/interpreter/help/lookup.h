/* Lookup, help and completion in any table of commands.  The functions of table.h do the same in
 * the registered table. */
#ifndef SHELL_INTERPRETER_HELP_LOOKUP_H
#define SHELL_INTERPRETER_HELP_LOOKUP_H

#include "shell/interpreter/table.h"

struct world;

struct command_table {
	const struct command_row *const *rows; /* not owned */
	size_t n;
};

struct command_table command_table_registered(void);
/* As command_find. */
const struct command_row *command_find_in(struct command_table table, const struct bytes *words,
					  size_t n, size_t *used, struct buf *err);
/* What to type for a word that people know from other programs; NULL if it is no such word. */
const char *command_advice(struct command_table table, struct bytes word);
/* Appends the error for an unknown first word, with a suggestion. */
void command_suggest(struct command_table table, struct bytes word, struct bytes argument,
		     struct buf *err);
/* As command_help. */
void command_help_in(struct command_table table, struct bytes name, struct buf *out,
		     unsigned version);
/* As command_complete, without the names of background commands. */
void command_complete_in(struct command_table table, const struct world *w, struct bytes line,
			 size_t cursor, size_t *start, struct buf *out);

#endif
