/* Arguments that several faults take. */
#ifndef FAULTS_ARGUMENTS_H
#define FAULTS_ARGUMENTS_H

#include "shell/interpreter/job.h"
#include "shell/interpreter/table.h"

/* "50", "50ms", "0.05s", "20-80ms": least and most, in milliseconds.  False: the job has failed. */
bool command_delay(struct shell *s, struct job *j, struct bytes text, int32_t *least,
		   int32_t *most);
/* Such a delay as 50ms or 20-80ms. */
value_normalizer normal_delay;
/* Reads a member, or client.  False: the job has failed. */
bool command_link_end(struct shell *s, struct job *j, struct bytes name, unsigned *end);
/* Fails the job with the condition of member m (running, down, ...) and the command that changes it.
 * Returns false. */
bool command_reject_member_state(struct shell *s, struct job *j, unsigned m);
/* The same for S1 to S9 if it was removed or never added. */
bool command_reject_non_member(struct shell *s, struct job *j, unsigned m);

#endif
