/* Explains the work that stops while a component of Kubernetes is missing or has no leader. */
#ifndef COMMANDS_WHY_VACANCY_H
#define COMMANDS_WHY_VACANCY_H

#include "shell/interpreter/job.h"

#define API_SERVER_NEEDS_E1 "An API server does not start without E1."

/* Returns true if a kubelet is not running, no API server is up, or a cache is stale.  Returns false
 * without `kube on`. */
bool why_kube_is_impaired(const struct world *w);
/* Appends that the controller manager or the scheduler lacks a leader, the effect, and the next step.
 * Appends nothing and returns false if both have one, or if etcd has no leader or kine is down, because
 * nobody can take a Lease then. */
bool why_put_vacancy(struct buf *out, const struct world *w);
/* The same after `preface`, but only for a leader that the kubectl with this cause waits for. */
bool why_put_awaited_leader(struct buf *out, const struct world *w, const struct error_cause *cause,
			    const char *preface);
/* The same for a command in the background, which it names. */
bool why_kubectl_waits(struct buf *out, const struct world *w, const struct job *j);

#endif
