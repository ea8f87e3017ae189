/* Background commands that renew a lease, and their end. */
#ifndef COMMANDS_SIMULATOR_INTERRUPT_H
#define COMMANDS_SIMULATOR_INTERRUPT_H

#include "shell/interpreter/job.h"

/* The lease that `lease keep-alive`, `lock` or `elect` renews; 0 for other commands. */
int64_t job_renewed_lease(const struct job *j);
/* Call it before j ends the background command rN.  If that renews a lease, its end is a fault. */
void note_ended_client(struct shell *s, const struct job *j, uint64_t number);

#endif
