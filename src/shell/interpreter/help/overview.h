/* The lists of commands in `help` and `help all`.  Both omit commands that the mode lacks. */
#ifndef SHELL_INTERPRETER_HELP_OVERVIEW_H
#define SHELL_INTERPRETER_HELP_OVERVIEW_H

#include "shell/interpreter/help/lookup.h"

/* Appends examples of the most common commands; the text fits an 80x24 screen. */
void help_overview(struct command_table table, struct buf *out);
/* Appends every command with its summary, by group. */
void help_all(struct command_table table, struct buf *out);

#endif
