/* When a client renews a lease, and when it gives the lease up for lack of a response (etcd:
 * client/v3/lease.go, sendKeepAliveLoop and deadlineLoop). */
#ifndef ETCDCTL_LEASE_KEEP_ALIVE_H
#define ETCDCTL_LEASE_KEEP_ALIVE_H

#include "shell/interpreter/command.h"

/* Sets j->deadline_ms to the client's first check after ttl_ms from now.  The client checks every
 * cfg.keep_alive_check_ms, counted from the old j->deadline_ms.  Before the first call, set that
 * field to the time at which the client starts. */
void keep_alive_set_deadline(const struct shell *s, struct job *j, int64_t ttl_ms);
/* Returns the simulated time at which to send the next keep-alive: the client's first poll after a
 * third of ttl_ms from now.  It polls twice as often as it checks the deadline. */
int64_t keep_alive_next_ms(const struct shell *s, const struct job *j, int64_t ttl_ms);

#endif
