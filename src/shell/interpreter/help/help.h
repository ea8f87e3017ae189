/* The help text of one command. */
#ifndef SHELL_INTERPRETER_HELP_HELP_H
#define SHELL_INTERPRETER_HELP_HELP_H

#include "shell/interpreter/table.h"

/* Appends the usage, summary, flags and example.  program is printed before the usage.  Flags that
 * etcdctl of this version lacks are marked. */
void help_put_command(struct buf *out, const struct command_row *r, const char *program,
		      unsigned version);
/* What help prints after "--flag=": the choices, else the default, else N or VALUE. */
const char *flag_value_label(const struct flag_row *f);

struct screen_setting;
/* Appends a sentence that describes a display setting: the summary of its command, if it has one. */
void help_describe_display_setting(struct buf *out, const struct screen_setting *row);

#endif
