/* The rows of commands that need more than a shell: another world, the way back, the end. */
#ifndef SCRIPT_ROWS_H
#define SCRIPT_ROWS_H

#include "session/attempt/rows.h"
#include "shell/interpreter/table.h"

extern const struct command_row cmd_back, cmd_goto, cmd_continue, cmd_branch, cmd_new, cmd_quit,
    cmd_open_exercise, cmd_edit, cmd_insert, cmd_remove;

#endif
