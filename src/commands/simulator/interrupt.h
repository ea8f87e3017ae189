/* Ends background commands, and records the end of those that renew a lease. */
#ifndef COMMANDS_SIMULATOR_INTERRUPT_H
#define COMMANDS_SIMULATOR_INTERRUPT_H

#include "shell/interpreter/job.h"

/* Returns the ID of the lease that `lease keep-alive`, `lock` or `elect` renews, or 0 for other
 * commands. */
int64_t job_renewed_lease(const struct job *j);
/* Returns true if the job itself sends them.  The keep-alives of a `lock` or `elect` have a job of their own. */
bool job_sends_keep_alives(const struct job *j);
/* Sends SIGINT or SIGTERM from the command `j`.  It may free the target.  A paused one keeps the signal. */
void signal_client(struct shell *s, struct job *j, const struct job *target);
/* Records a fault in the account if the command `ended` renews a lease.  Call it before `j` ends it. */
void note_ended_client(struct shell *s, const struct job *j, const struct job *ended);

#endif
