/* Everything that `help WORDS` can find. */
#ifndef SHELL_INTERPRETER_HELP_ENTRIES_H
#define SHELL_INTERPRETER_HELP_ENTRIES_H

#include "base/vec.h"
#include "shell/interpreter/help/lookup.h"

/* The texts in which an entry is searched, the most important first. */
enum help_field { FIELD_NAME, FIELD_SUMMARY, FIELD_DETAILS, FIELD_COUNT };

/* `COMMAND ARGUMENT` is the line that shows the entry. */
struct help_entry {
	const char *command; /* "help", "demo", "why" or "man" */
	struct buf argument;
	struct buf title; /* printed beside the line; may be empty */
	struct buf fields[FIELD_COUNT];
	float weight;		       /* multiplies its score */
	const struct command_row *row; /* NULL unless the entry is a command */
};

struct help_entries {
	VEC(struct help_entry) all;
};

/* Fills an empty list.  For `open` and `connect` it gets only their commands and the terms.
 *
 * Lessons and the manual come from the word lists "@lesson" and "@manual".  Their lines have four
 * columns, separated by tabs: the argument, the name, the summary and the details. */
void help_entries_collect(struct help_entries *entries, struct command_table table);
void help_entries_free(struct help_entries *entries);

#endif
