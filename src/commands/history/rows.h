/* The definitions of the commands `history`, `diff` and `deleted`. */
#ifndef HISTORY_ROWS_H
#define HISTORY_ROWS_H

#include "shell/interpreter/table.h"

extern const struct command_row cmd_key_history, cmd_diff, cmd_deleted;

#endif
