/* The definition of the `kubectl` command. */
#ifndef KUBECTL_ROWS_H
#define KUBECTL_ROWS_H

#include "shell/interpreter/table.h"

extern const struct command_row cmd_kubectl;

/* Returns true if kubectl with these arguments only prints help: `help VERB`, --help, or no
 * complete verb. */
bool kubectl_prints_help(const struct bytes *args, size_t n);

#endif
