/* Keys of API v2.  They are only in Raft snapshots and the WAL, so no snapshot of the database has them. */
#ifndef RECOVERY_V2_KEYS_H
#define RECOVERY_V2_KEYS_H

#include "datadir/member/source.h"

/* An estimate: it ignores expiry, and takes every request to have succeeded. */
size_t v2_keys_count(struct source *s);

#endif
