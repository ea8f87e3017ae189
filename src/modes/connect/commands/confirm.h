/* What a terminal is told before a ranged delete, a lease revoke or an admin command. */
#ifndef CONNECT_CONFIRM_H
#define CONNECT_CONFIRM_H

#include "modes/connect/client/remote.h"
#include "modes/connect/commands/dry_run.h"

/* Is standard input a terminal, and has the dry run found such a request? */
bool confirm_is_needed(const struct dry_run *d);
/* Appends what the command would destroy or block.  Returns the number of keys that it would delete,
 * or -1 if the cluster does not tell.  `wait` and `arg` are those of remote_request. */
int64_t confirm_describe(struct buf *out, struct remote *r, const struct command_line *l,
			 bool (*wait)(void *arg), void *arg);
/* Compares two results of confirm_describe.  Could the command now delete more than was announced? */
bool confirm_is_outdated(int64_t announced, int64_t keys);

#endif
