/* The small buckets of a database, which are all but `key`, read into the simulator's own structs:
 * alarms, users and roles, leases, members, and the positions of log and compaction. */
#ifndef DATADIR_BUCKETS_H
#define DATADIR_BUCKETS_H

#include "datadir/bbolt/bolt.h"
#include "etcd/server/database.h"

/* Empties the image.  What it gets lives in the heap. */
struct buckets *buckets_begin(struct store_image *image, struct heap *h);
/* Says whose rows follow.  Returns the name as a string; NULL: that bucket is not read here. */
const char *buckets_choose(struct buckets *b, struct bytes name);
/* Returns what is wrong with the row, good until the next call, or NULL. */
const char *buckets_read(struct buckets *b, const struct bolt_row *row);
/* Completes the image and frees b.  Returns the revision of the last compaction that began, or 0. */
int64_t buckets_end(struct buckets *b);
/* The row storageVersion, in the heap and safe for a terminal; "" if there is none. */
const char *buckets_storage_version(const struct buckets *b);

#endif
