/* Comma-separated lists of members and other targets. */
#ifndef COMMANDS_SIMULATOR_NAME_LIST_H
#define COMMANDS_SIMULATOR_NAME_LIST_H

#include "shell/interpreter/command.h"

/* Checks n lists.  Fails the job and returns false if they contain
 * `follower` and another name of the same member. */
bool follower_is_distinct(struct shell *s, struct job *j, const struct bytes *lists, size_t n);

#endif
