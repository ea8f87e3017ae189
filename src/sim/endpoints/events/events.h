/* E1, the second etcd that Kubernetes can keep its Events in: a cluster of one member with its own
 * log, revisions, leases and quota.
 *
 * It is a world inside an endpoint.  Everything that one request causes there is a single event of
 * the outer world.
 */
#ifndef EVENTS_EVENTS_H
#define EVENTS_EVENTS_H

#include "sim/cluster/client/endpoint.h"

/* One changed key of E1. */
struct events_write {
	const struct row *row;
	const struct request *request;
	const char *writer;    /* NULL: no API server sent it */
	bool by_etcd;	       /* a lease expired */
	int64_t main_revision; /* the main cluster's revision at that time */
};

/* Starts E1 with the settings of `w` and its own quota.  Call it at most once for a world. */
void events_etcd_start(struct world *w, int64_t quota_bytes);
/* Returns its member; NULL if the world has no E1. */
const struct member *events_etcd_member(const struct world *w);
/* Returns its latest writes (struct events_write), oldest first; NULL if the world has no E1. */
const struct pvec *events_etcd_writes(const struct world *w);
/* Changes E1's disk, as sim_disk does for a member.  The world must have an E1.  Returns NULL, or
 * why the change is impossible. */
const char *events_etcd_disk(struct world *w, const struct disk_change *change);

#endif
