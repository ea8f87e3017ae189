/* Applies the entries of a real WAL to a store in memory, as its member did. */
#ifndef DATADIR_APPLIER_H
#define DATADIR_APPLIER_H

#include "datadir/member/source.h"

struct applier {
	struct source *source; /* has the log, and gets the notes */
	struct member *member;
	struct lost_buckets lost;
	/* Lease IDs; only with lost.leases. */
	struct names revoked;
	struct names assumed; /* the lessor has them only so that their keys can be written */
};

/* Begins with the image, whose version is taken from the log if it has none.  A write is not
 * rejected for lack of a lease or a user that may be `lost`.  The result lives in h. */
struct applier applier_begin(struct store_image *image, struct source *s, struct lost_buckets lost,
			     struct heap *h);
void applier_apply(struct applier *a, const struct log_entry *e);
/* Puts keys, leases, alarms and users into the image, and frees the applier.  Keys still name their
 * lost leases, which the image lacks: see recovery/lost_leases.h. */
void applier_end(struct applier *a, struct store_image *image);

#endif
