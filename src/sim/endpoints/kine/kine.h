/* A model of kine (github.com/k3s-io/kine): the part of etcd's API that Kubernetes needs, on one SQL
 * table whose row id is the revision.
 *
 * It runs no SQL.  Every write changes one key, so the rows of an MVCC store are that table.  With
 * the setting store=kine the endpoint K1 replaces the members, and uses the store of S1.
 */
#ifndef KINE_KINE_H
#define KINE_KINE_H

#include "sim/cluster/client/endpoint.h"

/* The endpoint K1.  Its actor must be in the list that world_new takes. */
extern const struct endpoint_kind kine_endpoint;

/* The columns of kine's table.  The bytes are in the world's heap, or static. */
struct kine_row {
	int64_t id;
	struct bytes name;
	bool created, deleted;
	int64_t create_revision, prev_revision, lease;
	struct bytes value, old_value;
};

/* These read kine's table, and need a world with kine.  Rows are indexed from 0, in order of id. */
uint64_t kine_row_count(const struct world *w);
struct kine_row kine_row_at(const struct world *w, uint64_t i);
int64_t kine_last_id(const struct world *w);
/* Returns the last id that was passed to watchers. */
int64_t kine_polled_id(const struct world *w);

#endif
