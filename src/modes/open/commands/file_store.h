/* A member's files as a store (commands/history/store.h). */
#ifndef INSPECT_FILE_STORE_H
#define INSPECT_FILE_STORE_H

#include "commands/history/store.h"
#include "datadir/recovery/keyring.h"
#include "datadir/recovery/wal_history.h"

struct file_store {
	struct source *source;
	struct keyring *keyring; /* may be NULL */
	struct wal_history *wal; /* owned; NULL until it is needed */
};

/* The view of the database alone, whose index must be ready.  It points to f. */
struct store file_store_view(const struct file_store *f);
/* The same with the changes that only the WAL has.  The first call reads them.  A revision
 * above the database's includes the committed entries that it has not applied. */
struct store file_store_view_with_wal(struct file_store *f);
/* Is c its key's last change at or below rev, if all later puts that may have failed did fail? */
bool file_store_may_be_last(const struct store *view, const struct change *c, int64_t rev);
/* The WAL entry of a put that the view omits as failed, but that may have replaced `put`, which is
 * NULL if the key has no known value.  0: there is none. */
uint64_t file_store_rival_entry(const struct store *view, struct bytes key,
				const struct change *put);
/* Appends a warning line if keys of the range may have been deleted since that revision without
 * appearing in a view with the WAL. */
void file_store_warn_of_untraced(const struct store *view, struct key_range range, int64_t since,
				 struct buf *message);
/* Frees what was read of the WAL; call it when the source changes. */
void file_store_reset(struct file_store *f);

/* A row of the index as a change of either view. */
static inline const struct change *change_of_row(const struct index_row *row)
{
	return (const void *)row;
}

#endif
