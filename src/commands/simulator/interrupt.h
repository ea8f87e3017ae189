/* Records the end of background commands that renew a lease. */
#ifndef COMMANDS_SIMULATOR_INTERRUPT_H
#define COMMANDS_SIMULATOR_INTERRUPT_H

#include "shell/interpreter/job.h"

/* Returns the ID of the lease that `lease keep-alive`, `lock` or `elect` renews, or 0 for other
 * commands. */
int64_t job_renewed_lease(const struct job *j);
/* Records a fault in the account if the command `ended` renews a lease.  Call it before `j` ends it. */
void note_ended_client(struct shell *s, const struct job *j, const struct job *ended);

#endif
