/* Support for Kubernetes components in the fault commands and in `show`. */
#ifndef PLAY_KUBE_H
#define PLAY_KUBE_H

#include "shell/interpreter/command.h"
#include "kube/components/control.h"

/* Validates the arguments of a fault command, and sets members[N - 1] for each member SN.  Fails
 * the job and returns false if a name is unknown, or the fault cannot be applied to a named
 * component. */
bool kube_read_targets(struct shell *s, struct job *j, const struct parsed *p,
		       enum kube_fault fault, bool members[MEMBERS_MAX]);
/* Applies the fault to the Kubernetes components among the arguments. */
void kube_strike_targets(struct shell *s, const struct parsed *p, enum kube_fault fault);

/* Appends the output of `show writes`, from the revision `since`.  `fold` omits heartbeats,
 * elections and Events. */
void kube_put_writes(struct buf *out, const struct world *w, int64_t since, bool fold, bool json);
/* Appends the output of `show kube`. */
void kube_put_actors(struct buf *out, const struct world *w);

#endif
