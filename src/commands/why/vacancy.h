/* Explains the work that stops while no controller manager or no scheduler of Kubernetes leads. */
#ifndef COMMANDS_WHY_VACANCY_H
#define COMMANDS_WHY_VACANCY_H

#include "shell/interpreter/job.h"

/* Appends which of the two lacks a leader, the effect, and the next step.  Appends nothing and returns
 * false if both have one, or if etcd has no leader, because nobody can take a Lease then. */
bool why_put_vacancy(struct buf *out, const struct world *w);
/* The same after `preface`, but only for a leader that the kubectl with this cause waits for. */
bool why_put_awaited_leader(struct buf *out, const struct world *w, const struct error_cause *cause,
			    const char *preface);
/* The same for a command in the background, which it names. */
bool why_kubectl_waits(struct buf *out, const struct world *w, const struct job *j);

#endif
