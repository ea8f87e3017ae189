/* The definitions of the commands that an attempt handles itself. */
#ifndef SESSION_ATTEMPT_ROWS_H
#define SESSION_ATTEMPT_ROWS_H

#include "shell/interpreter/table.h"

extern const struct command_row cmd_submit, cmd_retry, cmd_stop;

/* Returns the error for submit, retry or stop where no exercise takes it; NULL for any other
 * row. */
const char *misplaced_command_error(const struct command_row *row);

#endif
