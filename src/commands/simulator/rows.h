/* The rows of the simulator's own commands, each in the file of its command. */
#ifndef PLAY_ROWS_H
#define PLAY_ROWS_H

#include "shell/interpreter/table.h"

extern const struct command_row cmd_watcher, cmd_informer, cmd_unwatch, cmd_drop, cmd_drop_message,
    cmd_resume, cmd_as, cmd_grpc, cmd_grpc_proxy_start, cmd_wait, cmd_step, cmd_stepping,
    cmd_leader, cmd_interrupt, cmd_jobs, cmd_terminate, cmd_bug, cmd_show, cmd_trace, cmd_why,
    cmd_check, cmd_help, cmd_set, cmd_stall, cmd_kube_on, cmd_kube_encryption, cmd_pause_process;

#endif
