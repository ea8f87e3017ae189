/* `show logs`: prints the members' logs (sim/cluster/logs/logs.h). */
#ifndef COMMANDS_SIMULATOR_LOGS_VIEW_H
#define COMMANDS_SIMULATOR_LOGS_VIEW_H

#include "shell/interpreter/shell.h"

enum logs_format { LOGS_SIMPLE, LOGS_JSON };

/* Prints the log of a member as the running command's output, or the logs of all in order if `member` is 0.
 * A note follows if lines have been dropped, or if the simple format has none. */
void logs_view_print(struct shell *s, unsigned member, enum logs_format format);

#endif
