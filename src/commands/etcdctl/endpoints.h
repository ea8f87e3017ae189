/* Finds the endpoints for a command that queries each of them (etcd: ep_command.go,
 * endpointsFromCluster). */
#ifndef ETCDCTL_ENDPOINTS_H
#define ETCDCTL_ENDPOINTS_H

#include "shell/interpreter/command.h"

/* Sets the job's endpoints, then calls `then`.  With `cluster` they come from the member list; where
 * that needs a quorum the job waits for it, and may fail instead. */
void endpoints_resolve(struct shell *s, struct job *j, bool cluster,
		       void (*then)(struct shell *, struct job *));

#endif
