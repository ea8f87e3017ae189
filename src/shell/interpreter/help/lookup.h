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
/* Returns true if the table has a command with exactly this name that the current mode accepts. */
bool command_table_offers(struct command_table table, const char *name);
/* Returns the command that the first words name or abbreviate, and sets *used to their number.  If
 * there is none, returns NULL with a message in `err`. */
const struct command_row *command_find_in(struct command_table table, const struct bytes *words,
					  size_t n, size_t *used, struct buf *err);
/* Returns true for a command of etcdctl that the simulator lacks. */
bool command_is_not_simulated(struct bytes word);
/* Appends the words that other programs use for a command, separated by bars. */
void command_put_familiar_words(struct buf *out, const char *command);
/* Appends the error for an unknown first word, with a suggestion.  If the next word, `argument`,
 * names a member, the suggestion's examples use that member. */
void command_suggest(struct command_table table, struct bytes word, struct bytes argument,
		     struct buf *err);
/* Returns true if the word is the first word of an etcdctl command, its beginning, or a likely typo of one. */
bool command_resembles_etcdctl(struct command_table table, struct bytes word);

struct help_request {
	struct command_table table;
	struct bytes topic; /* the words after `help` */
	unsigned version;   /* of etcd */
	bool is_from_shell; /* `etcdscope help`, whose results are lines for the user's shell */
};
/* Appends the output of `help`. */
void command_help_in(struct help_request request, struct buf *out);

/* Appends the completions of the word at `cursor`, one a line, and sets *start to the word's
 * offset.  Background commands are not offered. */
void command_complete_in(struct command_table table, const struct world *w, struct bytes line,
			 size_t cursor, size_t *start, struct buf *out);

#endif
