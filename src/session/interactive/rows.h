/* The rows of commands that only a session has, each beside its function. */
#ifndef SESSION_ROWS_H
#define SESSION_ROWS_H

#include "shell/interpreter/table.h"

extern const struct command_row cmd_demo, cmd_reload, cmd_source, cmd_record, cmd_save, cmd_export,
    cmd_share, cmd_history, cmd_exercise, cmd_hint, cmd_goals;

#endif
