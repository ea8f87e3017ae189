/* A real database in memory, as the store of a simulated member: to begin a cluster with it, or to
 * apply the member's log to it.
 */
#ifndef DATADIR_DATABASE_H
#define DATADIR_DATABASE_H

#include "datadir/member/source.h"

/* The store takes about as much memory as the file.  A larger one is refused before it is read. */
enum { DATABASE_MAX_MIB = 4096 };

/* In the next three, path is what source_open takes; false: why says what is wrong. */

/* Would database_load find a database there?  It looks at a few pages. */
bool database_is_there(const char *path, struct buf *why);
/* The SHA-256 of the file that database_load would read, in hexadecimal. */
bool database_digest_of(const char *path, struct buf *hex, struct buf *why);
/* Reads all of it into the heap.  notes gets what the reader should know, a line each. */
bool database_load(struct store_image *image, const char *path, struct heap *h, struct buf *notes,
		   struct buf *why);

/* The store of a source that is read to its end.  The rows go into the heap; the rest of the image
 * points into the source's.  False: why says that it is too large, or that rows are gone. */
bool database_image(struct store_image *image, struct source *s, struct heap *h, struct buf *why);

/* Applies the entries after the image's consistent index, up to `last`.  The log must have all.
 * lost: what the image may lack (applier.h). */
void database_apply_log(struct store_image *image, struct source *s, uint64_t last,
			struct lost_buckets lost, struct heap *h);

/* Applies the log of a source up to an index, as its member would when it starts.  The result lies
 * in memory and becomes the source's store.  Without a database the log must begin at entry 1.
 * False: why says what is missing, and nothing has changed. */
bool database_replay(struct source *s, uint64_t last, struct buf *why);
/* Gives a source without a database an empty one, as a start of etcd does, or takes that away. */
void database_add_empty(struct source *s);
void database_remove_empty(struct source *s);

#endif
