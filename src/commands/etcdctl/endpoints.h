/* Finds the endpoints for a command that queries each of them (etcd: ep_command.go,
 * endpointsFromCluster). */
#ifndef ETCDCTL_ENDPOINTS_H
#define ETCDCTL_ENDPOINTS_H

#include "shell/interpreter/command.h"

/* Chooses the endpoint of a job that has none: S1, as etcdctl does, if it is up and knows a leader and
 * `set endpoint` is off, or else the default one.  Call it before command_client, which logs in. */
void endpoints_prefer_first(const struct shell *s, struct job *j);
/* Sets the job's endpoints, then calls `then`.  With `cluster` they come from the member list; where
 * that needs a quorum the job waits for it, and may fail instead. */
void endpoints_resolve(struct shell *s, struct job *j, bool cluster,
		       void (*then)(struct shell *, struct job *));

#endif
