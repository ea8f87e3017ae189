/* The last step of a rescue: keys whose lease the store lacks.  etcd would never delete them. */
#ifndef RECOVERY_LOST_LEASES_H
#define RECOVERY_LOST_LEASES_H

#include "datadir/member/source.h"

/* Adds those leases that the source's WAL grants and does not revoke, up to the entry `last`.  The
 * keys of the others are deleted in one new revision, as at an expiry, and named in `report`.  The new
 * list of leases lives in h. */
void lost_leases_settle(struct store_image *image, struct source *s, uint64_t last, struct heap *h,
			struct buf *report);

#endif
