/* The flag --keep, with which a typed command that only displays something is saved. */
#ifndef SHELL_INTERPRETER_KEEP_H
#define SHELL_INTERPRETER_KEEP_H

#include "shell/interpreter/syntax/command_line.h"

/* It must be the last of a command's flags. */
#define KEEP_FLAG                                                                                  \
	{.name = "keep",                                                                           \
	 .type = FLAG_BOOL,                                                                        \
	 .help = "make it a step, which `save` and `record` write"}

/* The flags of a command that has no other. */
extern const struct flag_row keep_flags[1];

bool row_takes_keep(const struct command_row *row);
/* Returns true if the line's flags are valid, and include --keep but not --help. */
bool line_has_keep(const struct command_line *l);

#endif
