/* Sentences about paused clients. */
#ifndef COMMANDS_WHY_PAUSED_H
#define COMMANDS_WHY_PAUSED_H

#include "shell/interpreter/job.h"

/* Appends since when the command is paused, and what it leaves undone.  Returns false, and appends
 * nothing, if it is not paused. */
bool why_job_is_paused(struct buf *out, const struct shell *s, const struct job *j);
/* Appends that the client of a lease is paused, and how to continue it.  Returns false, and appends
 * nothing, unless that keeps the lease from being renewed. */
bool why_renewer_is_paused(struct buf *out, const struct world *w, int64_t lease);
/* Appends "`resume A` ends the pause. "; nothing if `paused` is NULL. */
void why_put_resume(struct buf *out, const struct paused_client *paused);

#endif
