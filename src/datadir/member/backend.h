/* The database of a real member, or a snapshot of it (etcd: server/storage/backend).
 *
 * Opening reads the small buckets and the last leaf of the bucket `key`, whatever the file's size.
 *
 * A running member writes into pages that its last transaction does not use, and then names them in
 * a meta page.  So what a reader has read is sound if no new meta page has appeared meanwhile: the
 * reader copies a little, asks backend_moved, and reads again if the answer is yes.
 */
#ifndef DATADIR_BACKEND_H
#define DATADIR_BACKEND_H

#include <sha2.h>

#include "datadir/bbolt/bolt.h"
#include "datadir/file/mapping.h"
#include "datadir/file/notes.h"
#include "etcd/server/database.h"

enum digest_state { DIGEST_NONE, DIGEST_UNCHECKED, DIGEST_RIGHT, DIGEST_WRONG };

/* The small buckets of which corruption has removed rows, or may have. */
struct lost_buckets {
	bool leases;
	bool users; /* or roles */
	bool auth;  /* whether authentication is on */
};

struct backend {
	struct mapping file;
	struct bolt bolt;
	struct notes *notes;
	enum digest_state digest; /* the SHA-256 behind a snapshot */
	SHA2_CTX sha;		  /* with DIGEST_UNCHECKED: of the first `hashed` bytes */
	size_t hashed;
	bool is_mangled; /* a terminal has converted its line ends */
	bool is_new;	 /* etcd has exited before it created its buckets */
	uint64_t moves;	 /* how often the file was seen to have changed */

	/* The state when the file was opened.  The store of the image has revisions, but no rows. */
	struct store_image image;
	int64_t scheduled_compaction;
	const char *storage_version; /* as the file states it; "" before etcd 3.6 */
	struct lost_buckets lost;
};

/* Takes the mapping over, also if it fails.  The image points into the heap.  False: nothing can be
 * read; why says so, with the place. */
bool backend_open(struct backend *b, struct mapping file, struct heap *h, struct notes *notes,
		  struct buf *why);
void backend_close(struct backend *b);

/* Has the file changed since the last call?  Then walks are stale, and new ones see the new state. */
bool backend_moved(struct backend *b);
/* Begins a walk over the bucket `key`: from its start, or from the leaf that holds a revision.  It
 * resets the reach. */
void backend_walk_keys(const struct backend *b, struct bolt_walk *w, struct bolt_reach *reach,
		       const struct revision *from);
/* Moves the faults of a reach into the notes. */
void backend_tell_faults(struct backend *b, struct bolt_reach *reach);
/* Notes a row that cannot be understood. */
void backend_tell_row(struct backend *b, const struct bolt_row *row, const char *bucket,
		      const char *what);

/* What `snapshot status` prints, and the free pages.  Reads every row. */
struct database_status backend_status(struct backend *b);
/* The same without reading the values: hash and revision are not valid. */
struct database_status backend_sizes(struct backend *b);
/* Hashes the next MiB of a snapshot.  Returns false once b->digest is settled. */
bool backend_digest_step(struct backend *b);
/* Settles b->digest.  Reads every byte of a snapshot. */
void backend_check_digest(struct backend *b);

#endif
