/* Random command lines, such as a curious user types: requests, faults, background commands and
 * mistakes.  The same seed gives the same lines. */
#ifndef TESTS_UNIT_RANDOM_COMMANDS_H
#define TESTS_UNIT_RANDOM_COMMANDS_H

#include "base/buf.h"
#include "base/prng.h"

/* Appends a command that creates a cluster, with random settings. */
void random_new_cluster(struct prng *prng, struct buf *line);
/* Appends one command that acts on the cluster or is rejected.  It has no newline. */
void random_command(struct prng *prng, struct buf *line);
/* The same, with quotas, alarms, restores and several clusters at once.  It may append several
 * commands, separated by newlines. */
void random_recovery_commands(struct prng *prng, struct buf *lines);
/* The same, with unused member numbers, the views of `show`, and the examples of the command table. */
void random_commands_of_any_kind(struct prng *prng, struct buf *lines);

#endif
